"""Whether the last count still says what the folder says (结果过时): papers of an old result must not be signed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from tally.ballots.rulings.rulings_file import FILE as RULINGS
from tally.desk.ballots_file import is_passed_over, typed_now
from tally.desk.desk import FIRST
from tally.desk.typing_doubts import typing_doubts
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.records.afterwards.after_the_count import changed_files
from tally.records.journal import sha256
from tally.records.store import FILE as RECORD
from tally.records.typed_since import kept_doubts, written

if TYPE_CHECKING:
    from tally.desk.desk import Desk
    from tally.domain.election import Contest

DECIDES = ("election", "candidates", "rules", "rulings")
"""Inputs of a count, by role, that people change here."""


def is_outdated(desk: Desk, record: Mapping[str, Any]) -> bool:
    """Whether settings, candidates, rulings or typed ballots or the doubts about them have changed since a count, or a
    second typist has typed otherwise."""
    counted = {file["path"]: file["sha256"] for file in record["inputs"] if file["role"] in DECIDES}
    paths = {path: desk.folder / path for path in {*counted, RULINGS}}
    now = {path: sha256(file) for path, file in paths.items() if file.is_file()}
    if now != counted or changed_files(record, desk.folder):
        return True
    typed, election = written(desk.folder).get("typed"), desk.election()
    if is_passed_over(desk, election):
        return False
    if not typed:  # the ballots came another way; a few that were tried here are only warned of
        return any(_typed_anew(desk, contest, record) for contest in election.contests)
    if typed != typed_now(desk, election) or any(map(desk.differing, election.contests)):
        return True
    return kept_doubts(desk.folder) != typing_doubts(desk)


def _typed_anew(desk: Desk, contest: Contest, record: Mapping[str, Any]) -> bool:
    """Whether a whole pile was typed here as the first entry."""
    counted = (one["ballots"]["collected"] for one in record.get("contests", ()) if one["id"] == contest.id)
    return 0 < (next(counted, 0) or 0) <= len(desk.log(contest, FIRST).read().ballots)


def count_again(desk: Desk, record: Mapping[str, Any]) -> list[Problem]:
    """Refuse a count that is out of date (T698)."""
    if not record or record["entry"] == "none" or not is_outdated(desk, record):
        return []
    return [error("T698", RECORD, say("计票以后改动过，文书上仍是改动前的结果"), say("到“计票”重新计一次，再打印文书"))]
