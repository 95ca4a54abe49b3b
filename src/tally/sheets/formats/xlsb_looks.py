"""How the cells of an .xlsb workbook look: its styles, and the shared texts with fonts of their own, by number."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from struct import unpack_from
from typing import TypeVar

from tally.sheets.looks.cell_looks import BLACK, BOLD, WHITE, Font, Look, look_of
from tally.sheets.looks.colours import UNDRESSED, Dress
from tally.sheets.looks.conditions import Condition
from tally.sheets.looks.styles import PALETTE, Looks, Parts
from tally.sheets.table import Area, Flaw

FONT, FORMAT, FILL, BORDER, STYLE, STYLES, END_STYLES = 43, 44, 45, 46, 47, 617, 618
CONDITIONAL = 461
_SOLID, _TWIPS, _STRUCK, _DIAGONAL = 1, 20, 0x08, 0x03
_AUTOMATIC, _INDEXED, _THEME = 0, 1, 3
_LINE, _LINES_BEFORE = 10, 4  # bytes of a border's line; the diagonal one comes last
Records = Iterable[tuple[int, bytes]]
T = TypeVar("T")
_ITALIC = 0x2  # among the flags of a font


def read_styles(records: Records) -> tuple[Looks, list[Font]]:
    """Return the looks that the records of `styles.bin` define, and the fonts, which parts of texts name."""
    formats: dict[int, str] = {}
    fonts: list[Font] = []
    fills: list[int | None] = []
    crossed: list[bool] = []
    dresses: dict[int, Dress] = {}
    looks, behind, within = dict[int, Look](), list[int | None](), False
    for kind, body in records:
        if kind == FORMAT and len(body) >= 6:
            formats[unpack_from("<H", body)[0]] = wide_text(body, 2)
        elif kind == FONT and len(body) >= 25:
            height, flags, weight, _, underline = unpack_from("<4HB", body)
            stressed, colour = bool(weight >= BOLD or flags & _ITALIC or underline), _colour(body[12:20], BLACK)
            fonts.append(Font(bool(flags & _STRUCK), height / _TWIPS, colour, wide_text(body, 21), stressed))
        elif kind == FILL and len(body) >= 12:
            pattern = unpack_from("<I", body)[0]
            fills.append(_colour(body[4:12], BLACK) if pattern == _SOLID else None if pattern else WHITE)
        elif kind == BORDER:
            line = 1 + _LINES_BEFORE * _LINE
            crossed.append(len(body) > line and bool(body[0] & _DIAGONAL) and body[line] != 0)
        elif kind in (STYLES, END_STYLES):
            within = kind == STYLES
        elif kind == STYLE and within and len(body) >= 10:
            _, code, font, fill, border = unpack_from("<5H", body)
            behind.append(_at(fills, fill, WHITE))
            line_through = _at(crossed, border, False)
            own = _at(fonts, font, Font())
            look = look_of(own, behind[-1], formats.get(code, ""), crossed=line_through)
            if look != Look():
                looks[len(behind) - 1] = look
            if (dress := own.dress(behind[-1], crossed=line_through)) != UNDRESSED:
                dresses[len(behind) - 1] = dress
    return Looks(looks, behind, dresses=dresses), fonts


def parts_of(item: bytes, fonts: list[Font]) -> Parts:
    """Return the parts of a shared text with fonts of their own, none for a text that has none."""
    text = wide_text(item, 1)
    start = 5 + len(text.encode("utf-16-le"))
    if not item[0] & 1 or len(item) < start + 4:
        return ()
    count = unpack_from("<I", item, start)[0]
    runs = [unpack_from("<HH", item, start + 4 + 4 * at) for at in range(min(count, (len(item) - start - 4) // 4))]
    starts = [0, *(first for first, _ in runs), len(text)]
    own = [None, *(_at(fonts, font, Font()) for _, font in runs)]
    return tuple((text[first:end], font) for font, first, end in zip(own, starts, starts[1:], strict=False))


def condition_of(body: bytes) -> Iterator[Condition]:
    """Yield where a conditional format may change what is seen; of its rules nothing is read."""
    count = unpack_from("<I", body, 8)[0] if len(body) >= 12 else 0
    areas = [unpack_from("<4I", body, 12 + 16 * at) for at in range(min(count, (len(body) - 12) // 16))]
    if areas:
        yield Condition(tuple(Area(top, left, low, right) for top, low, left, right in areas), Look(Flaw.PERHAPS), None)


def wide_text(body: bytes, at: int) -> str:
    """Return a text that stands in a record after its length."""
    length = unpack_from("<I", body, at)[0]
    return body[at + 4 : at + 4 + 2 * length].decode("utf-16-le", errors="replace")


def _colour(colour: bytes, automatic: int) -> int | None:
    kind, valid = colour[0] >> 1, colour[0] & 1
    if kind == _AUTOMATIC:
        return automatic
    if kind == _INDEXED:
        return int.from_bytes(PALETTE[3 * colour[1] : 3 * colour[1] + 3]) if 3 * colour[1] < len(PALETTE) else None
    if kind == _THEME and not valid:
        return {0: WHITE, 1: BLACK}.get(colour[1])
    return int.from_bytes(colour[4:7])


def _at(listed: list[T], at: int, otherwise: T) -> T:
    return listed[at] if at < len(listed) else otherwise
