"""The layout *three columns* on its side (一人三行): a row for each answer, a column for each ballot."""

from __future__ import annotations

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_numbers import number_key
from tally.ballots.heading_words import folded
from tally.ballots.layouts.arranging import cut, headed, turned
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.three_headings import Lines
from tally.ballots.remark_rows import is_note
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

_TITLE = 3  # characters; fewer may be a mark over one ballot
_FEW = 4  # so many heaps may have 41, 42, … ballots by chance
_OVER_ANSWERS = regex("(表决|投票|画票|选举)?(意见|选项|项目|情况|类别)?")


def upright(grid: Grid) -> Grid | None:
    """Return a sheet with rows for columns, where its answers stand below one another; else None."""
    return turned(_without_margins(grid)) if _answers_beside(grid) else None


def numbered(sheet: Grid, lines: Lines) -> tuple[Grid, list[Problem]]:
    """Return an `upright` sheet with 票号 over the figures behind 姓名 | 意见: those words head names and answers.

    Problems: T331 figures that do not run on one by one: they may be the sizes of heaps.
    """
    name, answer = sheet.text(lines.name_row, 0), sheet.text(lines.answer_row, 0)
    of_others = (not name.strip() or kind_of(name) == "person") and _OVER_ANSWERS.fullmatch(folded(answer))
    heads = (text for text in sheet.column_texts(0, lines.last + 1) if text.strip())
    numbers = [number_key(text) for text in heads if not is_total(text)]
    if not of_others or not numbers:
        return sheet, []
    first = numbers[0] if isinstance(numbers[0], int) and len(numbers) > _FEW else 1
    if numbers == [*range(first, first + len(numbers))]:
        return headed(sheet, lines.answer_row, {0: NUMBER_HEADING}), []
    found = say("分不清这一行是票号，还是同样的票有几张")
    remedy = say("这一格写“票号”或“张数”，姓名上面的那一格空着")
    return sheet, [error("T331", sheet.place(lines.answer_row, 0), found, remedy)]


def _answers_beside(grid: Grid) -> bool:
    """Tell whether answers stand below one another in some of the first columns: candidates down, ballots across."""
    if not any(kind_of(text) == "approve" for text in grid.words_within(WITHIN)):
        return False
    corner = grid.codes[:WITHIN, :WITHIN]
    approving = [code for code in grid.used(corner) if kind_of(grid.texts[code]) == "approve"]
    return bool(approving) and int(np.isin(corner, approving).sum(axis=1).max()) > 1


def _without_margins(grid: Grid) -> Grid:
    """Return a sheet without its title and the signatures below it: turned, they would be headings of columns."""
    filled = [[text for text in grid.row_texts(row) if text.strip()] for row in range(min(grid.rows, WITHIN))]
    top = next(
        (
            row
            for row, texts in enumerate(filled)
            if texts[1:] or any(kind_of(text) or len(text) < _TITLE for text in texts)
        ),
        0,
    )
    end = grid.rows
    while end > top + 1 and all(
        is_note(text) and not kind_of(text) for text in grid.row_texts(end - 1) if text.strip()
    ):
        end -= 1
    return cut(grid, top, end, range(grid.columns))
