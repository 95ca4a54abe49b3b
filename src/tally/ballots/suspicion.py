"""Cells of a ballot sheet that cannot be trusted: errors, uncomputed formulas, merged, hidden, struck out, coloured."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from typing import TypeVar

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.form_headings import noted_columns
from tally.ballots.heading_words import folded
from tally.ballots.headings import Headings
from tally.ballots.singled_out import coloured_beside, singled_out
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.sheets.grid import Grid, Rows
from tally.sheets.looks.misleading import OF_A_BALLOT, misleading
from tally.sheets.table import Flaw

LISTED_AT_MOST = 20_000  # places of one mistake that are told one by one

T = TypeVar("T")


def suspicious(grid: Grid, rows: Rows, columns: Collection[int], heading: int | None = None) -> list[Problem]:
    """Return what is doubtful about the cells of these rows and columns (T345–T348, T882 and those of `misleading`);
    `heading` is looked at too."""
    wanted = set(rows.tolist()) if grid.flaws or grid.merged or grid.hidden_rows or grid.comments else set()
    flawed = [
        (row, column, flaw)
        for (row, column), flaw in sorted(grid.flaws.items())
        if flaw.lost and (row in wanted or row == heading) and column in columns
    ]
    return (
        each(flawed, lambda cell: _flaw(grid, *cell))
        + each(misleading(grid, grid.flaws, wanted, columns, heading), lambda problem: problem)
        + _merged(grid, wanted, set(columns))
        + _hidden(grid, wanted, set(columns), int(rows[0]) if len(rows) else 0)
        + (
            singled_out(grid, rows, columns)
            or _answers_put_out(grid, rows, columns)
            or coloured_beside(grid, rows, columns)
        )
    )


def _answers_put_out(grid: Grid, rows: Rows, read: Collection[int]) -> list[Problem]:
    """Return the answers to a form whose sender or time alone is struck out (T801) or coloured (T882)."""
    if not (len(rows) and rows[0] and (grid.flaws or grid.colours)):
        return []
    noted = noted_columns([*map(folded, grid.row_texts(int(rows[0]) - 1))]).difference(read)
    return _struck_only(grid, rows, read, lambda _, column: column in noted) or singled_out(grid, rows, noted)


def struck_beside(grid: Grid, rows: Rows, headings: Headings) -> list[Problem]:
    """Refuse a ballot whose running number is struck out in a column that is not read, where none of its own cells is
    (T801): that is how a row is taken back, too."""
    first = min(headings.read, default=0)
    return _struck_only(
        grid, rows, headings.read, lambda row, at: at < first and grid.text(row, at).strip().isdecimal()
    )


def _struck_only(grid: Grid, rows: Rows, read: Collection[int], tells: Callable[[int, int], bool]) -> list[Problem]:
    """Refuse the rows that have a line through a cell that `tells`, and through none that is `read`."""
    struck = sorted(at for at, flaw in grid.flaws.items() if flaw in (Flaw.STRUCK, Flaw.CROSSED))
    untold = {*rows.tolist()} - {row for row, column in struck if column in read} if struck else ()
    cells = {row: column for row, column in struck if row in untold and tells(row, column)}
    found = say("这一格被划掉，这一行的票却没有")
    return each([*cells.items()], lambda cell: error("T801", grid.place(*cell), found, OF_A_BALLOT))


def _flaw(grid: Grid, row: int, column: int, flaw: Flaw) -> Problem:
    if flaw is Flaw.ERROR_VALUE:
        return error("T345", grid.place(row, column), say("这一格是错误值（如 #REF!）"), say("对照选票重新填写这一格"))
    return error(
        "T346",
        grid.place(row, column),
        say("这一格是公式，文件里没有存下它的结果"),
        say("用表格软件打开，另存为 .xlsx")  # some programs keep no empty result in the old format
        if grid.file.lower().endswith(".xls")
        else say("用表格软件打开、重新计算并保存，或对照选票直接填写"),
    )


def _merged(grid: Grid, rows: set[int], columns: set[int]) -> list[Problem]:
    across = []
    for area in grid.merged:
        inside = columns.intersection(range(area.first_column, area.last_column + 1))
        first = next((row for row in range(area.first_row, area.last_row + 1) if row in rows), None)
        if first is not None and inside:
            across.append((first, min(inside), area.last_row))
    remedy = say("取消合并，每一格分别填写")
    if across and _is_under_numbers(grid, *min(across)[:2]):
        remedy = say("取消合并，一张票只占一行：赞成的几个姓名写在一格里，另选的第二个人写在右边的“另选他人2”一列")
    return each(
        sorted(across),
        lambda area: error(
            "T347",
            grid.place(area[0], area[1]),
            say("选票行里有合并的单元格（到第{row}行）", row=area[2] + 1),
            remedy,
        ),
    )


def _is_under_numbers(grid: Grid, row: int, column: int) -> bool:
    """Whether a merged cell is a 票号 over a row that holds less than its first, or one name: no ballot of its own."""
    first, further = (sum(map(bool, grid.row_texts(at)[column + 1 :])) for at in (row, min(row + 1, grid.rows - 1)))
    headed = any(ballot_column(folded(text)) == "number" for text in grid.column_texts(column)[:row])
    return headed and not grid.text(row + 1, column) and (further < first or further == 1)


def _is_a_spare_box(grid: Grid, column: int, first_row: int) -> bool:
    """Whether a column is a further one for names written in, and empty: people hide those to see 备注."""
    heading = grid.text(max(first_row - 1, 0), column)
    return bool(re.match(r"另选他人([2-9]|1\d)", heading)) and bool(grid.blank()[grid.codes[column, first_row:]].all())


def _hidden(grid: Grid, rows: set[int], columns: set[int], first_row: int) -> list[Problem]:
    hidden = sorted(grid.hidden_rows & rows)
    covered = [at for at in sorted(grid.hidden_columns & columns) if not _is_a_spare_box(grid, at, first_row)]
    problems = []
    if hidden:
        problems.append(
            warning(
                "T348",
                grid.place(hidden[0]),
                say("有{count}行被隐藏，其中的选票已照常计入", count=len(hidden)),
                say("取消隐藏或筛选，核对这些行是否都是选票"),
            )
        )
    if covered:
        problems.append(
            warning(
                "T348",
                grid.place(max(first_row - 1, 0), covered[0]),
                say("有{count}列被隐藏，其中的内容已照常读入", count=len(covered)),
                say("取消隐藏，核对这些列"),
            )
        )
    return problems


def each(places: Sequence[T], problem: Callable[[T], Problem]) -> list[Problem]:
    """Make a problem for each place; after `LISTED_AT_MOST` one says how many more there are."""
    problems = [problem(place) for place in places[:LISTED_AT_MOST]]
    rest = len(places) - LISTED_AT_MOST
    if rest > 0:
        more = say("从这里起同类问题还有{count}处", count=rest)
        problems.append(replace(problem(places[LISTED_AT_MOST]), found=more, cells=rest))
    return problems
