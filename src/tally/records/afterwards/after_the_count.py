"""Ballots and rulings that came after the count (计票以后的改动): what is made from its record has the old figures."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, warning
from tally.folder.election import FILE as ELECTION
from tally.records.atomic import SEAL
from tally.records.beside.held_before import held_before
from tally.records.beside.later_signs import later_signs
from tally.records.beside.later_work import later_work
from tally.records.beside.notes import notes_beside
from tally.records.beside.other_results import later_results
from tally.records.beside.superseded import superseded
from tally.records.beside.written_tables import corrected_in_tables
from tally.records.journal import sha256, was_asked
from tally.records.late_inputs import UNNAMED, came_or_went
from tally.records.resaved.saved_again import changed_since
from tally.records.store import REPLACED, parse_record
from tally.records.vote_chain import OUT, seen_from

_OF_THE_ENTRY = ("T322", "T684", "T856", "T857", "T872", "T874", "T875", "T876", "T880", "T881", "T883")
_TYPED = ("ballots", "second", "rulings", "candidates", "roster", "rules")


def ballots_changed(record: Mapping[str, Any], folder: Path | None) -> list[Problem]:
    """Say when ballots or rulings were changed after the count (T698), or lie in files that it did not read; and what
    was noted on them since."""
    if folder is None or record["entry"] == "none":
        return []
    found, remedy = say("计票以后改动过，文书上仍是改动前的结果"), say("先照上次的命令重新计票，再打印文书")
    changed = [warning("T698", path, found, remedy) for path in changed_files(record, folder)]
    said = [*changed, *corrected_elsewhere(record, folder), *corrected_in_tables(folder)]
    return with_later_signs(said, record, folder)


def with_later_signs(said: Sequence[Problem], record: Mapping[str, Any], folder: Path) -> list[Problem]:
    """Return what was `said`, and what a count would say now of the files that it does not name."""
    return [*said, *later_signs(record, folder, {one.place.partition(" › ")[0] for one in said})]


def warned_of_ballots(record: Mapping[str, Any], out: Path) -> Message | None:
    """Remind whoever prints, who may not have seen the count, that it warned of the ballots or their entry."""
    warned = any(one["code"] in _OF_THE_ENTRY and one["severity"] == "warning" for one in record.get("problems", ()))
    if record["entry"] == "none" or (out / SEAL).is_file() or not (warned or was_asked(out, record["check_code"])):
        return None
    return say("计票时有过提醒：问计票人核对过没有，再签字。照上次的命令再计一次，就能看到原话")


def replaced_since(path: Path) -> list[Problem]:
    """Warn of a record that a later count has put aside (T691)."""
    found, remedy = say("这是更正以前的记录，后来重新计过票"), say("要现在的结果，用 out/result.json")
    return [warning("T691", str(path), found, remedy)] if path.resolve().parent.parent.name == REPLACED else []


def corrected_elsewhere(record: Mapping[str, Any], folder: Path) -> list[Problem]:
    """Warn of corrections outside the files that were counted, and of the same vote in another folder: counting those
    files again mends neither."""
    said = [*superseded(record, folder), *later_results(record, folder), *changed_before(record, folder)]
    named = {str(name) for problem in said for name in (problem.place, *problem.found.values.values())}
    return [*said, *later_work(record, folder, named), *notes_beside(record, folder), *held_before(record, folder)]


def changed_files(record: Mapping[str, Any], folder: Path, roles: Container[str] = _TYPED) -> list[str]:
    """Return the files of some roles that say something else than when they were counted."""
    files = {folder / file["path"]: file for file in record["inputs"] if file["role"] in roles}
    changed = [
        file["path"]
        for path, file in files.items()
        if path.is_file() and sha256(path) != file["sha256"] and changed_since(file, path, folder / OUT) != ()
    ]
    unnamed = (folder / name for name in UNNAMED if (folder / ELECTION).is_file())
    return changed + [path.name for path in unnamed if came_or_went(path, counted=path in files)]


def changed_before(record: Mapping[str, Any], folder: Path) -> Iterator[Problem]:
    """Warn where a vote that this one is built on, however far back, was corrected and not counted anew (T698)."""
    found = say("此前的这次投票计票以后改动过，没有重新计票；这一次承接的仍是改动前的结果")
    votes, seen, own = [(record, folder)], set[Path](), {file["path"] for file in record["inputs"]}
    for vote, home in votes:
        paths = {(home / file["path"]).resolve() for file in vote["inputs"] if file["role"] == "previous"}
        for path in sorted(path for path in paths - seen if path.parent.name == OUT):
            seen.add(path)
            with suppress(Problems):  # it may have been left at home
                earlier, there = parse_record(path)[0], path.parent.parent
                votes.append((earlier, there))
                for problem in (*superseded(earlier, there), *later_results(earlier, there)):
                    if (where := seen_from(there / problem.place, folder)) not in own:
                        yield replace(problem, place=where)
                for name in changed_files(earlier, there, (*_TYPED, "election")):
                    yield warning("T698", seen_from(there / name, folder), found, say("先在那个选举目录重新计票"))
