"""Rows that stand twice (同一段票粘贴了两遍), in one pile or across them: what is said, and when it refuses."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, groupby, islice

import numpy as np

from tally.counting.heaps import are_stacked, beside_heaps
from tally.counting.patterns import NO_PATTERNS, TOLD_BY, Order, order_of
from tally.counting.pile_count import PileCount
from tally.counting.twice.likely_places import in_a_likely_place
from tally.counting.twice.pasted_twice import (
    MOST,
    ONCE_IN,
    SAID_ONCE_IN,
    Pasted,
    pasted_twice,
    pasted_with_edits,
    perhaps_pasted,
)
from tally.counting.twice.rare_rows import rare_rows
from tally.counting.twice.similar_piles import abreast
from tally.counting.twice.sorted_and_edited import sorted_and_edited
from tally.counting.twice.sorted_stretch import is_a_sorted_copy, one_is_mixed, sorted_anew, sorted_anywhere
from tally.counting.twice.typed_again import TypedAgain, typed_again
from tally.counting.twice.unnamed_copies import each_twice, in_pairs, is_certain, repeated, turned_over
from tally.domain.ballot import Marks
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Severity, error, warning

COPY = "T322"  # ballots or figures that are there already; a warning where it might be chance
_A_FEW = 6  # rows
_STRETCHES = 3  # of one pile that are named

Piles = Mapping[str, Sequence[PileCount]]  # by contest
Parts = Mapping[str, Mapping[str, PileCount]]  # the piles of each part of the input, by contest


def in_one_pile(election: Election, parts: Parts, piles: Piles) -> list[Problem]:
    """Say which stretches of rows come again in the same order, in each pile or else in all contests of a part."""
    among = sum(map(len, piles.values()))
    problems: list[Problem] = []
    for name, part in parts.items():
        remedy = _unless_other_rows(election, name)
        own = [one for pile in part.values() for one in _each_stretch(pile.name, pile.patterns.order, among, remedy)]
        problems += own or _each_stretch(name, _of_all_contests(part), among, remedy)
    return problems


def _of_all_contests(part: Mapping[str, PileCount]) -> Order:
    """Return a pattern for each row of a part whose contests have equally many: who pastes rows pastes them in all."""
    orders = [pile.patterns.order for pile in part.values()]
    return abreast(orders) if orders[1:] and len({*map(len, orders)}) == 1 else NO_PATTERNS.order


def _each_stretch(where: str, order: Order, among: int, remedy: Message) -> Iterator[Problem]:
    """Yield the first few stretches that come twice (T322): one that people have looked at must not hide the next."""
    rows = np.arange(len(order))
    for _ in range(_STRETCHES):
        certain = pasted_twice(order[rows])
        if (again := certain or perhaps_pasted(order[rows], among)) is None:
            return
        told = Pasted(int(rows[again.first]), int(rows[again.second]), again.length)
        found = say("第{second}张起的{count}张票，和第{first}张起的至多两张不同：可能粘贴了两遍", **_rows(told))
        yield _refusal(where, told, remedy) if certain else warning(COPY, where, found, remedy)
        rows = np.delete(rows, np.s_[again.second : again.second + again.length])


def in_any_rows(election: Election, parts: Parts, among: int) -> list[Problem]:
    """Warn of a bundle, or else a few rows, that stand twice anywhere among the ballots of a contest."""
    return [*_unnamed(election, parts, among)] or [
        *islice(chain(_a_few_rows(election, parts), _edited_across(election, parts), _sorted_too(election, parts)), 1)
    ]


def pasted(election: Election, name: str, pile: PileCount) -> list[Problem]:
    """Refuse a pile in which a stretch of rows comes twice (T322)."""
    again = pasted_twice(pile.patterns.order)
    return [_refusal(pile.name, again, _unless_other_rows(election, name))] if again else []


def _refusal(where: str, again: Pasted, remedy: Message) -> Problem:
    found = say("第{second}张起的{count}张票，和第{first}张起的一张张相同：这些行粘贴了两遍", **_rows(again))
    return error(COPY, where, found, remedy)


def _rows(again: Pasted) -> dict[str, int]:
    return {"first": again.first + 1, "second": again.second + 1, "count": again.length}


@frozen
class _Ballot:
    """Where a ballot stands: in which part of the input, in which pile, and as which ballot of it, from 1."""

    part: str
    pile: str
    nth: int


def _of_each_contest(election: Election, parts: Parts) -> Iterator[tuple[Contest, dict[str, PileCount]]]:
    """Yield each contest that is small enough to be looked through, with its piles by part."""
    for contest in election.contests:
        piles = {name: part[contest.id] for name, part in parts.items() if contest.id in part}
        if 0 < sum(pile.patterns.ballots for pile in piles.values()) <= MOST:
            yield contest, piles


def _in_turn(piles: Iterable[tuple[str, str, Order]]) -> list[_Ballot]:
    """Return where each ballot stands when piles, given with their part and name, are laid end to end."""
    return [_Ballot(part, pile, at + 1) for part, pile, order in piles for at in range(len(order))]


def _both(again: Pasted | TypedAgain, ballots: Sequence[_Ballot]) -> tuple[_Ballot, dict[str, str | int]]:
    """Return where the second of two stretches begins, and what a sentence says of both."""
    first, second = ballots[again.first], ballots[again.second]
    return second, {"second": second.nth, "count": again.length, "other": first.pile, "first": first.nth}


def _warned(election: Election, at: _Ballot, found: Message) -> Problem:
    return warning(COPY, at.pile, found, _unless_other_rows(election, at.part))


def _unnamed(election: Election, parts: Parts, among: int) -> Iterator[Problem]:
    """Warn of a bundle that stands twice in whichever order, in one pile of a contest or across them (T322); refuse
    one that does so row for row beyond all chance."""
    for _, piles in _of_each_contest(election, parts):
        orders = [pile.patterns.order for pile in piles.values()]
        ballots = _in_turn((name, pile.name, pile.patterns.order) for name, pile in piles.items())
        order = np.concatenate(orders)
        again = repeated(order, among)
        if again and is_certain(order, again, among):
            at, both = _both(again, ballots)
            found = say("第{second}张起的{count}张票，和 {other} 第{first}张起的一张张相同：这些行粘贴了两遍", **both)
            yield error(COPY, at.pile, found, _unless_other_rows(election, at.part))
        elif again:
            yield _in_any_order(election, again, ballots)
        elif again := turned_over(order, among):
            certain = is_certain(order, again, among) and one_is_mixed(order, again)
            yield _refused_if(_in_any_order(election, again, ballots), again, ballots, certain=certain)
        elif again := sorted_anew(orders, among):
            yield _sorted_copy(election, order, again, ballots, among)
        elif again := in_a_likely_place(order, among):
            yield _in_any_order(election, again, ballots)
        elif each_twice(order, among):
            yield _warned(election, ballots[0], say("每种画法的票都恰好是双数，很少这样巧：可能是一半的票录了两遍"))
        elif again := in_pairs(order, among):
            stretch = ballots[again.first : again.first + again.length]  # chance may have it begin in the pile before
            own = max(([*some] for _, some in groupby(stretch, lambda ballot: ballot.pile)), key=len)
            found = say(
                "第{first}张起的{count}张票两两相同，很少这样巧：可能每张都录了两遍", first=own[0].nth, count=len(own)
            )
            if not piles[own[0].part].patterns.heaped:  # there equal ballots are neighbours because their row says so
                yield _warned(election, own[0], found)


def _sorted_copy(election: Election, order: Order, again: Pasted, ballots: Sequence[_Ballot], among: int) -> Problem:
    told = _in_any_order(election, again, ballots)
    return _refused_if(told, again, ballots, certain=is_a_sorted_copy(order, again, among))


def _refused_if(told: Problem, again: Pasted, ballots: Sequence[_Ballot], *, certain: bool) -> Problem:
    within = ballots[again.first].pile == ballots[again.second + again.length - 1].pile  # else piles are named
    return replace(told, severity=Severity.ERROR) if within and certain else told


def _in_any_order(election: Election, again: Pasted, ballots: Sequence[_Ballot]) -> Problem:
    at, both = _both(again, ballots)
    found = say(
        "第{second}张起的{count}张票，和 {other} 第{first}张起的相同（不论次序），很少这样巧：可能是同一摞票", **both
    )
    return _warned(election, at, found)


def _a_few_rows(election: Election, parts: Parts) -> Iterator[Problem]:
    """Warn of a handful of rare rows that stand twice, and of a longer stretch whose last columns do (T322)."""
    among = 4 * len(election.contests)
    for contest, piles in _of_each_contest(election, parts):
        orders, ends = [pile.patterns.order for pile in piles.values()], [pile.patterns.ends for pile in piles.values()]
        rows = rare_rows(orders, among // 2)
        if rows and rows.length <= _A_FEW and _among_stacks(rows, [*piles.values()]):
            continue
        whole = [*map(len, ends)] == [*map(len, orders)] and len(contest.candidates) > TOLD_BY
        if again := rows or (repeated(np.concatenate(ends), among) if whole else None):
            at, both = _both(again, _in_turn((name, pile.name, pile.patterns.order) for name, pile in piles.items()))
            found = say(
                "第{second}张起的{count}张票，和 {other} 第{first}张起的一张张相同，很少这样巧：可能粘贴了两遍", **both
            )
            yield _warned(election, at, found if rows else say("只看最后三名候选人：{found}", found=found))


def _among_stacks(again: Pasted, piles: Sequence[PileCount]) -> bool:
    """Whether both stretches stand in stacked piles: there rare ballots meet at the same end of each."""
    homes = np.searchsorted(
        np.cumsum([len(pile.patterns.order) for pile in piles]), (again.first, again.second), "right"
    )
    # Beside the heaps that were laid aside, or that 张数 stands for, a pile may be as it came.
    kept = (None if piles[at].patterns.heaped else piles[at].patterns.marks for at in homes)
    return all(marks is not None and are_stacked(marks[:, beside_heaps(order_of(marks))]) for marks in kept)


def _views(election: Election, parts: Parts) -> list[dict[str, Order]]:
    """Return the rows of each part: in each contest, and last in all of them."""
    views = [
        {name: part[contest.id].patterns.order for name, part in parts.items() if contest.id in part}
        for contest in election.contests
    ]
    return [*views, {name: order for name, part in parts.items() if len(order := _of_all_contests(part))}]


def typed_twice(election: Election, parts: Parts) -> list[Problem]:
    """Warn of rows that follow earlier ones but for some that were skipped, put in or mistyped (T322)."""
    singly = {name: part for name, part in parts.items() if not any(pile.patterns.heaped for pile in part.values())}
    *each, together = _views(election, singly)
    views = [*zip(each, election.contests, strict=True), *[(together, None)] * bool(together)]
    for orders, contest in views:
        order = np.concatenate([NO_PATTERNS.order, *orders.values()])
        if not 0 < len(order) <= MOST:
            continue
        contests = [contest] if contest else election.contests
        marks = [*_marks([parts[name] for name in orders], contests)]
        if again := typed_again(order, len(views), marks):
            piles = ((name, parts[name][contest.id].name if contest else name, own) for name, own in orders.items())
            again = _without_its_brim(again, ballots := _in_turn(piles))
            at, both = _both(again, ballots)
            found = say(
                "第{second}张起的{count}张票，和 {other} 第{first}张起的依次相同（个别几张不同），不像巧合："
                "可能又录了一遍",
                **both,
            )
            if (last := ballots[again.second + again.length - 1]).pile != at.pile:
                found = say("{found}（这一段一直到 {pile} 的第{nth}张）", found=found, pile=last.pile, nth=last.nth)
            return [_warned(election, at, found)]
    return []


def _without_its_brim(again: TypedAgain, ballots: Sequence[_Ballot]) -> TypedAgain:
    """Leave out a few rows at the end of the piles before, which agree by chance: honest teams would be named."""
    for rows in range(again.length // 4, 0, -1):
        if 1 in (ballots[again.first + rows].nth, ballots[again.second + rows].nth):
            return TypedAgain(again.first + rows, again.second + rows, again.length - rows)
    return again


def _marks(parts: Sequence[Mapping[str, PileCount]], contests: Sequence[Contest]) -> Iterator[Marks]:
    """Yield the marks of each contest, its piles end to end, as far as they were kept."""
    for contest in contests:
        piles = (part[contest.id].patterns for part in parts if contest.id in part)
        if kept := [pile.marks for pile in piles if pile.marks is not None]:
            yield np.hstack(kept)


def _edited_across(election: Election, parts: Parts) -> Iterator[Problem]:
    """Warn of rows of one part that stand in another but for some edited ones, in a contest or in all (T322)."""
    views = _views(election, parts)
    for orders in (orders for orders in views if len(orders) > 1 and sum(map(len, orders.values())) <= MOST):
        if again := pasted_with_edits([*orders.values()], len(views)):
            at, both = _both(again, _in_turn((name, name, order) for name, order in orders.items()))
            found = say("第{second}张起的{count}张票，和 {other} 第{first}张起的至多两张不同：可能粘贴了两遍", **both)
            yield _warned(election, at, found)


def _sorted_too(election: Election, parts: Parts) -> Iterator[Problem]:
    """Warn of a bundle that stands twice in another order: but for a few ballots, a small one, or anywhere (T322)."""
    among = len(election.contests)
    for _, piles in _of_each_contest(election, parts):
        orders = [pile.patterns.order for pile in piles.values()]
        ballots = _in_turn((name, pile.name, pile.patterns.order) for name, pile in piles.items())
        order = np.concatenate(orders)
        if again := sorted_and_edited(orders, among):
            at, both = _both(again, ballots)
            found = say(
                "第{second}张起的{count}张票，和 {other} 第{first}张起的几乎相同（不论次序）：可能是同一摞票", **both
            )
            certain = sorted_and_edited(orders, among * ONCE_IN // SAID_ONCE_IN) == again and one_is_mixed(order, again)
            yield _refused_if(_warned(election, at, found), again, ballots, certain=certain)
        elif again := sorted_anew(orders, among, small=True):
            yield _in_any_order(election, again, ballots)
        elif again := sorted_anywhere(order, among):
            yield _sorted_copy(election, order, again, ballots, among)


def _unless_other_rows(election: Election, name: str) -> Message:
    return say(
        "对照选票删去重复的行（起止可能差几张），补上漏录的那一摞；"
        "核对过，确是不同的票，写 [input] distinct = [{distinct}]",
        distinct=with_distinct(election, name),
    )


def with_distinct(election: Election, *names: str) -> str:
    """Return what `[input] distinct` would list with these names too."""
    return ", ".join(f'"{known}"' for known in (*election.distinct, *(name.replace(" › ", "#") for name in names)))
