"""What the roster's workbook says of the vote itself (名册里的签到、票数): it lies open on the secretariat's table."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from itertools import islice

from tally.ballots.by_hand.labels import title_of
from tally.ballots.by_hand.other_present import COUNT_HEADS
from tally.ballots.by_hand.signed_in import ANOTHER_SITTING, not_on_leave, signed_in
from tally.ballots.by_hand.which_ballots import may_state, other_statements
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.folder.roster import ROSTER
from tally.records.beside.recorded_count import MOST_FILES
from tally.records.beside.tables import Piles, in_a_table
from tally.records.beside.workbooks import too_wide
from tally.sheets.grid import Grid
from tally.sheets.small_files import is_small
from tally.sheets.workbook import open_workbook


def in_the_roster(election: Election, ruled: Collection[str], counted: Piles) -> Iterator[Problem]:
    """Warn, once a sheet, of other numbers of people or ballots (T857), and of what a further sheet says of ballots."""
    path = election.folder / ROSTER
    with suppress(Problems, OSError):
        if is_small(path) and not too_wide([path]) and not election.previous:
            book = open_workbook(path, ROSTER)
            for at, grid in enumerate(map(book.grid, book.sheet_names[:MOST_FILES])):
                stated = other_statements([grid], counted(), election) if may_state(grid) else ()
                noted = in_a_table(grid, election, ruled, counted) if at else stated
                yield from [*islice(noted, 1)] or islice(_fewer_present(grid, election), 1)


def _fewer_present(grid: Grid, election: Election) -> Iterator[Problem]:
    """Warn where a list of nearly all has fewer people than are counted as present: then ballots are too many."""
    present = election.attendance.present or 0
    whole = grid.rows > present and not ANOTHER_SITTING.search(title_of(grid))  # else it is one delegation's
    fullest = sorted(came for came, _ in signed_in(grid))[-1:] if whole else []  # of several sittings
    for noted in (*fullest, *not_on_leave(grid)) if whole else ():
        if 3 * present <= 4 * noted < 4 * present:
            found = say("照这里的签到、请假，实到至多{noted}名，计票按{present}名", noted=noted, present=present)
            yield warning("T857", grid.place(), found, COUNT_HEADS)
