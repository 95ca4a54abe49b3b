"""A second table below the first (下面又接了一张表): its columns may be other candidates'.

Whoever deletes only its headings has ballots read under the wrong names, so what to do with the table is said instead.
"""

from __future__ import annotations

import numpy as np

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.heading_words import folded
from tally.ballots.headings import Headings
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.sheets.grid import Grid, Rows


def above_next_table(grid: Grid, headings: Headings, rows: Rows) -> tuple[Rows, list[Problem]]:
    """Return the rows above other headings than those of the sheet (T858); equal ones have been left out before."""
    names = {folded(grid.text(headings.row, column)) for column in headings.candidates}
    named = grid.told(lambda text: folded(text) in names)
    is_heading = grid.marked(named, headings.candidates, rows).sum(axis=0, dtype=np.int16) > 1
    if headings.number is not None:
        is_heading |= grid.told(lambda text: ballot_column(folded(text)) == "number")[grid.codes[headings.number, rows]]
    if not is_heading.any():
        return rows, []
    row = int(rows[int(np.argmax(is_heading))])
    title = np.count_nonzero(grid.codes[:, row - 1]) == 1  # which is that table's
    return rows[rows < row - title], [other_headings(grid, row, headings.row)]


def other_headings(grid: Grid, row: int, first: int) -> Problem:
    """Return that a row has other headings than the `first` such row (T858)."""
    found = say("这里又是一个表头，与第{row}行的不同", row=grid.row_number(first))
    remedy = say(
        "不要只删去表头，下面的票会读错人：把这张表移到另一张工作表，用所选职务作名称；"
        "是同一种选票的，也可以照第{row}行的次序排好各列，再接在一起",
        row=grid.row_number(first),
    )
    return error("T858", grid.place(row), found, remedy)


def tables_abreast(where: str) -> Problem:
    """Return that the same candidates' ballots go on in a second table to the right (T332)."""
    remedy = say(
        "是另一些选票的，把右边的各行移到左边那张表的下面，对准姓名（无效票在“整票无效”一列写原因）；"
        "是第二遍录入的、别的投票的，移到另一个文件"
    )
    remedy = say("{first}；{then}", first=remedy, then=say("是另一种选票的，各用一张工作表，以所选职务为名"))
    return error("T332", where, say("同样的候选人从这里起又排了一遍：几张表左右并排"), remedy)
