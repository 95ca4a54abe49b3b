"""Excel's binary workbooks of 2007 and later (.xlsb): cells by a fast reader, once every record has been looked at.

The reader shows a formula with an error as an empty cell, says nothing of hidden rows and columns or merged cells, and
trusts every length it finds. So each record of the workbook is walked through before it is given the file.
"""

from __future__ import annotations

import io
from collections.abc import Iterator, Sequence
from posixpath import normpath
from struct import unpack_from
from xml.etree import ElementTree

from tally.domain.message import say
from tally.domain.problem import Problems, error, place
from tally.sheets.extent import too_far
from tally.sheets.formats.fast_reader import values_of
from tally.sheets.formats.stored import MOST_STORED_CELLS, StoredSheet
from tally.sheets.formats.xlsb_looks import CONDITIONAL, condition_of, parts_of, read_styles
from tally.sheets.looks.cell_looks import PLAIN
from tally.sheets.looks.colours import MOST_ROWS
from tally.sheets.looks.notes import Notes
from tally.sheets.looks.styles import Looks, Parts
from tally.sheets.markup.archive import SAVE_AGAIN, Archive
from tally.sheets.markup.package import MOST_SHEETS, NO_SHEETS
from tally.sheets.markup.sheet_scan import FORMULA_ROWS, LEAST_HEIGHT, Scan
from tally.sheets.panics import panics_as_errors
from tally.sheets.table import Area, Flaw, cell_text

WORKBOOK, RELATIONS = "xl/workbook.bin", "xl/_rels/workbook.bin.rels"
STYLES, TEXTS = "xl/styles.bin", "xl/sharedStrings.bin"
LAST_ROW, LAST_COLUMN = (1 << 20) - 1, (1 << 14) - 1

ROW, BLANK, ERROR, ISST, FMLA_ERROR, COLUMN, SHEET, MERGED = 0, 1, 3, 7, 11, 60, 156, 176
TEXT_ITEM, DATA, END_DATA, SIZE = 19, 145, 146, 148
COMMENT, COMMENT_TEXT = 635, 637
VIEW, SHOWS_NOUGHTS = 137, 0x10  # BrtBeginWsView and its fDspZeros, as [MS-XLSB] calls them
TEXTS_INSIDE, FORMULAS, FIGURES = (6, 8), range(8, 12), (2, 5, 9)
LENGTHS = {1: 8, 2: 12, 3: 9, 4: 9, 5: 16, 6: 12, 7: 12, 8: 12, 9: 16, 10: 9, 11: 9}  # of cells, the least of each


class DamagedRecords(Exception):  # noqa: N818 - said to users as a problem, with the file's name
    """The bytes are no records that a spreadsheet program writes."""


def read_xlsb(data: bytes, shown: str) -> list[StoredSheet]:
    """Read every worksheet of an .xlsb file.

    Raises `Problems`: those of `Archive`, T304 no such workbook, T306 damaged, T310 contents that reach too far, T311
    records that are not those of a worksheet. A formula's result always stands in its record.
    """
    archive = Archive(data, shown)
    if not {WORKBOOK, RELATIONS} <= archive.names:
        raise archive.refuse("T304", say("不是 Excel 工作簿（.xlsb）"), say("按真实格式改好扩展名，或另存为 .xlsx"))
    where, scans = shown, []
    try:
        sheets = _sheets(archive)
        names, parts = {name for name, _, _ in sheets}, {part for _, part, _ in sheets}
        if not sheets or len(sheets) > min(MOST_SHEETS, len(names), len(parts)):
            raise archive.refuse("T304", *NO_SHEETS)
        looks, texts = _shared(archive)
        for name, part, visible in sheets:
            where = place(shown, name)
            scan = scan_records(archive.small(part), texts, looks)
            if scan.rows * scan.columns > MOST_STORED_CELLS:
                raise too_far(shown, name, scan.rows, scan.columns)
            archive.add_notes(part, scan, _comments)
            scans.append((name, scan, visible))
    except DamagedRecords:
        raise Problems([error("T311", where, say("工作表的内容不合格式"), SAVE_AGAIN)]) from None
    values = _values(data, shown, [name for name, _, _ in scans])
    return [StoredSheet(name, rows, scan, visible) for rows, (name, scan, visible) in zip(values, scans, strict=True)]


