"""A pile whose ballots, but for a few, stand in others, in their order and with rows left out (筛选出来的副本).

It is what a filter leaves of a copy. The chance that as many mixed ballots hold such a series is worked out exactly,
ballot by ballot. A pattern counts as frequent as it is in the whole count or in the piles compared, whichever is more:
teams may be of one mind.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import permutations
from math import comb
from operator import itemgetter

from tally.counting.heaps import lie_together
from tally.counting.patterns import Order
from tally.counting.twice.even_deal import TEAMS
from tally.domain.frozen import frozen

SAID, REFUSED = 10**4, 10**7  # once in so many elections: a tenth of the limits, which all tests for copies share
_MOST = 512  # ballots of a contest; the work grows with their square
_CHANGED, _SHUFFLED = 4, 4  # ballots, one in ten at most; piles that are tried in every order


@frozen
class Thinned:
    """Of pile `copy`, `alike` ballots stand within its `sources`, all by index; `certain` where that is no chance."""

    copy: int
    sources: tuple[int, ...]
    alike: int
    certain: bool


def thinned_copies(piles: Sequence[Order], contests: int) -> Iterator[Thinned]:
    """Yield the piles of one of so many contests that stand within a longer one, or within all others put together.
    Sorted piles do so by habit, and are left alone."""
    if not 1 < len(piles) <= TEAMS or sum(map(len, piles)) > _MOST:
        return
    whole = Counter(pattern for pile in piles for pattern in pile.tolist())
    mixed = {at: pile.tolist() for at, pile in enumerate(piles) if len(pile) and not lie_together(pile, 2)}
    for at, copy in mixed.items():
        others = tuple(other for other in mixed if other != at)
        found = []
        for orders in _arrangements(others):
            joined = {order: [pattern for other in order for pattern in mixed[other]] for order in orders}
            alike, sources = max(((in_common(copy, rows), order) for order, rows in joined.items()), key=itemgetter(0))
            changed = len(copy) - alike
            if len(copy) < len(joined[sources]) and changed <= min(_CHANGED, len(copy) // 10):
                tries = contests * len(piles) ** 2 * (1 if sources == orders[0] else len(orders))
                rarity = _rarity(copy, joined[sources], whole, changed) // tries
                found += [Thinned(at, sources, alike, rarity >= REFUSED)] if rarity >= SAID else []
        yield from sorted(found, key=lambda one: not one.certain)[:1]


def _arrangements(others: tuple[int, ...]) -> Iterator[Sequence[tuple[int, ...]]]:
    """Yield the orders in which piles may have been put together: each alone, then all, as their files stand first."""
    yield from ([(other,)] for other in others)
    if others[1:]:
        yield [*permutations(others)] if len(others) <= _SHUFFLED else [others, others[::-1]]


def _rarity(copy: Sequence[int], source: Sequence[int], whole: Counter[int], changed: int) -> int:
    """Return once in how many times, at least, so long a source holds a series but for so many ballots. Whichever
    these are, it is no likelier than without the rarest; each more that may be changed doubles the tries."""
    both = Counter((*source, *copy))
    shares = sorted(max(both[one] * whole.total(), whole[one] * both.total()) for one in copy)
    return once_in(shares[changed:], both.total() * whole.total(), len(source)) // (comb(len(copy), changed) << changed)


def in_common(copy: Sequence[int], source: Sequence[int]) -> int:
    """Return the length of the longest common subsequence, by the bit vectors of Crochemore et al. (2001).

    >>> in_common([1, 9, 2, 3], [3, 1, 2, 2, 3])
    3
    """
    places = Counter[int]()
    for at, pattern in enumerate(copy):
        places[pattern] |= 1 << at
    unmatched = every = (1 << len(copy)) - 1
    for pattern in source:
        met = unmatched & places[pattern]
        unmatched = ((unmatched + met) | (unmatched - met)) & every
    return len(copy) - unmatched.bit_count()


def once_in(shares: Sequence[int], of: int, ballots: int) -> int:
    """Return once in how many times so many `ballots` hold a series of patterns in its order, each of which has its
    share `of` a whole; rounded down.

    >>> once_in([1, 1, 1], 2, 3), once_in([1, 1], 2, 3), once_in([1], 6, 2)
    (8, 2, 3)
    """
    ways = [1, *[0] * len(shares)]  # by how much of the series has been met
    for _ in range(ballots):
        met = [way * share for way, share in zip(ways, (*shares, 0), strict=True)]
        ways = [way * of - out + into for way, out, into in zip(ways, met, (0, *met), strict=False)]
    return int(of**ballots // ways[-1])
