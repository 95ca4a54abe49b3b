"""Piles of a dry run (试录) that are counted with the real ballots: one team's file, one committee's sheet.

Records hold each pile's figures, so it does not matter whether it was typed in rows, in heaps or on a tally sheet.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping

from tally.counting.slips.exchanged import ONCE_IN
from tally.counting.twice.equal_figures import rarity
from tally.domain.message import Message, say
from tally.domain.problem import FEW, Problem, warning
from tally.domain.recorded import Part, Record

_PEOPLE, _BALLOTS, _VOTES = 3, 3, 6  # a correction changes fewer
_MOST_PILES = 256  # of a contest; each is held against all


def not_replaced(older: Record, record: Record, retyped: Container[str] = ()) -> Iterator[Problem]:
    """Name the piles that a recount has kept, where others hold other ballots than before or are known to be `retyped`.

    Where most were replaced that looks like a dry run's rest (T877); else like a team's correction, too (T691).
    """
    kept, anew = list[Part](), list[Part]()
    for old, new in _contests(older, record):
        same = [pile for pile in new["piles"] if any(_are_equal(one, pile) for one in old["piles"])]
        gone = [one for one in old["piles"] if not any(_are_equal(one, pile) for pile in same)]
        others = (pile for pile in new["piles"] if gone and pile not in same)
        regrouped = _approvals(old) == _approvals(new)
        anew += (
            pile
            for pile in others
            if pile["name"] in retyped
            or (not regrouped and all(are_other_votes(_approvals(one), _approvals(pile)) for one in gone))
        )
        kept += (pile for pile in same if pile["drawn"] and pile["name"] not in retyped)
    if kept and anew:
        most = sum(pile["drawn"] for pile in anew) >= sum(pile["drawn"] for pile in kept)
        found = say("与上一次计票相比，{anew} 改了多处，这里却一个数也没有变", anew=_names(anew))
        remedy = say("上一次是试录的，这里的也要换成正式的录入；上一次就是正式的票，不用改")
        yield from (warning("T877" if most else "T691", pile["name"], found, remedy) for pile in kept)


def piles_again(other: Record, record: Record) -> Iterator[str]:
    """Yield the piles that have the name and every figure of one in an`other` vote, as few honest ones would."""
    for old, new in _contests(other, record):
        before = {pile["name"]: pile for pile in old["piles"]}
        for pile in (pile for pile in new["piles"] if pile["name"] in before):
            if _are_equal(before[pile["name"]], pile) and rarity([*_approvals(pile).values()], pile["valid"]) > ONCE_IN:
                yield pile["name"]


def are_other_votes(then: Mapping[str, int], now: Mapping[str, int]) -> bool:
    """Whether approvals differ as those of other ballots do: several people's, up and down, and not by exchange.

    >>> then = dict(zip("甲乙丙丁", (30, 28, 20, 12), strict=True))
    >>> [are_other_votes(then, dict(zip("甲乙丙丁", now, strict=True))) for now in ((28, 29, 15, 18), (30, 28, 15, 17))]
    [True, False]
    >>> others = (27, 25, 17, 12), (28, 20, 30, 12), (28, 26, 22, 14)
    >>> [are_other_votes(then, dict(zip("甲乙丙丁", now, strict=True))) for now in others]
    [False, False, False]
    """
    changes = [now[name] - then[name] for name in now if name in then and now[name] != then[name]]
    both_ways = min(changes, default=0) < 0 < max(changes, default=0)
    many = len(changes) >= min(_PEOPLE, len(now)) and sum(map(abs, changes)) >= _VOTES
    return both_ways and many and max(map(abs, changes)) >= _BALLOTS and sorted(then.values()) != sorted(now.values())


def _contests(older: Record, record: Record) -> Iterator[tuple[Part, Part]]:
    before = {contest["id"]: contest for contest in older["contests"]}
    for new in (contest for contest in record["contests"] if contest["id"] in before):
        if all(0 < len(one["piles"]) <= _MOST_PILES for one in (before[new["id"]], new)):
            yield before[new["id"]], new


def _approvals(counted: Part) -> dict[str, int]:
    return {who["name"]: who["approve"] for who in counted["candidates"]}


def _are_equal(one: Part, other: Part) -> bool:
    return bool(one["drawn"] == other["drawn"] and one["candidates"] == other["candidates"])


def _names(piles: list[Part]) -> tuple[str, ...] | Message:
    names = tuple(pile["name"] for pile in piles)
    return names if len(names) <= FEW else say("{changes}等{count}处", changes=names[:FEW], count=len(names))
