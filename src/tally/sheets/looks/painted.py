"""Colours that no cell's style tells: of rows picked by a conditional format, and of single names inside a cell."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from itertools import product

from tally.sheets.looks.cell_looks import Cells
from tally.sheets.looks.colours import MOST_ROWS, UNDRESSED, Colours
from tally.sheets.looks.conditions import Condition
from tally.sheets.looks.picking import PICKED
from tally.sheets.table import column_of

MOST_WORK = 200_000  # cells that are looked at: a few bytes say that a million are red

Text = Callable[[int, int], str]


def inked(colours: Colours, cells: Cells, rows: int) -> Colours:
    """Return the colours of a sheet of so many rows, in which a cell has the colour that a part of its text has."""
    inks = ((at, look.ink) for at, (look, _) in cells.items() if look.ink is not None) if rows <= MOST_ROWS else ()
    return colours | {at: (colours.get(at, UNDRESSED)[0], ink) for at, ink in inks}


def painted(conditions: Sequence[Condition], text: Text, rows: int, columns: int) -> Colours:
    """Return the colours that conditional formats give to picked rows of a sheet of this size."""
    colours: Colours = {}
    work = 0
    for condition in conditions if rows <= MOST_ROWS else ():
        picks = re.findall(PICKED, condition.formula)
        for area in condition.areas if condition.formula else ():
            down = range(area.first_row, min(area.last_row + 1, rows))
            across = range(area.first_column, min(area.last_column + 1, columns))
            work += (1 + len(down)) * (len(across) + len(picks))
            if work > MOST_WORK:
                return colours
            colours |= dict.fromkeys(product(_picked(picks, text, down) if picks else down, across), condition.dress)
    return colours


def _picked(picks: Sequence[tuple[str, str]], text: Text, rows: range) -> Iterator[int]:
    """Yield the rows that have a number; a column in which most cells are like others numbers nothing."""
    for column, number in picks:
        numbers = [text(row, column_of(column) - 1) if column else str(row + 1) for row in rows]
        if 2 * len({*numbers}) > len(numbers):
            yield from (row for row, own in zip(rows, numbers, strict=True) if own == number)
