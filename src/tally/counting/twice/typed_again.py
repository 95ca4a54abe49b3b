"""A bundle that was typed a second time, anywhere among a contest's ballots (又录了一遍的一段).

Who types a bundle again skips a ballot here and mistypes one there, so no two long stretches need be equal. The rows
are aligned with all earlier ones, as two texts are. A row that agrees counts for as much as its pattern is rare: in the
whole count, or among its neighbours where these have it more often, for a team may have its own mind and may sort. Each
slip costs its share, and so do the places and the length. The shares add up to one, so that honest ballots reach n bits
less than once in 2ⁿ. Logarithms are whole eighths of a bit, rounded against the suspicion.

That bound is for ballots as they come from a box. Any habit of laying them breaks it, and not every habit can be told:
so what is found here is said, and never refused.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache

import numpy as np
import numpy.typing as npt

from tally.counting.heaps import are_stacked, lie_together
from tally.counting.patterns import Order
from tally.counting.twice.row_for_row import agreeing, is_varied
from tally.domain.ballot import Marks
from tally.domain.frozen import frozen

Whole = npt.NDArray[np.int64]

BIT = 8
_SAID = 2 * BIT  # the bound is cautious a thousand times over, as `make copies` measures
_AMONG_STACKS = 20 * BIT
_SAME, _OVER, _GAP = 3, 4 * BIT, 9 * BIT // 2  # of eight rows nearly seven agree; the others are typed over, or a gap
_END = 4 * BIT  # one row in sixteen is the last
_NEAR = 12  # rows on either side that are a ballot's neighbours
_FEWEST = 6  # rows
_ROW = 12  # bits in which the place of a row is kept beside a score
_NEVER = -(1 << 50)


@frozen
class TypedAgain:
    """The `length` ballots from `second` on follow those from `first` on (from nought)."""

    first: int
    second: int
    length: int


def typed_again(order: Order, among: int = 1, marks: Sequence[Marks] = ()) -> TypedAgain | None:
    """Return the stretch that follows an earlier one most closely, where that is beyond chance `among` so many ways of
    looking. Fewer than 4096 ballots. Where their `marks`, of each contest, show stacks, far more must agree.

    >>> box = np.array([*map(int, str(7**120))], dtype=np.uint32)
    >>> typed_again(np.concatenate([box, box[10:17], box[18:26], box[:1], box[27:35]])), typed_again(box)
    (TypedAgain(first=10, second=102, length=24), None)
    """
    if len(order) < 2 * _FEWEST:
        return None
    score, first, second, end = _aligned(order, _surprise(order) - _SAME)
    evidence = score - _END - eighths(among * len(order) ** 2, 2) - 1
    if evidence < _SAID or end - second < _FEWEST or _may_be_sorted(order, order[second:end]):
        return None
    stacked = any(are_stacked(one) or are_stacked(one[:, max(second - _NEAR, 0) : end + _NEAR]) for one in marks)
    return None if stacked and evidence < _AMONG_STACKS else TypedAgain(first, second, end - second)


def _may_be_sorted(order: Order, stretch: Order) -> bool:
    """Whether a stretch is in heaps, laid by a rule, or among heaps: teams that sort alike have even their odd ballots
    in one order. A few equal neighbours are no heaps, however rare their patterns."""
    heaped = lie_together(stretch, 2) and bool(4 * np.count_nonzero(np.diff(stretch) == 0) >= len(stretch))
    return heaped or agreeing(order, stretch) == 1 or (lie_together(order, 3) and not is_varied(stretch))


def _surprise(order: Order) -> Whole:
    """Return for each row how little it was to be expected, given that an earlier one has its pattern."""
    _, kinds, times = np.unique(order, return_inverse=True, return_counts=True)
    rows, repeats = len(order), np.concatenate([[False], order[1:] == order[:-1]])
    alike, heaped, near = (np.zeros(rows, dtype=np.int64) for _ in range(3))
    for step in range(1, min(_NEAR, rows - 1) + 1):
        for own, other in ((np.s_[step:], np.s_[:-step]), (np.s_[:-step], np.s_[step:])):
            near[own] += 1
            alike[own] += order[own] == order[other]
            heaped[own] += repeats[other]
    usual = np.maximum(alike, heaped * repeats)  # among heaps, that a ballot is like the one before tells little
    shares = zip(times[kinds].tolist(), usual.tolist(), near.tolist(), strict=True)
    return np.array(
        [min(eighths(rows - 1, max(all_ - 1, 1)), eighths(of, some) if some else rows) for all_, some, of in shares]
    )


def _aligned(order: Order, gains: Whole) -> tuple[int, int, int, int]:
    """Return the best score of any alignment, where its two stretches begin, and where the second ends.

    `scores[at]` is the best one that has used the earlier rows up to `at`; its lowest bits are the two beginnings.
    """
    places, unit = np.arange(len(order)), 1 << 2 * _ROW
    scores, best, end = np.full(len(order) + 2, _NEVER), 0, 0  # two before the first row
    for row in range(1, len(order)):
        same, here = order[:row] == order[row], scores[2 : row + 2]
        before = np.maximum(scores[1 : row + 1], scores[:row] - _GAP * unit)  # or a ballot was skipped
        before = np.maximum(before, np.where(same, row << _ROW | places[:row], _NEVER))
        now = np.maximum(before + np.where(same, gains[row] * unit, -_OVER * unit), here - _GAP * unit)  # or put in
        here[:] = np.where((now > 0) & (places[:row] < now >> _ROW & (1 << _ROW) - 1), now, _NEVER)  # no overlap
        if (most := int(here.max())) // unit > best // unit:
            best, end = most, row + 1
    return best // unit, best % (1 << _ROW), best % unit >> _ROW, end


@lru_cache(4096)
def eighths(numerator: int, denominator: int) -> int:
    """Return the logarithm to base 2 of a fraction from one up, in eighths, rounded down."""
    return int(numerator**BIT // denominator**BIT).bit_length() - 1
