"""Papers and exports as the journal knows them (印发的文件), wherever `--out` has put them."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from tally.domain.problem import Problems
from tally.records import journal
from tally.records.vote_chain import OUT


class PutOut(NamedTuple):
    """One writing of a file. `folder` is seen from the election's, and "" beside the record. The journal has the
    `sha256` only of papers in other folders, which no index knows."""

    folder: str
    name: str
    check_code: str
    sha256: str


def put_out(lines: Iterable[journal.Line]) -> list[PutOut]:
    """Return what a journal says was printed or exported, the earliest first.

    >>> put_out([{"act": "exported", "details": {"folder": "公开", "files": ["figures.csv"]}}])
    [PutOut(folder='公开', name='figures.csv', check_code='', sha256='')]
    """
    found = []
    for line in (line for line in lines if line.get("act") in ("reported", "exported")):
        with suppress(KeyError, TypeError, AttributeError):  # not as it was written
            made = line["details"]
            folder, code, hashes = str(made.get("folder", "")), str(made.get("check_code", "")), made.get("sha256", {})
            found += [
                PutOut(folder, str(name), code, hashes.get(name, "")) for name in made.get("papers") or made["files"]
            ]
    return found


def journalled(folder: Path) -> dict[Path, str]:
    """Return the files that an election's journal knows of, each with the hash of its last writing if that is known."""
    try:
        return {folder / (one.folder or OUT) / one.name: one.sha256 for one in put_out(journal.read(folder / OUT))}
    except Problems:  # no journal
        return {}
