"""A word that might label a sum, and has none beside it (弃权票): it may head the ballots below, or be one itself."""

from __future__ import annotations

from collections.abc import Collection

import numpy as np
import numpy.typing as npt

from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.sheets.annotations import NO_MORE, is_total
from tally.sheets.grid import Flags, Grid

_OF_A_HEAP = regex(rf"(弃权|反对|不赞成|不同意)票?:?|复核|复点|{NO_MORE.pattern}")
_NEAR = 8  # rows
_OF_APPROVALS = regex("(赞成|同意|得票).*")


def bare_labels(
    grid: Grid, rows: npt.NDArray[np.int64], dropped: Flags, number: int, marks: Collection[int]
) -> list[Problem]:
    """Warn of such a word between two ballots, or in the place of a 票号, among the rows that were `dropped` (T885)."""
    for row in rows[1:-1][dropped[1:-1] & ~dropped[:-2] & ~dropped[2:]].tolist():
        text = fold("".join(grid.row_texts(row)))
        if _OF_A_HEAP.fullmatch(text) and np.count_nonzero(grid.codes[:, row + 1]) > 2:
            found = say("选票中间写着“{text}”；它下面的各行已照录入的符号计入", text=text)
            return [warning("T885", grid.place(row), found, CHECK_THESE_BALLOTS)]
    blank, in_signs = list[int](), any(len(grid.text(int(row), at)) == 1 for row in rows[:1] for at in marks)
    for row in rows[dropped].tolist():
        label = fold(grid.text(row, number))
        if _OF_APPROVALS.fullmatch(label) or (
            not blank and (is_total(label) or any(grid.text(row, at) for at in marks))
        ):
            break  # from here on they are totals that nobody has filled in
        heap = in_signs and any(map(str.isdecimal, grid.row_texts(row)))  # is held against the ballots (T857)
        if label in ("弃权", "弃权票") and not heap and not any(grid.text(row, at) for at in marks):
            blank.append(row)
    found = say("有{count}行在票号一列写着弃权，没有计入选票的张数", count=len(blank))
    remedy = say("是选票的，写上票号，备注写“空白票”；不是的，不用改")
    return [warning("T885", grid.place(row, number), found, remedy) for row in blank[:1]]


def below_the_totals(grid: Grid, rows: npt.NDArray[np.int64], dropped: Flags) -> list[Problem]:
    """Warn of a single last row of marks below the totals, where no 票号 shows it to be a ballot (T885)."""
    filled = np.flatnonzero(~dropped & grid.codes[:, rows].any(axis=0))[-2:].tolist() if dropped.any() else []
    between = rows[filled[0] + 1 : filled[1]][:_NEAR].tolist() if filled[1:] else []

    def has_totals(lines: list[int]) -> bool:
        return any(is_total(text) for row in lines for text in grid.row_texts(row))

    if not has_totals(between) or has_totals(rows[filled[1] :][:_NEAR].tolist()):  # the last page has its own
        return []
    found = say("合计下面还有一行符号，已计作一张票")
    return [warning("T885", grid.place(int(rows[filled[1]])), found, say("是标出当选的，删去；是补录的选票，不用改"))]
