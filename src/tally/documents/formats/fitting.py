"""How a ballot or a slip is fitted on one sheet, signatures included: tighter lines, then smaller type."""

from __future__ import annotations

from collections.abc import Sequence

from tally.documents.formats.blocks import Block, Code, Heading, Names, Paragraph, Row, Signatures, Signed, Table, Title
from tally.documents.formats.page import CODE_MM, POINT_MM, Form, name_lines
from tally.documents.layout import in_rows, name_columns, note_below, title_lines
from tally.domain.text_width import text_width

SCALES = (0.94, 0.88, 0.82, 0.76, 0.7, 0.64)
LEADING = 1.3  # of the size of type, in a table
AFTER_TABLE, AFTER_TITLE, APART = 5, 6, 4
_SPARE = 0.97  # another font may need a line more


def fitted(blocks: Sequence[Block], form: Form, below: float = 0) -> Form:
    """Return the form in which a page is set: the one asked for, or so much smaller that a sheet is one page.

    Prose draws its lines together a little and then runs on to the next page; so does a sheet that would be too small
    to read. `below` is what else stands on the page, in points.
    """
    sheet = any(isinstance(block, Signatures | Table) for block in blocks)
    tried = (form, *map(form.smaller, SCALES if sheet else SCALES[:2]))
    return next((one for one in tried if height(blocks, one) + below <= _SPARE * form.height), form)


def height(blocks: Sequence[Block], form: Form) -> float:
    """Return about how high a page's text is, in points."""
    return sum(_height(block, form) for block in blocks)


def _height(block: Block, form: Form) -> float:
    match block:
        case Title(meeting, name):
            sizes = ((meeting, form.meeting), (name, form.title))
            lines = ((len(title_lines(text, room(form.width, size))), size) for text, size in sizes if text)
            return AFTER_TITLE + sum(count * max(form.pitch, 1.35 * size) for count, size in lines)
        case Heading():
            return form.pitch + 9
        case Paragraph(text, role):
            size = {"small": 9.0, "loud": form.size + 2}.get(role, form.size)
            pitch = {"body": form.pitch, "small": size * 1.6}.get(role, max(form.pitch, size * 1.35))
            return pitch * _lines(text, room(form.width, size), indent=4 if role == "body" else 0)
        case Table():
            return AFTER_TABLE + sum(_row_height(row, block.shares, form) for row in block.rows)
        case Names(people):
            columns = name_columns(people, form.line)
            rows = in_rows([note_below(name, form.line // columns) for name in people], columns)
            return sum(form.pitch * (1 + any("\n" in name for name in row)) for row in rows)
        case Signatures(lines):
            return (form.pitch + APART) * len(lines)
        case Signed():
            return 2 * form.pitch
        case Code():
            return CODE_MM / POINT_MM + APART
    return 0


def _row_height(row: Row, shares: Sequence[float], form: Form) -> float:
    at, lines = 0, 1
    for cell in row.cells:
        width = form.width * sum(shares[at : at + cell.span])
        at += cell.span
        named = len(name_lines(cell.text, form.table, width - 1.5)) if cell.name else 0
        lines = max(lines, named or _lines(cell.text, room(width - 1.5, form.table)))
    return max(row.height * form.scale / POINT_MM, lines * LEADING * form.table + 2 * form.pad) + 0.5


def room(width: float, size: float) -> int:
    """Return how many half-width characters of a size stand on a line of so many millimetres."""
    return max(1, int(2 * width / POINT_MM / size))


def _lines(text: str, width: int, indent: int = 0) -> int:
    """Return how many lines a text takes; letters and digits of some fonts are wider than half a character."""
    wide = text_width(text) + 0.15 * sum(char < "\u2000" for char in text) + indent
    return max(1, -int(-wide // width))
