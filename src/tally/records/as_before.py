"""What an earlier count of a folder was told on its command line, for `count --all`, which has none for one folder."""

from __future__ import annotations

from contextlib import suppress

from tally.counting.missing import with_collected
from tally.domain.election import Election
from tally.domain.problem import Problems
from tally.records.store import FILE, as_typed, leads_out, read_record
from tally.records.vote_chain import OUT


def as_before(election: Election) -> tuple[Election, list[str]]:
    """Return the election with the numbers that were counted at the box, and the second entry as far as it lies in the
    folder. A number in the election file is the later word."""
    with suppress(Problems, OSError, KeyError, TypeError):  # no record, or not as it was written
        record = read_record(election.folder / OUT / FILE)
        unsaid = {contest.id for contest in election.contests if contest.collected is None}
        ballots = {one["id"]: one["ballots"] for one in record["contests"] if one["id"] in unsaid}
        given = {key: one["collected"] for key, one in ballots.items() if one["collected_from"] == "given"}
        second = [(file, election.folder / file["path"]) for file in record["inputs"] if file["role"] == "second"]
        at_hand = all(not leads_out(file["path"]) and path.is_file() for file, path in second)
        return with_collected(election, given), [as_typed(*one) for one in second if at_hand]
    return election, []
