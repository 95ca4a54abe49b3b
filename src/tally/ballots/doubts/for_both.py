"""整票无效 and 另选他人 that were read for one committee, and may have been meant for the other one, or for both."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.ballot_columns import NUMBER_HEADING, VOID_HEADING
from tally.ballots.heading_words import HEADER_WITHIN, WRITE_IN
from tally.ballots.layouts.whose_columns import OF_BOTH
from tally.ballots.remarks import Pile
from tally.domain.ballot import Batch
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.grid import Grid

_ONE_EACH = say("也是（或本是）另一种选票的，在那种选票的候选人后面写上；只是这一种的，不用改")


def meant_for_both(sheet: Grid, tables: Sequence[Grid], piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of such columns (T885) among the `piles` of one `sheet`, which were read from these `tables`."""
    for table, pile in zip(tables, piles, strict=False):
        batch, others = pile.batch, [one.batch for one in piles if one.contest is not pile.contest]
        for heading in _in_use(batch):
            column = batch.columns[heading]
            lacking = [one for one in others if heading not in one.columns]
            said = any(OF_BOTH.search(table.text(row, column)) for row in range(min(table.rows, HEADER_WITHIN)))
            followed = others and all(heading in _in_use(one) for one in others)
            one_row = heading == VOID_HEADING and any(_is_of_one_row(sheet, batch, one) for one in lacking)
            if (said and not followed) or one_row or any(_goes_on(one, batch, heading) for one in lacking):
                found = say("“{heading}”只算在了{office}的选票上", heading=heading, office=pile.contest.office)
                yield warning("T885", table.place(0, column), found, _ONE_EACH)


def _in_use(batch: Batch) -> list[str]:
    boxes = sorted({f"{WRITE_IN}{name.position}" for name in batch.write_ins})
    return [one for one in [VOID_HEADING] * bool(batch.void.any()) + boxes if one in batch.columns]


def _is_of_one_row(sheet: Grid, batch: Batch, other: Batch) -> bool:
    """Whether a ballot that is void shares its 票号, the very cell, with the `other` one, and no heading says which."""
    if not (batch.ballots == other.ballots and all(NUMBER_HEADING in one.columns for one in (batch, other))):
        return False
    ballot = int(batch.void.argmax())
    (row, column), number = batch.cell(ballot, VOID_HEADING), batch.cell(ballot, NUMBER_HEADING)
    if number != other.cell(ballot, NUMBER_HEADING) or row != number[0] or column is None:
        return False
    above = (sheet.text(at, column) for at in range(min(row, HEADER_WITHIN)))
    return not any("委" in text for text in above)


def _goes_on(other: Batch, batch: Batch, heading: str) -> bool:
    """Whether a heading may continue the `other` table: that alone has the 票号, or the first box for a name."""
    first = f"{WRITE_IN}1"
    further_box = heading != VOID_HEADING and first in other.columns and first not in batch.columns
    return further_box or (other.numbers is not None and batch.numbers is None and other.ballots == batch.ballots)
