"""A × or an empty cell dragged a short way down one candidate's column (往下拖了十几格).

`filled_down` speaks whatever comes of it, so it must allow for every sign, period and column, and misses these. They
are asked about only where they decide a seat: that leaves few to be tried, and a shorter run is beyond chance.
"""

from __future__ import annotations

from collections.abc import Iterator
from math import perm

import numpy as np

from tally.ballots.filled_down import MOST, ONCE_IN, in_heaps
from tally.domain.ballot import Marks
from tally.domain.legend import Mark

_SHORTEST = 6  # cells
_TRIES = 10  # columns near the line, in all piles of a count
_ELSEWHERE = 4  # cells with the same sign; with fewer, the pile may have been sorted by it


def short_drags(marks: Marks) -> Iterator[tuple[int, range]]:
    """Yield candidates, by index, with ballots in a row that withhold approval in one way, and are mixed otherwise."""
    ballots = marks.shape[1]
    for at, column in enumerate(map(np.ndarray.tobytes, marks) if ballots <= MOST else ()):
        for sign in (bytes([Mark.OPPOSE]), bytes([Mark.ABSTAIN])):
            length = 0
            while sign * max(length + 1, _SHORTEST) in column:
                length = max(length + 1, _SHORTEST)
            if length and (times := column.count(sign)) >= length + _ELSEWHERE:
                first = column.index(sign * length)
                rare = perm(ballots, length) > ONCE_IN * _TRIES * (ballots - times + 1) * perm(times, length)
                if rare and _is_mixed(marks, at, first, first + length):
                    yield at, range(first, first + length)


def _is_mixed(marks: Marks, at: int, first: int, last: int) -> bool:
    """Whether neither the ballots of the run nor the others lie in heaps."""
    ways = {*map(np.ndarray.tobytes, marks[:, first:last].T)}
    return 2 * len(ways) > last - first and not in_heaps(np.delete(marks, np.s_[first:last], axis=1), at + 1, 2)
