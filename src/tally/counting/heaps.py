"""Heaps of equal ballots (分好的摞) in a pile.

People lay aside those that are marked as most are, and type the odd ones as they come: so a pile that is sorted as a
whole may be mixed beside its heaps, and tells there what a mixed one does.
"""

from __future__ import annotations

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_down import is_sorted
from tally.counting.patterns import Order
from tally.domain.ballot import Marks
from tally.domain.legend import Mark

_HEAP = 6  # ballots; fewer may well lie together among the odd ones


def lie_together(order: npt.ArrayLike, spreads: int) -> bool:
    """Whether equal ballots are neighbours more often than in a mixed pile, by so many spreads."""
    return is_sorted(np.unique(order, return_inverse=True)[1], spreads)


def are_stacked(marks: Marks) -> bool:
    """Whether ballots lie together by something less than all their marks: by one candidate, or by the first or the
    last whom they do not approve. Within a stack they look mixed, yet teams that stack alike agree far beyond chance.

    >>> marks = np.random.default_rng(1).integers(1, 3, (9, 30), dtype=np.uint8)
    >>> are_stacked(marks), are_stacked(marks[:, marks[4].argsort()])
    (False, True)
    """
    if not marks.size:
        return False
    withheld = marks != int(Mark.APPROVE)
    ends = withheld.argmax(axis=0), withheld[::-1].argmax(axis=0)
    return any(lie_together(key, 3) for key in (*withheld, *ends)) or any(map(_climbs, ends))


def _climbs(key: npt.NDArray[np.intp]) -> bool:
    """Whether steps go one way by over three spreads; in a mixed series the square of one is a third of the steps."""
    steps = np.sign(np.diff(key))
    return bool(steps.sum() ** 2 > 3 * np.count_nonzero(steps))


def beside_heaps(order: Order) -> npt.NDArray[np.int64]:
    """Return the places of the ballots that lie in no heap; of a mixed pile all.

    >>> beside_heaps(np.array([7] * 9 + [8] * 9 + [1, 2, 2, 3], dtype=np.uint32)).tolist()
    [18, 19, 20, 21]
    """
    lengths = np.diff(np.flatnonzero(order[1:] != order[:-1]), prepend=-1, append=len(order) - 1)
    if lengths.max() < _HEAP or not lie_together(order, 3):
        return np.arange(len(order))
    return np.flatnonzero(np.repeat(lengths < _HEAP, lengths))


def one_heap_each(order: Order) -> bool:
    """Whether all ballots were sorted at once: no pattern comes back."""
    return bool(np.count_nonzero(order[1:] != order[:-1]) < len(np.unique(order)))


def is_sort_key(column: Marks) -> bool:
    """Whether ballots lie sorted by one candidate: each of his marks in one run, and a good many on either side.

    >>> is_sort_key(np.array([2, 2, 1, 1, 1])), is_sort_key(np.array([2, 1, 2, 1, 1])), is_sort_key(np.array([1, 1]))
    (True, False, False)
    """
    times = np.bincount(column)
    return bool(
        np.count_nonzero(column[1:] != column[:-1]) < np.count_nonzero(times) and 6 * times.max() <= 5 * len(column)
    )
