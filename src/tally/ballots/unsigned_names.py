"""Names written in without a sign (另选他人只写姓名, w4): what must be known before they are counted."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

import numpy as np
import numpy.typing as npt

from tally.ballots.heading_words import WRITE_IN
from tally.ballots.headings import Headings
from tally.ballots.suspicion import each
from tally.domain.ballot import Choice, Marks, WriteIn
from tally.domain.election import Contest, Method
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.folder.election_settings import HOW_UNMARKED
from tally.sheets.grid import Grid


def unprovided(
    names: Iterable[WriteIn], marks: Marks, void: npt.NDArray[np.uint8], contest: Contest, method: Method
) -> list[Problem]:
    """Refuse to guess what names without a sign count as (T112), where the election file has no `writein_unmarked`.

    Nothing depends on it on a ballot that is void anyway, nor for a printed candidate, whose name is dropped (w6),
    nor where no name counts for want of a × (w2) and all of them together are no choice too many.
    """
    if method.writein_unmarked is not None:
        return []
    names = [*names]
    written = Counter(one.ballot for one in names)
    printed = {who.key for who in contest.candidates}
    bare = (one for one in names if one.choice is Choice.UNMARKED and one.key not in printed and not void[one.ballot])
    ruled = {one.ballot for one in names if one.ruled or not one.key or one.choice is Choice.DOUBTFUL}

    def matters(ballot: int) -> bool:
        own = marks[:, ballot].tolist()
        plain = method.writein_needs_oppose and ballot not in ruled and {*own} <= {Mark.APPROVE, Mark.ABSTAIN}
        approved = own.count(Mark.APPROVE)
        return approved <= contest.seats and not (plain and approved + written[ballot] <= contest.seats)

    cells = (one.place for one in bare if matters(one.ballot))
    found = say("没有写明“另选他人只写姓名、没有画符号”算什么，这张票上有")
    return each([*dict.fromkeys(cells)], lambda cell: error("T112", cell, found, HOW_UNMARKED, "w4"))


def without_signs(
    grid: Grid, headings: Headings, cells: Sequence[tuple[int, int]], counts_as: str | None
) -> list[Problem]:
    """Refuse names (row, column) that have no column for their signs (T682), unless a bare name approves: nobody
    knows what was drawn."""
    without = {headings.names[position] for position in headings.names.keys() - headings.signs.keys()}
    unheaded = [cell for cell in cells if cell[1] in without] if counts_as != "approve" else []
    return each(unheaded, lambda cell: _no_signs(grid, headings.row, *cell, unsaid=counts_as is None))


def _no_signs(grid: Grid, heading_row: int, row: int, column: int, *, unsaid: bool) -> Problem:
    heading = grid.text(heading_row, column).strip() or WRITE_IN
    found = say("写有姓名“{name}”，却没有录入旁边符号的一列", name=grid.text(row, column).strip()[:20])
    remedy = say("在这一列后面加“{heading}符号”一列，照选票录入姓名旁的符号；票上没有画的留空", heading=heading)
    if unsaid:
        remedy = say(
            '{remedy}。只写姓名算什么？选举办法规定算赞成的，不用加列，写 writein_unmarked = "approve"',
            remedy=remedy,
            heading=heading,
        )
    return error("T682", grid.place(row, column), found, remedy, "w4")
