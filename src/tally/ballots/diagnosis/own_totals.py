"""A clerk's table of votes on the ballots' sheet (自己算的得票表) that has more than candidates and figures.

It is not left out as plain ones are: whoever else it names may be on no ballot. Read as ballots, every cell is a fault.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.layouts.layout import kind_of, stands
from tally.ballots.layouts.tallies.tally_blocks import votes_column
from tally.ballots.statistics import ballots_head
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, errors_among
from tally.sheets.grid import Grid
from tally.sheets.table import Area, addressed

_TABLES, _WIDEST = 8, 4  # that are looked for; columns from the names to the votes


def traced_to_totals(sheet: Grid, contests: Sequence[Contest], problems: Sequence[Problem]) -> list[Problem]:
    """Return the problems with one (T515) for all those within such a table."""
    found = [*problems]
    for row, column, area in _tables(sheet, contests):
        if errors_among([one for one in found if _lies_in(one, area) and one.code != "T515"]):
            said = say("这里起是各人得票的统计表，与选票在同一张工作表里，分不开")
            remedy = say("把统计表剪切到另一张工作表，取名“统计”；计票时会与选票对照")
            found = [replace(one, follows=True) if _lies_in(one, area) else one for one in found]
            found.append(error("T515", sheet.place(row, column), said, remedy))
    return found


def _tables(sheet: Grid, contests: Sequence[Contest]) -> Iterator[tuple[int, int, Area]]:
    """Yield each heading 姓名 over candidates and their votes, below or beside ballots, with the cells of its table."""
    if (head := ballots_head(sheet, contests)) is None:
        return
    headed = sheet.told(lambda text: kind_of(text) == "person")[sheet.codes]
    for column, row in np.argwhere(headed)[:_TABLES].tolist():
        votes = votes_column(sheet.row_texts(row)[column : column + _WIDEST])
        figure = sheet.text(row + 1, column + votes) if votes else ""
        if not (figure.isdecimal() and figure not in "01" and stands(sheet.text(row + 1, column), contests)):
            continue
        last = row + int(np.argmin([*sheet.codes[column, row:].astype(bool), False])) - 1
        beside = np.flatnonzero(~sheet.codes[:column].any(axis=1))
        if len(beside) and sheet.codes[: beside[-1]].any():
            yield row, column, Area(row, int(beside[-1]), last, sheet.columns)
        elif row > head and column < _WIDEST:
            above = np.flatnonzero(sheet.codes[:, :row].any(axis=0))
            yield row, column, Area(int(above[-1]) + 1, 0, last, sheet.columns)


def _lies_in(problem: Problem, area: Area) -> bool:
    row, column = addressed(problem.place) or (-1, None)
    return area.first_row <= row <= area.last_row and area.first_column <= (column or 0)
