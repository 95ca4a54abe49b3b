"""Rows pasted twice within one pile (同一张表里粘贴了两遍): a stretch of ballots that comes again in the same order.

Two honest stretches agree by chance about as often as two ballots drawn from the pile are marked alike, once for every
change from one pattern to another: equal ballots that lie sorted together prove nothing. There are half as many pairs
of places as the square of the ballots. Whole numbers decide.
"""

from __future__ import annotations

import numpy as np

from tally.counting.patterns import Order
from tally.domain.frozen import frozen

MOST = 2048  # ballots of a pile that are looked at
ONCE_IN = 1_000_000  # honest piles would agree so much less often


@frozen
class Pasted:
    """A stretch of `length` ballots that stands at `first` and again at `second` (from nought)."""

    first: int
    second: int
    length: int


def pasted_twice(order: Order) -> Pasted | None:
    """Return the longest stretch that comes twice, where this can be no chance.

    >>> once = np.arange(1, 21, dtype=np.uint32) * 7 % 11
    >>> pasted_twice(np.concatenate([once, once])), pasted_twice(once)
    (Pasted(first=0, second=20, length=20), None)
    """
    order = order[:MOST]
    changes = np.concatenate([[True], order[1:] != order[:-1]]) if len(order) else np.zeros(0, dtype=bool)
    needed = _no_chance_from(order[changes])
    if needed is None or not _any_comes_again(order, needed + 1):
        return None
    found: Pasted | None = None
    most = 0
    for shift in range(1, len(order)):
        if len(order) - shift <= most:
            break
        parted = np.flatnonzero(order[:-shift] != order[shift:])
        ends = np.concatenate([[-1], parted, [len(order) - shift]])
        at = int(np.argmax(np.diff(ends)))
        start, length = int(ends[at]) + 1, min(int(ends[at + 1] - ends[at]) - 1, shift)
        told = int(np.count_nonzero(changes[start + 1 : start + length]))
        if told > most:
            found, most = Pasted(start, start + shift, length), told
    return found if most >= needed else None


def _no_chance_from(patterns: Order) -> int | None:
    """Return how many changes in a row agree by chance less than once in a million piles; None where no number does."""
    _, counts = np.unique(patterns, return_counts=True)
    alike, all_ = sum(count**2 for count in counts.tolist()), len(patterns) ** 2
    return next((told for told in range(1, len(patterns)) if ONCE_IN * all_ * alike**told < 2 * all_**told), None)


def _any_comes_again(order: Order, length: int) -> bool:
    """Whether any `length` ballots in a row may stand twice: most piles are told to hold none without a closer look."""
    if len(order) <= length:
        return False
    factors = np.cumprod(np.full(length, 0x9E3779B97F4A7C15, dtype=np.uint64))
    sums = np.convolve(order.astype(np.uint64), factors, "valid")
    return len(set(sums.tolist())) < len(sums)
