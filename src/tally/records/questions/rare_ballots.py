"""Ballots that are one of a kind, and stand twice (少见的票成了对): the trace of a bundle that was typed again.

In another order, and with a slip or two, such a bundle is no copy by any reckoning of its patterns. But whoever writes
in a name of their own is mostly alone with it. Friends may agree on a name and all marks, so these are sentences beside
the result, where a bundle could turn a seat, and no warnings.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import combinations

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.patterns import order_of
from tally.counting.twice.even_deal import TEAMS
from tally.domain.message import Message, say
from tally.domain.pile_name import pile_called
from tally.domain.problem import Problem
from tally.records.questions.at_stake import is_told, typed_singly, votes_of, within_reach
from tally.records.questions.tidy_stretches import all_alike

_BUNDLES = 4  # into which a box is parted, at the least
_IN_A_ROW = 3  # ballots
_NAMED = 3  # pairs
_KINDS = 6  # ways of marking; two honest piles with fewer may well have each as often


def rare_ballots_twice(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield such sentences on the piles typed ballot by ballot and kept whole, unless a slip was `said` of one."""
    singly = typed_singly(canvass, result)
    piles = [pile for pile in singly if pile.marks is not None and pile.marks.shape[1] == pile.count.ballots]
    if canvass.election.distinct or len(piles) > TEAMS or any(is_told(pile, canvass, said) for pile in piles):
        return
    yield from (*_same_marks(result, piles), *_names_in_pairs(result, piles), *_a_name_in_a_row(result, piles))


def _same_marks(result: ContestResult, piles: Sequence[Pile]) -> Iterator[Message]:
    """Yield piles that have each way of marking as often, whatever was written in and called void."""
    ways = {pile.name: sorted(order_of(pile.marks).tolist()) for pile in piles if pile.marks is not None}
    for (first, one), (second, other) in combinations(ways.items(), 2):
        same = one == other and len({*one}) >= _KINDS
        if same and result.count and (names := within_reach(result, votes_of(result.count), len(one))):
            yield say(
                "先核对 {pile}：不算另选他人和整票无效，每种画法的张数都与 {first} 的相同。"
                "要是同一摞录了两遍，关系到{names}的结果。",
                pile=second,
                first=first,
                names=names,
            )


def _names_in_pairs(result: ContestResult, piles: Sequence[Pile]) -> Iterator[Message]:
    """Yield the names that stand on just two ballots, marked alike, where they are several and a third of the rare."""
    rare = {own: alike for own, alike in _with_each_name(result, piles) if len(own) <= 2}
    pairs = sorted(own for own, alike in rare.items() if own[1:] and alike)
    if len(pairs) < 2 or 3 * len(pairs) < len(rare) or result.count is None:
        return

    def called(at: int, ballot: int) -> Message:
        if not piles[1:]:
            return say("第{nth}张", nth=ballot + 1)
        return say("{pile} 第{nth}张", pile=pile_called(piles[at].name, result.contest.office), nth=ballot + 1)

    if names := within_reach(result, votes_of(result.count), result.count.ballots // _BUNDLES):
        yield say(
            "找出这几对{office}原票：{pairs}。每对另选了同一个别人都没有写的人，画法也相同；"
            "要是一叠票录了两遍，关系到{names}的结果。",
            office=result.contest.office,
            pairs=tuple(say("{one}与{other}", one=called(*one), other=called(*other)) for one, other in pairs[:_NAMED]),
            names=names,
        )


def _a_name_in_a_row(result: ContestResult, piles: Sequence[Pile]) -> Iterator[Message]:
    """Yield the ballots with one name, where these are all alike and follow one another in the midst of a pile. What
    people lay aside they type first or last, or with the other names."""
    for own, alike in _with_each_name(result, piles):
        (at, first), (until, last) = own[0], own[-1]
        in_a_row = alike and at == until and last - first + 1 == len(own) >= _IN_A_ROW
        aside = {-1, piles[at].count.ballots, *(ballot for ballot, _ in piles[at].written)}
        if in_a_row and aside.isdisjoint((first - 1, last + 1)):
            yield from all_alike(result, piles[at].name, range(first, last + 1))


def _with_each_name(result: ContestResult, piles: Sequence[Pile]) -> Iterator[tuple[tuple[tuple[int, int], ...], bool]]:
    """Yield for each name that only these piles have its ballots, by pile and place, and whether all are alike."""
    ballots: dict[str, list[tuple[int, int]]] = defaultdict(list)
    for at, pile in enumerate(piles):
        for ballot, key in sorted(pile.written):
            ballots[key].append((at, ballot))
    orders = [order_of(pile.marks) for pile in piles if pile.marks is not None]
    compared = {pile.name for pile in piles}
    elsewhere = {key for pile in result.piles if pile.name not in compared for key in pile.count.write_ins}
    for own in (own for key, own in ballots.items() if key and key not in elsewhere):
        yield (*own,), len({orders[at][ballot] for at, ballot in own}) == 1
