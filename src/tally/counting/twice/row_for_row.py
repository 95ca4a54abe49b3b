"""Two teams' files that agree in the same rows (逐行相同): one was saved from the other, and partly typed over.

With two candidates, or one contested seat, there are too few patterns for a search of all offsets and orders to prove
anything. But a copy stays in its rows, so there are three things to try: its beginning, its end, and all of it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import combinations, takewhile
from math import comb

import numpy as np

from tally.ballots.filled_down import ONCE_IN, is_sorted
from tally.counting.patterns import Order

_TEAMS, _TRIES = 24, 3
_FEWEST = 8  # ballots that agree
_CHANGES = 4  # of pattern from row to row: heaps agree honestly


def row_for_row(piles: Sequence[Order], among: int = 1) -> Iterator[tuple[int, int, range, int]]:
    """Yield two piles by index, a stretch of their rows that agree beyond chance, and how many of these do. The piles
    are one set `among` so many that are tried."""
    tries = ONCE_IN * _TRIES * among * comb(len(piles), 2)
    for (first, one), (second, other) in combinations(enumerate(piles), 2) if len(piles) <= _TEAMS else ():
        rows = min(len(one), len(other))
        same = (one[:rows] == other[:rows]).tolist()
        begin, end = (sum(takewhile(bool, side)) for side in (same, same[::-1]))
        for stretch in (range(begin), range(rows - end, rows), range(rows)):
            agree = sum(same[stretch.start : stretch.stop])
            if agree >= _FEWEST and 3 * agree > 2 * len(stretch) and _is_mixed(one[stretch]):
                chance = _agreeing(np.concatenate([one, other]))
                if tries * _at_least(agree, len(stretch), chance) < 1 and (_is_mixed(one) or _is_mixed(other)):
                    yield first, second, stretch, agree
                    break


def _agreeing(order: Order) -> Fraction:
    """Return how often two of these ballots are marked alike."""
    return Fraction(sum(times**2 for times in Counter(order.tolist()).values()), len(order) ** 2)


def _at_least(agree: int, rows: int, chance: Fraction) -> Fraction:
    alike, unlike = chance.numerator, chance.denominator - chance.numerator
    ways = sum(comb(rows, some) * alike**some * unlike ** (rows - some) for some in range(agree, rows + 1))
    return Fraction(ways, chance.denominator**rows)


def _is_mixed(order: Order) -> bool:
    patterns = np.unique(order, return_inverse=True)[1]
    return bool(np.count_nonzero(np.diff(patterns)) >= patterns.max() + _CHANGES) and not is_sorted(patterns, 2)
