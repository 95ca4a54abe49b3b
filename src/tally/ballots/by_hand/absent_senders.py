"""Answers of a form from people whom a list in the same workbook lacks or calls absent (没有到会的人交的答卷)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.answers.senders import NAMED, ONLY_ELECTORS, Senders
from tally.ballots.by_hand.labels import title_of
from tally.ballots.by_hand.signed_in import ANOTHER_SITTING, who_came
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

_FEW = 4  # one in so many answers; where more are not on a list, it is of some other people
_MOST = 20_000  # rows


def absent_senders(columns: Sequence[Senders], sheets: Sequence[Grid]) -> Iterator[Problem]:
    """Warn of the few such answers (T886). Their rows are named, and never who sent them: the ballot is secret."""
    for sheet in (one for one in sheets if one.rows <= _MOST and not ANOTHER_SITTING.search(title_of(one))):
        came = who_came(sheet)
        for column in (one for one in columns if came and not one.by_time):
            rows = [row for who, row in column.rows.items() if not came.get(name_key(who))]
            if 0 < _FEW * len(rows) <= len(column.rows):
                found = say(
                    "有{count}行的提交者不在“{sheet}”上，或在那里写着请假、列席，都已计入：{rows}",
                    count=len(rows),
                    sheet=sheet.sheet,
                    rows=(*rows[:NAMED],),
                )
                yield warning("T886", column.place, found, ONLY_ELECTORS)
