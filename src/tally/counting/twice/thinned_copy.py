"""A pile all of whose ballots stand in others, in their order and with rows left out (筛选出来的副本).

It is what a filter leaves of a copy. The chance that as many mixed ballots hold such a series is worked out exactly,
ballot by ballot. A pattern counts as frequent as it is in the whole count or in the piles compared, whichever is more:
teams may be of one mind.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from tally.counting.heaps import lie_together
from tally.counting.patterns import Order
from tally.counting.twice.even_deal import TEAMS
from tally.domain.frozen import frozen

_SAID, _REFUSED = 10**4, 10**7  # once in so many elections: a tenth of the limits, which all tests for copies share
_MOST = 512  # ballots of a contest; the work grows with their square


@frozen
class Thinned:
    """Pile `copy` stands within its `sources`, all by index; `certain` where that can be no chance."""

    copy: int
    sources: tuple[int, ...]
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
        for sources in dict.fromkeys([*((other,) for other in others), others]):
            source = [pattern for other in sources for pattern in mixed[other]]
            rows = iter(source)
            if len(copy) < len(source) and all(pattern in rows for pattern in copy):
                both = Counter((*source, *copy))
                shares = [max(both[one] * whole.total(), whole[one] * both.total()) for one in copy]
                rarity = once_in(shares, both.total() * whole.total(), len(source)) // (contests * len(piles) ** 2)
                if rarity >= _SAID:
                    yield Thinned(at, sources, rarity >= _REFUSED)
                    break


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
