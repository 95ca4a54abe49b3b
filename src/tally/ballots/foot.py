"""Where the ballots of a table end, and the rows between them that are none: totals, remarks, repeated headings."""

from __future__ import annotations

from collections.abc import Collection, Sequence

import numpy as np

from tally.ballots.ballot_numbers import shape
from tally.ballots.bare_labels import bare_labels, below_the_totals
from tally.ballots.headings_astray import without_headings
from tally.ballots.remark_rows import is_remark_row, is_signed_below
from tally.ballots.total_rows import FIGURE, of_totals
from tally.domain.message import say
from tally.domain.problem import Problem, error, info
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.sheets.annotations import is_foot_line, is_remark
from tally.sheets.grid import Grid, Rows

LONGEST_FOOT = 10  # rows
_NUMBERED = regex(r"[\dA-Za-z]")


def without_foot(grid: Grid, rows: Rows, number: int | None, marks: Collection[int]) -> tuple[Rows, list[Problem]]:
    """Leave out rows of totals, remarks and headings that stand once more; all are said (T318).

    `rows` are all rows below the headings.
    A remark stands alone in its row: in whatever column below the last row with a mark, where the 票号 stands between
    ballots (the foot of a printed page).
    """
    rows, problems = without_headings(grid, rows, number, marks)
    dropped = of_totals(grid, rows, number, marks)
    if dropped.any():
        first = int(rows[dropped.argmax()])
        count = int(np.count_nonzero(dropped))
        problems.append(info("T318", grid.place(first), say("有{count}行合计或小计，没有当作选票", count=count)))
    for at in reversed(range(len(rows))):
        if dropped[at] or not grid.codes[:, rows[at]].any():
            continue
        if not (is_remark_row(grid, int(rows[at]), marks) or is_signed_below(grid, int(rows[at]), number)):
            break
        dropped[at] = True
        dropped[at - 1] |= number is not None and _is_left_free(grid, int(rows[at - 1]))
        problems.append(info("T318", grid.place(int(rows[at])), say("这一行是表下的说明，没有当作选票")))
    for at in _between(grid, rows, number):
        if not dropped[at] and is_remark_row(grid, int(rows[at]), marks):
            dropped[at] = True
            dropped[at - 1] |= _is_left_free(grid, int(rows[at - 1]))
            problems.append(info("T318", grid.place(int(rows[at])), say("选票中间的这一行是签名或说明，没有当作选票")))
    kept: Rows = rows[~dropped]
    return kept, problems + (
        below_the_totals(grid, rows, dropped) if number is None else bare_labels(grid, rows, dropped, number, marks)
    )


def _is_left_free(grid: Grid, row: int) -> bool:
    """Whether a row is empty, as one is left over signatures."""
    return not grid.codes[:, row].any() and all(flawed != row for flawed, _ in grid.flaws)


def above_foot(grid: Grid, rows: Rows, number: int | None, marks: Collection[int]) -> tuple[Rows, list[Problem]]:
    """Return the rows of ballots without all that follows the last one: see `without_foot` and `above_strange_foot`."""
    rows, said = without_foot(grid, rows, number, marks)
    rows, strange = above_strange_foot(grid, rows, number, [*marks])
    flawed, end = {row for row, _ in grid.flaws}, len(rows)
    while end and rows[end - 1] not in flawed and not any(map(str.strip, grid.row_texts(int(rows[end - 1])))):
        end -= 1
    return rows[:end], said + strange


def _between(grid: Grid, rows: Rows, number: int | None) -> list[int]:
    """Return the rows whose 票号 is a remark, or the foot of a page."""
    if number is None:
        return []
    between: list[int] = np.flatnonzero(grid.told(_is_no_number)[grid.codes[number, rows]]).tolist()
    return between


def _is_no_number(text: str) -> bool:
    return is_remark(text) or (not text.isascii() and is_foot_line(text))


def above_strange_foot(grid: Grid, rows: Rows, number: int | None, marks: Sequence[int]) -> tuple[Rows, list[Problem]]:
    """Return the rows above words that follow the last numbered ballot and are like nothing on a ballot.

    They are not known for a remark, so each such row is refused (T343): once, not for all that it lacks as a ballot.
    """
    if number is None:
        return rows, []
    upwards = np.flatnonzero(grid.codes[number, rows])[::-1]
    end = next((int(at) + 1 for at in upwards if _is_numbered(grid, int(rows[at]), number, int(rows[0]))), 0)
    foot = rows[end:][grid.codes[:, rows[end:]].any(axis=0)]  # a note may stand far below
    if not 0 < len(foot) <= min(end, LONGEST_FOOT):
        return rows, []
    signs = {grid.texts[code].strip() for column in marks for code in grid.used(grid.codes[column, rows[:end]])}
    problems = []
    for row in foot.tolist():
        words = {column: text for column in (number, *marks) if (text := grid.text(row, column).strip())}
        figures = all(FIGURE.fullmatch(words.get(column, "")) for column in marks)
        if sum(map(len, words.values())) + (number in words) > 4 and all(
            (figures or len(text) > 1) and text not in signs for text in words.values()
        ):
            found = say("选票下面的“{text}”不像选票，也认不出是不是说明", text=quoted(words[min(words)]))
            remedy = say("是说明的，前面写“注：”，或删去这一行；是选票的，照选票写上票号和符号")
            if figures:
                remedy = say("是各人的得票的，在票号一列改写“合计”，计票时会与录入的对照")
            problems.append(error("T343", grid.place(row, min(words)), found, remedy))
        elif any(map(str.strip, grid.row_texts(row))):
            return rows, []
    return rows[:end] if problems else rows, problems


def _is_numbered(grid: Grid, row: int, number: int, first: int) -> bool:
    """Tell whether a row has a 票号; words alone in their row are none unless that of the `first` is as long, and no
    empty row sets them apart."""
    text = grid.text(row, number)
    wordy = len(shape(text)) > len(shape(grid.text(first, number))) + 3 and not text.isascii()
    wordy |= not text.isascii() and grid.text(first, number).isascii() and _is_left_free(grid, row - 1)
    return _NUMBERED.search(text) is not None and not (wordy and np.count_nonzero(grid.codes[:, row]) == 1)
