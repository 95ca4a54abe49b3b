"""Whole stretches of a sheet in a colour of their own (涂色的区域): a team greyed out, the last rows in yellow.

Single coloured ballots are warned of (T882). So many may be one team's colour, and are only put before the counters.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from itertools import groupby

from tally.ballots.notes.unused import Unused
from tally.sheets.grid import Grid
from tally.sheets.looks.colours import Dress, is_put_out, unstressed

_ABREAST, _ROWS = 3, 4  # cells of a row, and rows: fewer are headings, totals, or somebody's own column
_HEADINGS = 3  # rows
_MOST = 50_000  # coloured cells; more are a table's style


def painted_areas(grid: Grid) -> Iterator[Unused]:
    """Yield where rows on end have one colour; where that is nearly all of them, only if it is red or grey."""
    areas = sorted(_areas(grid), key=lambda area: not is_put_out(area[0]))
    yield from [Unused(grid.place(), tuple(area for _, area in areas), len(areas), painted=True)] if areas else ()


def _areas(grid: Grid) -> Iterator[tuple[Dress, str]]:
    colours = unstressed(grid.colours) if len(grid.colours) <= _MOST else {}
    filled = int(grid.codes.any(axis=0).sum()) if colours else 0
    runs: dict[tuple[Dress, int], dict[int, int]] = defaultdict(dict)  # by colour and first column: row, last column
    for row in sorted({row for row, _ in colours if row < grid.rows}):
        worn = {at: colours.get((row, at)) for at in grid.codes[:, row].nonzero()[0].tolist()}
        if len(fills := {dress and dress[0] for dress in worn.values()}) == 1 < len({*worn.values()}) and all(fills):
            worn = dict.fromkeys(worn, (fills.pop(), None))  # a mark in red does not end its row's shade
        for dress, cells in groupby(worn, worn.get):
            if dress and len(columns := [*cells]) >= _ABREAST:
                runs[dress, columns[0]][row] = columns[-1]
    for (dress, first), ends in runs.items():
        stretches = [[row for _, row in some] for _, some in groupby(enumerate(ends), lambda one: one[1] - one[0])]
        long = [rows for rows in stretches if len(rows) >= _ROWS and (is_put_out(dress) or 5 * len(rows) < 4 * filled)]
        # Beside a team's colour no warning sees the same colour on single rows; the first are headings.
        lone = [rows for rows in stretches if long and len(rows) < _ROWS and rows[0] >= _HEADINGS]
        for rows in (*lone, *long):
            last = max(map(ends.__getitem__, rows))
            yield dress, f"{grid.address(rows[0], first)}:{grid.address(rows[-1], last)}"
