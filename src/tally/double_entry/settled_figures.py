"""Hand counts that came with either entry, held against what the two were settled to (核定以后的票数).

A hand count that agrees with its own entry is silent there, and the agreed entry does not carry it.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.by_hand.which_ballots import other_result
from tally.domain.election import Election
from tally.domain.problem import Problem
from tally.double_entry.entry import Entry
from tally.sheets.paths import SheetPath


def against_hand_counts(
    election: Election, entries: Sequence[Entry], agreed: Path, said: Sequence[Problem]
) -> list[Problem]:
    """Warn where the `agreed` entry is not what was counted by hand (T857), unless that is `said` of the file."""
    told = {problem.place.partition(" › ")[0] for problem in said if problem.code == "T857"}
    # Formulas and tally sheets only repeat their own entry, with the mistakes that are settled now.
    typed = {pile.name for entry in entries for piles in entry.tallied.values() for pile in piles}
    files = (SheetPath(election.folder / file.path) for entry in entries for file in entry.files)
    grids = [
        grid
        for file in files
        for grid in read_ballot_file(election, file, entry=True).by_hand
        if not grid.formulas and grid.file not in told and not any(name.startswith(grid.place()) for name in typed)
    ]
    piles = read_ballot_file(election, SheetPath(agreed), entry=True).piles if grids else ()
    return [problem for problem in other_result(grids, piles, election) if problem.code == "T857"]
