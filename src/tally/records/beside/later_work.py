"""What people went on with after a count, where it does not show in the files counted (后来的录入).

A recount that is refused writes nothing, and one in a copy of the folder writes there: the old record stands as if it
were the last word. Their files tell. These are looked for where a record is used, never while the hall waits for one.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any

from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.files.paths import SUFFIXES
from tally.ballots.files.versions import called
from tally.ballots.rulings.rulings_file import FILE as RULINGS
from tally.domain.count import Tallied
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records import journal
from tally.records.beside.no_entry import bears, is_no_entry
from tally.records.beside.only_saved import is_as_compared
from tally.records.beside.unused_ballots import MOST_BESIDE, NO_BALLOTS
from tally.records.lying_about import rooms
from tally.records.resaved.saved_again import changed_since, shown_digest
from tally.records.seal import read_manifest
from tally.records.store import ENTRIES, FILE
from tally.records.vote_chain import OUT, seen_from
from tally.sheets.paths import SheetPath
from tally.sheets.small_files import MOST_BYTES

COPYING = 30  # seconds within which the files of a folder arrive together
_REMEDY = say("核对哪一份是改好的；要计另一份的，重新计票")


def later_work(record: Mapping[str, Any], folder: Path, known: Collection[str]) -> Iterator[Problem]:
    """Warn of copies of the folder that were changed, and of later ballots that no count has read (T873). Of files that
    are `known` something was said already."""
    with suppress(Problems, OSError):  # the record may have travelled alone
        count = _Count(record, folder.resolve())
        for copy in count.copies():
            if files := tuple(seen_from(path, copy) for path in count.changed_in(copy)):
                found = say(
                    "这次选举的另一个目录里，{files} 是后来保存的；要是改过，这里的结果没有那些改动", files=files[:3]
                )
                yield warning("T873", seen_from(copy, folder), found, _REMEDY)
        homes = {(count.folder / file["path"]).resolve().parent for file in count.entries}
        later = (seen_from(path, folder) for path in count.ballots_in({*homes, *rooms(count.folder)}))
        if files := tuple(name for name in later if name not in known and not _merely_saved(name, folder)):
            found = say("后来的录入表 {files} 没有计入：没有重新计票，或重新计票被拒绝了", files=files)
            yield warning("T873", files[0], found, _REMEDY)


def _merely_saved(name: str, folder: Path) -> bool:
    """Whether a file shows what it did when it was sealed along with the record, or compared."""
    with suppress(Problems):
        if json.loads(read_manifest(folder / OUT)).get("shown", {}).get(name) == shown_digest(folder / name):
            return True
    return is_as_compared(folder / name, folder / OUT)


class _Count:
    """A record in its folder, and all that the journal there knows of."""

    def __init__(self, record: Mapping[str, Any], folder: Path) -> None:
        self.record, self.folder = record, folder
        self.inputs = {file["path"]: file for file in record["inputs"] if file["role"] != "previous"}
        self.entries = [file for file in self.inputs.values() if file["role"] in ("ballots", "second")]
        self.written = (folder / OUT / FILE).stat()
        self.lines = journal.read(folder / OUT)
        self.noted = repr((self.lines, self.inputs))

    @cached_property
    def election(self) -> Election:
        return read_election(self.folder / ELECTION)

    def copies(self) -> Iterator[Path]:
        """Yield the folders of the same vote, beside this one or in it, that have its name or its history."""
        for file in sorted({*self.folder.parent.glob(f"*/{ELECTION}"), *self.folder.glob(f"*/{ELECTION}")}):
            other = file.parent
            with suppress(Problems, OSError):
                akin = called(other.name) == called(self.folder.name) or journal.read(other / OUT)[0] == self.lines[0]
                if akin and not other.samefile(self.folder) and _vote(read_election(file)) == _vote(self.election):
                    yield other

    def changed_in(self, copy: Path) -> list[Path]:
        """Return what says something else in a copy, and is later than its like here."""
        typed = [f"{ENTRIES}/{path.name}" for path in copy.glob(f"{ENTRIES}/*.jsonl")]
        pairs = ((self.folder / name, copy / name) for name in {*self.inputs, RULINGS, *typed})
        changed = [theirs for ours, theirs in pairs if _is_later(theirs, ours) and self._is_new(theirs)]
        own = (path for path in self.ballots_in(rooms(copy)) if _is_later(path, self.folder / path.relative_to(copy)))
        return sorted(changed or own)

    def ballots_in(self, homes: Collection[Path]) -> Iterator[Path]:
        """Yield the small files with ballots of this election, sound or not, that came after those counted."""
        own = {(self.folder / name).resolve() for name in self.inputs}
        counted = (self.folder / file["path"] for file in self.entries)
        since = max((path.stat().st_mtime for path in counted if path.is_file()), default=self.written.st_mtime)
        since = min(since + COPYING, self.written.st_mtime)
        files = {path for home in homes for path in home.glob("[!~.]*") if path.suffix.lower() in SUFFIXES} - own
        small = {path: path.stat() for path in files if path.is_file() and path.stat().st_size <= MOST_BYTES}
        brought = self.written.st_ctime + COPYING  # a file from another computer keeps the time of its last saving
        later = [(-at.st_mtime, path) for path, at in small.items() if at.st_mtime > since or at.st_ctime > brought]
        for _, path in sorted(later)[:MOST_BESIDE]:
            if self._holds_ballots(path) and self._is_new(path):
                yield path

    def _holds_ballots(self, path: Path) -> bool:
        read = read_ballot_file(self.election, SheetPath(path), entry=path.suffix.lower() == ".txt")
        codes = {problem.code for problem in read.problems}
        seems = any(pile.ballots for pile in read.piles) or bool(read.input and read.refused and not codes & NO_BALLOTS)
        printed = any(isinstance(pile, Tallied) for pile in read.piles) and bears(path, self.record["check_code"])
        return seems and not printed and not is_no_entry(path, refused=bool(read.refused))

    def _is_new(self, path: Path) -> bool:
        """Whether no command has read or written a file, and it is none of those counted, saved again."""
        alike = (file for name, file in self.inputs.items() if name.endswith(path.suffix))
        return journal.sha256(path) not in self.noted and all(
            changed_since(file, path, self.folder / OUT) != () for file in alike
        )


def _vote(election: Election) -> tuple[object, ...]:
    offices = [contest.office for contest in election.contests]
    return election.title, election.unit, election.date, election.stage, election.mode, election.previous, offices


def _is_later(theirs: Path, ours: Path) -> bool:
    if not (theirs.is_file() and ours.is_file()):
        return theirs.is_file()
    return theirs.stat().st_mtime > ours.stat().st_mtime and journal.sha256(theirs) != journal.sha256(ours)
