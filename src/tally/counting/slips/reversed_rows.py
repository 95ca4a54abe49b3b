"""A few rows typed with the signs the other way round (几行录反了): together they are against those whom all elect.

`askew` needs fifteen rows, since it speaks whatever comes of them. These are asked about only where they decide a seat.
Electors may mark so too; but then their ballots lie anywhere in a mixed pile, and not one below the other.
"""

from __future__ import annotations

from collections.abc import Iterator
from math import perm

import numpy as np

from tally.ballots.traces.filled_down import MOST, ONCE_IN, in_heaps
from tally.domain.ballot import Marks
from tally.domain.legend import Mark

_SHORTEST = 4  # ballots
_FAVOURITES = 3  # candidates whom two thirds approve; of fewer, people are simply divided
_TRIES = 30  # piles of a count, and in each its beginning, its end and all between


def reversed_rows(marks: Marks, seats: int) -> Iterator[tuple[int, list[int]]]:
    """Yield ballots that lie together beyond chance and choose hardly any of the favourites, but others; each with
    those whom it would approve the other way round: who have a ×, or in a row without any an empty cell."""
    ballots, approved = marks.shape[1], marks == int(Mark.APPROVE)
    favourites = approved[3 * approved.sum(axis=1) >= 2 * ballots]
    if ballots > MOST or len(favourites) < _FAVOURITES:
        return
    contrary = 3 * favourites.sum(axis=0) <= len(favourites)
    if (times := int(np.count_nonzero(contrary))) < _SHORTEST:
        return
    opposed = marks == int(Mark.OPPOSE)
    meant = np.where(opposed.any(axis=0), opposed, marks == int(Mark.ABSTAIN))
    contrary &= approved.any(axis=0) & (meant.sum(axis=0) <= seats)
    for first, last in np.flatnonzero(np.diff(contrary, prepend=False, append=False)).reshape(-1, 2).tolist():
        length = last - first
        places = 1 if first == 0 or last == ballots else ballots
        rare = length >= _SHORTEST and perm(ballots, length) > ONCE_IN * _TRIES * places * perm(times, length)
        if rare and not in_heaps(np.delete(marks, np.s_[first:last], axis=1), 0, 3):
            yield from ((at, np.flatnonzero(meant[:, at]).tolist()) for at in range(first, last))