def _shared(archive: Archive) -> tuple[Looks, int]:
    """Return how cells look, and how many texts the sheets share."""
    parts = {name.lower(): name for name in archive.names}
    looks, fonts = read_styles(records(archive.small(parts[STYLES]))) if STYLES in parts else (Looks(), [])
    shared = archive.small(parts[TEXTS.lower()]) if TEXTS.lower() in parts else b""
    texts: dict[int, Parts] = {}
    number = 0
    for kind, body in records(shared):
        if kind == TEXT_ITEM:
            _require(len(body) >= 5)
            if body[0] & 1 and (own := parts_of(body, fonts)):
                texts[number] = own
            number += 1
    looks.texts = texts
    return looks, number


def _comments(data: bytes) -> Notes:
    """Return the comments of a part: a record with author and cell, then one with the text."""
    notes: Notes = {}
    row = column = 0
    for kind, body in records(data):
        if kind == COMMENT:
            _require(len(body) >= 20)
            row, _, column = unpack_from("<3I", body, 4)
            _require(row <= LAST_ROW and column <= LAST_COLUMN)
        elif kind == COMMENT_TEXT:
            notes[row, column] = _text(body, 1)[0].strip()
    return notes


def scan_records(data: bytes, texts: int, looks: Looks) -> Scan:
    """Scan one worksheet's records, `texts` being the number of shared texts; raises `DamagedRecords`."""
    scan = Scan()
    hidden = 0  # a bit for each column: a sheet may hide the same ones a million times
    row = -1
    columns: set[int] = set()
    inside = found = False
    for kind, body in records(data):
        if kind == DATA:
            _require(not found)
            inside = found = True
        elif kind == END_DATA:
            inside = False
        elif kind == SIZE:
            _require(len(body) >= 16)
        elif kind == MERGED:
            _require(len(body) >= 16)
            top, bottom, left, right = unpack_from("<4I", body)
            _require(top <= bottom <= LAST_ROW and left <= right <= LAST_COLUMN)
            scan.merged.append(Area(top, left, bottom, right))
        elif kind == COLUMN:
            _require(len(body) >= 18)
            first, last, width = unpack_from("<3I", body)
            if body[16] & 1 or not width:
                hidden |= (1 << (min(last, LAST_COLUMN) + 1)) - (1 << min(first, last, LAST_COLUMN))
        elif kind == VIEW and body:
            scan.noughts_hidden |= not body[0] & SHOWS_NOUGHTS
        elif kind == CONDITIONAL:
            scan.conditions += condition_of(body)
        elif inside and kind == ROW:
            _require(len(body) >= 12 and row < unpack_from("<I", body)[0] <= LAST_ROW)
            row, columns = unpack_from("<I", body)[0], set()
            if body[11] & 0x10 or 0 < unpack_from("<H", body, 8)[0] < 20 * LEAST_HEIGHT:  # twips
                scan.hidden_rows.add(row)
        elif inside and kind in LENGTHS:
            _require(row >= 0 and len(body) >= LENGTHS[kind])
            column = unpack_from("<I", body)[0]
            _require(column <= LAST_COLUMN and column not in columns)
            columns.add(column)
            _cell(scan, kind, body, (row, column), texts, looks)
    _require(found and not inside)
    scan.colours = scan.colours if scan.rows <= MOST_ROWS else {}
    scan.hidden_columns.update(at for at in range(hidden.bit_length()) if hidden >> at & 1)
    return scan


