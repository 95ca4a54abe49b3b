"""A long sheet, read stretch by stretch on all processors while its XML is still being scanned.

A fast reader lays every row and column out in memory before it gives anything, and one cell in a far corner makes that
more than any machine has; so it gets only rows that the scan has passed, each stretch as a workbook of its own. Nothing
is refused here: where the stretches do not fit together beyond doubt there is no grid, and the sheet is read whole.
"""

from __future__ import annotations

import io
import os
import secrets
import zipfile
from collections import deque
from collections.abc import Iterator
from concurrent.futures import Executor, Future, ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

import numpy as np

from tally.sheets.extent import reaches_too_far
from tally.sheets.grid import Codes, Grid, Numbers, codes_of, strings_of_sheet, trimmed
from tally.sheets.markup.package import Package, SheetPart
from tally.sheets.markup.sheet_scan import Scan

READERS = min(os.cpu_count() or 1, 4)  # the scan feeds no more
OUTWEIGHED = 8  # times the shared texts and styles, which the reader goes through again with every stretch
MOST_TEXT = 1 << 27  # bytes that the cells of a stretch would take if each held the longest shared text
# The reader does not say where its cells stood. A last one in column A of the next row, which no file can hold, does.
_ANCHOR = secrets.token_hex(8)
_BEGIN = b"<worksheet><sheetData>"
_END = b'<row r="%d"><c r="A%d" t="inlineStr"><is><t>%b</t></is></c></row></sheetData></worksheet>'


class Stretches:
    """The stretches of one sheet: `add` is given to its scan, and `grid` asked when the scan is over."""

    def __init__(self, package: Package, sheet: SheetPart, readers: Executor) -> None:
        self._sheet, self._readers = sheet, readers
        self._shown, self._longest = package.shown, package.longest_text
        self._shell = package.shell(sheet)
        self._waiting: list[bytes] = []
        self._values = 0  # of the sheet, in the stretches that were handed on
        self._reading = deque[tuple[int, Future[tuple[int, Any] | None]]]()
        self._read: list[tuple[int, Codes]] = []  # the first row of each, and its cells
        self._numbers = Numbers()
        self._seen = self._rows = 0
        self._fit = True

    def add(self, chunk: bytes, scan: Scan) -> None:
        """Take the next piece of XML, which ends with a row; `scan` is what was found up to there."""
        if scan.values > self._seen or b"sheetData" in chunk:
            self._waiting.append(chunk)
        self._seen = scan.values
        if not self._fit or sum(map(len, self._waiting)) > OUTWEIGHED * len(self._shell):
            self._hand_on(scan)
        while len(self._reading) > READERS:
            self._take()

    def grid(self, scan: Scan) -> Grid | None:
        """Return the sheet's grid, None unless it holds just the values that the scan has counted."""
        self._hand_on(scan)
        while self._reading:
            self._take()
        if not self._fit or not self._read or scan.odd:
            return None
        codes = np.zeros((max(len(cells) for _, cells in self._read), self._rows), dtype=np.int32)
        for first, cells in self._read:
            codes[: len(cells), first : first + cells.shape[1]] = cells
        grid = trimmed(self._shown, self._sheet.name, codes, tuple(self._numbers))
        return grid if grid.filled() == scan.values else None

    def _hand_on(self, scan: Scan) -> None:
        values = scan.values - self._values
        if reaches_too_far(scan.rows, scan.columns, scan.values) or values * self._longest > MOST_TEXT:
            self._fit = False
        if not self._fit:
            self._waiting.clear()
        elif values:
            below = scan.rows + 1
            xml = [_BEGIN if self._values else b"", *self._waiting, _END % (below, below, _ANCHOR.encode())]
            self._reading.append((scan.rows, self._readers.submit(_read, self._shell, self._sheet, xml)))
            self._waiting, self._values = [], scan.values

    def _take(self) -> None:
        """Number the texts of the oldest stretch: in the sheet's order, whichever reader was done first."""
        end, reading = self._reading.popleft()
        found = reading.result()
        if found is None or end - found[0] < self._rows:
            self._fit = False
            return
        rows, cells = found
        self._read.append((end - rows, codes_of(cells, self._numbers).reshape(-1, rows)))
        self._rows = end


@contextmanager
def stretches(package: Package, sheet: SheetPart) -> Iterator[Stretches]:
    """Read a sheet while it is scanned; what no reader has begun when the scan refuses it is never read."""
    readers = ThreadPoolExecutor(READERS)
    try:
        yield Stretches(package, sheet, readers)
    finally:
        readers.shutdown(cancel_futures=True)


def _read(shell: bytes, sheet: SheetPart, xml: list[bytes]) -> tuple[int, Any] | None:
    """Return how many rows stand above the anchor, and their cells column after column, as Arrow encodes them."""
    import pyarrow

    workbook = io.BytesIO(shell)
    with zipfile.ZipFile(workbook, "a") as parts:
        parts.writestr(sheet.part, b"".join(xml))
    table = strings_of_sheet(workbook.getvalue(), sheet.name, from_the_top=False)
    if table is None or table.num_rows < 2 or table.column(0)[-1].as_py() != _ANCHOR:
        return None
    rows = table.num_rows - 1
    return rows, pyarrow.concat_arrays(table.slice(0, rows).columns).dictionary_encode()
