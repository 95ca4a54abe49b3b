"""Ballots that get other numbers (改正票号): one was passed over, or typed twice. The journal has it too."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tally.ballots.rulings.rulings_file import read_rulings
from tally.documents.sources import OUT
from tally.records import journal

if TYPE_CHECKING:
    from tally.desk.desk import Desk
    from tally.desk.entries import Entries, Renumbering
    from tally.domain.election import Contest


def renumber(desk: Desk, contest: Contest, typist: str, change: Renumbering, known: int | None = None) -> Entries:
    """Give a typist's ballots their right numbers; return what stands then.

    Raises `NumberTakenError` where they got others since the page learnt them (`known`), or there is no such ballot.
    """
    entries = desk.log(contest, typist).renumber(change, known)
    said = {"contest": contest.id, "typist": typist, "number": change.number}
    ruled = {one.ballot for one in read_rulings(desk.election()).rulings if one.contest == contest.id}
    if not change.turned and (
        moved := sorted(number for number in ruled if number.isdecimal() and int(number) >= change.number)
    ):
        said["ruled"] = moved
    journal.append(desk.folder / OUT, [journal.Act("renumbered", {}, {**said, "why": change.why})])
    return entries
