"""Lines through cells that hold no marks (别处的删除线): a title, a team, a figure over the table.

Each layout refuses what is struck among its marks. This looks at all the rest of a sheet that was counted, so that no
layout has to think of it.
"""

from __future__ import annotations

from collections.abc import Container, Iterator

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.grid import Grid
from tally.sheets.table import Flaw

_NAMED = 3  # cells


def struck_elsewhere(grid: Grid, told: Container[str]) -> Iterator[Problem]:
    """Warn once of the struck cells of a sheet (T885), unless something was `told` of the place of one."""
    lines = (Flaw.STRUCK, Flaw.PARTLY_STRUCK)
    cells = sorted(at for at, flaw in grid.flaws.items() if flaw in lines and grid.text(*at).strip())
    if cells and not any(grid.place(*at) in told for at in cells):
        shown = tuple(grid.address(*at) for at in cells[:_NAMED])  # never their texts: one may say who voted
        found = say("有{count}格打了删除线，这张表仍照常计入：{cells}", count=len(cells), cells=shown)
        remedy = say("问录入的人：是说有些票不算的，改好再计；只是那几个字不要的，删去它们")
        yield warning("T885", grid.place(*cells[0]), found, remedy)
