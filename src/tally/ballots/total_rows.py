"""Rows of totals (合计行) in a table of ballots: what they are called, and how they differ from a ballot."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import lru_cache

import numpy as np
import numpy.typing as npt

from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_remark, is_result, is_total
from tally.sheets.grid import Flags, Grid, Rows

_ADDED_UP = "([合小总统累共]计|总数|汇总)"
_FIGURES = regex(  # what a row of results is called where a 票号 would stand
    rf"(.{{0,4}}得票(得?票)?(数|张数|票数|人数)?|得?票数){_ADDED_UP}?"
    rf"|(赞成|同意|不赞成|不同意|反对|弃权|部分无效)票?数?{_ADDED_UP}?|(得票|赞成|同意)率"
    rf"|[减扣]除?:?(无效|废)票|[上前]一?页{_ADDED_UP}"
    "|(手工|人工|电脑|黑板|唱票|复核|复点)+(合计|统计|汇总|计票|得票|结果|票数?|数)?"
)
_OF_WHAT = regex(
    r"(?<=.)\(((不?赞成|不?同意|反对|弃权|得)票?数?|票数|(单位:)?[张票人个○×√]|共?\d+[张份]|第?\d+[-—~至]\d+[张号]?)\)$"
)
_SHORT_LABELS = frozenset({*"○×√空", "差额", "差数"})
CHECK_OF_TOTALS = regex("(核对|校验)(结果|情况)?[:：]?")  # right below totals
_SO_MANY = regex(r"\d[人名]|1\d[人名]")
_DIGIT = regex(r"\d")
FIGURE = regex(r"\d+(\.\d+)?[%票]?")


def of_totals(grid: Grid, rows: Rows, number: int | None, marks: Collection[int]) -> Flags:
    """Mark those of the `rows` that hold totals, or what follows from them.

    A row is of totals when its 票号 says so (得票数 where figures stand beside it), or some cell of a row without 票号.
    A row with marks of a ballot is none of totals, and left to whoever reads its 票号.
    """
    totals = grid.told(is_total)
    summing = np.zeros(len(rows), dtype=bool)
    if totals.any():
        said = totals[grid.codes[:, rows]]
        behind = max(marks, default=grid.columns) + 1  # there 3人 says how many one ballot chose
        said[behind:] &= ~grid.told(_SO_MANY.fullmatch)[grid.codes[behind:, rows]]
        if marks and (remarked := np.asarray(said[behind:].any(axis=0))).any():  # 共计40张 beside a team's last ballot
            said[behind:, remarked] &= ~_are_like_the_others(grid, rows, remarked, marks)
        labelled = said.any(axis=0)
        if number is None:
            summing |= labelled
        else:
            summing |= labelled & grid.blank()[grid.codes[number, rows]]
    if number is not None:
        numbers = grid.codes[number, rows]
        summing |= totals[numbers]
        called = grid.told(is_called_total)[numbers]
        if (short := grid.told(_SHORT_LABELS.__contains__)[numbers]).any():  # only from a row of sums on
            cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
            called |= short & np.maximum.accumulate(_are_sums(grid, cells)) & cells.any(axis=0)
        if called.any():
            figures = ~grid.told(lambda text: text.strip(" -—－/") and not FIGURE.fullmatch(text.strip()))
            cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
            summing |= called & figures[cells].all(axis=0)
    if summing.any() and marks:
        summing[summing] = ~_holds_marks(grid, rows[summing], marks)
    if number is None:
        summing |= grid.told(is_result)[grid.codes[0, rows]] & (0 not in marks)
    else:  # what follows from the totals
        ticked = grid.told(CHECK_OF_TOTALS.fullmatch)[grid.codes[number, rows]]
        summing[1:] |= ticked[1:] & summing[:-1]
        summing |= grid.told(is_result)[grid.codes[number, rows]]
    return summing


@lru_cache(maxsize=4096)
def is_called_total(text: str) -> bool:
    """Tell whether what stands where a 票号 would says that its row holds totals, if it holds figures.

    >>> [is_called_total(text) for text in ("第1页小计：", "得票数（张）", "赞成 票", "合计（弃权）", "A-1")]
    [True, True, True, True, False]
    """
    if is_total(text) or len(text) >= 20:
        return is_total(text)
    label = _OF_WHAT.sub("", fold(text).rstrip(":"))
    return is_total(label) or _FIGURES.fullmatch(label) is not None


def is_mark(text: str) -> bool:
    """Tell whether a text may be a sign, a word or a name, and no figure or note.

    >>> [is_mark(text) for text in ("○", "赞成", "12", "—", "合计")]
    [True, True, False, False, False]
    """
    bare = text.strip().strip("-—－/")
    return bool(bare) and not _DIGIT.search(bare) and not is_total(bare) and not is_remark(bare)


def unlabelled_sums(grid: Grid, rows: Rows, number: int | None, marks: Sequence[int]) -> list[Problem]:
    """Refuse a last row that adds up the rows above it where no 票号 tells it from a ballot (T316).

    Only where marks are typed as 1 and 0 can such a row be read as a ballot.
    """
    if number is not None or len(rows) < 3 or not marks:
        return []
    columns = np.asarray(marks, dtype=np.int64)
    last = [grid.text(int(rows[-1]), column).strip() for column in marks]
    if not all(text.isdecimal() and len(text) < 10 for text in last):
        return []
    worth = np.array([int(text) if text.strip().isdecimal() and len(text) < 10 else 0 for text in grid.texts])
    sums = worth[grid.codes[columns[:, np.newaxis], rows[:-1]]].sum(axis=1).tolist()
    if sums != [*map(int, last)] or not any(sums):
        return []
    return [
        error(
            "T316",
            grid.place(int(rows[-1])),
            say("末行恰是以上各行之和，像是合计"),
            say("是合计的，删去这一行；是选票的，加上票号一列"),
        )
    ]


def _are_like_the_others(grid: Grid, rows: Rows, some: Flags, marks: Collection[int]) -> Flags:
    """Mark those of some rows that hold no other figures than the ballots are typed in (1 and 0)."""
    cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
    typed = grid.among([code for code in grid.used(cells[:, ~some].ravel()) if len(grid.texts[code]) <= 1])
    return np.asarray(typed[cells[:, some]].all(axis=0) & cells[:, some].any(axis=0))


def _holds_marks(grid: Grid, rows: Rows, marks: Collection[int]) -> npt.NDArray[np.bool_]:
    """Mark the rows with a sign, a word or a name among the marks: a ballot, whatever stands where its 票号 would."""
    cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
    names = grid.told(is_likely_name)[cells] & _are_sums(grid, cells)  # somebody written in, with a total
    return np.asarray((grid.told(is_mark)[cells] & ~names).any(axis=0))


def _are_sums(grid: Grid, cells: npt.NDArray[np.int32]) -> npt.NDArray[np.bool_]:
    great = [code for code in grid.used(cells.ravel()) if len(text := grid.texts[code]) > 1 and text.isdecimal()]
    return np.asarray(grid.among(great)[cells].sum(axis=0) > 1)
