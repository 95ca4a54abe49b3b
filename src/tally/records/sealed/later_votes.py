"""A vote and those that follow it, when folders are handed on (前后几次投票): each answers for itself."""

from __future__ import annotations

import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info, warning
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.folder.previous import named_files
from tally.records import journal
from tally.records.atomic import SEAL
from tally.records.corrected.same_result import counted_alike, still_followed
from tally.records.originals import laid_out
from tally.records.seal import folders_below
from tally.records.sealed.printed_values import replaced_codes
from tally.records.store import FILE, read_record
from tally.records.vote_chain import OUT, counted_anew, outdated_problems, seen_from, who_stood


def votes_after(root: Path, code: str) -> list[str]:
    """Return the folders of the votes after the record with this check code, by where they lie or what they say."""
    counted = (record.parent.parent for record in (root / "next").rglob(f"{OUT}/{FILE}"))  # whose settings may be lost
    below = sorted({*folders_below(root), *(folder for folder in counted if OUT not in folder.relative_to(root).parts)})
    codes = {code, *still_followed(root / OUT)} if below else {code}
    first = [root / "next", *(folder for folder in below if not codes.isdisjoint(named_files(folder / ELECTION)))]
    return [folder.relative_to(root).as_posix() for folder in below if any(map(folder.is_relative_to, first))]


def built_on(root: Path, code: str, *, ever: bool = False) -> dict[str, Mapping[str, Any]]:
    """Return by folder the records that do follow one, however far: anything can be put into a folder.

    A recount that changed nothing leaves none behind. With `ever`, also those that followed any record which the
    journal knows to have been replaced since.
    """
    records: dict[str, Mapping[str, Any]] = {}
    for name in votes_after(root, code):
        with suppress(Problems):
            records[name] = read_record(root / name / OUT / FILE)
    before = replaced_codes if ever else still_followed
    earlier = {name: [*before(root / name / OUT)] for name in ("", *records) if records}
    found: dict[str, Mapping[str, Any]] = {}
    for _ in records:
        codes = {code, *(record["check_code"] for record in found.values())}
        codes |= {old for name in ("", *found) for old in earlier[name]}
        found = {name: one for name, one in records.items() if (one.get("previous") or {}).get("check_code") in codes}
    return found


def followed(votes: Mapping[str, Mapping[str, Any]], root: Path) -> dict[str, str]:
    """Return by folder the present check code of the record that each of these votes is built on."""
    codes = {name: one["previous"]["check_code"] for name, one in votes.items() if one.get("previous")}
    now = {old: one["check_code"] for name, one in votes.items() if codes for old in still_followed(root / name / OUT)}
    return {name: now.get(code, code) for name, code in codes.items()}


def rivals(chain: Mapping[str, Mapping[str, Any]], follows: Mapping[str, str], name: str) -> tuple[str, ...]:
    """Return the other folders that hold the same vote as one of a chain, with its record or another one."""

    def stood(folder: str) -> set[tuple[str, ...]]:
        record = chain[folder]
        vote = follows[folder], record["election"]["mode"]
        return {(*vote, *who) for who in who_stood(record)}

    return tuple(other for other in chain if other != name and stood(other) & stood(name))


def not_handed_on(votes: Mapping[str, Mapping[str, Any]], follows: Mapping[str, str], root: Path) -> Iterator[Problem]:
    """Say of each sealed vote that left seats to another one, where no record follows it (T688, a remark)."""
    for name, record in votes.items():
        outcomes = {one["office"]: one["outcome"] for one in record["contests"]}
        left = tuple(office for office, one in outcomes.items() if one["open_seats"] and one["next"])
        if left and record["check_code"] not in follows.values() and (root / name / OUT / SEAL).is_file():
            found = say("{offices}还没有选满，这里没有后来投票的记录：投过的，向组织方要它的目录", offices=left)
            if all(outcomes[office]["status"] == "void" for office in left):
                found = say("{offices}选举无效，这里没有重新投票的记录：投过的，向组织方要它的目录", offices=left)
            yield info("T688", Path(name, "next").as_posix(), found)


