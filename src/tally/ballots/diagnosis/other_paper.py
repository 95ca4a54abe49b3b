"""A paper of the meeting that was given along with the ballots, as `*.xlsx` does: it lists people, and is no entry."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import PurePosixPath

from tally.domain.message import say
from tally.domain.problem import Problem, error, errors_among
from tally.domain.regex import regex

OF_THE_MEETING = regex("[签报]到|座[次位]|值班|分工|住宿|就餐|[政联]审|审查|考察")  # in a name
_A_LIST = regex(r"(情况|安排|登记)?([表单册图簿]|名单)?[\W\d_]*")  # 报到处一组 is a team
_OF_HEADINGS = frozenset(f"T{code}" for code in range(330, 336))


def traced_to_the_name(file: str, problems: Sequence[Problem]) -> list[Problem]:
    """Return the problems of a file; where its headings are refused and it is called such a paper, that is their
    cause (T353)."""
    name = PurePosixPath(file).stem
    called = "票" not in name and (word := OF_THE_MEETING.search(name)) and _A_LIST.fullmatch(name[word.end() :])
    if not called or _OF_HEADINGS.isdisjoint(one.code for one in errors_among(problems)):
        return [*problems]
    found = say("照名称看不是录入表，当作录入表也读不通")
    remedy = say("不是选票的文件不要给出；是录入表的，加 --verbose 看要改哪里")
    return [error("T353", file, found, remedy), *(replace(one, follows=True) for one in problems if one.code != "T353")]
