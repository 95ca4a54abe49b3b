"""A few empty cells of a typist who otherwise fills every one (漏录的格): they read as abstentions.

Whoever writes abstentions out leaves nothing empty on purpose. Whoever types digits or ticks answers may have no other
way to abstain: then empty cells tell only where they gather, beyond chance, in one candidate's column.
"""

from __future__ import annotations

from collections.abc import Sequence
from math import comb, perm

import numpy as np

from tally.ballots.filled_down import MOST, ONCE_IN
from tally.domain.ballot import Batch
from tally.domain.legend import WORDS, Legend, Mark, fold
from tally.sheets.grid import Grid

_FEW = 50  # cells for each empty one; more empty ones are a habit


def skipped_cells(grid: Grid, columns: Sequence[int], batch: Batch, legend: Legend) -> tuple[tuple[int, int], ...]:
    """Return the ballots and candidates, by index, whose cells in these `columns` seem to be passed over."""
    if batch.ballots > MOST or batch.rows is None or legend.empty is not Mark.ABSTAIN:
        return ()
    codes = grid.codes[np.array(columns, dtype=np.int64)[:, np.newaxis], batch.rows]
    signs = {code: fold(grid.texts[code]) for code in grid.used(codes)}
    own = [code for code, sign in signs.items() if sign in WORDS or (sign and sign in dict(legend.typed))]
    if not own:
        return ()
    empty = grid.blank()[codes]
    empty &= ~empty.all(axis=0) & (batch.void == 0)  # nobody fills the cells of blank and void ballots
    holes = int(np.count_nonzero(empty))
    if not 0 < _FEW * holes <= empty.size:
        return ()
    if 2 * np.count_nonzero(np.isin(codes, own) & (batch.marks == Mark.ABSTAIN)) < holes:
        without = np.count_nonzero(batch.marks != Mark.APPROVE, axis=1).tolist()
        most, among = max(zip(empty.sum(axis=1).tolist(), without, strict=True))
        gathered = perm(sum(without), most) > ONCE_IN * comb(holes, most) * perm(among, most)
        if not (gathered and any(signs[code].isalnum() for code in own)):
            return ()
    return tuple((ballot, at) for ballot, at in np.argwhere(empty.T).tolist())
