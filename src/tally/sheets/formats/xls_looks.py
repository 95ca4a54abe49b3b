"""How the cells of an Excel 97–2003 workbook look, from what xlrd tells of their styles."""

from __future__ import annotations

import re
from collections.abc import Iterator
from struct import iter_unpack, unpack_from
from typing import TYPE_CHECKING

from tally.sheets.looks.cell_looks import BLACK, BOLD, PLAIN, WHITE, Cells, Font, Look, look_of, look_of_part, of_parts
from tally.sheets.looks.colours import MOST_ROWS, UNDRESSED, Colours, Dress, dress_of, is_red
from tally.sheets.looks.conditions import Condition, Test, drowning, painting
from tally.sheets.looks.notes import Notes
from tally.sheets.looks.picking import as_picked
from tally.sheets.table import Area, Flaw, address

if TYPE_CHECKING:
    from xlrd.book import Book
    from xlrd.formatting import XF
    from xlrd.sheet import Sheet

CONDITIONAL, RULE = 0x01B0, 0x01B1  # records: where a conditional format is for, and each of its rules
_CHANGES = 0x02000000 | 0x04000000  # the number format or the font, not only the colour behind
_FILLS, _SAME_GROUND, _PALETTE_BLACK = 0x20000000, 0x00040000, 8
_MOST_AREAS = 32  # that people pick by hand
_SOME_COLOUR = dress_of(None, None)
# Formulas stand operands first. TRUE, 1 or 1=1; ROW() or a cell of a fixed column equal to a number; OR and spaces.
_ALWAYS = rb"\x1d\x01|[\x21\x41]\x22\0|\x1e\x01\0(?:\x1e\x01\0\x0b)?"
_OWN = rb"(?:[\x22\x42\x62]\0\x08\0|[\x2c\x4c\x6c]\0\0(.)\x80)"
_PICK = rb"(?s)" + _OWN + rb"\x1e(..)\x0b"
_RANGE = rb"(?s)(" + _OWN + rb")\x1e(..)([\x0c\x0d])\1\x1e(..)([\x0a\x09])[\x22\x42\x62]\x02\x24\0"  # AND
_COMPARES = {b"\x09": "<", b"\x0a": "<=", b"\x0c": ">=", b"\x0d": ">"}
_JOINS = rb"(?s)(?:\x19[\x01\x40]..|[\x22\x42\x62].\x25\0)*"
_HEAVY, _BETWEEN, _EQUAL = {2, 5, 6}, 1, 3  # lines: medium, thick, double; two ways in which a rule compares
_SOLID, _TWIPS = 1, 20  # a fill of one colour; of a font's height a twentieth of a point


def looks_of(book: Book) -> list[Look]:
    """Return how each style of a workbook makes cells look, by its number."""
    return [_look(book, style) for style in book.xf_list]


def cells_of(sheet: Sheet, looks: list[Look]) -> Cells:
    """Return the cells of a sheet that look otherwise than they read."""
    from xlrd.biffh import XL_CELL_NUMBER

    parts = sheet.rich_text_runlist_map
    if not parts and all(look == PLAIN for look in looks):
        return {}
    found: Cells = {}
    for row in range(sheet.nrows):
        for column, kind in enumerate(sheet.row_types(row)):
            look = looks[sheet.cell_xf_index(row, column)]
            if (row, column) in parts:
                look = of_parts(look, [*_parts(sheet, row, column)])
            if look != PLAIN:
                found[row, column] = (look, kind == XL_CELL_NUMBER)
    return found


def dresses_of(book: Book) -> dict[int, Dress]:
    """Return the colours of the styles that have some, by number."""
    dresses = (_dress(book, one) for one in book.xf_list)
    return {number: dress for number, dress in enumerate(dresses) if dress != UNDRESSED}


def colours_of(sheet: Sheet, dresses: dict[int, Dress]) -> Colours:
    """Return the cells of a sheet whose style has a colour."""
    rows = range(sheet.nrows if dresses and sheet.nrows <= MOST_ROWS else 0)
    found: Colours = {}
    for at in ((row, column) for row in rows for column in range(sheet.row_len(row))):
        number = sheet.cell_xf_index(*at)
        if number in dresses:
            found[at] = dresses[number]
    return found


def comments_of(sheet: Sheet) -> Notes:
    """Return the comments of a sheet by cell."""
    return {at: note.text for at, note in sheet.cell_note_map.items()}


