"""Whether a typist fills every cell (每格都填), so that a row which ends one cell early stands out."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import numpy.typing as npt

_SELDOM = 10  # rows for each short one


def is_a_habit(short: npt.NDArray[np.bool_], empty: npt.NDArray[np.bool_], rows: Sequence[int], among: int = 0) -> bool:
    """Whether few ballots are `short`, and fewer still of the inner cells `empty[cell, ballot]`. Only the ballots that
    begin `rows` count: a heap is typed once. A small pile may have as many as one of `among` rows."""
    few, elsewhere = (int(np.count_nonzero(cells[..., np.array(rows)])) for cells in (short, empty))
    return is_an_exception(few, elsewhere, max(len(rows), among))


def is_an_exception(short: int, elsewhere: int, rows: int) -> bool:
    """Whether so many `short` rows are few, and the cells that are empty `elsewhere` fewer still."""
    return short <= max(1, rows // _SELDOM) and 2 * elsewhere <= short
