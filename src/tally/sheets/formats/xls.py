"""Excel 97–2003 workbooks (.xls, and .et of the same make): cells by xlrd, formulas from the records beneath.

xlrd tells errors, merged ranges and what is hidden, but not which cells are formulas; a formula whose result was never
stored looks like one whose result is an empty text, and both are refused.
"""

from __future__ import annotations

import io
from collections.abc import Iterator
from dataclasses import dataclass, field
from struct import unpack_from
from typing import TYPE_CHECKING

from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.sheets.extent import too_far
from tally.sheets.formats.stored import MOST_STORED_CELLS, StoredSheet
from tally.sheets.formats.xls_looks import (
    CONDITIONAL,
    RULE,
    cells_of,
    colours_of,
    comments_of,
    condition_of,
    dresses_of,
    looks_of,
)
from tally.sheets.looks.cell_looks import Look
from tally.sheets.looks.colours import Dress
from tally.sheets.looks.page_margins import margin_words
from tally.sheets.markup.archive import SAVE_AGAIN
from tally.sheets.markup.package import MOST_SHEETS, NO_SHEETS
from tally.sheets.markup.sheet_scan import FORMULA_ROWS, LEAST_HEIGHT, Scan
from tally.sheets.table import Area, Flaw, cell_text

if TYPE_CHECKING:
    from xlrd.sheet import Sheet

BIFF8 = 80
_BOF, _EOF, _FORMULA, _SHEET, _PASSWORD = 0x0809, 0x000A, 0x0006, 0x0085, 0x002F
_MARGINS = (0x0014, 0x0015)  # header and footer
_EMPTY_RESULT = 3
_DRAWING, _OBJECT = 0x00EC, 0x005D
_ANCHOR = b"\x10\xf0\x12\x00\x00\x00"  # of the shape that the next object is; its first column and row follow
_NOT_DRAWN = (0x05, 0x14, 0x19)  # kinds of objects: a chart, the arrow of a filter or a list, a comment


@dataclass(slots=True)
class _Records:
    """What the records of a worksheet tell beyond xlrd: its formula cells, with whether a result is stored, its
    conditional formats, the words of its header and footer, where shapes begin."""

    formulas: dict[tuple[int, int], bool] = field(default_factory=dict)
    rules: list[tuple[bytes, bytes]] = field(default_factory=list)  # of conditional formats, each after its place
    margins: list[str] = field(default_factory=list)
    shapes: dict[tuple[int, int], str] = field(default_factory=dict)


def read_binary_workbook(data: bytes, shown: str) -> list[StoredSheet]:
    """Read every worksheet of an .xls file.

    Raises `Problems`: T304 more worksheets than a workbook has, T305 protected by a password, T306 damaged, T309 older
    than Excel 97, T310 contents that reach too far.
    """
    import xlrd

    damaged = Problems([error("T306", shown, say("文件不完整或已损坏，打不开"), SAVE_AGAIN)])
    try:
        records = _worksheets(data, shown)
        book = xlrd.open_workbook(
            file_contents=data, formatting_info=True, ragged_rows=True, logfile=io.StringIO(), on_demand=False
        )
    except Problems:
        raise
    except Exception:  # damaged bytes take its parser anywhere
        raise damaged from None
    if book.biff_version != BIFF8:
        found, remedy = say("是 Excel 97 以前的工作簿"), say("用表格软件另存为 .xlsx")
        raise Problems([error("T309", shown, found, remedy)])
    sheets = book.sheets()
    if len(sheets) != len(records) or len({sheet.name for sheet in sheets}) != len(sheets):
        raise damaged
    looks, dresses = looks_of(book), dresses_of(book)
    return [_sheet(sheet, own, looks, dresses, shown) for sheet, own in zip(sheets, records, strict=True)]


