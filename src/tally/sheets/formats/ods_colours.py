"""The colours of an OpenDocument sheet's cells, which name their styles in runs that may reach to its last column."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product

from tally.sheets.formats.ods_styles import Styles
from tally.sheets.looks.colours import UNDRESSED, Colours

MOST_CELLS = 200_000  # of a workbook that are looked at: a few bytes say that a million cells are red
_BESIDE = 4  # columns

Run = tuple[int, int, str]  # the first column, how many, and their style; none where each has that of its column
Runs = list[tuple[range, list[Run]]]  # by rows that are alike


def colours_of(runs: Runs, styles: Styles, of_columns: Sequence[str], width: int) -> Colours:
    """Return the cells that have a colour, as far to the right as the sheet holds anything, and the few that were
    coloured by hand next to that."""
    found: Colours = {}
    for rows, own in runs:
        for first, cells, style in own:
            end = first + cells if style and first + cells <= width + _BESIDE else min(first + cells, width)
            for column in range(first, end):
                dress = styles.dress(style or (of_columns[column] if column < len(of_columns) else ""))
                if dress != UNDRESSED:
                    found |= dict.fromkeys(product(rows, [column]), dress)
    return found
