"""Two columns that change places for some rows (一段里两列对调): these were pasted from a sheet in another order.

Only ballots that approve one of the two and not the other tell anything. Laid in a row, those for the weaker one are
steps up and the others steps down, and the likeliest such stretch is the longest climb. How many orders of the same
ballots climb as far is known exactly, by the reflection principle (Feller, vol. 1, ch. III).
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from math import comb

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_down import in_heaps
from tally.counting.heaps import is_sort_key
from tally.domain.ballot import Marks
from tally.domain.frozen import frozen
from tally.domain.legend import Mark

_ONCE_IN = 2000  # honest piles, for one pair of candidates
_VOTES = 6  # fewer may lie together by chance
_PEOPLE, _FEWEST = 40, 30  # of whom every pair is tried; ballots


@frozen
class Exchange:
    """Some `ballots` and two candidates, all by index: exchanged there, the `loser` has so many `votes` more."""

    ballots: range
    loser: int
    gainer: int
    votes: int


def exchanged_stretches(marks: Marks) -> list[Exchange]:
    """Return the stretches in which the weaker of two candidates is far ahead, the greatest first; none where the
    ballots were sorted, by a candidate or into heaps."""
    people, ballots = marks.shape
    if people > _PEOPLE or ballots < _FEWEST:
        return []
    so_far = np.pad(np.cumsum(marks == int(Mark.APPROVE), axis=1, dtype=np.int64), ((0, 0), (1, 0)))
    found = []
    for loser in range(people):
        heights = so_far - so_far[loser]
        climbs = (heights - np.minimum.accumulate(heights, axis=1)).max(axis=1)
        for gainer in np.flatnonzero((heights[:, -1] < 0) & (climbs >= _VOTES)).tolist():
            found += [Exchange(rows, loser, gainer, votes) for rows, votes in islice(_steep(heights[gainer]), 1)]
    if found and any(map(is_sort_key, marks)):
        return []
    mixed = (one for one in found if not in_heaps(np.delete(marks, one.ballots, axis=1), 0, 3))
    return sorted(mixed, key=lambda one: -one.votes)


def _steep(heights: npt.NDArray[np.int64]) -> Iterator[tuple[range, int]]:
    """Yield the climbs that few orders of the same steps have, and how high they are."""
    steps = np.diff(heights)
    up, told = int((steps > 0).sum()), int(np.count_nonzero(steps))
    top = int((heights - np.minimum.accumulate(heights)).argmax())
    # A stretch at either end of the pile has one place to begin; within it, as many as there are steps.
    for first, last, places in (
        (int(heights.argmin()), len(steps), 2),
        (0, int(heights.argmax()), 2),
        (int(heights[: top + 1].argmin()), top, told),
    ):
        votes = int(heights[last] - heights[first])
        if votes >= _VOTES and _ONCE_IN * places * comb(told, up - votes) < comb(told, up):
            yield range(first, last), votes
