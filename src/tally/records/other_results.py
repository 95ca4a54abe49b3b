"""What lies in an election's folder and elects other people than a record (另一个结果), whatever it is called."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.paths import SUFFIXES
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.folder.roster import ROSTER
from tally.records import journal
from tally.records.store import FILE, as_typed, parse_record
from tally.records.vote_chain import OUT, seen_from
from tally.sheets.paths import SheetPath

Record = Mapping[str, Any]
# Each try is a whole count, so only what a hall types by hand is tried.
MOST_BALLOTS, MOST_BYTES, MOST_FILES = 4096, 1 << 18, 8
_NO_BALLOTS = "T352"
_REMEDY = say("核对哪一份是改好的；要计另一份的，重新计票")


def later_results(record: Record, folder: Path) -> Iterator[Problem]:
    """Warn where the last record written in the folder elects others, or a place was counted again after it (T873)."""
    counted = {file["sha256"] for file in record["inputs"]}
    written = (*folder.glob(f"*/{FILE}"), *folder.glob("*partial*.json"), *folder.glob("*/*partial*.json"))
    for path in _latest_first(written):
        with suppress(Problems):
            if path.name != FILE:
                from tally.records.partial import read_partial

                if any(file.role == "ballots" and file.sha256 not in counted for file in read_partial(path).inputs):
                    found = say("这份分计票结果是后来的，没有合并进记录")
                    yield warning("T873", seen_from(path, folder), found, _REMEDY)
            elif (other := parse_record(path)[0])["election"] == record["election"]:
                yield from _elects_others(record, other, seen_from(path, folder))
                return


def other_entries(
    record: Record, folder: Path, known: Collection[str], election: Election | None = None
) -> Iterator[Problem]:
    """Warn of workbooks beside those counted with which the count comes out, and elects others (T873): a corrected
    copy, a second entry, rulings. Of files that are `known` something was said already."""
    counted = [file for file in record["inputs"] if file["role"] == "ballots"]
    if len(counted) > MOST_FILES or not 0 < sum(file.get("ballots", 0) for file in counted) <= MOST_BALLOTS:
        return
    for path in _beside(record, folder, known)[:MOST_FILES]:
        with suppress(Problems, OSError):
            election = election or _as_counted(record, folder)
            if other := _counted_with(election, folder, path, counted):
                yield from _elects_others(record, other, seen_from(path, folder))


def _as_counted(record: Record, folder: Path) -> Election:
    from tally.records.verify import as_collected

    return as_collected(read_election(folder / ELECTION), record)


def _beside(record: Record, folder: Path, known: Collection[str]) -> list[Path]:
    """Return the small workbooks in the folder and among its ballots that no count has read as they are now."""
    files = [file["path"] for file in record["inputs"] if file["role"] == "ballots"]
    homes = {folder, *((folder / file).parent for file in files if ".." not in file)}
    own = {folder / name for name in (ROSTER, *known, *(file["path"] for file in record["inputs"]))}
    read = {file["sha256"] for file in record["inputs"]}
    with suppress(OSError):
        found = {path for home in homes for path in home.glob("[!~.]*") if path.suffix.lower() in SUFFIXES} - own
        if found and record["entry"] == "double":  # what two typists agreed on is the last word on all before it
            agreed = min((folder / file).stat().st_mtime for file in files)
            found = {path for path in found if path.stat().st_mtime > agreed}
        with suppress(Problems):
            lines = journal.read(folder / OUT) if found else ()
            read.update(*(line["inputs"].values() for line in lines if line.get("act") == "loaded"))
        small = (path for path in _latest_first(found) if path.stat().st_size <= MOST_BYTES)
        return [path for path in small if journal.sha256(path) not in read]
    return []


def _counted_with(election: Election, folder: Path, path: Path, counted: list[Record]) -> Record | None:
    """Return the record with another file: alone, in place of one of its size, or beside all if it has only rulings."""
    from tally.records.count_election import count_election

    def beside(kept: list[Record]) -> Record:
        paths = [as_typed(one, folder / one["path"]) for one in kept]
        return count_election(election, [*paths, str(path)], again=True)[1]

    try:
        return beside([])
    except Problems as refused:
        if len(counted) == 1 and all(problem.code != _NO_BALLOTS for problem in refused.problems):
            return None
    read = read_ballot_file(election, SheetPath(path))
    ballots = sum(pile.ballots for pile in read.piles)
    if read.sheets and not ballots:
        return beside(counted)
    for file in counted:
        with suppress(Problems):
            if file.get("ballots") == ballots:
                return beside([one for one in counted if one is not file])
    return None


def _latest_first(paths: Collection[Path]) -> list[Path]:
    files = (path for path in paths if path.is_file())
    return sorted(files, key=lambda path: (-path.stat().st_mtime_ns, path.name != FILE, path))


def _elects_others(record: Record, other: Record, place: str) -> Iterator[Problem]:
    for mine, theirs in zip(record["contests"], other["contests"], strict=False):
        if names := tuple(sorted({*mine["outcome"]["elected"]} ^ {*theirs["outcome"]["elected"]})):
            found = say("这一份没有用到；照它，{office}的当选人不同：{names}", office=mine["office"], names=names)
            yield warning("T873", place, found, _REMEDY)
