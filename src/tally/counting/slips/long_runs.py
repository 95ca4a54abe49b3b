"""Runs that are too long for the whole count (一连多张都一样), though one team's pile is too small to show it.

Half a pile that was dragged over makes its own marks look common. Here the ballots of all piles give the frequencies,
and the chance is counted: the orders of those ballots that have such a run.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby, pairwise
from math import comb, perm, prod

import numpy as np

from tally.ballots.traces.filled_down import ONCE_IN, in_heaps
from tally.counting.heaps import lie_together
from tally.counting.patterns import order_of
from tally.domain.ballot import Marks
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.regex import regex

_SHORTEST = 6  # ballots
_TRIES = 4  # kinds of run that would move a seat
_WORTH_A_LOOK = 60  # once in so many for one way of marking; about two ways are common enough
_A_DRAG = 4  # equal ballots, the fewest that are looked at
_EQUAL = regex(b"\1{%d,}" % (_A_DRAG - 1))
_VARIED = 3  # changes of pattern
_PERIODS = (1, 2, 3)  # rows that people select before they drag


@frozen
class Run:
    """Ballots of one `pile` that say the same of a `candidate`, or that repeat whole rows (None), or say of
    the candidate what they say of a `twin`; all by index."""

    pile: int
    ballots: range
    candidate: int | None
    twin: int | None = None


def long_runs(piles: Sequence[Marks], seats: int) -> Iterator[Run]:
    """Yield the runs beyond chance among the piles of one contest, unless people seem to have sorted the ballots."""
    if not all((pile == int(Mark.OPPOSE)).any() for pile in piles if pile.size):  # a team that types only approvals
        piles = [np.where(pile == int(Mark.ABSTAIN), np.uint8(Mark.OPPOSE), pile) for pile in piles]
    whole = np.hstack(piles)
    order = order_of(whole)
    bounds = [*pairwise([0, *accumulate(pile.shape[1] for pile in piles)])]
    for at, candidate, first, last in (*_of_rows(order, bounds), *_of_columns(whole, order, bounds, seats)):
        start, own = bounds[at][0], 0 if candidate is None else candidate + 1
        rest, beside = (
            np.delete(whole, np.s_[first:last], 1),
            np.delete(piles[at], np.s_[first - start : last - start], 1),
        )
        cycle = candidate is None and _is_varied(order[first:last])  # which no sorting makes
        mixed = beside.size and not in_heaps(rest, own, 3) and not in_heaps(beside, own, 3)
        if cycle or mixed or (candidate is None and _towers(order, first, last) and not _by_a_column(beside)):
            yield Run(at, range(first - start, last - start), candidate)
    yield from _of_twins(piles, whole)


def longest_equal(piles: Sequence[Marks]) -> Run | None:
    """Return the rarest run of equal ballots, if hardly one mixed count of thirty has the like. Too often for a
    warning, but where a few ballots decide, these are the first to look at."""
    whole = np.hstack(piles)
    order = order_of(whole)
    rows, again = order.tolist(), (order[1:] == order[:-1]).tobytes()
    bounds = [*pairwise([0, *accumulate(pile.shape[1] for pile in piles)])]
    times, chosen = Counter(rows), np.count_nonzero(whole == int(Mark.APPROVE), axis=0)
    ways, usual, runs = sum(count >= _A_DRAG for count in times.values()), np.bincount(chosen).argmax(), []
    for at, (start, stop) in enumerate(bounds):
        for found in _EQUAL.finditer(again, start, max(stop - 1, 0)):
            first, length = found.start(), len(found[0]) + 1
            count = times[rows[first]]
            once_in = perm(len(rows), length) // ((len(rows) - count + len(piles)) * perm(count, length))
            short = length <= _SHORTEST  # of whichever way of marking, so that each has its chance
            a_heap = count == length and not (short and chosen[first] == usual)  # void ballots are laid together too
            a_heap = a_heap and not _is_an_odd_way(whole, first, first + length)
            if not a_heap and once_in >= _WORTH_A_LOOK * (ways if short else 1):
                runs.append((once_in, at, first, first + length))
    if not runs:
        return None
    _, at, first, last = max(runs)
    if in_heaps(np.delete(whole, np.s_[first:last], 1), 0, 3) and not _towers(order, first, last):
        return None
    return Run(at, range(first - bounds[at][0], last - bounds[at][0]), None)


def _towers(series: np.ndarray, first: int, last: int) -> bool:
    """Whether a run is twice as long as any other, and its like lies in many places: neighbours in a hall vote alike,
    so ballots may come in clumps though nobody has made heaps of them.

    >>> [_towers(np.array([*map(int, f"111111{rest}")]), 0, 6) for rest in ("0101100101", "010101", "000010101011")]
    [True, False, False]
    """
    runs = [(way, len([*run])) for some in (series[:first], series[last:]) for way, run in groupby(some.tolist())]
    scattered = [way for way, _ in runs].count(int(series[first])) >= _A_DRAG
    return scattered and last - first >= 2 * max(length for _, length in runs)


def _by_a_column(marks: Marks) -> bool:
    """Whether ballots were sorted by one candidate's mark: it changes a third as often as it would in a mixed pile."""
    approved, ballots = marks == int(Mark.APPROVE), marks.shape[1]
    changes, votes = np.count_nonzero(approved[:, 1:] != approved[:, :-1], axis=1), approved.sum(axis=1)
    divided = np.minimum(votes, ballots - votes) >= _A_DRAG
    return bool((divided & (3 * changes * ballots <= 2 * votes * (ballots - votes))).any())


