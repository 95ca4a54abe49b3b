"""What people are asked after a count and stands in no record: it depends on what else is on this computer."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tally.ballots.versions import other_versions
from tally.counting.canvass import Canvass
from tally.counting.missing import seemingly_missing
from tally.counting.strangers import strangers
from tally.domain.problem import Problem


def second_thoughts(canvass: Canvass, record: Mapping[str, Any], *, trial: bool = False) -> list[Problem]:
    """Warn of names near others (T269), of other versions of the files (T873) and, where nobody has said how many
    ballots there are, of those that seem to be missing (T872)."""
    election, files = canvass.election, files_counted(record)
    problems = [*strangers(canvass), *other_versions(election, files)]
    if trial or not any(contest.issued or contest.collected for contest in election.contests):
        numbers = [[pile.numbers for pile in result.piles] for result in canvass.results]
        problems += seemingly_missing(election, files, numbers)
    return problems


def files_counted(record: Mapping[str, Any]) -> list[str]:
    """Return the files of both entries."""
    return [file["path"] for file in record["inputs"] if file["role"] in ("ballots", "second")]
