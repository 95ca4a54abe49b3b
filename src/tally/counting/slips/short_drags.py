"""A × or an empty cell dragged a short way down one candidate's column (往下拖了十几格).

`filled_down` speaks whatever comes of it, so it must allow for every sign, period and column, and misses these. They
are asked about only where they decide a seat: that leaves few to be tried, and a shorter run is beyond chance.
Empty cells are rare, so a few of them tell, most of all in the last rows: a column that was not typed to its end.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import groupby
from math import comb, perm

import numpy as np

from tally.ballots.traces.filled_down import MOST, ONCE_IN, in_heaps
from tally.domain.ballot import Batch, Marks
from tally.domain.legend import Mark

_SHORTEST = {bytes([Mark.OPPOSE]): 6, bytes([Mark.ABSTAIN]): 4}  # cells
_FEWEST = 20  # ballots of a pile
_VOID_ALIKE = 8  # ballots, and one in so many
_VOID_RUN = 6  # ballots
_SHORT_RUN = 4  # where chance would not put them side by side
_BUNCH, _STRAYS = 5, 3  # ballots that lie together, and others like them that may lie anywhere
_TRIES = 10  # columns near the line, in all piles of a count
_ELSEWHERE = 4  # cells with the same sign; with fewer, the pile may have been sorted by it


def short_drags(marks: Marks) -> Iterator[tuple[int, range]]:
    """Yield candidates, by index, with ballots in a row that withhold approval in one way, and are mixed otherwise."""
    ballots = marks.shape[1]
    for at, column in enumerate(map(np.ndarray.tobytes, marks) if ballots <= MOST else ()):
        for sign, shortest in _SHORTEST.items():
            length = max(map(len, re.findall(sign * shortest + b"+", column)), default=0)
            if not length:
                continue
            first, times = column.rindex(sign * length), column.count(sign)
            unfinished = first + length == ballots and sign[0] == Mark.ABSTAIN  # only one place is the last
            elsewhere = marks[:, :first].tobytes().count(sign) if unfinished else times - length
            places = 1 if unfinished else ballots - times + 1
            rare = perm(ballots, length) > ONCE_IN * _TRIES * places * perm(times, length)
            if rare and elsewhere >= _ELSEWHERE and _is_mixed(marks, at, first, first + length, unfinished=unfinished):
                yield at, range(first, first + length)


def crossed_throughout(batch: Batch, seats: int) -> Iterator[tuple[int, list[int]]]:
    """Yield each candidate who has no ○ from near the top down, with the ballots that thereby leave a seat
    unused, where these are many: who crosses out the one whom everybody does still chooses as many as they may."""
    tail = batch.marks[:, batch.ballots // 4 :]
    for at in np.flatnonzero((tail != int(Mark.APPROVE)).all(axis=1)).tolist() if batch.ballots >= _FEWEST else ():
        short = np.count_nonzero(batch.marks == int(Mark.APPROVE), axis=0) == seats - 1
        short[[name.ballot for name in batch.write_ins]] = False
        ballots = np.flatnonzero(short & (batch.marks[at] == Mark.OPPOSE)).tolist()
        if batch.ballots < 4 * len(ballots) < 3 * batch.ballots:
            yield at, ballots


def void_alike(batch: Batch) -> list[int]:
    """Return the ballots that are void for one reason, where these are far more than any hall spoils, yet no pile of
    void ones: filled down under a filter."""
    reasons = np.bincount(batch.void, minlength=2)[1:]
    many = reasons.max() >= _VOID_ALIKE and batch.ballots < _VOID_ALIKE * reasons.max() < 4 * batch.ballots
    return np.flatnonzero(batch.void == reasons.argmax() + 1).tolist() if many else []


def void_in_a_row(batch: Batch) -> Iterator[int]:
    """Yield ballots in the midst of a pile, one after another, that have the same reason to be void or the same name
    written in: what people lay aside they type first or last. Void ones may also begin the pile, as a drag does."""
    named = {name.ballot: name.key for name in batch.write_ins}
    marked = sorted({*np.flatnonzero(batch.void).tolist(), *named})
    for _, found in groupby(enumerate(marked), lambda one: (one[1] - one[0], batch.void[one[1]], named.get(one[1]))):
        run = [ballot for _, ballot in found]
        within = (run[0] > 0 or batch.void[0]) and run[-1] + 1 < batch.ballots
        rare = run[0] > 0 and ONCE_IN * batch.ballots * comb(len(marked), len(run)) < comb(batch.ballots, len(run))
        if len(run) >= (_SHORT_RUN if rare else _VOID_RUN) and 2 * len(run) > len(marked) and within:
            yield from run


def bunched(batch: Batch, seats: int) -> Iterator[int]:
    """Yield ballots that choose too many, or oppose everybody, where nearly all such lie in one stretch: a column was
    dragged or moved there. Overvotes with no other ballots between them were laid aside."""
    over = np.count_nonzero(batch.marks == int(Mark.APPROVE), axis=0) > seats
    for odd in (over, (batch.marks == int(Mark.OPPOSE)).all(axis=0)):
        ballots = np.flatnonzero(odd & (batch.void == 0)).tolist()
        sizes = range(len(ballots), max(len(ballots) - _STRAYS, _BUNCH) - 1, -1)
        for some in (ballots[at : at + size] for size in sizes for at in range(len(ballots) - size + 1)):
            size, width = len(some), some[-1] - some[0] + 1
            ways = (batch.ballots - width + 1) * comb(width - 1, size - 1) * comb(len(ballots), size)
            apart = odd is not over or 2 * np.count_nonzero(np.diff(some) > 1) >= _BUNCH
            if apart and ONCE_IN * ways < comb(batch.ballots, size):
                rest = np.delete(batch.marks, np.s_[some[0] : some[-1] + 1], axis=1)
                yield from () if in_heaps(rest, 0, 3) else some
                break


def _is_mixed(marks: Marks, at: int, first: int, last: int, *, unfinished: bool) -> bool:
    """Whether neither the ballots of the run nor the others lie in heaps; an `unfinished` end need only not be one."""
    ways = {*map(np.ndarray.tobytes, marks[:, first:last].T)}
    varied = len(ways) > 1 if unfinished else 2 * len(ways) > last - first
    return varied and not in_heaps(np.delete(marks, np.s_[first:last], axis=1), at + 1, 2)
