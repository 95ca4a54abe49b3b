"""One column that has slid by a row (一列错了一行): a cell was deleted or put in, and those below it moved.

Most electors choose just as many as there are seats. From that cell on, wherever two neighbours differ in the column,
one ballot has a choice too many and another one too few; and sliding the column back mends them all. In an honest pile
the same slide spoils such neighbours instead.
"""

from __future__ import annotations

from itertools import product

import numpy as np

from tally.counting.heaps import lie_together
from tally.counting.patterns import order_of
from tally.domain.ballot import Marks
from tally.domain.frozen import frozen
from tally.domain.legend import Mark

_MENDED = 6  # ballots, more than are spoilt; `make copies` measures how seldom honest piles have as many
_SELDOM = 5  # ballots for each one that stays odd; where fewer are full, neighbours fit each other by chance
_ROWS = (1, -1, 2, -2)  # by which the column is slid back, downwards


@frozen
class Slide:
    """A `candidate`'s column, by index, that fits its rows better by so many ballots (`mended`) when it is moved `down`
    so many rows, from the ballot `first` on (from nought)."""

    candidate: int
    down: int
    first: int
    mended: int


def slid_column(marks: Marks, seats: int) -> Slide | None:
    """Return the slide that mends most, if that is beyond chance and more than half of what is odd from there on.

    >>> one = np.array([*map(int, "1122121112212122211")], dtype=np.uint8)
    >>> slid = 3 - np.append(np.delete(one, 4), 1)
    >>> slid_column(np.array([one, 3 - one]), 1), slid_column(np.array([one, slid]), 1).mended
    (None, 8)
    """
    if lie_together(order_of(marks), 3):  # there the odd ballots lie together anyway
        return None
    approved = (marks == int(Mark.APPROVE)).astype(np.int64)
    chosen = approved.sum(axis=0)
    odd = (chosen != seats).astype(np.int64)
    slides = []
    for (candidate, column), down in product(enumerate(approved), _ROWS) if odd.sum() >= _MENDED else ():
        gains = odd - (chosen - column + np.roll(column, down) != seats)
        gains[np.s_[:down] if down > 0 else np.s_[down:]] = 0  # what rolls round belongs to no ballot
        below = gains[::-1].cumsum()
        first, mended = len(odd) - 1 - int(below.argmax()), int(below.max())
        clear = mended >= _MENDED + np.count_nonzero(gains[first:] < 0) and 2 * mended > odd[first:].sum()
        if clear and all(_SELDOM * (rows.sum() - mended) <= len(rows) for rows in (odd, odd[first:])):
            slides.append(Slide(candidate, down, first, mended))
    return max(slides, key=lambda slide: slide.mended, default=None)
