"""Marks that a spreadsheet wrote and no typist: a cell or a row dragged down, or cells moved up or left.

Then a column, or whole rows, repeat one to three of their kind for longer than chance does.

How often chance would, is counted: the ways to lay the same marks in another order. Sorted ballots repeat too, and
honestly: a heap lies on top or below, or is one of several. So one stretch is told only where all others are mixed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from math import perm

import numpy as np
import numpy.typing as npt

from tally.ballots.headings import Headings
from tally.domain.ballot import Marks
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.sheets.grid import Grid

ONCE_IN = 1_000  # honest piles would hold such a stretch less often
MOST = 2_048  # ballots that are looked at
_PERIODS = (1, 2, 3)  # rows that people select before they drag
_SHORTEST = 4
_FEW = 8  # ballots unlike all the rest: too few to show that a pile is mixed

Series = npt.NDArray[np.int64]
Stretch = tuple[int, int]


@frozen
class Filled:
    """Ballots from `first` up to, but without, `last` that repeat a candidate's mark, or whole rows (None)."""

    first: int
    last: int
    candidate: int | None = None


def filled_down(marks: Marks) -> Filled | None:
    """Return the one stretch of ballots that repeats itself beyond chance, None where there is none or several."""
    marks = marks[:, :MOST]
    ballots = marks.shape[1]
    found = _beyond_chance(marks)
    if not found:
        return None
    at = 0 if 0 in found else max(found, key=lambda one: found[one][1] - found[one][0])  # with rows, columns repeat too
    first, last = found[at]
    at_an_end = first == 0 or last == ballots
    if at == 0 and (first == 0 or _may_be_a_heap(marks, first, last)):
        return None
    if at and at_an_end and not _mixed(marks[at - 1], first, last):
        return None
    others = np.delete(marks, np.s_[first:last], axis=1)
    if in_heaps(others, at, 4) or _gathered(others, at) or _beyond_chance(others):
        return None
    return Filled(first, last, at - 1 if at else None)


def _beyond_chance(marks: Marks) -> dict[int, Stretch]:
    """Return the longest stretch beyond chance of the rows (0) and of each candidate's column (from one)."""
    ballots = marks.shape[1]
    if ballots <= _SHORTEST or not len(marks):
        return {}
    series = np.vstack([_patterns(marks), marks])
    counts = [np.bincount(one).tolist() for one in series]
    kinds = [len(times) - times.count(0) for times in counts]
    found: dict[int, Stretch] = {}
    flat, tries = series.ravel().tolist(), ONCE_IN * len(series) * len(_PERIODS) * ballots
    for period in _PERIODS:
        for start, length in _longest_stretches(series, period):
            at, first = divmod(start, ballots)
            last, least = first + length, tries * kinds[at] ** period
            if at and period == 1 and last == ballots and length >= _FEW:  # a double click fills to just that place
                least = least * len(_PERIODS) // ballots
            if kinds[at] > 1 and _is_rarer(flat[start : start + length], period, counts[at], ballots, least):
                found[at] = max(found.get(at, (0, 0)), (first, last), key=lambda one: one[1] - one[0])
    return found


def _longest_stretches(series: Series, period: int) -> Iterator[tuple[int, int]]:
    """Yield where the series, laid end to end, repeat with a period, and how long. Of one value repeated in a series
    only the longest stretch is yielded, and only with the period one: no other is as rare."""
    ballots, flat = series.shape[1], series.reshape(-1)
    alike = np.zeros(flat.size + 1, dtype=bool)
    alike[1:].reshape(series.shape)[:, :-period] = series[:, period:] == series[:, :-period]
    edges = np.flatnonzero(alike[1:] != alike[:-1]).reshape(-1, 2)
    starts, ends = edges[edges[:, 1] - edges[:, 0] >= _SHORTEST].T
    if period == 1:
        longest_first = np.argsort(starts - ends, kind="stable")
        repeated = flat[starts] * len(series) + starts // ballots
        kept = np.sort(longest_first[np.unique(repeated[longest_first], return_index=True)[1]])
    else:
        kept = (flat[starts] != flat[starts + 1]) | (flat[starts] != flat[starts + 2])
    return zip(starts[kept].tolist(), (ends - starts + period)[kept].tolist(), strict=True)


def _is_rarer(stretch: list[int], period: int, counts: Sequence[int], ballots: int, least: int) -> bool:
    """Whether of all orders of a series fewer than one in `least` have this stretch at its place."""
    for kind in set(stretch[:period]):
        least *= perm(counts[kind], stretch.count(kind))
    return perm(ballots, len(stretch)) > least


