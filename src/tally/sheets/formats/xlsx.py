"""Excel's workbooks (.xlsx): a sheet is scanned before it is read, and read by one of two fast readers.

Ordinary sheets are read row by row, those with very many cells by Arrow columns, the longest while the scan goes
on; all ways give the same grid.
"""

from __future__ import annotations

import io
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, place
from tally.sheets.extent import MOST_CELLS, WIDEST, Allowance, reaches_too_far, refuse_long_texts, too_far
from tally.sheets.formats.fast_reader import values_of
from tally.sheets.formats.stored import table_as_seen
from tally.sheets.markup.package import Package, SheetPart
from tally.sheets.markup.sheet_scan import Passed, Scan
from tally.sheets.panics import panics_as_errors
from tally.sheets.table import Table, cell_text

if TYPE_CHECKING:
    from python_calamine import CalamineWorkbook

    from tally.sheets.grid import Grid

LARGE_SHEET, LARGE_GRID = 16 << 20, 200_000  # bytes of XML, cells
MOST_TABLE_CELLS = 2_000_000
MOST_TABLE_ROWS = 1 << 16  # of a list that is mostly empty rows: as far as a stray key reaches in an old workbook


class Spreadsheet:
    """An .xlsx package; sheets are scanned and read when they are asked for."""

    def __init__(self, data: bytes, shown: str, sha256: str) -> None:
        self.shown = shown
        self.sha256 = sha256
        self._data = data
        self._reader: CalamineWorkbook | None = None
        self._allowance = Allowance(shown, len(data))
        self._package = Package(data, shown)
        self._package.check_shared_parts()

    @cached_property
    def problems(self) -> tuple[Problem, ...]:
        """What stands against the file as a whole (T899)."""
        return self._package.two_faced()

    @property
    def sheet_names(self) -> tuple[str, ...]:
        """The worksheets in their order."""
        return tuple(sheet.name for sheet in self._package.sheets)

    def table(self, sheet: str) -> Table:
        """Return a small sheet as rows of texts (T310 when it is not small)."""
        part = self._part(sheet)
        scan = self._scan(part, MOST_TABLE_CELLS)
        if scan.rows > max(MOST_TABLE_ROWS, scan.values):
            raise too_far(self.shown, sheet, scan.rows, scan.columns)
        values = self._values(sheet)
        nothing, empty = ([""] * len(values[0]), ("",) * len(values[0])) if values else ([], ())
        rows = tuple(empty if row == nothing else tuple(map(cell_text, row)) for row in values)
        texts = [text for row in rows if row is not empty for text in row if text]
        refuse_long_texts(self.shown, sheet, texts)
        if scan.odd or scan.values != len(texts):
            self._package.check_cells(part, scan)
        return replace(table_as_seen(self.shown, sheet, rows, scan), visible=part.visible)

    def grid(self, sheet: str) -> Grid:
        """Return a sheet of any size as a grid."""
        from tally.sheets.formats.stretches import OUTWEIGHED, stretches
        from tally.sheets.grid import grid_of_columns, grid_of_rows

        part, grid = self._part(sheet), None
        if self._package.size(part.part) > LARGE_SHEET + OUTWEIGHED * self._package.shared_size:
            with stretches(self._package, part) as read:
                scan = self._scan(part, MOST_CELLS, read.add)
                grid = read.grid(scan)
        else:
            scan = self._scan(part, MOST_CELLS)
        if grid is None and scan.rows * scan.columns > LARGE_GRID:
            grid = grid_of_columns(self.shown, sheet, self._data, scan.columns)
        if grid is None:
            grid = grid_of_rows(self.shown, sheet, self._values(sheet))
        self._allowance.take_texts(sheet, grid.texts)
        if scan.odd or scan.values != grid.filled():
            self._package.check_cells(part, scan)
        return grid.with_scan(scan, part.visible)

    def reach(self) -> int:
        """Return over how many cells, empty ones too, the contents of all sheets reach: reading costs as much."""
        return sum(scan.rows * scan.columns for scan in map(self._package.scan, self._package.sheets))

    def _part(self, sheet: str) -> SheetPart:
        return next(part for part in self._package.sheets if part.name == sheet)

    def _scan(self, part: SheetPart, most: int, passed: Passed | None = None) -> Scan:
        """Scan a sheet, and refuse one that would take far more memory than there is in it (T307, T310)."""
        scan = self._package.scan(part, passed)
        self._allowance.take_area(part.name, scan.rows, scan.columns, scan.values)
        wide = min(scan.columns, scan.values) > WIDEST
        if wide or scan.rows * scan.columns > most or reaches_too_far(scan.rows, scan.columns, scan.values):
            raise too_far(self.shown, part.name, scan.rows, scan.columns)
        self._package.refuse_swollen(part, scan)
        if scan.unplaced:
            raise self._refuse(
                "T312",
                part.name,
                say("有{count}格是错误值、没有结果的公式或划掉的字，文件没有写明位置", count=scan.unplaced),
                say("用表格软件打开、重新计算并保存"),
            )
        return scan

    def _values(self, sheet: str) -> Sequence[Sequence[object]]:
        import python_calamine

        try:
            with panics_as_errors():
                if self._reader is None:
                    self._reader = python_calamine.load_workbook(io.BytesIO(self._data))
                rows = values_of(self._reader, sheet)
        except (python_calamine.CalamineError, OSError, ValueError, python_calamine.WorksheetNotFound):
            found, remedy = say("工作表读不出来，文件已损坏"), say("用表格软件打开，另存为新的 .xlsx")
            raise self._refuse("T306", sheet, found, remedy) from None
        return rows

    def _refuse(self, code: str, sheet: str, found: Message, remedy: Message) -> Problems:
        return Problems([error(code, place(self.shown, sheet), found, remedy)])
