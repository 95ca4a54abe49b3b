"""A small sheet of people as rows of texts (candidates, rosters): plain tuples, so that no array library loads.

What a cell holds, as the one text that a person would read in it, whichever reader found it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import field
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum

from tally.domain.frozen import frozen
from tally.domain.problem import place


class Flaw(Enum):
    """What makes a cell's text untrustworthy: it was lost, or a person sees something else than the cell holds."""

    ERROR_VALUE = "error value"
    FORMULA_WITHOUT_VALUE = "formula without a stored value"
    STRUCK = "struck out"
    PARTLY_STRUCK = "struck out in part"
    CROSSED = "a line runs through the cell"
    UNSEEN = "not to be seen"
    SHOWN_OTHERWISE = "shows another sign than it holds"
    WORDED = "its number format adds words"
    PERHAPS = "a conditional format may show it otherwise"

    @property
    def lost(self) -> bool:
        """Whether fast readers show the cell as an empty one."""
        return self in (Flaw.ERROR_VALUE, Flaw.FORMULA_WITHOUT_VALUE)


@frozen
class Area:
    """A rectangle of cells, rows and columns counted from nought, the last ones included (a merged range)."""

    first_row: int
    first_column: int
    last_row: int
    last_column: int

    @property
    def cells(self) -> int:
        """How many cells it holds."""
        return (self.last_row - self.first_row + 1) * (self.last_column - self.first_column + 1)

    def meets(self, other: Area) -> bool:
        """Whether some cell lies in both."""
        rows = self.first_row <= other.last_row and other.first_row <= self.last_row
        return rows and self.first_column <= other.last_column and other.first_column <= self.last_column


def address(row: int, column: int | None = None) -> str:
    """Name a cell, or a whole row, as spreadsheets do; both counted from nought.

    >>> address(16, 3), address(0, 26), address(16)
    ('D17', 'AA1', '17行')
    """
    if column is None:
        return f"{row + 1}行"
    letters = ""
    column += 1
    while column:
        column, rest = divmod(column - 1, 26)
        letters = chr(65 + rest) + letters
    return f"{letters}{row + 1}"


def addressed(place: str) -> tuple[int, int | None] | None:
    """Return the row and the column with which a place ends: the reverse of `address`.

    >>> addressed("a.xlsx › 党委委员 › D17"), addressed("a.csv › 17行"), addressed("a.xlsx › 党委委员")
    ((16, 3), (16, None), None)
    """
    found = re.search(r" › ([A-Z]{0,3})([0-9]{1,9})行?$", place)
    return (int(found[2]) - 1, column_of(found[1]) - 1 if found[1] else None) if found else None


def column_address(column: int) -> str:
    """Name a whole column, counted from nought.

    >>> column_address(26)
    'AA列'
    """
    return f"{address(0, column)[:-1]}列"


def column_of(letters: str | bytes) -> int:
    """Return a column's number, counted from one, from its letters.

    >>> column_of("A"), column_of(b"AA"), column_of("XFD")
    (1, 27, 16384)
    """
    number = 0
    for letter in letters.encode() if isinstance(letters, str) else letters:
        number = number * 26 + letter - 64
    return number


@frozen
class Table:
    """`rows[row][column]` in absolute coordinates. `untrusted` names cells that hold an error or an uncomputed formula,
    or look otherwise than they read; `comments` and `shapes` lie over cells."""

    file: str
    sheet: str
    rows: tuple[tuple[str, ...], ...]
    untrusted: Mapping[tuple[int, int], Flaw] = field(default_factory=dict)
    comments: Mapping[tuple[int, int], str] = field(default_factory=dict)
    shapes: Mapping[tuple[int, int], str] = field(default_factory=dict)
    hidden_rows: frozenset[int] = frozenset()
    colours: Mapping[tuple[int, int], tuple[int | None, int | None]] = field(default_factory=dict)
    merged: tuple[Area, ...] = ()
    margins: tuple[str, ...] = ()  # the words of its pages' headers and footers
    visible: bool = True
    printed: tuple[range, ...] = ()  # the rows of its print area, where it has one

    def merged_down(self, column: int, first_row: int) -> dict[int, str]:
        """Return by row what the cells of a column show that are merged with one above, from `first_row` on."""
        shown: dict[int, str] = {}
        own = (area for area in self.merged if area.first_column == column and area.first_row >= first_row)
        for area in sorted(own, key=lambda area: area.first_row):
            if area.first_row not in shown:
                rows = range(area.first_row, min(area.last_row + 1, len(self.rows)))
                shown |= dict.fromkeys(rows, self.text(area.first_row, column))
        return shown

    def text(self, row: int, column: int) -> str:
        """Return a cell's text without outer spaces, "" outside the table."""
        cells = self.rows[row] if row < len(self.rows) else ()
        return cells[column].strip() if column < len(cells) else ""

    def place(self, row: int, column: int | None = None) -> str:
        """Return `file › sheet › D17`."""
        return place(self.file, self.sheet, address(row, column))


_MIDNIGHT = " 00:00:00"


def cell_text(value: object) -> str:
    """Return a cell's text: whole numbers without a decimal point, dates as `YYYY-MM-DD`.

    >>> cell_text(12.0), cell_text(0.5), cell_text(True), cell_text(date(1980, 3, 1)), cell_text("○")
    ('12', '0.5', 'true', '1980-03-01', '○')
    """
    if isinstance(value, str):
        return value
    if isinstance(value, float):
        return number_text(value)
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int):
        return str(value)
    if isinstance(value, datetime):
        return date_text(value.isoformat(sep=" "))
    if isinstance(value, (date, time, timedelta)):
        return str(value)
    raise TypeError(f"no reader gives {type(value)}")


def date_text(text: str) -> str:
    """Drop the midnight that spreadsheets add to a day.

    >>> date_text("2026-11-20 00:00:00"), date_text("2026-11-20 08:30:00")
    ('2026-11-20', '2026-11-20 08:30:00')
    """
    return text.removesuffix(_MIDNIGHT) if len(text) == 19 else text


def number_text(value: float) -> str:
    """Return a number as a cell shows it: without an exponent, a whole one without a decimal point."""
    if 0 < value < 1 << 53 and value.is_integer():
        return str(int(value))
    text = format(Decimal(repr(value)), "f")
    return text.removesuffix(".0") if "." in text else text
