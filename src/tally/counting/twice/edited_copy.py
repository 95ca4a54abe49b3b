"""A small pile that follows another one but for rows that were typed over, left out or put in (改过几行的副本).

The rows are aligned as two texts are. A row that agrees counts for as much as its pattern is rare, in the whole count
or in its own pile, whichever has it more often; each edit, and a beginning or an end within the pile, costs its share.
The shares add up to one, so honest piles reach n bits less than once in 2ⁿ. Logarithms are whole eighths of a bit,
rounded against the suspicion.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import combinations, groupby
from math import comb
from operator import ne

import numpy as np

from tally.counting.heaps import lie_together
from tally.counting.patterns import Order
from tally.counting.twice.even_deal import TEAMS
from tally.counting.twice.typed_again import BIT, eighths

_ONCE_IN = 8  # the bound is cautious some hundred times over: `make copies` measures what honest piles reach
_SMALL = 64  # ballots; larger piles tell by the tests that refuse
_SAME, _OVER, _GAP = 4, 3 * BIT, 4 * BIT  # three quarters of the rows agree, ⅛ are typed over, 1/16 each way a gap
_HEAPS = 8  # of a sorted pile; honest ones share fewer now and then
_DRIFT = 3  # rows by which gaps may move the copy


def edited_copies(piles: Sequence[Order]) -> Iterator[tuple[int, int]]:
    """Yield the pairs of a contest's piles, by index, that agree so beyond chance. Sorted ones agree by habit.

    >>> one, other = (np.array([*map(int, str(base**24))], dtype=np.uint32) for base in (7, 9))
    >>> [*edited_copies([one, other, np.concatenate([one[:4], other[:1], one[5:11], one[12:]])])]
    [(0, 2)]
    """
    if not 1 < len(piles) <= TEAMS:
        return
    whole = Counter(np.concatenate(piles).tolist())
    needed = eighths(_ONCE_IN * comb(len(piles), 2), 1) + 1
    mixed = [at for at, pile in enumerate(piles) if 0 < len(pile) <= _SMALL and not lie_together(pile, 2)]
    for first, second in combinations(mixed, 2):
        if _evidence(piles[first].tolist(), piles[second].tolist(), whole) >= needed:
            yield first, second


def same_heaps(piles: Sequence[Order]) -> Iterator[tuple[int, int]]:
    """Yield the pairs of sorted piles, by index, that have many heaps, the same ones in the same order, and all but
    two of the same size. Teams that fill in one list of patterns have the same heaps, but seldom the same sizes.

    >>> one, other = (np.repeat(np.arange(8, dtype=np.uint32), [*big, 3, 2, 1, 1, 1, 1]) for big in ((9, 7), (8, 8)))
    >>> [*same_heaps([one, one[::-1], other])]
    [(0, 2)]
    """
    for first, second in combinations(range(len(piles)), 2) if len(piles) <= TEAMS else ():
        if shared_heaps(piles[first], piles[second]) >= _HEAPS:
            yield first, second


def shared_heaps(one: Order, other: Order) -> int:
    """Return how many heaps two piles have if these are the same, in order and but for two in size; else nought."""
    ours, theirs = ([(pattern, len([*heap])) for pattern, heap in groupby(pile.tolist())] for pile in (one, other))
    alike = [pattern for pattern, _ in ours] == [pattern for pattern, _ in theirs]
    return len(ours) if alike and sum(map(ne, ours, theirs)) <= 2 else 0


def _evidence(one: Sequence[int], other: Sequence[int], whole: Counter[int]) -> int:
    """Return the eighths of a bit that the best alignment speaks for a copy."""
    rare = {
        pattern: min(eighths(whole.total(), whole[pattern]), eighths(len(other), times))
        for pattern, times in Counter(other).items()
    }
    within = BIT + eighths(len(other), 1) + 1  # half for the pile's own end, half among all other rows
    best, above = 0, dict[int, int]()
    for row, pattern in enumerate(other):
        here: dict[int, int] = {}
        for at in range(max(row - _DRIFT, 0), min(row + _DRIFT + 1, len(one))):
            begun = -(within if row else BIT) - (BIT if at == row else 4 * BIT)
            step = rare[pattern] - _SAME if one[at] == pattern else -_OVER
            gaps = (before - _GAP for before in (above.get(at), here.get(at - 1)) if before is not None)
            here[at] = max([max(begun, above.get(at - 1, begun)) + step, *gaps])
            best = max(best, here[at] - (BIT if row == len(other) - 1 else within))
        above = here
    return best
