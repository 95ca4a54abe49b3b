"""Ballots and rulings that came after the count (计票以后的改动): what is made from its record has the old figures."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.unread_files import unread_rulings
from tally.ballots.versions import later_versions
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records.journal import sha256
from tally.records.saved_again import changed_since
from tally.records.store import parse_record
from tally.records.typed_since import typed_since
from tally.records.vote_chain import OUT, seen_from


def ballots_changed(record: Mapping[str, Any], folder: Path | None) -> list[Problem]:
    """Say when ballots or rulings were changed after the count (T698), or lie in files that it did not read."""
    if folder is None or record["entry"] == "none":
        return []
    found, remedy = say("计票以后改动过，文书上仍是改动前的结果"), say("先重新计票：tally count；再打印文书")
    changed = [warning("T698", path, found, remedy) for path in changed_files(record, folder)]
    return changed + corrected_elsewhere(record, folder)


def corrected_elsewhere(record: Mapping[str, Any], folder: Path) -> list[Problem]:
    """Warn of corrections outside the files that were counted: counting those again does not find them."""
    files = [file["path"] for file in record["inputs"]]
    return [
        *typed_since(folder, files),
        *unread_rulings(folder, files),
        *later_versions(folder, files),
        *changed_before(record, folder),
    ]


def changed_files(record: Mapping[str, Any], folder: Path) -> list[str]:
    """Return the files of ballots and rulings that say something else than when they were counted."""
    files = {folder / file["path"]: file for file in record["inputs"] if file["role"] in ("ballots", "rulings")}
    changed = [
        file["path"]
        for path, file in files.items()
        if path.is_file() and sha256(path) != file["sha256"] and changed_since(file, path, folder / OUT) != ()
    ]
    return changed + [path.name for path in folder.glob("rulings.toml") if path not in files]


def changed_before(record: Mapping[str, Any], folder: Path) -> Iterator[Problem]:
    """Warn where a vote that this one is built on, however far back, was corrected and not counted anew (T698)."""
    found = say("此前的这次投票计票以后改动过，没有重新计票；这一次承接的仍是改动前的结果")
    votes, seen = [(record, folder)], set[Path]()
    for vote, home in votes:
        paths = {(home / file["path"]).resolve() for file in vote["inputs"] if file["role"] == "previous"}
        for path in sorted(path for path in paths - seen if path.parent.name == OUT):
            seen.add(path)
            with suppress(Problems):  # it may have been left at home
                earlier, there = parse_record(path)[0], path.parent.parent
                votes.append((earlier, there))
                typed = typed_since(there, [file["path"] for file in earlier["inputs"]])
                for name in changed_files(earlier, there) or [problem.place for problem in typed]:
                    yield warning("T698", seen_from(there / name, folder), found, say("先在那个选举目录重新计票"))
