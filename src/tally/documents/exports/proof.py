"""The proof workbook beside a record (proof.xlsx): writing it, and telling what has been changed in it since."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.documents.exports.proof_workbook import SUMMARY, proof_workbook
from tally.documents.read_alike import DAMAGED
from tally.documents.workbook_seen import differing, shown_cells
from tally.domain.election import Election
from tally.folder.election import read_election
from tally.records.as_recorded import as_recorded
from tally.records.atomic import write_atomically
from tally.records.late_inputs import came_since
from tally.records.originals import laid_out
from tally.records.resaved.handled import ROW
from tally.records.store import FILE as RECORD
from tally.records.understood import at_hand, piles_as_counted
from tally.records.verifying.named_inputs import ballot_files, election_of
from tally.sheets.markup.stored_results import false_results
from tally.sheets.shown.appearance import new_among, of_package

FILE = "proof.xlsx"
MOST_BALLOTS = 20_000


def write_proof(election: Election, record: Mapping[str, Any], folder: Path) -> Path | None:
    """Write the workbook beside the record; None where there are more ballots than anyone would click through.

    Raises `Problems`: what the ballots are refused for, T640, T634.
    """
    content = _proof_of(election, record, folder)
    if content is None:
        return None
    write_atomically(folder / FILE, content)
    return folder / FILE


def is_as_written(election: Election, record: Mapping[str, Any], folder: Path) -> bool:
    """Whether the workbook beside a record has the very bytes that the program writes; raises as `write_proof`."""
    return (folder / FILE).is_file() and (folder / FILE).read_bytes() == _proof_of(election, record, folder)


def changed_cells(election: Election, record: Mapping[str, Any], folder: Path) -> list[str]:
    """Return which cells of the workbook beside a record are not as the program writes them; none when it was merely
    opened and saved again. Raises `Problems` as `write_proof` does.

    Spreadsheet programs store results with the formulas, and spell some of these otherwise.
    """
    expected = _proof_of(election, record, folder)
    try:
        content = (folder / FILE).read_bytes()
        if content == expected:
            return []
        found, wanted = shown_cells(content), shown_cells(expected or b"")
        changed = differing(found, wanted, in_order=SUMMARY)
        return list(dict.fromkeys([*changed, *(false_results(content) if all(map(is_filtered, changed)) else ())]))
    except DAMAGED:
        return [FILE]


def merely_added_to(election: Election, record: Mapping[str, Any], folder: Path) -> bool:
    """Return whether every cell that the program wrote into the workbook is as it was, whatever else has come."""
    try:
        content = (folder / FILE).read_bytes()
        wanted = {at: text for at, text in shown_cells(_proof_of(election, record, folder) or b"").items() if "!" in at}
        found = {at: text for at, text in shown_cells(content).items() if at in wanted}
        return found == wanted and not false_results(content)
    except DAMAGED:
        return False


def other_looks(election: Election, record: Mapping[str, Any], folder: Path) -> list[str]:
    """Return the traits of the workbook beside a record that it has not as the program writes it."""
    expected, content = _proof_of(election, record, folder), (folder / FILE).read_bytes()
    try:
        return new_among(of_package(content), {*of_package(expected)}) if expected and expected != content else []
    except DAMAGED:
        return [f"form:{FILE}"]


def is_filtered(changed: str) -> bool:
    """Whether a change is a hidden row of ballots; among figures and rulings nobody has a reason to hide one."""
    row = ROW.fullmatch(changed)
    return row is not None and row[1] != SUMMARY


def _proof_of(election: Election, record: Mapping[str, Any], folder: Path) -> bytes | None:
    if sum(file.get("ballots", 0) for file in record["inputs"]) > MOST_BALLOTS:
        return None
    files = ballot_files(record, election.folder, folder)
    with laid_out(record, folder) as kept:  # a sheet that was sorted since holds the same ballots in other rows
        if kept and came_since(record, election.folder):
            election, files = (
                read_election(election_of(kept / "out" / RECORD, record)),
                ballot_files(record, kept, folder),
            )
        elif kept and not at_hand(record, election.folder):
            election, files = replace(election, folder=kept), ballot_files(record, kept, folder)
        return proof_workbook(election, record, piles_as_counted(as_recorded(election, record), files))
