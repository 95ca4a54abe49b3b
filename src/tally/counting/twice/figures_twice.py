"""Tally sheets whose figures are there already (同一张计票单给了两遍): as single ballots, as a team's, or as a sum."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import combinations

from tally.counting.pile_count import PileCount
from tally.domain.count import Count
from tally.domain.message import say
from tally.domain.problem import Problem, error

_TELLING = 7  # different figures
_FEW = 8  # teams of which every choice is added up


def figures_given_twice(piles: Sequence[PileCount]) -> list[Problem]:
    """Refuse figures that are those of all single ballots together (T316), of a team that was there before: twice in
    one file, or anywhere with the same figures (T322), or of teams that stand one after another beside it (T654, I1).

    What is called a sum (合计) was compared and left out when its file was read.
    """
    seen, told = ([pile for pile in piles if pile.seen is which] for which in (True, False))
    ballots = _figures(_total(seen)) if seen else None
    problems = [
        error(
            "T316",
            pile.name,
            say("这些数恰是逐票录入的选票之和，像是同一些选票的计票单"),
            say("同一些选票只给出一种：逐票录入的，或计票单"),
        )
        for pile in told
        if pile.count.valid and _figures(pile.count) == ballots
    ]
    for at, pile in enumerate(told):
        first = next((pile_count for pile_count in told[:at] if same_team(pile_count, pile)), None)
        if first is not None:
            found = say("{team}的计票单在 {first} 已有一份", team=pile.team, first=first.name)
            problems.append(error("T322", pile.name, found, say("是副本的，删去；是另一个组的，改正组别")))
        parts = (
            _adding_up_to(pile, [pile_count for pile_count in told if pile_count is not pile and pile_count.read])
            if pile.read
            else ()
        )
        if parts:
            found = say("每个数都等于{parts}各组之和，像是它们的合计", parts=tuple(part.name for part in parts))
            remedy = say("是合计的，单独的文件移出去，工作表改名为“合计”或删去；不是的，核对这几组的数")
            problems.append(error("T654", pile.name, found, remedy, "I1"))
    return problems


def _adding_up_to(pile: PileCount, others: Sequence[PileCount]) -> Sequence[PileCount]:
    """Return neighbours among others, two or more, that come to the same; a window slides over their ballots."""
    first = ballots = 0
    for last, other in enumerate(others):
        ballots += other.read
        while ballots > pile.read:
            ballots -= others[first].read
            first += 1
        parts = others[first : last + 1]
        if len(parts) > 1 and ballots == pile.read and _figures(_total(parts)) == _figures(pile.count):
            return parts
    # By a file's name 三组 stands between 一组 and 二组. But so many choices meet plain figures by chance.
    telling = len({one.approve for one in pile.count.candidates}) >= _TELLING
    if (telling or re.search("[合小总累]计|汇总", pile.name)) and len(others) <= _FEW:
        choices = (some for size in range(2, len(others)) for some in combinations(others, size))
        choices = (some for some in choices if sum(one.read for one in some) == pile.read)
        return next((some for some in choices if _figures(_total(some)) == _figures(pile.count)), ())
    return ()


def _total(piles: Sequence[PileCount]) -> Count:
    return sum((pile.count for pile in piles[1:]), piles[0].count)


def same_team(pile_count: PileCount, other: PileCount) -> bool:
    """Whether two tally sheets name one team, and stand in one file or have the same figures."""
    if pile_count.seen or other.seen or not pile_count.team or pile_count.team.isdecimal():
        return False
    if pile_count.team != other.team:
        return False
    return _file(pile_count) == _file(other) or _figures(pile_count.count) == _figures(other.count)


def _file(pile: PileCount) -> str:
    return pile.name.split(" › ")[0]


def _figures(count: Count) -> tuple[object, ...]:
    return (
        count.candidates,
        count.valid,
        sum(count.invalid.values()),
        {key: votes for key, votes in count.write_ins.items() if votes},
    )
