"""A form's question for names written in (2、如另选他人，请填写姓名), as the column that every ballot sheet has."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from tally.ballots.form_headings import UNANSWERED
from tally.ballots.headings import SIGN, WRITE_IN, is_write_in
from tally.domain.regex import regex
from tally.sheets.grid import Grid, Texts

_FOR_A_NAME = regex(rf"(?s)(?!.*(是否|理由|原因|单位|职务|{SIGN})).*(另[选推]|另提(他人|人选)|其[他它]人选)")


def with_write_ins(grid: Grid, row: int, read: Collection[int]) -> Grid:
    """Return a form with such questions in `row` headed 另选他人, and empty where nobody answered them.

    The columns that are `read` as choices among the candidates stay as they are, whatever their question says.
    """
    asked = [at for at, text in enumerate(grid.row_texts(row)) if at not in read and _FOR_A_NAME.match(text)]
    if not asked:
        return grid
    codes, texts, unanswered = grid.codes.copy(), [*grid.texts], grid.told(lambda text: text.strip() in UNANSWERED)
    for box, column in enumerate(asked, start=1):
        codes[column, unanswered[codes[column]]] = 0
        if not is_write_in(grid.text(row, column)):
            texts += {heading := f"{WRITE_IN}{box}"}.difference(texts)
            codes[column, row] = texts.index(heading)
    return replace(grid, codes=codes, texts=Texts(texts))