def _sheet(sheet: Sheet, records: _Records, looks: list[Look], dresses: dict[int, Dress], shown: str) -> StoredSheet:
    from xlrd.biffh import XL_CELL_ERROR

    if sheet.nrows * sheet.ncols > MOST_STORED_CELLS:
        raise too_far(shown, sheet.name, sheet.nrows, sheet.ncols)
    formulas, datemode = records.formulas, sheet.book.datemode
    conditions = [one for where, rule in records.rules for one in condition_of(where, rule, sheet.book)]
    scan = Scan(rows=sheet.nrows, columns=sheet.ncols, formulas=len(formulas), conditions=conditions)
    scan.looks, scan.comments = cells_of(sheet, looks), comments_of(sheet)
    scan.colours, scan.margins, scan.printed = colours_of(sheet, dresses), records.margins, _printed(sheet)
    scan.shapes, scan.noughts_hidden, rows = records.shapes, not sheet.show_zero_values, []
    for row in range(sheet.nrows):
        if not sheet.row_len(row):  # one cell far below makes thousands of these
            rows.append(list[str]())
            continue
        types, values = sheet.row_types(row), sheet.row_values(row)
        rows.append([_text(kind, value, datemode) for kind, value in zip(types, values, strict=True)])
        scan.flaws |= {(row, column): Flaw.ERROR_VALUE for column, kind in enumerate(types) if kind == XL_CELL_ERROR}
    scan.computed.update(column for _, column in formulas)
    scan.formula_cells.update(at for at in formulas if at[0] < FORMULA_ROWS)
    scan.flaws |= {at: Flaw.FORMULA_WITHOUT_VALUE for at, stored in formulas.items() if not stored}
    scan.merged += (Area(top, left, below - 1, right - 1) for top, below, left, right in sheet.merged_cells)
    flat = {row for row, line in sheet.rowinfo_map.items() if line.hidden or line.height < 20 * LEAST_HEIGHT}  # twips
    scan.hidden_rows.update(row for row in flat if row < sheet.nrows)
    narrow = (at for at, column in sheet.colinfo_map.items() if column.hidden or column.width < 128)  # half a letter
    scan.hidden_columns.update(narrow)
    return StoredSheet(sheet.name, rows, scan, sheet.visibility == 0)


def _printed(sheet: Sheet) -> tuple[range, ...]:
    """Return the rows of a sheet's print area, none where it is no plain range."""
    from xlrd.formula import oREF

    name = sheet.book.name_and_scope_map.get(("print_area", sheet.number))
    areas = name.result.value if name and name.result and name.result.kind == oREF else None
    return tuple(range(area.rowxlo, area.rowxhi) for area in areas or ())


def _text(kind: int, value: object, datemode: int) -> str:
    from xlrd.biffh import XL_CELL_BOOLEAN, XL_CELL_DATE, XL_CELL_ERROR
    from xlrd.xldate import XLDateError, xldate_as_datetime

    if kind == XL_CELL_ERROR:
        return ""
    if kind == XL_CELL_BOOLEAN:
        return cell_text(bool(value))
    if kind == XL_CELL_DATE and isinstance(value, float):
        try:
            return cell_text(xldate_as_datetime(value, datemode))
        except (XLDateError, ValueError, OverflowError):
            return cell_text(value)
    return cell_text(value)


def _worksheets(data: bytes, shown: str) -> list[_Records]:
    """Return what the records of each worksheet tell."""
    from xlrd.compdoc import CompDoc

    stream, base, length = CompDoc(data, logfile=io.StringIO()).locate_named_stream("Workbook")
    if stream is None:  # before Excel 97 the stream has another name: the version is said by the caller
        return []
    book = bytes(stream[base : base + length])
    starts = []
    for code, at, _ in _records(book, 0):
        if code == _PASSWORD:
            found, remedy = say("文件有打开密码"), say("用表格软件打开，取消密码后另存为 .xlsx")
            raise Problems([error("T305", shown, found, remedy)])
        if code == _SHEET and book[at + 5] == 0:
            starts.append(int(unpack_from("<I", book, at)[0]))
    if len(starts) > MOST_SHEETS or len({*starts}) < len(starts):  # one sheet many times is many times the work
        raise Problems([error("T304", shown, *NO_SHEETS)])
    return [_worksheet(book, start) for start in starts]


def _worksheet(book: bytes, start: int) -> _Records:
    found = _Records()
    conditional, anchor = b"", (0, 0)
    for code, at, length in _records(book, start):
        if code == _FORMULA:
            row, column = unpack_from("<HH", book, at)
            unstored = book[at + 12 : at + 14] == b"\xff\xff" and book[at + 6] == _EMPTY_RESULT
            found.formulas[row, column] = not unstored
        elif code in _MARGINS and length > 3:
            encoding = "utf-16-le" if book[at + 2] & 1 else "latin-1"
            found.margins += margin_words(book[at + 3 : at + length].decode(encoding, "replace"))
        elif code == _DRAWING and (start := book.rfind(_ANCHOR, at, at + length)) >= 0:
            anchor = unpack_from("<H2xH", book, start + len(_ANCHOR) + 2)[::-1]
        elif code == _OBJECT and length >= 6 and unpack_from("<H", book, at + 4)[0] not in _NOT_DRAWN:
            found.shapes[anchor] = ""
        elif code == CONDITIONAL:
            conditional = book[at : at + length]
        elif code == RULE:
            found.rules.append((conditional, book[at : at + length]))
    return found


def _records(book: bytes, start: int) -> Iterator[tuple[int, int, int]]:
    """Yield code, where the contents start, and length of the records of one substream and of charts within it."""
    at, depth = start, 0
    while True:
        code, length = unpack_from("<HH", book, at)
        yield code, at + 4, length
        depth += (code == _BOF) - (code == _EOF)
        at += 4 + length
        if not depth:
            return
