"""A bundle of ballots that stands twice without being a file or a sheet of its own (同一摞票录了两遍).

Whoever types a bundle lays it down last ballot on top, and may take it up again; a pasted one may be sorted since; two
entries of one bundle may be shuffled into each other; where there are few ways to mark, only the length of a repeated
stretch tells. Each of the four leaves a trace, and has a quarter of the chance at which people are told.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from itertools import accumulate, pairwise
from math import comb, prod

import numpy as np

from tally.ballots.filled_down import is_sorted
from tally.counting.pasted_twice import SAID_ONCE_IN, Pasted, no_chance_from
from tally.counting.patterns import Order
from tally.counting.similar_piles import keys, windows

_TRACES = 4
_CHANGES = 6  # from one pattern to another; a stretch with fewer may be heaps that somebody laid together
_KINDS = 5  # of patterns: fewer are dealt evenly too often
_SMALLEST = 20  # ballots of a bundle; of fewer the same figures tell nothing


def repeated(order: Order, among: int = 1) -> Pasted | None:
    """Return a stretch of a mixed pile that comes again, for longer than ballots drawn from it one by one agree.

    >>> once = np.array([*map(int, format(0x9E3779B97F4A7C15, "b"))], dtype=np.uint32)
    >>> repeated(np.concatenate([once, once[10:40]])), repeated(once)
    (Pasted(first=10, second=64, length=30), None)
    """
    needed = no_chance_from(order, _TRACES * SAID_ONCE_IN * among)
    if needed is None or len(order) <= needed:
        return None
    seen, looked = dict[int, int](), 0
    for second, key in enumerate(windows(order, needed).tolist()):
        first = seen.setdefault(key, second)
        if second == first or second + needed <= looked:
            continue
        length = [*(order[first:][: len(order) - second] == order[second:]).tolist(), False].index(False)
        looked = second + length
        if _is_varied(order[second:looked]):
            rest = np.delete(order, np.s_[second:looked])
            return None if is_sorted(np.unique(rest, return_inverse=True)[1], 3) else Pasted(first, second, length)
    return None


def _is_varied(stretch: Order) -> bool:
    """Whether ballots are neither a few heaps, nor up to three rows dragged down, which is told where they are read."""
    changes = np.count_nonzero(stretch[1:] != stretch[:-1])
    return bool(changes >= _CHANGES) and all((stretch[period:] != stretch[:-period]).any() for period in (2, 3))


def turned_over(order: Order, among: int = 1) -> Pasted | None:
    """Return a stretch that comes again from its end to its beginning, beyond chance `among` so many counts.

    >>> once = np.arange(1, 21, dtype=np.uint32) * 7 % 23
    >>> turned_over(np.concatenate([once, once[::-1]])), turned_over(once)
    (Pasted(first=0, second=20, length=20), None)
    """
    starts = np.flatnonzero(np.concatenate([order[:1] == order[:1], order[1:] != order[:-1]]))
    needed = no_chance_from(order[starts], _TRACES * SAID_ONCE_IN * among * len(order) ** 2 // max(len(starts), 1) ** 2)
    if needed is None or len(order) <= 2 * needed:
        return None
    backwards = {key: end for end, key in enumerate(windows(order[::-1], needed + 1)[::-1].tolist(), start=needed)}
    ahead = windows(order, needed + 1).tolist()
    marks = order.tolist()
    for first in starts[starts < len(ahead)].tolist():
        if (last := backwards.get(ahead[first], 0)) <= first + 2 * needed:
            continue
        pairs = zip(marks[first : (first + last + 1) // 2], marks[last::-1], strict=False)
        length = next((at for at, (one, other) in enumerate(pairs) if one != other), (last - first + 1) // 2)
        changes = np.count_nonzero((starts > first) & (starts < first + length)) if length > needed else 0
        if changes >= needed and _is_varied(order[first : first + length]):
            return Pasted(first, last - length + 1, length)
    return None


def sorted_anew(piles: Sequence[Order], among: int = 1) -> Pasted | None:
    """Return two bundles of just the same ballots, where piles are cut from their beginning into bundles of one size.

    Places count through all piles. The chance is the exact one that the ballots of both are dealt so evenly.
    """
    order = np.concatenate(piles)
    if len({*order.tolist()}) < _KINDS:
        return None
    sums = [0, *accumulate(keys(order).tolist())]
    bounds = [*pairwise([0, *accumulate(map(len, piles))])]
    sizes = range(_SMALLEST, min(len(order) // 2, max(map(len, piles))) + 1)
    bundles = [(size, at) for size in sizes for begin, end in bounds for at in range(begin, end - size + 1, size)]
    known: dict[tuple[int, int], int] = {}
    alike = [
        (first, at, size)
        for size, at in bundles
        if (first := known.setdefault((size, sums[at + size] - sums[at]), at)) != at
    ]
    tried = sum(comb(number, 2) for number in Counter(size for size, _ in bundles).values()) if alike else 0
    for first, second, size in reversed(alike):
        even = prod(comb(2 * heap, heap) for heap in Counter(order[first : first + size].tolist()).values())
        if _TRACES * SAID_ONCE_IN * among * tried * even < comb(2 * size, size):
            return Pasted(first, second, size)
    return None


def each_twice(order: Order, among: int = 1) -> bool:
    """Whether every pattern stands an even number of times: of each but the last the chance of that is under a half.

    >>> each_twice(np.repeat(np.arange(15, dtype=np.uint32), 2)), each_twice(np.arange(30, dtype=np.uint32))
    (True, False)
    """
    heaps = Counter(order.tolist()).values()
    return 2 ** len(heaps) > 2 * _TRACES * SAID_ONCE_IN * among and not any(heap % 2 for heap in heaps)