def _patterns(marks: Marks) -> Series:
    """Return a number for each ballot, the same for those marked alike."""
    numbers: dict[bytes, int] = {}
    ballots = np.ascontiguousarray(marks.T).view(f"V{len(marks) * marks.itemsize}").reshape(-1).tolist()
    return np.array([numbers.setdefault(ballot, len(numbers)) for ballot in ballots], dtype=np.int64)


def _may_be_a_heap(marks: Marks, first: int, last: int) -> bool:
    """Whether equal rows may have been laid together: beside hardly more than one other heap, or below all others.

    There people lay ballots that choose nobody or everybody, or all that are marked as most people think,
    which are a fifth of the pile at least.
    """
    patterns = _patterns(marks)
    others = np.delete(patterns, np.s_[first:last])
    times = np.bincount(others, minlength=patterns.max() + 1)
    if 2 * times.max() >= len(others) and len(others) - times.max() < _FEW:
        return True
    if last < len(patterns):
        return False
    approved = marks == Mark.APPROVE
    chosen, votes = approved[:, -1], approved.sum(axis=1)
    if chosen.all() or not chosen.any():
        return True
    length = last - first
    leading = votes[chosen].min() >= votes[~chosen].max()
    return bool(leading and length >= max(times.max(), last // 5) and 4 * times[patterns[-1]] < length)


def in_heaps(marks: Marks, own: int, spreads: int) -> bool:
    """Whether ballots (0) or a candidate's marks (from one) have more equal neighbours than in a mixed pile: by so
    many `spreads` there for ballots and for the `own` series, by one more for any other."""
    series = [_patterns(marks), *marks.astype(np.int64)]
    return any(is_sorted(one, spreads + (at not in (0, own))) for at, one in enumerate(series))


def _gathered(marks: Marks, own: int) -> bool:
    """Whether a pile too small to show it by four spreads is sorted all the same: one of its series has more equal
    neighbours than usual, and is half the way from mixed to sorted."""
    for at, series in enumerate([_patterns(marks), *marks.astype(np.int64)]):
        ballots, counts = len(series), np.bincount(series)
        equal, most = np.count_nonzero(series[1:] == series[:-1]), ballots - np.count_nonzero(counts)
        half_way = 2 * equal * ballots >= most * ballots + int((counts * (counts - 1)).sum())
        if half_way and is_sorted(series, 1 + (at not in (0, own))):
            return True
    return False


def is_sorted(series: Series, spreads: int) -> bool:
    """Whether a series of small numbers has more equal neighbours than a mixed one, by so many spreads."""
    ballots = len(series)
    equal = int(np.count_nonzero(series[1:] == series[:-1])) * ballots
    expected = sum(count * (count - 1) for count in np.bincount(series).tolist())
    spread = min(expected, ballots * (ballots - 1) - expected) * ballots  # its square, as all here times the ballots
    return bool(equal > expected and (equal - expected) ** 2 > spreads**2 * spread)


def _mixed(column: Marks, first: int, last: int) -> bool:
    """Whether each mark of a stretch is on a fifth of the other ballots too, or on several here and there; else
    somebody may have sorted by them."""
    others = np.delete(column, np.s_[first:last])
    apart = others[np.concatenate([others[:1] == others[:1], others[1:] != others[:-1]])]
    return all(
        5 * np.count_nonzero(others == mark) >= len(others) or np.count_nonzero(apart == mark) >= _SHORTEST
        for mark in np.unique(column[first:last])
    )


def told_of_filling(
    grid: Grid, headings: Headings, rows: Sequence[int], marks: Marks, *, but_empty: bool
) -> list[Problem]:
    """Warn of a stretch that seems to be filled down (T883); with `but_empty` not of rows without any sign."""
    found = filled_down(marks)
    if found is None:
        return []
    if but_empty and grid.blank()[grid.codes[np.ix_(headings.candidates, rows[found.first : found.last])]].all():
        return []
    first, last, count = rows[found.first], rows[found.last - 1], found.last - found.first
    if found.candidate is None:
        where = grid.place(first)
        said = say("从这一行起一连{count}张票重复同样的符号，不像巧合：可能是整行拖下来的", count=count)
    else:
        column = headings.candidates[found.candidate]
        where = grid.place(first, column)
        end = grid.place(last, column).rpartition(" › ")[2]
        said = say(
            "从这一格到{end}一连{count}格重复同样的符号或空格，不像巧合：可能是拖下来的，或删格后移了位",
            end=end,
            count=count,
        )
        if [grid.place(first, at) for at in headings.candidates].count(where) > 1:  # names, written out in one cell
            said = say(
                "从这一格到{end}一连{count}张票，{name}的情况都一样，不像巧合：可能是漏录了，或姓名写成了两样",
                end=end,
                count=count,
                name=grid.text(headings.row, column),
            )
    return [warning("T883", where, said, CHECK_THESE_BALLOTS)]