def condition_of(record: bytes, rules: bytes, book: Book | None = None) -> Iterator[Condition]:
    """Yield where a conditional format may change what is seen, or colours rows that somebody picked. Its `book` has
    the colours that it names by number."""
    if len(record) < 12 or len(rules) < 10:
        return
    compared, length, second, changes = unpack_from("<xBHHI", rules)
    colours = int.from_bytes(rules[: len(rules) - length - second][-2:], "little")  # a fill ends before the formulas
    ground = colours >> 7 & 0x7F if changes & (_FILLS | _SAME_GROUND) == _FILLS else None
    top, bottom, left, right = unpack_from("<4H", record, 4)
    whole = (Area(top, left, bottom, right),)
    if changes & _CHANGES or ground == _PALETTE_BLACK:
        yield Condition(whole, Look(Flaw.PERHAPS), None)
        return
    paint = _SOME_COLOUR
    if book is not None and ground is not None:
        paint = dress_of(_colour(book, ground, WHITE), None)
        yield from drowning(whole, paint, _equal_to(rules[-length:]) if compared == _EQUAL else None)
    if changes & _FILLS and compared in (0, _BETWEEN, _EQUAL) and len(record) % 8 == 6:
        ranges = iter_unpack("<4H", record[14:][: 8 * _MOST_AREAS])
        areas = tuple(Area(top, left, bottom, right) for top, bottom, left, right in ranges)
        ends = (str(int.from_bytes(one, "little")) for one in re.findall(rb"(?s)\x1e(..)", rules[-length - second :]))
        yield from painting(areas, paint, as_picked(areas, ends) if compared else _picking(rules[-length:]))


def _equal_to(formula: bytes) -> Test | None:
    """Return the test that a cell is the text which a formula spells: its length, its width, its characters."""
    spelt = re.fullmatch(rb"(?s)\x17(.)([\0\x01])(.*)", formula)
    text = spelt[3].decode("utf-16-le" if spelt[2][0] else "latin-1", "replace") if spelt else ""
    return Test("=", text) if spelt and len(text) == spelt[1][0] else None


def _picking(formula: bytes) -> str:
    """Return a formula as people write it if it picks rows, else nothing."""
    if ends := re.fullmatch(_RANGE, formula):
        own = f"${address(0, ends[2][0])}" if ends[2] else "ROW()"
        first, last = (f"{own}{_COMPARES[ends[at + 1]]}{int.from_bytes(ends[at], 'little')}" for at in (3, 5))
        return f"AND({first},{last})"
    if not re.fullmatch(_JOINS, re.sub(_PICK, b"", formula)):
        return "TRUE" if re.fullmatch(_ALWAYS, formula) else ""
    picks = ((column, int.from_bytes(number, "little")) for column, number in re.findall(_PICK, formula))
    return ",".join(f"${address(0, column[0])}={number}" if column else f"ROW()={number}" for column, number in picks)


def _fill(book: Book, style: XF) -> int | None:
    behind = style.background
    if not behind.fill_pattern:
        return WHITE
    return _colour(book, behind.pattern_colour_index, BLACK) if behind.fill_pattern == _SOLID else None


def _dress(book: Book, style: XF) -> Dress:
    lines = {side: getattr(style.border, f"{side}_line_style") for side in ("top", "bottom", "left", "right")}
    inks = (_colour(book, getattr(style.border, f"{side}_colour_index"), BLACK) for side in lines if lines[side])
    framed, ringed = {lines["top"], lines["bottom"]} <= _HEAVY, any(is_red((ink, None)) for ink in inks)
    font = _font(book, style.font_index).under(_code(book, style))
    return font.dress(_fill(book, style), framed=framed, crossed=_is_crossed(style), ringed=ringed)


def _is_crossed(style: XF) -> bool:
    return bool((style.border.diag_down or style.border.diag_up) and style.border.diag_line_style)


def _code(book: Book, style: XF) -> str:
    number_format = book.format_map.get(style.format_key)
    return str(number_format.format_str) if number_format is not None else ""


def _look(book: Book, style: XF) -> Look:
    return look_of(_font(book, style.font_index), _fill(book, style), _code(book, style), crossed=_is_crossed(style))


def _font(book: Book, at: int) -> Font:
    font = book.font_list[at]
    colour = _colour(book, font.colour_index, BLACK)
    stressed = bool(font.weight >= BOLD or font.italic or font.underline_type)
    return Font(bool(font.struck_out), font.height / _TWIPS, colour, font.name, stressed)


def _colour(book: Book, at: int, automatic: int) -> int:
    red_green_blue = book.colour_map.get(at)
    return automatic if red_green_blue is None else int.from_bytes(bytes(red_green_blue), "big")


def _parts(sheet: Sheet, row: int, column: int) -> Iterator[tuple[str, Look | None]]:
    """Yield the parts of a text, each with its look; what stands before the first font looks as the cell does."""
    text, runs = str(sheet.cell_value(row, column)), sheet.rich_text_runlist_map[row, column]
    starts = [0, *(start for start, _ in runs), len(text)]
    looks = [None, *(look_of_part(_font(sheet.book, font), WHITE) for _, font in runs)]
    for look, start, end in zip(looks, starts, starts[1:], strict=False):
        yield text[start:end], look
