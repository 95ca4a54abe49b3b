"""One `typed` line for all sheets: each sheet proposes its own, but the election file has room for one only."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from json import dumps

from tally.domain.legend import TRUTH_VALUES, fold
from tally.domain.message import NOTHING, say
from tally.domain.problem import Problem

_ANOTHER_NOUGHT = say("这里的 0 与别的表里的未必是一个意思，typed 却对各表都一样：对照选票，把这些 0 改成票上画的符号")


def with_one_typed_line(problems: Sequence[Problem]) -> list[Problem]:
    """Give the fullest of the remedies for unread signs (T339), which asks most, to every sign that it speaks of.

    A few stray cells are corrected where they stand: a line that another sheet needs would hold for them too. So is a 0
    that seems to be a ○, where another sheet has it beside 1.
    """
    unread = {at: one for at, one in enumerate(problems) if one.code == "T339" and "text" in one.found.values}
    typed = {at: one for at, one in unread.items() if "typed = " in str(one.remedy)}
    circles = _noughts_for_circles(typed)
    typed = {at: one for at, one in typed.items() if at not in circles}
    habits = {at: one for at, one in typed.items() if "rather" not in one.remedy.values} or typed
    fullest = max((one.remedy for one in habits.values()), key=lambda remedy: len(str(remedy)), default=NOTHING)
    said, stray = str(fullest), say("先照选票改正这几格：为别的表写的 typed 对它们也有效，意思却未必相同")
    covered = {
        at: fullest if at in habits else stray
        for at, one in typed.items()
        if any(f"{key} =" in said for key in _keys(one))
    }
    covered |= dict.fromkeys(circles, _ANOTHER_NOUGHT)
    return [replace(one, remedy=covered[at]) if at in covered else one for at, one in enumerate(problems)]


def _noughts_for_circles(typed: Mapping[int, Problem]) -> set[int]:
    """Return which problems are of a 0 in a sheet without 1, if it is another sheet's habit to type both."""
    noughts = {at: one for at, one in typed.items() if _keys(one) == ['"0"'] and "rather" not in one.remedy.values}
    circles = {at for at, one in noughts.items() if '"0" = "○"' in str(one.remedy)}
    return circles if len(circles) < len(noughts) else set()


def _keys(unread: Problem) -> list[str]:
    sign = fold(str(unread.found.values["text"]))
    return [dumps(way, ensure_ascii=False) for way in TRUTH_VALUES.get(sign, (sign,))]