def _is_an_odd_way(whole: Marks, first: int, last: int) -> bool:
    """Whether many equal ballots leave a place empty where the many others that choose the same people do not: one
    elector marks so, and no heap."""
    own, rest = whole[:, first, None], np.delete(whole, np.s_[first:last], 1)
    same = ((rest == int(Mark.APPROVE)) == (own == int(Mark.APPROVE))).all(axis=0)
    return last - first > _SHORTEST and Mark.ABSTAIN in own.tobytes() and int(same.sum()) > _SHORTEST


def longest_alike(piles: Sequence[Marks]) -> Iterator[Run]:
    """Yield the runs of differing ballots that all approve somebody, or all do not, as one person has them in hardly
    one mixed count of thirty: rows picked by a filter and pasted, or a short drag. They too are only worth a look."""
    whole = np.hstack(piles)
    order, approved = order_of(whole), whole == int(Mark.APPROVE)
    bounds = [*pairwise([0, *accumulate(pile.shape[1] for pile in piles)])]
    for flags in (approved, ~approved):
        for candidate, column in enumerate(map(np.ndarray.tobytes, flags)):
            for at, first, last in _longest(column, bounds):
                times, length = column.count(1), last - first
                tries = _WORTH_A_LOOK * (len(order) - times + len(bounds))
                rare = perm(len(order), length) > tries * perm(times, length) and length < column.count(1, *bounds[at])
                if (
                    rare
                    and _is_varied(order[first:last])
                    and not in_heaps(np.delete(whole, np.s_[first:last], 1), candidate + 1, 3)
                ):
                    yield Run(at, range(first - bounds[at][0], last - bounds[at][0]), candidate)


def _of_twins(piles: Sequence[Marks], whole: Marks) -> Iterator[Run]:
    """Yield the piles in which two mixed columns are the same that are not in the others."""
    tries = ONCE_IN * len(piles) * comb(len(whole), 2)
    for at, pile in enumerate(piles):
        first: dict[bytes, int] = {}
        for one, column in enumerate(map(np.ndarray.tobytes, pile)):
            other, length = first.setdefault(column, one), len(column)
            if other != one and _VARIED < column.count(Mark.APPROVE) < length - _VARIED:
                agree = int(np.count_nonzero(whole[one] == whole[other]))
                if perm(whole.shape[1], length) > tries * perm(agree, length):
                    yield from (Run(at, range(length), one, other), Run(at, range(length), other, one))


_Bounds = Sequence[tuple[int, int]]
_Found = Iterator[tuple[int, int | None, int, int]]  # pile, candidate, and from where to where among all ballots


def _of_rows(order: np.ndarray, bounds: _Bounds) -> _Found:
    rows = order.tolist()
    times = Counter(rows)
    for period in _PERIODS:
        again = (order[period:] == order[:-period]).tobytes()
        for at, first, end in _longest(again, [(start, max(stop - period, 0)) for start, stop in bounds]):
            (start, stop), last = bounds[at], end + period
            run, beside = Counter(rows[first:last]), rows[start:first] + rows[last:stop]
            ways = prod(perm(times[row], number) for row, number in run.items())
            a_heap = len(run) == 1 and rows[first] not in beside
            if not a_heap and perm(len(rows), last - first) > ONCE_IN * _TRIES**period * len(rows) * ways:
                yield at, None, first, last


def _of_columns(whole: Marks, order: np.ndarray, bounds: _Bounds, seats: int) -> _Found:
    approved, ballots = whole == int(Mark.APPROVE), len(order)
    short = (approved.sum(axis=0) < seats).tobytes()
    for kind, flags in enumerate((approved, ~approved, whole == int(Mark.ABSTAIN))):
        for candidate, column in enumerate(map(np.ndarray.tobytes, flags)):
            for at, first, last in _longest(column, bounds):
                times, length = column.count(1), last - first
                tries = ONCE_IN * _TRIES * (ballots - times + len(bounds))
                rare = perm(ballots, length) > tries * perm(times, length)
                if kind and not rare:  # where an approval was dropped, a seat is left unused
                    here, among = short.count(1, first, last), sum(map(min, short, column))
                    rare = comb(ballots, length) > tries * _at_least(here, length, among, times)
                sorted_out = kind < 2 and column.count(1, *bounds[at]) == length
                if rare and not sorted_out and _is_varied(order[first:last]) and not lie_together(order[first:last], 4):
                    yield at, candidate, first, last


def _longest(flags: bytes, bounds: _Bounds) -> Iterator[tuple[int, int, int]]:
    """Yield the longest run of each pile that has one worth a look."""
    run = re.compile(b"\1{%d,}" % _SHORTEST)
    for at, within in enumerate(bounds):
        if found := max(run.finditer(flags, *within), key=lambda one: len(one[0]), default=None):
            yield at, *found.span()


def _at_least(here: int, drawn: int, among: int, total: int) -> int:
    """Return the ways to draw so many of a total with at least `here` of those that are `among` them."""
    return sum(comb(among, some) * comb(total - among, drawn - some) for some in range(here, min(drawn, among) + 1))


def _is_varied(order: np.ndarray) -> bool:
    """Whether ballots differ from their neighbours more often than in heaps."""
    changes = np.count_nonzero(order[1:] != order[:-1])
    return bool(changes >= _VARIED and 3 * changes >= len(order))
