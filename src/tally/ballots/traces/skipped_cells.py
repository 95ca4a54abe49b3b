"""A few empty cells of a typist who otherwise fills every one (漏录的格): they read as abstentions.

Whoever writes abstentions out leaves nothing empty on purpose. Whoever types digits or ticks answers may have no other
way to abstain: then empty cells tell only where they gather, beyond chance, in one candidate's column, or where
there are hardly any. Anybody's row may break off half way, or have two signs in one cell and none in the next.
"""

from __future__ import annotations

from collections.abc import Sequence
from math import comb, perm
from typing import Any

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_down import MOST, ONCE_IN
from tally.domain.ballot import Batch
from tally.domain.legend import FAMILIES, WORDS, Legend, Mark, fold
from tally.sheets.grid import Flags, Grid

_LAST = 3  # cells; fewer may be the people whom an elector left out
_SELDOM = 10  # ballots for each one without a ×
_FEW = 50  # cells for each empty one; more empty ones are a habit
_HARDLY = 200  # cells for each empty one, where the typist fills them all


def skipped_cells(grid: Grid, columns: Sequence[int], batch: Batch, legend: Legend) -> tuple[tuple[int, int], ...]:
    """Return the ballots and candidates, by index, whose cells in these `columns` seem to be passed over."""
    if batch.ballots > MOST or batch.rows is None or legend.empty is not Mark.ABSTAIN:
        return ()
    codes = grid.codes[np.array(columns, dtype=np.int64)[:, np.newaxis], batch.rows]
    empty = grid.blank()[codes]
    empty &= ~empty.all(axis=0) & (batch.void == 0)  # nobody fills the cells of blank and void ballots
    if 0 < _HARDLY * np.count_nonzero(empty) <= empty.size:
        # A row that ends one cell short may have lost any of its marks, and the rest have moved up.
        empty |= empty[np.argmax(columns)] & (batch.marks == int(Mark.OPPOSE))
    elif not _are_unusual(grid, codes, empty, batch, legend):
        empty &= _broken_off(empty[np.argsort(columns)], batch) | _beside_two_signs(grid, codes, columns)
    return tuple((ballot, at) for ballot, at in np.argwhere(empty.T).tolist())


def behind_two_signs(grid: Grid, columns: Sequence[int], batch: Batch) -> tuple[tuple[int, int], ...]:
    """Return the ballots and candidates to the right of the few cells with one sign twice: whoever misses the Tab key
    has all further marks one column early, and the row's end need not show it. Other signs in one cell may be the
    elector's correction: they tell only where the row ends short."""
    if batch.ballots > MOST or batch.rows is None or not columns:
        return ()
    codes = grid.codes[np.array(columns, dtype=np.int64)[:, np.newaxis], batch.rows]
    short = grid.blank()[codes[np.argmax(columns)]]
    cells = np.argwhere(_one_sign_twice(grid, codes) | (_several_signs(grid, codes) & short))
    few = cells.tolist() if _SELDOM * len(cells) <= batch.ballots else []
    return tuple(
        sorted({(ballot, at) for own, ballot in few for at, column in enumerate(columns) if column > columns[own]})
    )


def _are_unusual(grid: Grid, codes: npt.NDArray[Any], empty: Flags, batch: Batch, legend: Legend) -> bool:
    """Whether the typist has other ways to abstain, or the few empty cells gather in one column."""
    holes = int(np.count_nonzero(empty))
    if not 0 < _FEW * holes <= empty.size:
        return False
    signs = {code: fold(grid.texts[code]) for code in grid.used(codes)}
    own = [code for code, sign in signs.items() if sign in WORDS or (sign and sign in legend.own_signs)]
    if not own or 2 * np.count_nonzero(np.isin(codes, own) & (batch.marks == Mark.ABSTAIN)) >= holes:
        return bool(own)
    without = np.count_nonzero(batch.marks != Mark.APPROVE, axis=1).tolist()
    most, among = max(zip(empty.sum(axis=1).tolist(), without, strict=True))
    gathered = perm(sum(without), most) > ONCE_IN * comb(holes, most) * perm(among, most)
    return gathered and any(signs[code].isalnum() for code in own)


def _beside_two_signs(grid: Grid, codes: npt.NDArray[Any], columns: Sequence[int]) -> Flags:
    """Mark the neighbours of cells with several signs, the same (c4) or not: the cursor may not have moved on."""
    twice = _one_sign_twice(grid, codes) | _several_signs(grid, codes)
    order, beside = np.argsort(columns), np.zeros_like(twice)
    beside[order[1:]] |= twice[order[:-1]]
    beside[order[:-1]] |= twice[order[1:]]
    return np.asarray(beside)


def _one_sign_twice(grid: Grid, codes: npt.NDArray[Any]) -> Flags:
    signs = {code: fold(grid.texts[code]) for code in grid.used(codes)}
    return np.asarray(grid.among([code for code, sign in signs.items() if sign and sign == sign[0] * 2])[codes])


def _several_signs(grid: Grid, codes: npt.NDArray[Any]) -> Flags:
    signs = {code: fold(grid.texts[code]) for code in grid.used(codes)}
    several = [code for code, sign in signs.items() if sign[1:] and {*sign} <= FAMILIES.keys() - {"?"}]
    return np.asarray(grid.among(several)[codes])


def _broken_off(empty: Flags, batch: Batch) -> Flags:
    """Mark the ballots that end in empty cells, where hardly any oppose nobody as they do; `empty` has the columns as
    the sheet has them."""
    uncrossed = ~(batch.marks == int(Mark.OPPOSE)).any(axis=0)
    found = np.zeros(batch.ballots, dtype=bool)
    half = max(len(empty) // 2, _LAST + 1)  # where many leave a few people out, few leave out half of them
    for cells, alike in ((_LAST, uncrossed), (half, uncrossed & (empty.sum(axis=0) >= half))):
        found |= empty[-cells:].all(axis=0) & alike & (_SELDOM * np.count_nonzero(alike) <= batch.ballots)
    return found
