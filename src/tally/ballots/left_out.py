"""What stays outside where only ranges of a sheet are named (`文件#工作表!A1:K71`), all of them taken together."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress

import numpy as np

from tally.ballots.routine_words import is_routine, own_names
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.sheets.grid import Grid
from tally.sheets.paths import area_of
from tally.sheets.table import Area
from tally.sheets.workbook import DELIMITED, open_workbook


def left_out(election: Election, parts: Iterable[tuple[str, str]]) -> Iterator[Problem]:
    """Warn of ballots and notes that lie in none of the `parts`, each a file and what was named of it (T879)."""
    named: dict[tuple[str, str], list[Area]] = defaultdict(list)
    for file, part in parts:
        if area := area_of(part):
            named[file, part.rpartition("!")[0]].append(area)
    for (file, sheet), areas in named.items():
        with suppress(Problems):  # it was counted at another place
            path = election.folder / file
            workbook = open_workbook(path, file)
            for name in workbook.sheet_names:
                if name == sheet or path.suffix.lower() in DELIMITED:
                    yield from _outside(workbook.grid(name), areas, own_names(election))


def _outside(grid: Grid, areas: list[Area], names: list[str]) -> Iterator[Problem]:
    outside = np.ones(grid.codes.shape, dtype=bool)
    for area in areas:
        outside[area.first_column : area.last_column + 1, area.first_row : area.last_row + 1] = False
    # Whatever the layout and the signs, ballots are written with the same few texts again and again.
    marks = np.bincount(grid.codes[~outside], minlength=len(grid.texts)) > len(areas)
    marks[0] = False
    notes = grid.among([code for code in grid.used(grid.codes[outside]) if not is_routine(grid.texts[code], names)])
    beyond = ~outside.all(axis=1, keepdims=True)  # above and below; to the side stand other contests, and sums
    cells = np.argwhere((outside & (notes[grid.codes] | marks[grid.codes] & beyond)).T)
    if len(cells):
        found = say("写明的范围以外还有{count}行写着符号或文字，没有读入", count=len(np.unique(cells[:, 0])))
        yield warning("T879", grid.place(*cells[0].tolist()), found, say("是这次选举的票的，把范围扩大到这些格"))
