"""Workbooks that are read whole when they are opened, cells and their flaws in one pass: .ods, .xls and the like."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from tally.domain.frozen import frozen
from tally.domain.problem import Problem
from tally.sheets.extent import Allowance
from tally.sheets.looks.colours import unstressed
from tally.sheets.markup.sheet_scan import Scan
from tally.sheets.table import Area, Table

if TYPE_CHECKING:
    from tally.sheets.grid import Grid

MOST_STORED_CELLS = 5_000_000


@frozen
class StoredSheet:
    """One sheet: texts from A1 on, rows of different length, and what the scan of an .xlsx finds in its XML."""

    name: str
    rows: Sequence[Sequence[str]]
    scan: Scan
    visible: bool


class StoredWorkbook:
    """A file of sheets that were read when it was opened; `apart` when each is of an election of its own."""

    problems: tuple[Problem, ...] = ()

    def __init__(
        self, sheets: Sequence[StoredSheet], shown: str, sha256: str, size: int = 0, *, apart: bool = False
    ) -> None:
        self.shown = shown
        self.sha256 = sha256
        self.apart = apart and len(sheets) > 1
        self._sheets = {sheet.name: sheet for sheet in sheets}
        self._allowance = Allowance(shown, size)

    @property
    def sheet_names(self) -> tuple[str, ...]:
        """The sheets in their order."""
        return tuple(self._sheets)

    def computed(self, sheet: str, columns: Iterable[int]) -> int:
        """Return how many cells of some columns are formulas."""
        return sum(self._sheets[sheet].scan.computed[column] for column in columns)

    def reach(self) -> int:
        """Return over how many cells, empty ones too, the contents of all sheets reach."""
        return sum(sheet.scan.rows * sheet.scan.columns for sheet in self._sheets.values())

    def table(self, sheet: str) -> Table:
        """Return the rows as a table."""
        stored = self._sheets[sheet]
        return replace(
            table_as_seen(self.shown, sheet, tuple(map(tuple, stored.rows)), stored.scan), visible=stored.visible
        )

    def grid(self, sheet: str) -> Grid:
        """Return the rows as a grid."""
        from tally.sheets.grid import grid_of_rows

        stored = self._sheets[sheet]
        grid = grid_of_rows(self.shown, sheet, stored.rows)
        self._allowance.take_texts(sheet, grid.texts)
        return grid.with_scan(stored.scan, stored.visible)


def _uncovered(rows: tuple[tuple[str, ...], ...], merged: Iterable[Area]) -> tuple[tuple[str, ...], ...]:
    """Return rows without what a merged cell hides: a format painter keeps the other texts under it."""
    seen, left = [*rows], MOST_STORED_CELLS  # areas may overlap, and be many
    for area in (area for area in merged if area.first_row < len(rows)):
        columns = slice(area.first_column, area.last_column + 1)
        lines = range(area.first_row, min(area.last_row + 1, len(rows)))
        if (left := left - len(lines) * max(len(rows[area.first_row]), 1)) < 0:
            break
        shown = rows[area.first_row][columns][:1]
        for at in (at for at in lines if not {"", *shown}.issuperset(seen[at][columns])):
            cells = [*seen[at]]
            cells[columns] = (text if text in shown else "" for text in cells[columns])
            seen[at] = (*cells,)
    return (*seen,)


def table_as_seen(file: str, sheet: str, rows: tuple[tuple[str, ...], ...], scan: Scan) -> Table:
    """Return a small sheet as a person sees it, with what the scan of it found."""
    rows = _uncovered(rows, scan.merged) if scan.merged else rows
    if not scan.looks and not scan.conditions:
        return Table(
            file,
            sheet,
            rows,
            scan.flaws,
            scan.comments,
            scan.shapes,
            frozenset(scan.hidden_rows),
            scan.colours,
            (*scan.merged,),
            (*scan.margins,),
            printed=scan.printed,
        )
    from tally.sheets.grid import grid_of_rows

    grid = grid_of_rows(file, sheet, rows).with_scan(scan, visible=True)
    seen = tuple(map(grid.row_texts, range(grid.rows)))
    return Table(
        file,
        sheet,
        seen,
        grid.flaws,
        grid.comments,
        grid.shapes,
        grid.hidden_rows,
        unstressed(grid.colours),
        grid.merged,
        grid.margins,
        printed=scan.printed,
    )
