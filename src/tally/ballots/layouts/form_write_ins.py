"""A form's question for names written in (2、如另选他人，请填写姓名), as the column that every ballot sheet has."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import replace

from tally.ballots.form_headings import UNANSWERED
from tally.ballots.headings import SIGN, WRITE_IN, is_write_in
from tally.ballots.layouts.arranging import headed
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_A_NAME = regex("(?i)姓名|名字|名称|name")
_FOR_A_NAME = regex(rf"(?s)(?!.*(是否|理由|原因|单位|职务|{SIGN})).*(另[选推]|另提(他人|人选)|其[他它]人选)")


def with_write_ins(grid: Grid, row: int, read: Collection[int]) -> Grid:
    """Return a form with such questions in `row` headed 另选他人, and empty where nobody answered them.

    The columns that are `read` as choices among the candidates stay as they are, whatever their question says.
    """
    asked = [at for at, text in enumerate(grid.row_texts(row)) if at not in read and _FOR_A_NAME.match(text)]
    if not asked:
        return grid
    codes, unanswered = grid.codes.copy(), grid.told(lambda text: text.strip() in UNANSWERED)
    for column in asked:
        codes[column, unanswered[codes[column]]] = 0
    boxes = {at: f"{WRITE_IN}{box}" for box, at in enumerate(asked, start=1) if not is_write_in(grid.text(row, at))}
    return headed(replace(grid, codes=codes), row, boxes)


def names_of_nobody(grid: Grid, row: int, unread: Collection[int]) -> Iterator[Problem]:
    """Warn of an `unread` column 姓名 in which many answers have one name and others none: no sender's (T886)."""
    for column in (at for at in sorted(unread) if _A_NAME.search(grid.text(row, at))):
        cells = [text.strip() for text in grid.column_texts(column, row + 1)]
        names = Counter(text for text in cells if text not in UNANSWERED and is_likely_name(text))
        for name, times in names.most_common(1) if names.total() < len(cells) else ():
            if times > 2 and 4 * times > len(cells):
                found = say("这一列没有读，里面有{count}行写着“{name}”", count=times, name=name)
                yield warning("T886", grid.place(row, column), found, say("是另选的人的，表头改为“另选他人1”，再计票"))
