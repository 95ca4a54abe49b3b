"""A stretch of rows that stands twice, sorted anew and with a few ballots changed (重新排过，又改了几张).

Neither order nor sums give it away, and there is no file around it. So it is looked for only where a bundle would lie,
and judged as two files are: by how seldom a deal between the two stretches leaves so few ballots over.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate, combinations, pairwise

import numpy as np

from tally.counting.patterns import Order
from tally.counting.twice.even_deal import TEAMS, dealt_alike
from tally.counting.twice.pasted_twice import Pasted

_ONCE_IN = 4_000  # for each of four kinds of place
_SMALLEST, _HALL = 20, 512  # ballots
_SHARES, _CHANGED = 6, 8  # teams that divide a hall evenly; one ballot in so many


def sorted_and_edited(piles: Sequence[Order], among: int = 1) -> Pasted | None:
    """Return two stretches of nearly the same ballots, in one contest `among` so many. Places count through all piles.

    >>> first = np.arange(30, dtype=np.uint32)
    >>> sorted_and_edited([np.concatenate([first, first[::-1] + 1])]), sorted_and_edited([first, first + 10])
    (Pasted(first=0, second=30, length=30), None)
    """
    order = np.concatenate(piles)
    if not 2 * _SMALLEST <= len(order) <= _HALL or len(piles) > TEAMS:
        return None
    before = np.pad(order[:, None] == np.unique(order), ((1, 0), (0, 0))).cumsum(axis=0, dtype=np.int16)
    for kind in _places([0, *accumulate(map(len, piles))]):
        if places := [(one, other, size) for one, other, size in kind if _SMALLEST <= size <= abs(one - other)]:
            firsts, seconds, sizes = np.array(places).T
            over = abs(before[firsts + sizes] - before[firsts] - before[seconds + sizes] + before[seconds]).sum(1) // 2
            one, other, size = places[best := int((_HALL * (over + 1) ** 2 // sizes).argmin())]
            if _CHANGED * over[best] <= size:
                _, ways, deals = dealt_alike(order[one : one + size], order[other : other + size])
                if _ONCE_IN * among * len(places) * ways < deals:
                    return Pasted(min(one, other), max(one, other), size)
    return None


def _places(cuts: Sequence[int]) -> Iterator[list[tuple[int, int, int]]]:
    """Yield where two stretches may begin, with their length: equal shares of the hall; a pile and the beginning or
    the end of another; a pile and any rows; the last rows and the first ones, or those just before them."""
    total, piles = cuts[-1], [*pairwise(cuts)]
    shares = (total // teams for teams in range(2, _SHARES + 1) if not total % teams)
    yield [(*pair, size) for size in shares for pair in combinations(range(0, total, size), 2)]
    whole = [(begin, end - begin) for begin, end in piles]
    yield [(one, at, size) for one, size in whole for top, end in piles if end - top > size for at in (top, end - size)]
    yield [(one, at, size) for one, size in whole for at in range(total - size + 1)]
    yield [(at, total - size, size) for size in range(total // 2 + 1) for at in (0, total - 2 * size)]
