"""A stretch of rows that stands twice, once in another order (一段票重新排过，又给了一遍).

Two chances are reckoned, both exactly. That the ballots of both stretches are dealt so evenly holds whatever people
think, but is seldom small enough for all the places that are tried. That just these ballots are drawn from all the
others is far smaller, but holds only where the teams are of one mind. So the first has to be small for one place, and
the second for all; or the first for all bundles.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate, chain, islice, pairwise
from math import comb, prod

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view

from tally.counting.heaps import lie_together
from tally.counting.patterns import Order
from tally.counting.twice.pasted_twice import SAID_ONCE_IN, Pasted
from tally.counting.twice.similar_piles import Keys, keys

_ONCE_IN = 4 * SAID_ONCE_IN  # one of the traces of a bundle that stands twice
_OF_SHARES = 100  # once in so many deals will do for two equal shares of the hall, as for two files (`even_deal`)
_KINDS = 5  # of patterns: fewer are dealt evenly too often
_REFUSED, _REFUSED_HERE = 1_000_000, 10_000
_SMALL, _SMALLEST = 10, 20  # ballots of a bundle: of fewer the same figures tell nothing; and of any other stretch
_LONGEST = 256  # ballots at one end of a pile that are looked for in every other place
_HALL, _LOOKED_AT = 512, 200  # ballots among which all places are tried; pairs of stretches, the longest first

Bounds = Sequence[tuple[int, int]]


def sorted_anew(piles: Sequence[Order], among: int = 1, *, small: bool = False) -> Pasted | None:
    """Return two stretches of just the same ballots: bundles of one size into which piles are cut from their beginning,
    or a whole pile, its beginning or its end, and any other rows. Places count through all piles.

    With `small`, only bundles of fewer than twenty: these are tried apart, so that they cost the others nothing.
    """
    order = np.concatenate(piles)
    if len(np.unique(order)) < _KINDS:
        return None
    sums = np.concatenate([np.zeros(1, dtype=np.uint64), keys(order).cumsum()])
    bounds = [*pairwise([0, *accumulate(map(len, piles))])]
    longest = min(len(order) // 2, max(map(len, piles)))
    sizes = range(_SMALL, min(_SMALLEST, longest + 1)) if small else range(_SMALLEST, longest + 1)
    for found, tried in chain(_bundles(sums, bounds, sizes), () if small else _ends(sums, bounds)):
        shares = not (len(order) % found.length or found.first % found.length or found.second % found.length)
        here = (_OF_SHARES if shares else SAID_ONCE_IN) * among
        if _is_rarer(order, found, here, _ONCE_IN * among * tried) and (not small or one_is_mixed(order, found)):
            return found
    return None


def sorted_anywhere(order: Order, among: int = 1) -> Pasted | None:
    """Return two stretches of just the same ballots wherever they stand: teams of any size may have typed one sheet.

    >>> box = np.array([*map(int, str(7**150))], dtype=np.uint32) * 3 + np.arange(127, dtype=np.uint32) % 3
    >>> sorted_anywhere(np.concatenate([box[:70], np.sort(box[21:58]), box[70:]])), sorted_anywhere(box)
    (Pasted(first=21, second=70, length=37), None)
    """
    if len(order) > _HALL or len(np.unique(order)) < _KINDS:
        return None
    sums = np.concatenate([np.zeros(1, dtype=np.uint64), keys(order).cumsum()])
    sizes = range(len(order) // 2, _SMALLEST - 1, -1)
    tried = sum(comb(len(order) - 2 * size + 2, 2) for size in sizes)
    for found in islice((one for size in sizes for one in _equal_stretches(sums, size)), _LOOKED_AT):
        if _is_rarer(order, found, SAID_ONCE_IN * among, _ONCE_IN * among * tried) and one_is_mixed(order, found):
            return found
    return None


def _equal_stretches(sums: Keys, size: int) -> Iterator[Pasted]:
    """Yield for each choice of ballots that two stretches of a size hold the first and the last, if these lie apart."""
    held = sums[size:] - sums[:-size]
    firsts, from_below = (np.unique(some, return_index=True)[1] for some in (held, held[::-1]))
    lasts = len(held) - 1 - from_below
    for at in np.flatnonzero(lasts - firsts >= size).tolist():
        yield Pasted(int(firsts[at]), int(lasts[at]), size)


def is_a_sorted_copy(order: Order, found: Pasted, among: int = 1) -> bool:
    """Whether two stretches of the same ballots are so rare, wherever they might stand, that a count is refused.

    Stacks that were dealt out evenly agree honestly; so one of the two has to lie as ballots come out of a box.
    """
    places = len(order) ** 3  # where each begins, and how long they are
    return _is_rarer(order, found, _REFUSED_HERE * among, _REFUSED * among * places) and one_is_mixed(order, found)


def _is_rarer(order: Order, found: Pasted, here: int, anywhere: int) -> bool:
    """Whether the even deal is rarer than once in `here`, and it or the draw from all rarer than once in `anywhere`."""
    heaps = Counter(order[found.first : found.first + found.length].tolist())
    even, deals = prod(comb(2 * heap, heap) for heap in heaps.values()), comb(2 * found.length, found.length)
    if here * even >= deals:
        return False
    whole = Counter(order.tolist())
    drawn = prod(comb(whole[pattern] - heap, heap) for pattern, heap in heaps.items())
    return anywhere * even < deals or anywhere * drawn < comb(len(order) - found.length, found.length)


def one_is_mixed(order: Order, found: Pasted) -> bool:
    """Whether one of two stretches lies as ballots come out of a box."""
    return not all(lie_together(order[at : at + found.length], 2) for at in (found.first, found.second))


def _bundles(sums: Keys, bounds: Bounds, sizes: range) -> list[tuple[Pasted, int]]:
    """Return bundles of the same ballots, the largest first, each with how many pairs of bundles there are."""
    before = sums.tolist()
    bundles = [(size, at) for size in sizes for begin, end in bounds for at in range(begin, end - size + 1, size)]
    known: dict[tuple[int, int], int] = {}
    alike = [
        Pasted(first, at, size)
        for size, at in bundles
        if (first := known.setdefault((size, (before[at + size] - before[at]) % (1 << 64)), at)) != at
    ]
    tried = sum(comb(number, 2) for number in Counter(size for size, _ in bundles).values()) if alike else 0
    return [(found, tried) for found in reversed(alike)]


def _ends(sums: Keys, bounds: Bounds) -> Iterator[tuple[Pasted, int]]:
    """Yield the first or last ballots of a pile, the most first, with other rows that hold the same, and about how
    many such pairs of places there are: fewer for a whole pile."""
    ballots = len(sums) - 1
    longest = min(ballots // 2, _LONGEST, max(end - begin for begin, end in bounds))
    if longest < _SMALLEST:
        return
    beyond = np.concatenate([sums, np.full(longest, sums[-1])])  # fewer ballots have another sum
    stretches = sliding_window_view(beyond, ballots + 1)[_SMALLEST:] - sums  # by size, then by the first ballot
    for begin, end in bounds:
        sizes = np.arange(_SMALLEST, min(longest, end - begin) + 1)
        for starts in (end - sizes, np.full_like(sizes, begin)):
            same = stretches[: len(sizes)] == stretches[sizes - _SMALLEST, starts][:, np.newaxis]
            for at in np.flatnonzero(np.count_nonzero(same, axis=1) > 1)[::-1].tolist():
                size, start, others = int(sizes[at]), int(starts[at]), np.flatnonzero(same[at])
                for other in others[(abs(others - start) >= size) & (others + size <= ballots)][:1].tolist():
                    tried = 2 * ballots * (len(bounds) if size == end - begin else ballots)
                    yield Pasted(min(start, other), max(start, other), size), tried