@contextmanager
def with_votes_before(
    record: Mapping[str, Any], out: Path, election: Path | None
) -> Iterator[tuple[Path, Path | None, list[Problem]]]:
    """Give a record's out folder and election file where the records of earlier votes are found, and what to say.

    Of a vote that was handed on without them it is a copy, beside the records kept when it was counted (T687); so
    it is where they were counted again since, with the same result (T688, a remark).
    """
    root = out.resolve().parent
    outside = {file["path"] for file in record["inputs"] if file["path"].startswith("../")}
    absent = sorted(path for path in outside if not (root / path).is_file())
    follows = any(file["role"] == "previous" and file["path"] in absent for file in record["inputs"])
    again = counted_again_alike(record, root)
    if (follows or again) and (root / ELECTION).is_file() and (election is None or election.samefile(root / ELECTION)):
        with laid_out(record, out) as copy:
            if copy is not None:
                shutil.rmtree(copy)  # only what lay outside is taken from the originals
                shutil.copytree(root, copy, symlinks=True)
                for path in outside.difference(absent, again):
                    shutil.copy(root / path, copy / path)
                found = say("此前那次投票的文件夹没有一起拷来：用的是计票时留存的原件，那次的选票没有复核")
                remedy = say("要连那次一起复核，向组织方要整个选举目录")
                if _lies_above(record, root):
                    found = say("这个目录挪过位置：它承接的记录就在上一层的选举目录里，没有变化，只是不在所写的地方")
                    remedy = say("把这个目录放回 next/ 下面，再复核")
                said = [warning("T687", path, found, remedy) for path in absent]
                yield (
                    copy / out.resolve().name,
                    copy / ELECTION,
                    said + [_still_stands(root, *one) for one in again.items()],
                )
                return
    yield out, election, []


def _still_stands(root: Path, path: str, digest: str) -> Problem:
    """Say that a vote stands though the one before it was counted anew (T688; a warning if that was corrected)."""
    if digest in (journal.sha256(kept / FILE) for kept in counted_alike((root / path).parent).values()):
        return info("T688", path, say("此前的这次投票后来重新计过，选票、得票和当选人都没有变：承接它的这一次仍然算数"))
    found = say("此前的这次投票后来更正过；当选的、票数相等的人和还要再选的都没有变：承接它的这一次仍然算数")
    return warning("T688", path, found, say("这里的文书引用的是更正以前的得票；改了什么，到那次的目录里看：tally diff"))


def _lies_above(record: Mapping[str, Any], root: Path) -> bool:
    """Whether the record that a vote follows is that of the folder right above its own."""
    above = root.parent / OUT / FILE
    return above.is_file() and any(file["sha256"] == journal.sha256(above) for file in record["inputs"])


def counted_again_alike(record: Mapping[str, Any], root: Path) -> dict[str, str]:
    """Return the records before a vote that were counted anew, with their hashes then, if it still follows each."""
    anew = dict(counted_anew(record, root, set()))
    for path, digest in anew.items():
        if digest not in (journal.sha256(kept / FILE) for kept in still_followed(path.parent).values()):
            return {}
        earlier, there = read_record(path), path.parent.parent
        if outdated_problems(earlier, there) and not counted_again_alike(earlier, there):
            return {}
    return {seen_from(path, root): digest for path, digest in anew.items()}


def read_handed_on(file: Path) -> Election:
    """Read an election that was counted, also one that was handed on without the votes before it."""
    try:
        return read_election(file)
    except Problems:
        if not (path := file.parent / OUT / FILE).is_file():
            raise
    with with_votes_before(read_record(path), path.parent, file) as (_, copy, _):
        return replace(read_election(copy or file), folder=file.parent)
