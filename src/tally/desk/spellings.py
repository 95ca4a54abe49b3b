"""Where a name that may be misspelt was typed (哪几张票上写着): the count knows its votes, the desk its ballots."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from tally.ballots.ballot_numbers import in_short
from tally.desk.ballots_file import is_foreign, standing
from tally.domain.message import say
from tally.domain.problem import Problem
from tally.names.normalise import name_key

if TYPE_CHECKING:
    from tally.desk.desk import Desk

_RANGES = 20


def with_its_ballots(desk: Desk, problem: Problem) -> Problem:
    """Return a doubt about a name written in (T269) with the ballots that have it, and the way to a ruling on them."""
    name = problem.found.values.get("one") or problem.found.values.get("name")
    if problem.code != "T269" or not isinstance(name, str) or is_foreign(desk.folder):
        return problem
    contests = (one for one in desk.election().contests if one.office == problem.place.partition(" › ")[0])
    ballots = (ballot for contest in contests for ballot in standing(desk, contest))
    numbers = [str(one.number) for one in ballots if name_key(name) in {name_key(typed) for typed, _ in one.names}]
    remedy = say(
        "对照票号{numbers}：录错的，在录入页改正；票上就是这样写的，把姓名改录为“无法辨认”，由监票人在“裁定”页认定是谁",
        numbers=in_short(numbers, _RANGES),
    )
    return replace(problem, remedy=remedy) if numbers else problem
