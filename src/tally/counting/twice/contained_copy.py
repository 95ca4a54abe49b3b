"""A pile that holds another one's ballots beside its own, in whatever order (接着别人的文件录，又排了序).

Whoever types on in a copy of another team's file, and sorts it, leaves no stretch that agrees; but every ballot of the
other team, however rare its marks, has its like there. How often a deal of both piles' ballots comes out so is counted
exactly. Teams of different minds come out so less often.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from math import comb

import numpy as np

from tally.counting.heaps import lie_together
from tally.counting.patterns import Order
from tally.counting.twice.even_deal import TEAMS
from tally.counting.twice.thinned_copy import REFUSED, SAID
from tally.domain.frozen import frozen

_MOST = 600  # ballots of a contest; the work grows with their square
_CHANGED = 4  # ballots, one in ten at most
_KINDS = 6  # of patterns; a few heaps are often parted between two teams
# Odd ballots may all be given to one team. Without those that the other has none like: to be said, to be refused.
_SAID_WITHOUT, _REFUSED_WITHOUT = 10**2, 10**4


@frozen
class Contained:
    """Pile `holder` has `alike` ballots of its `sources` too, all by index; `certain` where that is no chance."""

    holder: int
    sources: tuple[int, ...]
    alike: int
    certain: bool


def contained_copies(piles: Sequence[Order], contests: int) -> Iterator[Contained]:
    """Yield the piles of one of so many contests that hold all the others, or a smaller one."""
    if not 1 < len(piles) <= TEAMS or sum(map(len, piles)) > _MOST:
        return
    heaps, tries = [Counter(pile.tolist()) for pile in piles], contests * len(piles) ** 2
    for at, holder in enumerate(heaps):
        others = tuple(other for other in range(len(piles)) if other != at)
        smaller = [(other,) for other in others if heaps[other].total() < holder.total()]
        found = []
        for sources in [others] * (len(others) > 1) + smaller:
            held = sum((heaps[source] for source in sources), Counter[int]())
            changed = (held - holder).total()
            if len(held) < _KINDS or held.total() > holder.total() or changed > min(_CHANGED, held.total() // 10):
                continue
            both = held + holder
            rarity = once_in(both.values(), held.total(), changed) // tries
            without = once_in(map(both.__getitem__, held), held.total(), changed) if rarity >= SAID else 0
            if without >= _SAID_WITHOUT:
                certain = rarity >= REFUSED and without >= _REFUSED_WITHOUT
                # Heaps that were sorted first may each have been halved between the teams.
                certain = certain and not all(lie_together(piles[one], 2) for one in (at, *sources))
                found.append(Contained(at, sources, held.total() - changed, certain))
        yield from sorted(found, key=lambda one: not one.certain)[:1]


def once_in(heaps: Iterable[int], dealt: int, changed: int) -> int:
    """Return once in how many deals so many ballots, `dealt` from heaps of equal ones, each have a like of their own
    among the rest, but for `changed` of them at most; rounded down.

    >>> once_in([2, 2, 2, 2], 4, 0), once_in([2, 2, 2, 2], 4, 2), once_in([4, 2, 1], 2, 0)
    (4, 1, 1)
    """
    ways = np.zeros((dealt + 1, changed + 1), dtype=object)  # by the ballots dealt, and those without a like
    ways[0, 0], ballots = 1, 0
    for heap in heaps:
        before, ways, ballots = ways, np.zeros_like(ways), ballots + heap
        for here in range(min(dealt, heap, (heap + changed) // 2) + 1):
            after = ways[here:, max(2 * here - heap, 0) :]
            after += before[tuple(map(slice, after.shape))] * comb(heap, here)
    return int(comb(ballots, dealt) // ways[dealt].sum())
