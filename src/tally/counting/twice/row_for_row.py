"""Two teams' files that agree in the same rows (逐行相同): one was saved from the other, and partly typed over.

With two candidates, or one contested seat, there are too few patterns for a search of all offsets and orders to prove
anything. But a copy stays in its rows, so there are four things to try: all of it, its beginning, its end, and all of
it from below, as a pile lies that was typed once. The chance is the binomial tail, exactly.
"""

from __future__ import annotations

from collections import Counter
from fractions import Fraction
from itertools import takewhile
from math import comb

import numpy as np

from tally.counting.patterns import MARKS_KEPT, Order
from tally.domain.frozen import frozen

_WHOLE, _OTHER = 2, 6  # one over the share of each thing tried: ½ + ⅙ + ⅙ + ⅙
FEWEST, FEWEST_LEFT = 8, 4  # ballots that agree; where they only raise a question, at either end of a pile
_CHANGES = 4  # of pattern from row to row, more than heaps would have
_LAGS = 16  # rows after which a pile that was laid by some rule repeats itself


@frozen
class SameRows:
    """Of some `rows` so many `agree`, as between honest piles `once_in` so many times."""

    rows: range = range(0)
    agree: int = 0
    once_in: int = 0


def row_for_row(one: Order, other: Order, left: int = FEWEST) -> SameRows:
    """Return the rows of the `other` pile that speak most for a copy; at one of its ends, `left` or more.

    >>> pile = np.array([*map(int, format(0xB7E151628A, "b"))], dtype=np.uint32)
    >>> row_for_row(pile, pile).once_in > 10**11, row_for_row(np.sort(pile), np.sort(pile)).once_in
    (True, 0)
    """
    rows = min(len(one), len(other), MARKS_KEPT)
    same, turned = ((mine[:rows] == other[:rows]).tolist() for mine in (one, one[::-1]))
    begin, end = (sum(takewhile(bool, side)) for side in (same, same[::-1]))
    found = SameRows()
    for stretch, agree, share, fewest in (
        (range(rows), sum(same), _WHOLE, FEWEST),
        (range(rows), sum(turned), _OTHER, FEWEST),
        (range(begin), begin, _OTHER, left),
        (range(rows - end, rows), end, _OTHER, left),
    ):
        if agree >= fewest and 3 * agree > 2 * len(stretch) and _is_no_heap(other, stretch):
            chance = agreeing(np.concatenate([one[:rows], other[:rows]]), other[stretch])
            once_in = 1 // (share * _at_least(agree, len(stretch), chance))
            found = max(found, SameRows(stretch, agree, once_in), key=lambda some: some.once_in)
    return found


def agreeing(whole: Order, stretch: Order) -> Fraction:
    """Return how often a ballot of a stretch meets its like in another honest one: as two of the `whole` do.

    Rows that were sorted, or laid by any rule, agree by habit. They show it by agreeing with themselves some rows
    further on; then that is the chance.
    """
    chances = [drawn := Fraction(sum(times**2 for times in Counter(whole.tolist()).values()), len(whole) ** 2)]
    alike, all_ = drawn.as_integer_ratio()
    for lag in range(1, min(_LAGS, len(stretch) // 2) + 1):
        rows, again = len(stretch) - lag, int(np.count_nonzero(stretch[lag:] == stretch[:-lag]))
        if (again * all_ - rows * alike) ** 2 > 9 * rows * alike * (all_ - alike):  # three spreads
            chances.append(Fraction(again, rows))
    return max(chances)


def is_varied(order: Order) -> bool:
    """Whether patterns come back more often than a few ballots in the wrong heap bring about."""
    return bool(np.count_nonzero(order[1:] != order[:-1]) >= len({*order.tolist()}) - 1 + _CHANGES)


def _is_no_heap(order: Order, stretch: range) -> bool:
    """Whether a stretch is mixed; in a short one hardly any pattern comes back, and its pile must show that."""
    return is_varied(order[stretch]) or (
        bool(2 * np.count_nonzero(np.diff(order[stretch])) >= len(stretch)) and is_varied(order)
    )


def _at_least(agree: int, rows: int, chance: Fraction) -> Fraction:
    """Return the binomial tail; 1 within two spreads, where it is not worth its long sum."""
    if max(agree - rows * chance, Fraction()) ** 2 <= 4 * rows * chance * (1 - chance):
        return Fraction(1)
    alike, unlike = chance.numerator, chance.denominator - chance.numerator
    ways = sum(comb(rows, some) * alike**some * unlike ** (rows - some) for some in range(agree, rows + 1))
    return Fraction(ways, chance.denominator**rows)
