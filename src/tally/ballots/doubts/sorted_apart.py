"""A table of which only some columns were sorted (以当前选定区域排序): a workbook remembers what was sorted last."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.layouts.arranging import Places
from tally.ballots.layouts.long import headings_of
from tally.ballots.layouts.tallies.tally_blocks import blocks_of, is_sum
from tally.ballots.remarks import Pile
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.grid import Grid
from tally.sheets.table import Area, address

Lines = tuple[Places, Places]
"""Cells that mean something only together, `rows[line, cell]` and `columns[line, cell]`."""


def sorted_apart(grid: Grid, area: Area, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn where the sorted `area` cuts through ballots, or parts names from their marks or figures (T219).

    Without `piles` the sheet is a tally sheet. `grid` is the sheet as it was brought.
    """
    ballots = (_of_ballots(pile) for pile in piles if pile.batch.ballots)
    for lines in chain(ballots, _of_single_marks(grid)) if piles else _of_figures(grid):
        rows, columns = np.broadcast_arrays(*lines)
        abreast = (area.first_row <= rows) & (rows <= area.last_row)
        moved = abreast & (area.first_column <= columns) & (columns <= area.last_column)
        for column in np.unique(columns[abreast & ~moved & moved.any(axis=1, keepdims=True)]).tolist():
            own = np.unique(rows[abreast])
            if len(np.unique(grid.codes[column, own])) > 1:
                cells = f"{address(area.first_row, area.first_column)}:{address(area.last_row, area.last_column)}"
                found = say("文件里记着 {cells} 单独排过序，这一列不在其中，可能已经对不上行", cells=cells)
                remedy = say("对照原件；错了行的，用排序以前的文件或重录；这一列是排序以后才填的，不用改")
                yield warning("T219", grid.place(int(own.min()), column), found, remedy)
                return


def _of_ballots(pile: Pile) -> Lines:
    """Return each ballot's cells; where a ballot is a column, each candidate's name and marks."""
    batch = pile.batch
    own = np.array([at for heading, at in batch.columns.items() if heading not in (NUMBER_HEADING, REMARK_HEADING)])
    if batch.origin is None:
        return pile.cells[0].T, own[np.newaxis]
    if pile.across:
        rows, columns = np.broadcast_arrays(batch.origin.rows, batch.origin.columns)
        return rows[own], columns[own]
    return pile.cells[0][own].T, pile.cells[1][own].T


def _of_single_marks(grid: Grid) -> Iterator[Lines]:
    """Yield 票号, name and sign where each mark has a row."""
    row, places = headings_of(grid)
    if row is not None:
        columns = [at for kind, at in places.items() if kind != "remark"]
        yield np.arange(row + 1, grid.rows)[:, np.newaxis], np.array([columns])


def _of_figures(grid: Grid) -> Iterator[Lines]:
    for block in blocks_of(grid):
        if not is_sum(block.team):  # formulas follow the rows beside them
            columns = [block.columns[kind] for kind in ("person", "approve")]
            yield np.arange(block.row + 1, block.end)[:, np.newaxis], np.array([columns])
