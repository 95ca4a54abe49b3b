"""Traces of slips of the hand in a sheet of appraisal slips (测评票录入表上的疑问).

The warnings are recorded, so they give cells and never what a slip says.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np

from tally.before.appraise_file import Subject
from tally.before.unread import hidden_rows
from tally.counting.twice.pasted_twice import pasted_twice
from tally.domain.message import say
from tally.domain.problem import FEW, Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.folder.columns import Rows
from tally.sheets.table import Table

_CALLED_VOID = regex(r"([此本该这]张?)?(测评)?[票表]?[，,]?(已|应)?(作废|无效)票?[。！!]?|废票")


def appraisal_doubts(table: Table, sheet: Rows, subjects: Sequence[Subject]) -> Iterator[Problem]:
    """Warn of slips called void in the wrong column (T885), rows pasted twice (T322), a column that ends before the
    others (T876), and hidden rows."""
    if void := [row for row in sheet.rows if _CALLED_VOID.fullmatch(row["remark"].strip()) and not row["void"]]:
        found = say("有{count}张票在意见、备注里写着作废，仍按有效票计", count=len(void))
        yield warning(
            "T885",
            table.place(void[0].number, sheet.columns["remark"]),
            found,
            say("整票无效的，在“整票无效”一列写原因"),
        )
    patterns: dict[tuple[str, ...], int] = {}
    order = [patterns.setdefault(tuple(row[who.key] for who in subjects), len(patterns)) for row in sheet.rows]
    if twice := pasted_twice(np.array(order, dtype=np.uint32)):
        first, second = (sheet.rows[at].number for at in (twice.first, twice.second))
        found = say("从这一行起的{count}行，与第{row}行起的逐行相同，不像巧合", count=twice.length, row=first + 1)
        yield warning("T322", table.place(second), found, CHECK_THESE_BALLOTS)
    graded = [row for row in sheet.rows if not row["void"] and any(row[who.key] for who in subjects)]
    for who in (who for who in subjects if who.key in sheet.columns):
        end = max((at + 1 for at, row in enumerate(graded) if row[who.key]), default=0)
        if len(empty := graded[end:]) >= FEW and all(row[who.key] for row in graded[:end][-FEW:]):
            found = say("这一列最后{count}格都空着，按弃权计：可能没有录完", count=len(empty))
            yield warning("T876", table.place(empty[0].number, sheet.columns[who.key]), found, CHECK_THESE_BALLOTS)
    yield from hidden_rows(table, sheet)
