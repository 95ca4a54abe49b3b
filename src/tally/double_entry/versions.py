"""Versions of entries (录入表的各个版本), known by their hashes and told apart by the ballots that they hold."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import cache
from pathlib import Path

from tally.domain.election import Election, InputFile
from tally.domain.problem import Problems
from tally.double_entry.agreed import fingerprint_of
from tally.double_entry.entry import Entry
from tally.double_entry.respelt import read_as_spelt_then


class Versions:
    """Files by their SHA-256, wherever each lies. One is read when it is first asked for."""

    def __init__(self, election: Election, paths: Mapping[str, Path]) -> None:
        self.election, self.paths = election, paths
        self.entry, self.ballots = cache(self._entry), cache(self._ballots)

    def _entry(self, digest: str, part: str | None = None) -> Entry | None:
        """Return a file, or a `part` of it, as an entry; None if it is none, or is not there."""
        with suppress(Problems):
            if path := self.paths.get(digest):
                there = replace(self.election, folder=path.parent)
                return read_as_spelt_then(there, [f"{path}#{part}" if part else str(path)])
        return None

    def _ballots(self, digest: str, part: str | None = None) -> Hashable:
        """Return what is equal for two files if they hold the same ballots, in whatever order and dress."""
        if (entry := self.entry(digest, part)) is None:
            return digest
        return (*sorted(fingerprint_of(pile, one) for one in self.election.contests for pile in entry.piles(one)),)


def as_compared(election: Election, entry: Entry, kept: Mapping[str, Path], hashes: Collection[str]) -> Entry:
    """Return an entry under the `hashes` that its files had when they were `kept`, if they were merely saved since."""
    versions = Versions(election, {**kept, **{file.sha256: election.folder / file.path for file in entry.files}})

    def then(file: InputFile) -> str:
        earlier = (one for one, path in kept.items() if one in hashes and path.name == Path(file.path).name)
        same = (
            one for one in earlier if versions.ballots(one, file.sheet) == versions.ballots(file.sha256, file.sheet)
        )
        return file.sha256 if file.sha256 in hashes else next(same, file.sha256)

    return replace(entry, files=tuple(replace(file, sha256=then(file)) for file in entry.files))
