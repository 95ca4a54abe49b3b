"""A bundle of ballots that stands twice without being a file or a sheet of its own (同一摞票录了两遍).

Whoever types a bundle lays it down last ballot on top, and may take it up again; a pasted one may be sorted since; two
entries of one bundle may be shuffled into each other; where there are few ways to mark, only the length of a repeated
stretch tells; a scanner may write each row of a batch twice. Each leaves a trace (the second is followed in
`sorted_stretch`), and has at most a quarter of the chance at which people are told; `make copies` measures their sum.
"""

from __future__ import annotations

from collections import Counter
from math import prod

import numpy as np

from tally.counting.heaps import lie_together
from tally.counting.patterns import Order
from tally.counting.twice.pasted_twice import ONCE_IN, SAID_ONCE_IN, Pasted, no_chance_from
from tally.counting.twice.row_for_row import agreeing
from tally.counting.twice.similar_piles import windows

_TRACES = 4
_CHANGES = 6  # from one pattern to another; a stretch with fewer may be heaps that somebody laid together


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
            return None if lie_together(rest, 3) else Pasted(first, second, length)
    return None


def is_certain(order: Order, again: Pasted, among: int = 1) -> bool:
    """Whether a `repeated` stretch is one that hardly one honest count of a million has at any two places, even if its
    team has a mind of its own.

    >>> once = np.array([*map(int, format(0x9E3779B97F4A7C15, "b"))], dtype=np.uint32)
    >>> [is_certain(np.concatenate([once, once[10:end]]), Pasted(10, 64, end - 10)) for end in (40, 55)]
    [False, True]
    """
    stretch = order[again.second : again.second + again.length]
    chance = max(agreeing(order, stretch), agreeing(stretch, stretch)) ** again.length
    return again.first + again.length <= again.second and _TRACES * ONCE_IN * among * len(order) ** 2 * chance < 2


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


def in_pairs(order: Order, among: int = 1) -> Pasted | None:
    """Return a stretch of a mixed pile in which each ballot has its like right below it.

    The second of a pair repeats the first as often as its pattern is common. That must be beyond chance at any place by
    the shares of the whole count, and at this one by those of the stretch: a team may have its own mind.

    >>> once = np.arange(40, dtype=np.uint32) * 7 % 11
    >>> in_pairs(np.concatenate([once, once[:12].repeat(2)])), in_pairs(once)
    (Pasted(first=40, second=41, length=24), None)
    """
    for start in (0, 1):
        same = np.concatenate([[False], order[start:-1:2] == order[start + 1 :: 2], [False]])
        edges = start + 2 * np.flatnonzero(same[1:] != same[:-1]).reshape(-1, 2)
        for first, last in edges[edges[:, 1] - edges[:, 0] > 2 * _CHANGES].tolist():
            pairs, rest = order[first:last:2], np.delete(order, np.s_[first:last])
            heaps, changes = Counter(pairs.tolist()), int(np.count_nonzero(pairs[1:] != pairs[:-1]))
            if changes < max(_CHANGES, len(pairs) // 3):
                continue
            limit, whole = _TRACES * SAID_ONCE_IN * among, Counter(order.tolist())
            here = len(pairs) ** len(pairs) > limit * prod(heap**heap for heap in heaps.values())
            anywhere = len(order) ** (len(pairs) - 1) > limit * prod(whole[one] ** heap for one, heap in heaps.items())
            spreads = 3 if changes >= 2 + len(heaps) else 1  # patterns that do not come back may be sorted heaps
            mixed = changes >= _CHANGES + len(heaps)  # whatever the rest is, which may hold further pairs
            if here and anywhere and (mixed or not lie_together(rest, spreads)) and _beyond_heaps(pairs, rest, limit):
                return Pasted(first, first + 1, last - first)
    return None


def _beyond_heaps(pairs: Order, rest: Order, limit: int) -> bool:
    """Whether so many pairs are no chance even where the rest is in heaps, in which most ballots have their like below
    them. Every second ballot shows heaps, and no pairs."""
    repeats = int(np.count_nonzero(rest[1:] == rest[:-1]))
    return not lie_together(rest[::2], 1) or bool(len(rest) ** len(pairs) > limit * repeats ** len(pairs))


def each_twice(order: Order, among: int = 1) -> bool:
    """Whether every pattern stands an even number of times: of each but the last the chance of that is under a half.

    >>> each_twice(np.repeat(np.arange(15, dtype=np.uint32), 2)), each_twice(np.arange(30, dtype=np.uint32))
    (True, False)
    """
    heaps = Counter(order.tolist()).values()
    return 2 ** len(heaps) > 2 * _TRACES * SAID_ONCE_IN * among and not any(heap % 2 for heap in heaps)