def _cell(scan: Scan, kind: int, body: bytes, at: tuple[int, int], texts: int, looks: Looks) -> None:
    style = int.from_bytes(body[4:7], "little")
    if style in looks.dresses and at[0] < MOST_ROWS:
        scan.colours[at] = looks.dresses[style]
    if kind == BLANK:
        return
    scan.rows, scan.columns = max(scan.rows, at[0] + 1), max(scan.columns, at[1] + 1)
    scan.formulas += kind in FORMULAS
    scan.computed[at[1]] += kind in FORMULAS
    if kind in FORMULAS and at[0] < FORMULA_ROWS:
        scan.formula_cells.add(at)
    if kind in (ERROR, FMLA_ERROR):
        scan.flaws[at] = Flaw.ERROR_VALUE
    elif kind == ISST:
        _require(unpack_from("<I", body, 8)[0] < texts)
    elif kind in TEXTS_INSIDE:
        _require(12 + 2 * unpack_from("<I", body, 8)[0] <= len(body))
    own = looks.texts.get(unpack_from("<I", body, 8)[0], ()) if kind == ISST else ()
    look = looks.of_cell(style, own)
    if look != PLAIN:
        scan.looks[at] = (look, kind in FIGURES)


def records(data: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield each record's kind and contents; raises `DamagedRecords`.

    >>> list(records(bytes([0x91, 0x01, 0x00, 0x07, 0x02, 0x41, 0x42])))
    [(145, b''), (7, b'AB')]
    """
    at, end = 0, len(data)
    while at < end:
        kind = data[at]
        at += 1
        if kind & 0x80:
            _require(at < end)
            kind = (kind & 0x7F) | (data[at] & 0x7F) << 7
            at += 1
        length = shift = 0
        more = True
        while more:
            _require(at < end and shift < 28)
            length |= (data[at] & 0x7F) << shift
            more = bool(data[at] & 0x80)
            at, shift = at + 1, shift + 7
        _require(at + length <= end)
        yield kind, data[at : at + length]
        at += length


def _sheets(archive: Archive) -> list[tuple[str, str, bool]]:
    """Return of each worksheet its name, where its records stand, and whether users see it."""
    try:
        relations = ElementTree.fromstring(archive.small(RELATIONS))
    except ElementTree.ParseError:
        raise archive.damaged(RELATIONS) from None
    parts = {
        relation.get("Id", ""): target.lstrip("/") if target.startswith("/") else normpath(f"xl/{target}")
        for relation in relations
        if relation.get("Type", "").endswith("/worksheet") and (target := relation.get("Target", ""))
    }
    found = []
    for kind, body in records(archive.small(WORKBOOK)):
        if kind == SHEET:
            _require(len(body) >= 12)
            relation, at = _text(body, 8)
            name, _ = _text(body, at)
            if relation in parts:
                found.append((name, parts[relation], unpack_from("<I", body)[0] == 0))
    return found


def _text(body: bytes, at: int) -> tuple[str, int]:
    _require(at + 4 <= len(body))
    end = at + 4 + 2 * int(unpack_from("<I", body, at)[0])
    _require(end <= len(body))
    return body[at + 4 : end].decode("utf-16-le", errors="replace"), end


def _values(data: bytes, shown: str, sheets: Sequence[str]) -> Iterator[list[list[str]]]:
    """Yield the texts of each sheet."""
    import python_calamine

    where = shown
    try:
        with panics_as_errors():
            book = python_calamine.load_workbook(io.BytesIO(data))
        for sheet in sheets:
            where = place(shown, sheet)
            with panics_as_errors():
                rows = values_of(book, sheet)
            yield [[cell_text(value) for value in row] for row in rows]
    except (python_calamine.CalamineError, OSError, ValueError, python_calamine.WorksheetNotFound):
        raise Problems([error("T306", where, say("工作表读不出来，文件已损坏"), SAVE_AGAIN)]) from None


def _require(holds: bool) -> None:
    if not holds:
        raise DamagedRecords
