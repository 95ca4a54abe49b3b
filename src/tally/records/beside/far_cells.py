"""Small workbooks beside a count that one cell in a far corner makes slow to read (远处有内容的表格)."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from tally.domain.problem import Problems
from tally.sheets.workbook import open_workbook
from tally.sheets.xlsx import LARGE_GRID, Spreadsheet

_MOST = 2_000_000  # cells of them all: about a second


def too_wide(paths: Iterable[Path]) -> list[Path]:
    """Return those for which the hall is not kept waiting, after the ones before them."""
    left, found = _MOST, []
    for path in (path for path in paths if path.suffix.lower() in (".xlsx", ".xlsm", ".et")):
        with suppress(Problems):
            book = open_workbook(path, path.name)
            if isinstance(book, Spreadsheet) and (cells := book.reach()) > LARGE_GRID:
                found += [path] if cells > left else []
                left -= cells if cells <= left else 0
    return found
