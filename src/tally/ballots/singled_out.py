"""Ballots that a colour singles out (标色): whoever strikes a ballot in red or yellow takes it for read.

Colours are habit where they follow from something else: every second row, a column, all × in red. So a row is dressed
as usual if a quarter of the ballots are dressed alike, or some at equal distances; any other one is asked about.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from itertools import pairwise

import numpy as np
import numpy.typing as npt

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.colours import UNDRESSED, Dress
from tally.sheets.grid import Grid

_NAMED = 5  # rows or cells that a sentence names

Row = tuple[Dress, ...]


def singled_out(grid: Grid, rows: npt.NDArray[np.int64], columns: Collection[int]) -> list[Problem]:
    """Warn of ballots, or cells on them, that have colours of their own (T882)."""
    chosen = sorted({*columns})
    if len(rows) < 3 or not any(column in chosen for _, column in grid.colours):
        return []
    dressed = _dressed(grid, rows.tolist(), chosen)
    usual = [*_usual([*dressed.values()])]
    places = []
    for row, dress in dressed.items():
        if dress not in usual:
            other = min(([a != b for a, b in zip(dress, known, strict=True)] for known in usual), key=sum)
            cells = [column for column, differs in zip(chosen, other, strict=True) if differs]
            places += (
                [grid.place(row)] if 2 * len(cells) > len(chosen) else [grid.place(row, column) for column in cells]
            )
    if not places:
        return []
    shown = tuple(place.rpartition(" › ")[2] for place in places[:_NAMED])
    found = say("有{count}处涂了与别的选票不同的颜色，颜色没有读入：{places}", count=len(places), places=shown)
    remedy = say("颜色若表示作废、赞成或改动，写进“整票无效”一列或改录符号；只是提醒自己的，不用改")
    return [warning("T882", places[0], found, remedy)]


def _dressed(grid: Grid, rows: Sequence[int], columns: Sequence[int]) -> dict[int, Row]:
    """Return how each ballot is dressed, but for columns and signs that always have the same colour."""
    codes: list[list[int]] = grid.codes[np.ix_(columns, rows)].T.tolist()
    worn = [[grid.colours.get((row, column), UNDRESSED) for column in columns] for row in rows]
    dresses: dict[int, Counter[Dress]] = defaultdict(Counter)
    ground = [_ground(line, held) for line, held in zip(zip(*worn, strict=True), zip(*codes, strict=True), strict=True)]
    for line, held in zip(worn, codes, strict=True):
        whole = _ground(line, held)
        for at, code in enumerate(held):
            line[at] = UNDRESSED if ground[at] else whole or line[at]
            dresses[code][line[at]] += 1
    own = {code for code, found in dresses.items() if code and len(found) == 1 and found.total() > 1}
    return {
        row: tuple(UNDRESSED if code in own else dress for dress, code in zip(line, held, strict=True))
        for row, line, held in zip(rows, worn, codes, strict=True)
    }


def _ground(line: Sequence[Dress], codes: Sequence[int]) -> Dress | None:
    """Return the colour that a whole row or column has; files need not say it of its empty cells."""
    known = [dress for dress, code in zip(line, codes, strict=True) if code or dress != UNDRESSED]
    return known[0] if sum(map(bool, codes)) > 1 and len({*known}) == 1 and known[0] != UNDRESSED else None


def _usual(rows: Sequence[Row]) -> Iterator[Row]:
    yield (UNDRESSED,) * len(rows[0])
    places: dict[Row, list[int]] = defaultdict(list)
    for at, dress in enumerate(rows):
        places[dress].append(at)
    for dress, found in places.items():
        steps = {after - before for before, after in pairwise(found)}
        if len(found) > 1 and (4 * len(found) >= len(rows) or (len(found) > 2 and len(steps) == 1 and steps != {1})):
            yield dress
