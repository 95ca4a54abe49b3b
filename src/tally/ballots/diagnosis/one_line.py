"""One `typed` line for all sheets: each sheet proposes its own, but the election file has room for one only."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from json import dumps

from tally.domain.legend import fold
from tally.domain.message import NOTHING
from tally.domain.problem import Problem


def with_one_typed_line(problems: Sequence[Problem]) -> list[Problem]:
    """Give the fullest of the remedies for unread signs (T339), which asks most, to every sign that it speaks of."""
    unread = {at: one for at, one in enumerate(problems) if one.code == "T339" and "text" in one.found.values}
    typed = {at: one for at, one in unread.items() if "typed = " in str(one.remedy)}
    fullest = max((one.remedy for one in typed.values()), key=lambda remedy: len(str(remedy)), default=NOTHING)
    said = str(fullest)
    covered = {at for at, one in typed.items() if f"{_key(one)} =" in said}
    return [replace(one, remedy=fullest) if at in covered else one for at, one in enumerate(problems)]


def _key(unread: Problem) -> str:
    return dumps(fold(str(unread.found.values["text"])), ensure_ascii=False)
