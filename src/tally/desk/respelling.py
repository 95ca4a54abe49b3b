"""A candidate's name that was put right after ballots had been typed (改正姓名). The journal has it too.

Whether the new name is the same person's only people know: until the host says so, nothing is typed or counted.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from tally.desk.desk import FIRST, SECOND, SETTLED
from tally.desk.typed import Form
from tally.documents.sources import OUT
from tally.records import journal

if TYPE_CHECKING:
    from tally.desk.desk import Desk
    from tally.desk.entry_log import EntryLog
    from tally.domain.election import Contest


def respelt(desk: Desk, contest: Contest) -> tuple[str, str] | None:
    """Return the one name that typed ballots have and the list has not, and the one that stands in its stead."""
    return next(filter(None, (Form.of(contest).respells(log.read().form) for log in _logs(desk, contest))), None)


def respell(desk: Desk, contest: Contest, old: str, new: str) -> None:
    """Let what was typed under the `old` name stand for the `new` one; nothing where the list says otherwise by now."""
    logs = [log for log in _logs(desk, contest) if Form.of(contest).respells(log.read().form) == (old, new)]
    for log in logs:
        log.respell(old, new)
    if logs:
        said = {"contest": contest.id, "typed_as": old, "name": new}
        journal.append(desk.folder / OUT, [journal.Act("respelt", {}, said)])


def _logs(desk: Desk, contest: Contest) -> list[EntryLog]:
    return [desk.log(contest, typist) for typist in (FIRST, SECOND, SETTLED)]
