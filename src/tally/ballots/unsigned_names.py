"""Names written in without a sign (另选他人只写姓名, w4): what must be known before they are counted."""

from __future__ import annotations

from collections.abc import Sequence

from tally.ballots.headings import WRITE_IN, Headings
from tally.ballots.suspicion import each
from tally.domain.ballot import Choice, WriteIn
from tally.domain.election import Contest, Method
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.folder.election_settings import HOW_UNMARKED
from tally.sheets.grid import Grid


def is_unprovided(name: WriteIn, contest: Contest, method: Method) -> bool:
    """Whether a name on a valid ballot depends on `writein_unmarked`, and the election file has none. A printed
    candidate's is dropped whatever its sign (w6)."""
    unsaid = method.writein_unmarked is None and name.choice is Choice.UNMARKED
    return unsaid and all(name.key != who.key for who in contest.candidates)


def unprovided(where: str) -> Problem:
    """Refuse to guess what such a name counts as (T112)."""
    return error("T112", where, say("没有写明“另选他人只写姓名、没有画符号”算什么，这张票上有"), HOW_UNMARKED, "w4")


def without_signs(
    grid: Grid, headings: Headings, cells: Sequence[tuple[int, int]], counts_as: str | None
) -> list[Problem]:
    """Refuse names (row, column) that have no column for their signs (T682), unless a bare name approves: nobody
    knows what was drawn."""
    without = {headings.names[position] for position in headings.names.keys() - headings.signs.keys()}
    unheaded = [cell for cell in cells if cell[1] in without] if counts_as != "approve" else []
    return each(unheaded, lambda cell: _no_signs(grid, headings.row, *cell))


def _no_signs(grid: Grid, heading_row: int, row: int, column: int) -> Problem:
    heading = grid.text(heading_row, column).strip() or WRITE_IN
    found = say("写有姓名“{name}”，却没有录入旁边符号的一列", name=grid.text(row, column).strip()[:20])
    remedy = say("在“{heading}”后面加“{heading}符号”一列，照选票录入姓名旁的符号；票上没有画的留空", heading=heading)
    return error("T682", grid.place(row, column), found, remedy, "w4")
