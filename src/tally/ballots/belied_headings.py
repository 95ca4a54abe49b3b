"""Columns that are not read for their headings, and whose cells say otherwise: names written in, sizes of heaps."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator
from itertools import pairwise

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.form_headings import UNANSWERED
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_A_NAME = regex("(?i)姓名|名字|名称|name|^(情况|说明|附注)")
_OF_PAPERS = regex(r"选票|票次|.*[(（]张数?[)）]")
_TELLING = 64  # rows


def holds_heaps(grid: Grid, row: int, column: int) -> bool:
    """Whether a column that might number the rows (选票) has various figures instead, some of them again and again."""
    if not _OF_PAPERS.fullmatch(grid.text(row, column).strip()):
        return False
    cells = (grid.text(line, column) for line in range(row + 1, row + _TELLING))
    figures = [int(text) for text in cells if text.isdecimal() and len(text) < 10]
    return 2 < len({*figures}) < len(figures) > 2 * sum(after == one + 1 for one, after in pairwise(figures))


def names_of_nobody(grid: Grid, row: int, unread: Collection[int]) -> Iterator[Problem]:
    """Warn of an `unread` column 姓名 in which many answers have one name and others none: no sender's (T886)."""
    for column in (at for at in sorted(unread) if _A_NAME.search(grid.text(row, at))):
        cells = [text.strip() for text in grid.column_texts(column, row + 1)]
        names = Counter(text for text in cells if text not in UNANSWERED and is_likely_name(text))
        for name, times in names.most_common(1) if names.total() < len(cells) else ():
            if times > 2 and 4 * times > len(cells):
                found = say("这一列没有读，里面有{count}行写着“{name}”", count=times, name=name)
                yield warning("T886", grid.place(row, column), found, say("是另选的人的，表头改为“另选他人1”，再计票"))


def headed_twice(grid: Grid, row: int, names: Collection[int], times: int | None) -> Iterator[Problem]:
    """Warn of 不赞成 above the heading of `names` written in, and of a name above that of the `times` (T885)."""
    above = [text.strip() for text in grid.row_texts(row - 1)] if row else []
    for column, text in enumerate(above):
        opposed = column in names and text in ("不赞成", "不同意", "反对", "弃权")
        if opposed or (
            column == times and is_likely_name(text) and not ballot_column(text) and not any(above[:column])
        ):
            found = say("这里写着“{note}”，计票时没有照它改", note=text)
            remedy = say("另选他人的姓名和所画的符号，录在“另选他人1”和“另选他人1符号”两列")
            yield warning("T885", grid.place(row - 1, column), found, remedy)
