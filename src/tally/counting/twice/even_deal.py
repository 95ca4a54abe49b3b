"""Two of a hall's piles that are more alike than a deal of their ballots would leave them, in whatever order.

A copy that was sorted and then corrected keeps no order, and only nearly the same ballots; one that was typed over here
and there keeps scattered rows. Teams of different minds differ more than a deal does. Whole numbers decide.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations
from math import comb, isqrt

import numpy as np

from tally.counting.heaps import lie_together
from tally.counting.patterns import KEPT, Order, Patterns

MOST_CHANGED = 16  # ballots of a pile without their like in the other; the work grows with the cube
TEAMS = 24  # a hall has no more
_ONCE_IN = 3_000  # a third of the limit for what is said
_REFUSED = 1_000_000
_BY_THEMSELVES, _OF_ONE_MIND = 100, 1_000  # once in so many deals between the two: to be said, to be refused
_NEARLY, _SMALL, _HALL = 3, 60, 1_000  # ballots changed, in a pile, in all; longer piles tell by themselves


def too_alike(parts: Sequence[Mapping[str, Patterns]]) -> Iterator[tuple[int, int, int, bool]]:
    """Yield pairs of a hall's few parts, by index, and how many of their ballots of a contest are alike beyond chance;
    and whether that is certain: once in a million by the whole count, and rare between two teams of one mind too."""
    contests = sorted({contest for part in parts for contest in part}) if 1 < len(parts) <= TEAMS else []
    tries = comb(len(parts), 2) * len(contests)
    once_in = _ONCE_IN * tries
    for contest in contests:
        piles = {
            at: part[contest].order
            for at, part in enumerate(parts)
            if contest in part and part[contest].ballots <= KEPT
        }
        for (first, one), (second, other) in combinations(piles.items(), 2):
            alike, ways, all_ = dealt_alike(one, other)
            found = [(alike, ways, all_)]
            # Two teams of one mind are too alike for the whole count, but not for a deal between the two.
            if _BY_THEMSELVES * ways < all_:
                found.append(dealt_from_all(one, other, np.concatenate([*piles.values()])))
            certain = _OF_ONE_MIND * ways < all_ and any(_REFUSED * tries * some < deals for _, some, deals in found)
            alike, ways, all_ = alike_in_place(one, other)
            if _ONCE_IN * once_in * ways < all_ and _is_mixed(one) and _is_mixed(other):
                found.append((alike, ways, all_))
            yield from [(first, second, alike, certain) for alike, ways, all_ in found if once_in * ways < all_][:1]


def _is_mixed(order: Order) -> bool:
    return not lie_together(order, 2)


def dealt_alike(first: Order, second: Order) -> tuple[int, int, int]:
    """Return how many ballots of one pile have their like in the other, how many deals pair off as many or more, and
    how many deals there are. Where more than `MOST_CHANGED` are left over, or two thirds of what is usual, every
    deal is said to.

    >>> dealt_alike(np.array([1, 2, 3]), np.array([3, 2, 1])), dealt_alike(np.array([1, 1, 2]), np.array([1, 2, 2]))
    ((3, 8, 20), (2, 20, 20))
    """
    mine, theirs = Counter(first.tolist()), Counter(second.tolist())
    alike, deals = (mine & theirs).total(), comb(len(first) + len(second), len(first))
    left, right = len(first) - alike, len(second) - alike
    usual = sum(isqrt(1600 * heap) for heap in (mine + theirs).values())  # hundredths of a ballot, about, in one pile
    if max(left, right) > MOST_CHANGED or 150 * min(left, right) > usual:
        return alike, deals, deals
    ways = Counter({(0, 0): 1})  # by how many ballots are left over so far, in the first pile and in the second
    for heap in (mine + theirs).values():
        before, ways = ways, Counter()
        for here in range(max(0, (heap - right + 1) // 2), min(heap, (heap + left) // 2) + 1):
            more, choices = 2 * here - heap, comb(heap, here)
            for (one, other), number in before.items():
                if one + more <= left and other - more <= right:
                    ways[one + max(more, 0), other + max(-more, 0)] += number * choices
    return alike, sum(number for (one, other), number in ways.items() if one - other == left - right), deals


def dealt_from_all(first: Order, second: Order, whole: Order) -> tuple[int, int, int]:
    """Return the same for two small piles, nearly alike, that are dealt from the `whole` count: there a ballot seldom
    finds its like in just the other pile.

    >>> dealt_from_all(np.array([1, 2]), np.array([2, 1]), np.array([1, 2, 2, 1, 3, 4]))
    (2, 4, 90)
    """
    alike = (Counter(first.tolist()) & Counter(second.tolist())).total()
    left, right = len(first) - alike, len(second) - alike
    deals = comb(len(whole), len(first)) * comb(len(whole) - len(first), len(second))
    if max(left, right) > _NEARLY or len(first) > _SMALL or len(whole) > _HALL:
        return alike, deals, deals
    ways = np.zeros((len(first) + 1, left + 1, right + 1), dtype=object)  # by the first pile's ballots, and those over
    ways[0, 0, 0] = 1
    for heap in Counter(whole.tolist()).values():
        before, ways = ways, np.zeros_like(ways)
        for here in range(min(heap, len(first)) + 1):
            for there in range(max(0, here - left), min(heap - here, here + right) + 1):
                after = ways[here:, max(here - there, 0) :, max(there - here, 0) :]
                after += before[tuple(map(slice, after.shape))] * (comb(heap, here) * comb(heap - here, there))
    return alike, int(np.trace(ways[-1], right - left)), deals


def alike_in_place(first: Order, second: Order) -> tuple[int, int, int]:
    """Return in how many rows two mixed piles have the same ballot, and the chance of so many as a fraction, at most.

    >>> alike_in_place(np.arange(6), np.array([0, 1, 2, 3, 5, 4]))
    (4, 19440, 1679616)
    """
    rows = min(len(first), len(second))
    mine, theirs = first[:rows], second[:rows]
    alike, others = int((mine == theirs).sum()), Counter(theirs.tolist())
    pairs = sum(times * others[pattern] for pattern, times in Counter(mine.tolist()).items())
    return alike, comb(rows, alike) * pairs**alike, rows ** (2 * alike)
