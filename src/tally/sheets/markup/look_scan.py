"""Which cells of a worksheet look otherwise than they read, found in its XML as it streams by.

Cells name their style and their text by number. Only where a workbook has styles or texts that tell something are those
numbers looked for, and no other cell is touched.
"""

from __future__ import annotations

import re
from collections.abc import Collection

from tally.domain.regex import regex
from tally.sheets.looks.cell_looks import Cells, Look
from tally.sheets.looks.styles import TELLING, Looks, Parts, parts_of
from tally.sheets.table import column_of

FEW = 32  # so many numbers are sought at once; of more each cell's is looked up
LONGEST = 1 << 20  # bytes of a text that stands in its cell
_ADDRESS = regex(rb"""\sr=["']([A-Z]{1,3})([0-9]{1,7})["']""")
_STYLE = regex(rb"""\ss=["']([0-9]{1,6})["']""")
_FIGURE = regex(rb"""\st=["']n["']""")
_TYPE = regex(rb"""\st=["']([A-Za-z]+)["']""")


class LookScan:
    """The cells met so far that look otherwise; `unplaced` counts those without an address."""

    def __init__(self, looks: Looks, prefix: bytes) -> None:
        self.cells: Cells = {}
        self.unplaced = 0
        self._looks = looks
        self._cell, self._inline, self._end = b"<" + prefix + b"c", b"<" + prefix + b"is>", b"</" + prefix + b"is>"
        self._styled = _sought(rb"""s=["'](NUMBER)["']""", looks.styles)
        own = re.escape(prefix)
        self._texts = _sought(b"<" + own + rb"v>(NUMBER)</", looks.texts)
        formula = b"(?:<" + own + rb"f(?:\s[^<>]*)?(?:/>|>[^<]*</" + own + rb"f>)\s*)?"
        self._value = re.compile(rb"\s*" + formula + b"<" + own + rb"v(?:\s[^<>]*)?>([^<]*)")
        self._decided: dict[tuple[bytes, bytes, Parts], tuple[Look, bool] | None] = {}

    def look(self, chunk: bytes) -> None:
        """Look through the next piece of the sheet, which holds whole rows."""
        if self._styled is not None:
            for match in self._styled.finditer(chunk):
                if int(match[1]) in self._looks.styles:
                    self._look_at(chunk, chunk.rfind(b"<", 0, match.start()))
        if self._texts is not None:
            for match in self._texts.finditer(chunk):
                if int(match[1]) in self._looks.texts:
                    start = chunk.rfind(self._cell, 0, match.start())
                    if b't="s"' in chunk[start : match.start()] or b"t='s'" in chunk[start : match.start()]:
                        self._look_at(chunk, start, self._looks.texts[int(match[1])])
        if b"i" in chunk and b"rPr" in chunk and TELLING.search(chunk):
            at = chunk.find(self._inline)
            while at >= 0:
                end = max(chunk.find(self._end, at, at + LONGEST), at)
                if parts := parts_of(chunk[at + len(self._inline) : end], self._looks.colours):
                    self._look_at(chunk, chunk.rfind(self._cell, 0, at), parts)
                at = chunk.find(self._inline, end + 1)

    def _look_at(self, chunk: bytes, start: int, parts: Parts = ()) -> None:
        """Look at the cell whose tag starts there; a text's parts have their say after its cell's style."""
        end = chunk.find(b">", start)
        tag = chunk[start : end + 1]
        at = _ADDRESS.search(tag)
        dress = tag if at is None else tag[: at.start()] + tag[at.end() :]
        value = b""
        if (b"t=" not in dress or _FIGURE.search(dress)) and (found := self._value.match(chunk, end + 1)):
            value = found[1]
        if (dress, value, parts) not in self._decided:
            self._decided[dress, value, parts] = self._decide(dress, value, parts)
        look = self._decided[dress, value, parts]
        if at is None:
            self.unplaced += look is not None
        elif look is not None:
            self.cells[int(at[2]) - 1, column_of(at[1]) - 1] = look
        elif parts:
            self.cells.pop((int(at[2]) - 1, column_of(at[1]) - 1), None)

    def _decide(self, tag: bytes, value: bytes, parts: Parts) -> tuple[Look, bool] | None:
        """Return how a cell with this tag looks, and whether it holds a figure; None where it looks as it reads."""
        if not tag.startswith((self._cell + b" ", self._cell + b">")) or tag.endswith(b"/>"):
            return None  # the style of a row, or of a cell without contents
        kind, style = _TYPE.search(tag), _STYLE.search(tag)
        look = self._looks.of_cell(int(style[1]) if style else 0, parts)
        if kind is not None and kind[1] != b"n":
            return (look, False) if look.of_texts else None
        otherwise = look.seen(value.decode("ascii", "replace"), figure=True)[1] is not None
        return (look, True) if otherwise else None


def _sought(pattern: bytes, wanted: Collection[int]) -> re.Pattern[bytes] | None:
    """Return what finds the numbers wanted, or any number where these are many; None where none is wanted.

    A pattern begins with letters: those are searched for several times as fast as a space of any kind.
    """
    if not wanted:
        return None
    numbers = b"|".join(str(number).encode() for number in wanted) if len(wanted) <= FEW else b"[0-9]{1,9}"
    return re.compile(pattern.replace(b"NUMBER", numbers))
