"""What people have noted since a count without changing a cell (计票以后的记号): a text, a colour, a file moved.

A count would warn of each. So the files that are new are read as a count reads them, and the same is said.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from os import stat_result
from pathlib import Path
from typing import Any

from tally.ballots.ballot_file import read_ballot_file
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records.beside.later_work import COPYING
from tally.records.beside.recorded_count import MOST_FILES
from tally.records.beside.unused_ballots import as_counted, piles_of
from tally.records.journal import sha256
from tally.records.lying_about import TEXTS, put_by_people, rooms, unread_texts
from tally.records.printed.paper_index import known_papers
from tally.records.store import FILE, as_typed, leads_out
from tally.records.vote_chain import OUT, seen_from
from tally.sheets.paths import SheetPath
from tally.sheets.small_files import MOST_BYTES

_PARTIALS = "*partial*.json"
_OF_LOOKS_AND_NAMES = ("T279", "T877", "T882")


def later_signs(record: Mapping[str, Any], folder: Path, known: Collection[str]) -> Iterator[Problem]:
    """Warn of later texts on the count (T889, T857), of rows that were coloured (T279, T882) and of a file that is now
    called discarded (T877) or was taken away (T698). Of files that are `known` something was said already."""
    election = cache(lambda: as_counted(record, folder))
    with suppress(Problems, OSError):  # the record may have travelled alone
        counted = (folder / OUT / FILE).stat()
        texts = put_by_people(folder, [*rooms(folder), folder / OUT], TEXTS)
        earlier = {seen_from(path, folder) for path in texts if _was_there(path.stat(), counted)}
        if len(earlier) < len(texts):
            read = {*known, *earlier, *(file["path"] for file in record["inputs"])}
            told = unread_texts(election(), read, cache(lambda: piles_of(record, election())))
            yield from (one for one in told if not _tells_the_result(one, record, folder))
        said = {(one["code"], one["found"]) for one in record.get("problems", ())}
        files = [file for file in record["inputs"] if file["role"] in ("ballots", "candidates")]
        for file in (file for file in files if file["path"] not in known):
            for path in _now(folder / file["path"], file["sha256"]):
                own = (one for one in _said_of(file, path, election()) if one.code in _OF_LOOKS_AND_NAMES)
                new = [one for one in own if (one.code, str(one.found)) not in said]
                said |= {(one.code, str(one.found)) for one in new}
                yield from new
        yield from (one for one in _taken_away(record, folder) if one.place not in known)


def _taken_away(record: Mapping[str, Any], folder: Path) -> Iterator[Problem]:
    """Warn of ballot files that went while others stayed: so a pile that was there twice is put right. Those of
    counting places may never have been here."""
    files = {file["path"]: file["sha256"] for file in record["inputs"] if file["role"] == "ballots"}
    inside = [name for name in files if not leads_out(name)]  # a stick is taken home
    gone = [name for name in inside if not (folder / name).is_file() and not _now(folder / name, files[name])]
    if 0 < len(gone) < len(inside) and not any((*folder.glob(_PARTIALS), *(folder / OUT).rglob(_PARTIALS))):
        found, remedy = say("计票以后移走或删去了，结果里仍有它的票"), say("不该计的，重新计票；该计的，放回原处")
        yield from (warning("T698", name, found, remedy) for name in gone)


def _said_of(file: Mapping[str, Any], path: Path, election: Election) -> Sequence[Problem]:
    if file["role"] == "candidates":
        return election.remarks
    return read_ballot_file(election, SheetPath.parse(as_typed(file, path))).problems


def _tells_the_result(problem: Problem, record: Mapping[str, Any], folder: Path) -> bool:
    """Whether the text in question is a paper of this count under another name, or its screen."""
    from tally.records.loose_texts import text_of

    path = folder / problem.place.partition(" › ")[0]
    printed = {paper.get("sha256") for paper in known_papers(folder / OUT).values()}
    return record["check_code"] in text_of(path) or sha256(path) in printed


def _was_there(file: stat_result, record: stat_result) -> bool:
    """A file that is brought from another computer keeps the time of its last saving."""
    return file.st_mtime <= record.st_mtime and file.st_ctime <= record.st_ctime + COPYING


def _now(path: Path, digest: str) -> list[Path]:
    """Return a small file if it was saved since; or, where it is gone, the same under another name."""
    if path.is_file():
        return [path] if path.stat().st_size <= MOST_BYTES and sha256(path) != digest else []
    beside = sorted(path.parent.glob(f"[!~.]*{path.suffix}"))[:MOST_FILES]
    return [one for one in beside if one.is_file() and one.stat().st_size <= MOST_BYTES and sha256(one) == digest][:1]
