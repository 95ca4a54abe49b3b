"""A table of which only some columns were sorted (以当前选定区域排序): a workbook remembers the range."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.layouts.arranging import Places
from tally.ballots.layouts.long import headings_of
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.remarks import Pile
from tally.ballots.traces.number_order import number_order
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.grid import Grid
from tally.sheets.table import Area, address

Lines = tuple[Places, Places]
"""Cells that mean something only together, `rows[line, cell]` and `columns[line, cell]`."""

_A_HALL = 5_000  # rows
_SORT_BACK = say("对照原件；错了行的，用排序以前的文件或重录；这一列是排序以后才填的，不用改")


def sorted_apart(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn where a sorted range cuts through ballots, or parts names from their marks or figures (T219).

    Without `piles` the sheet is a tally sheet. `grid` is the sheet as it was brought.
    """
    yield from islice(chain(_as_remembered(grid, piles), _as_it_seems(grid, piles)), 1)


def _as_remembered(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    if area := grid.resorted:
        ballots = (_of_ballots(pile) for pile in piles if pile.batch.ballots)
        lines = chain(ballots, _of_single_marks(grid)) if piles else _of_figures(grid)
        found = say("文件里记着 {cells} 单独排过序，这一列不在其中，可能已经对不上行", cells=_called(area))
        yield from (warning("T219", where, found, _SORT_BACK) for where in _left_out(grid, area, lines))


def _as_it_seems(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Clearing a filter makes a workbook forget the sorting; the 票号 still show it."""
    for pile in piles if grid.rows <= _A_HALL else ():
        numbers = pile.batch.columns.get(NUMBER_HEADING, -1) if pile.batch.origin is None else -1
        area = next((one for one in grid.filtered if one.first_column <= numbers <= one.last_column), None)
        if area and pile.batch.ballots and number_order(pile.batch) is not None:
            found = say(
                "票号不是顺着的，筛选的范围 {cells} 又不含这一列：排过序的，可能已经对不上行", cells=_called(area)
            )
            for where in _left_out(grid, area, [_of_ballots(pile)]):
                yield warning("T219", where, found, _SORT_BACK)


def _called(area: Area) -> str:
    return f"{address(area.first_row, area.first_column)}:{address(area.last_row, area.last_column)}"


def _left_out(grid: Grid, area: Area, groups: Iterable[Lines]) -> Iterator[str]:
    """Yield where the columns begin that belong to rows of an `area`, lie outside it, and are not alike throughout."""
    for lines in groups:
        rows, columns = np.broadcast_arrays(*lines)
        abreast = (area.first_row <= rows) & (rows <= area.last_row)
        moved = abreast & (area.first_column <= columns) & (columns <= area.last_column)
        own = np.unique(rows[abreast])
        for column in np.unique(columns[abreast & ~moved & moved.any(axis=1, keepdims=True)]).tolist():
            if len(np.unique(grid.codes[column, own])) > 1:
                yield grid.place(int(own.min()), column)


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
