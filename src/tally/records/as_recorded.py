"""What a record knows of its ballots and the election file may not say: how many there are, and that all are typed."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from tally.counting.entered import Entered
from tally.counting.missing import number_problem, with_collected
from tally.counting.seen_numbers import Numbers
from tally.domain.election import Election


def as_recorded(election: Election, record: Mapping[str, Any]) -> Election:
    """Return the election under which the ballots of a record are read again, however they were sorted since."""
    return replace(as_collected(election, record), finished=True)


def as_collected(election: Election, record: Mapping[str, Any]) -> Election:
    """Return the election with the numbers of ballots (收回张数) that a record stands on, where people counted them.

    Version 0.1.0 took any number of rows for them; so its records keep theirs.
    """
    kept = {contest.get("id"): contest.get("ballots", {}) for contest in record["contests"]}
    numbers = {}
    for contest in election.contests:
        ballots = kept.get(contest.id, {})
        collected = ballots.get("collected")
        if isinstance(collected, int):
            rows = [Entered("", collected, Numbers())]
            if ballots.get("collected_from") == "given" or number_problem(election, contest, rows) is not None:
                numbers[contest.id] = collected
    return with_collected(election, numbers)
