"""Some rows of one team's ballots pasted into the middle of another's (粘贴了别组的几行).

That a stretch of the one comes by chance at some place of the other is as likely as two ballots of theirs are marked
alike, and no likelier than its own patterns are in both, one after another. Equal ballots that lie together are one
heap and count once. Of piles that were sorted the order proves nothing. Whole numbers decide.
"""

from __future__ import annotations

from fractions import Fraction
from math import prod

import numpy as np
import numpy.typing as npt

from tally.counting.patterns import Order
from tally.domain.frozen import frozen

ENOUGH = 64  # heaps: more tell nothing new


@frozen
class MetAgain:
    """The longest stretch that two piles have in common; by chance it comes `honest` times in `likelier`, or less."""

    length: int = 0
    likelier: int = 1
    honest: int = 1


def met_again(first: Order, second: Order, shift: int) -> MetAgain:
    """Return the longest stretch of the first pile that stands `shift` places further on in the second.

    >>> rows = np.array([1, 2, 3, 4, 5], dtype=np.uint32)
    >>> met_again(rows, rows[2:], -2)
    MetAgain(length=3, likelier=225, honest=135)
    """
    start, end = max(0, -shift), min(len(first), len(second) - shift)
    mine, other = first[start:end], second[start + shift : end + shift]
    ends = np.concatenate([[-1], np.flatnonzero(mine != other), [len(mine)]])
    at = int(np.argmax(np.diff(ends)))
    stretch = mine[int(ends[at]) + 1 : int(ends[at + 1])]
    again = _heaps(stretch)[1:][:ENOUGH]  # the first heap may go on before
    if not len(again) or _was_sorted(first) or _was_sorted(second):
        return MetAgain()
    (some, times), (others, their_times) = (np.unique(_heaps(pile), return_counts=True) for pile in (first, second))
    shared, here, there = np.intersect1d(some, others, assume_unique=True, return_indices=True)
    heaps, their_heaps = int(times.sum()), int(their_times.sum())
    pairs, alike = heaps * their_heaps, int((times[here] * their_times[there]).sum())
    often = prod((times[here] + their_times[there])[np.searchsorted(shared, again)].tolist())
    ways = ((pairs ** len(again), alike ** len(again)), ((heaps + their_heaps) ** len(again), often))
    likelier, honest = max(ways, key=lambda way: Fraction(*way))
    return MetAgain(len(stretch), likelier, honest * pairs)


def _heaps(order: Order) -> Order:
    """Return the pattern of each heap of equal ballots, as they lie."""
    heaps: Order = order[np.concatenate([order[:1] == order[:1], order[1:] != order[:-1]])]
    return heaps


def _was_sorted(order: Order) -> bool:
    """Whether patterns come again less than a quarter as often as they would by chance, the most frequent one apart."""
    patterns, times = np.unique(order, return_counts=True)
    rest: npt.NDArray[np.int64] = np.delete(times, np.argmax(times))
    ballots, kinds = int(rest.sum()), len(rest)
    heaps = len(_heaps(order[order != patterns[np.argmax(times)]]))
    return 4 * (heaps - kinds) * ballots < ballots * (ballots + 1 - kinds) - int((rest**2).sum())
