"""People written in (另选他人) below the tally sheets of several contests: they are read as the last one's."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from tally.ballots.layouts.tally_blocks import Block, write_in_label
from tally.ballots.layouts.tally_cells import says_a_number
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.sheets.grid import Grid

_REMEDY = say("每种选票的另选他人，紧接在它自己的候选人下面写；是现任职务的，前面加“现任”")


def whose_write_ins(
    grid: Grid, blocks: Sequence[tuple[Block, Contest]], contests: Sequence[Contest]
) -> Iterator[Problem]:
    """Refuse those who are said to be of another contest than their block's (T377); warn of a sheet's only list where
    it stands apart below all contests, and names none (T887)."""
    lists = [(block, own, rows) for block, own in blocks if (rows := _written_in(grid, block))]
    for block, own, rows in lists if len(contests) > 1 else ():
        named = [(row, one) for row in rows for one in contests if _names(block.own(grid.row_texts(row)), one)]
        for row, other in [(row, one) for row, one in named if one.id != own.id][:1]:
            found = say("这里写的是{other}，却在{office}的计票单下面", other=other.office, office=own.office)
            yield error("T377", grid.place(row), found, _REMEDY)
        above = block.own(grid.row_texts(rows[0] - 1))
        apart = block.row == blocks[-1][0].row and (not any(above) or says_a_number(above))
        if apart and len(lists) == 1 and not named and any(one.id != own.id for _, one in blocks):
            found = say("几种选票下面只有这一份另选他人，都计给了{office}", office=own.office)
            yield warning("T887", grid.place(rows[0]), found, _REMEDY)


def _written_in(grid: Grid, block: Block) -> range:
    """Return the rows from a block's 另选他人 to the last one with somebody's votes; none where nobody has any."""
    rows, person = range(block.row + 1, block.end), block.columns["person"]
    first = next((row for row in rows if write_in_label(grid.row_texts(row), person) is not None), block.end)
    lines = ((row, block.own(grid.row_texts(row))) for row in range(first + 1, block.end))
    voted = [row for row, own in lines if not says_a_number(own) and any(text[:1].isdecimal() for text in own[1:])]
    return range(first, max(voted, default=-1) + 1)


def _names(texts: Sequence[str], contest: Contest) -> bool:
    """Whether a cell, or what it has in brackets, is the office and no more: 镇纪委 is where somebody works."""
    body = re.escape(contest.office.removesuffix("委员") or contest.office)
    called = rf"(?:^|[(（])(?:另?选[为作]?)?{body}(?:委员)?(?:的?[选得]?票数?)?(?:[)）:：]|$)"
    return any(re.search(called, text.strip()) for text in texts)
