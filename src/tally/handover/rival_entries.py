"""Entries in a published folder that tell another story than the one counted (另一份录入), for whoever verifies.

Whoever counts is spared the files that the journal or a clock shows to be out of date. Both are in the hands of
the people whom a reader distrusts, so here a file is excused only by what can be worked out again.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tally.ballots.paths import SUFFIXES
from tally.domain.election import Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, warning
from tally.double_entry.compare import compare
from tally.double_entry.entry import Entry, read_entry
from tally.double_entry.settled_again import settled_again
from tally.folder.roster import ROSTER
from tally.records import journal
from tally.records.other_results import Record
from tally.records.printed_values import replaced_codes
from tally.records.seal import files_beside
from tally.records.store import ENTRIES, FILE, REPLACED, SCANS, as_typed, read_record
from tally.records.unused_ballots import MOST_BALLOTS, as_counted, other_ballots

_MOST_BYTES, _MOST_FILES = 4 << 20, 256
_NAMED = 12  # ballots
_ASK = say("问监票人为什么不同；照票号看原票")


def rival_entries(record: Record, root: Path, out: Path, told: Collection[str]) -> Iterator[Problem]:
    """Name the entries that elect others or hold other ballots (T873; a remark where they were duly settled), and an
    agreed entry that does not follow from its sources (T615). Of some files this was `told` already."""
    files = [file for file in record["inputs"] if file["role"] == "ballots"]
    if not 0 < sum(file.get("ballots", 0) for file in files) <= MOST_BALLOTS:
        return
    with suppress(Problems, OSError):
        inputs = {ROSTER, *(file["path"] for file in record["inputs"])}
        if not (there := [name for name in files_beside(root, out) if name not in inputs and _is_a_table(root, name)]):
            return
        election = as_counted(record, root)
        counted = read_entry(election, [as_typed(file, root / file["path"]) for file in files])
        settled: dict[str, str] = {}
        for one in settled_again(election, counted, there):
            settled |= dict.fromkeys(one.entries if one.follows else (), one.sheet)
            if one.untouched and not one.follows:
                found = say("照 {files} 再核定一次，得出的不是这一份", files=(*one.entries, one.sheet))
                yield warning("T615", one.file, found, _ASK)
        announced = {*_ever_counted(record, out)}
        others = [root / name for name in there if name not in told and journal.sha256(root / name) not in announced]
        for said in other_ballots(record, election, others[:_MOST_FILES]):
            sheets = {settled.get(name) for name in said.place.split("、")}
            found = _with_ballots(said, election, counted)
            if None not in sheets and "names" in said.found.values:
                found = say(
                    "{found}。不同之处已经核定，所计的与 {sheets} 相符",
                    found=found,
                    sheets=(*sorted(map(str, sheets)),),
                )
                yield replace(said, severity=Severity.INFO, found=found, remedy=say("核定得对不对，照票号看原票"))
            elif None in sheets:
                yield replace(said, found=found, remedy=_ASK)


def _is_a_table(root: Path, name: str) -> bool:
    """The desk and the scanner keep each typist's own entry, which they have settled themselves."""
    own = name.partition("/")[0] in (ENTRIES, SCANS)
    return not own and Path(name).suffix.lower() in SUFFIXES and (root / name).stat().st_size <= _MOST_BYTES


def _ever_counted(record: Record, out: Path) -> Iterator[str]:
    """Yield the hashes of what this record was counted from, and those that the announcement tells it has replaced."""
    yield from (file["sha256"] for file in record["inputs"])
    for code in replaced_codes(out):
        with suppress(Problems):
            yield from (file["sha256"] for file in read_record(out / REPLACED / code / FILE)["inputs"])


def _with_ballots(said: Problem, election: Election, counted: Entry) -> Message:
    """Go on to name the ballots that a whole entry has otherwise."""
    with suppress(Problems):
        compared = compare(election, counted, read_entry(election, [str(election.folder / said.place)]))
        differing = (one for one in compared.differences if one.contest.office == said.found.values.get("office"))
        if 0 < len(numbers := tuple(dict.fromkeys(one.paper for one in differing if one.ballot))) <= _NAMED:
            return say("{found}；与所计的不同的票号或组别：{numbers}", found=said.found, numbers=numbers)
    return said.found
