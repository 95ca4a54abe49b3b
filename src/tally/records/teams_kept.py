"""Whether tally sheets (计票单) whose rows have moved were merely sorted: there a row's place says whose it is."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.problem import Problems
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.names.normalise import name_key
from tally.records.store import FILE as RECORD
from tally.records.store import as_typed, read_record
from tally.sheets.stored_results import can_be_checked

Cells = Mapping[str, object]  # by `sheet!A1`


def teams_kept(
    entry: Mapping[str, Any],
    beside: Path,
    files: tuple[Path, Path],
    cells: tuple[Cells, Cells],
    formulas: Iterable[str],
) -> bool:
    """Whether every team of an input has the figures that it had, under the title that it had; true of single ballots.

    `files` and `cells` are the input as it was counted and as it is now; `beside` is its record's folder. Of
    `formulas` that nobody works out here, it is not known whose figures they add up now.
    """
    from tally.counting.piles import Scope, read_piles

    with suppress(Problems):
        tallied = any(one["code"] == "T378" for one in read_record(beside / RECORD)["problems"])
        if tallied and entry["role"] in ("ballots", "second"):
            election = read_election(beside.resolve().parent / ELECTION)
            both = (read_piles(election, [as_typed(entry, path)], scope=Scope.ENTRY).piles for path in files)
            old, new = (
                [(one.team, one.count) for own in side.values() for one in own if not one.seen] for side in both
            )
            people = {who.key for contest in election.contests for who in contest.candidates}
            kept = old == new and _titles(cells[0], people) == _titles(cells[1], people)
            return not old or (kept and all(map(can_be_checked, formulas)))
    return True


def _titles(cells: Cells, people: set[str]) -> dict[str, str]:
    """Return the words in rows that name no candidate."""

    def row(at: str) -> tuple[str, str]:
        sheet, _, address = at.rpartition("!")
        return sheet, address.lstrip("ABCDEFGHIJKLMNOPQRSTUVWXYZ")

    named = {row(at) for at, text in cells.items() if name_key(str(text)) in people}
    return {at: str(text) for at, text in cells.items() if row(at) not in named and row(at)[1].isdecimal()}
