"""Partial counts that are out of date (旧的分计票结果): the place was counted again, and the first result is merged.

A partial holds no time, so that the same ballots give the same bytes. What tells lies beside it: another result of the
place, or its ballots, changed since.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from os.path import isfile
from pathlib import Path

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, place, warning
from tally.records.lying_about import rooms
from tally.records.places.partial import SUFFIX, Partial, read_partial
from tally.sheets.parquet import sha256_of


def check_code_of(path: Path) -> str:
    """Return the check code that a partial count says it has."""
    return str(json.loads(path.read_bytes())["check_code"])


def outdated(election: Election, paths: Sequence[Path], partials: Sequence[Partial]) -> list[Problem]:
    """Refuse partials of which nobody can tell that they are a place's last: T626 another result of the place lies
    here, T513 a file of ballots was changed after it was counted."""
    others = _others(election, paths)
    problems = []
    for path, partial in zip(paths, partials, strict=True):
        problems += [_another(path, partial, other) for other in others if _is_another(path, partial, other)]
        problems += _changed_since(path, partial, election.folder)
    return problems


def left_out(election: Election, paths: Sequence[Path], partials: Sequence[Partial]) -> Iterator[Problem]:
    """Warn of the results of other places of this election that lie here and are not merged, and of a place's
    ballots that differ here and seem older: a copy keeps the time of the computer that it came from (T873)."""
    for path, partial in zip(paths, partials, strict=True):
        for file in (file for file in partial.inputs if file.role == "ballots"):
            copies = _copies(file.path, path, partial, election.folder)
            if any(sha256_of(copy, file.path) != file.sha256 for copy in copies):
                found = say("与计票点“{place}”计的那一份不同，没有读入", place=partial.place)
                yield warning("T873", file.path, found, say("核对哪一份是改好的；要计另一份的，重新计票"))
    for below in _below(election, paths):  # there the old one may lie, too, which was put away
        for path, partial in zip(paths, partials, strict=True):
            if below.stat().st_mtime >= path.stat().st_mtime and _is_another(path, partial, below):
                yield replace(_another(path, partial, below), severity=Severity.WARNING)
    merged = {file.sha256 for partial in partials for file in partial.inputs}
    for path in _others(election, paths):
        with suppress(Problems):
            other = read_partial(path)
            new = any(file.role == "ballots" and file.sha256 not in merged for file in other.inputs)
            if new and other.identity == partials[0].identity:
                found = say("计票点“{place}”的结果没有合并", place=other.place)
                yield warning("T873", path.name, found, say("漏了的，写在 tally merge 后面，再合并一次"))


def traced_to_places(refusal: Sequence[Problem], beside: Sequence[Problem]) -> list[Problem]:
    """Return a merge's refusal with what is `left_out`. Ballots that lack and a place's result that was not named are
    one cause, and the way out is to name it, before anybody counts the box again. Of two places' files with one
    name (T327) the one here is always unlike the other, and no ruling can say which it means."""
    alike = {one.place.rpartition(" › ")[2] for one in refusal if one.code == "T327"}
    beside = [replace(one, follows=True) if one.place in alike else one for one in beside]
    refusal = [replace(one, follows=True) if alike and one.code == "T393" else one for one in refusal]
    forgotten = [one for one in beside if one.code == "T873" and one.place.endswith(SUFFIX)]
    lacking = [one for one in refusal if one.code == "T507" and forgotten]
    files = tuple(one.place for one in forgotten)
    return [
        *(replace(one, follows=True) if lacking and one in forgotten else one for one in beside),
        *(
            replace(
                one,
                remedy=say("{files} 没有合并，漏了的写在 tally merge 后面；{remedy}", files=files, remedy=one.remedy),
            )
            if one in lacking
            else one
            for one in refusal
        ),
    ]


def was_counted_here(election: Election, partial: Partial) -> bool:
    """Whether a place's result and all files that it names lie in the election's own folder."""
    files = (f"out/{partial.path}", *(file.path for file in partial.inputs), *partial.warned)
    with suppress(OSError):
        return all((election.folder / file).is_file() for file in files)
    return False


def _others(election: Election, paths: Sequence[Path]) -> list[Path]:
    folders = {path.absolute().parent for path in paths} | {election.folder.absolute() / room for room in ("", "out")}
    given = {path.absolute() for path in paths}
    return [path for folder in sorted(folders) for path in sorted(folder.glob("*.json")) if path not in given]


def _below(election: Election, paths: Sequence[Path]) -> list[Path]:
    homes = {election.folder.absolute(), *(path.absolute().parent for path in paths)}
    below = {path for home in homes for room in rooms(home) for path in room.glob("*partial*.json") if path.is_file()}
    return sorted(below - {*_others(election, paths), *(path.absolute() for path in paths)})


def _is_another(path: Path, partial: Partial, other: Path) -> bool:
    try:
        found = read_partial(other)
    except Problems:
        return False
    same_place = (found.place, found.identity) == (partial.place, partial.identity)
    return same_place and check_code_of(other) != check_code_of(path)


def _another(path: Path, partial: Partial, other: Path) -> Problem:
    found = say(
        "这个计票点还有一份不同的结果：{first}（核验码 {code}）和 {other}（{other_code}）",
        first=path.name,
        code=check_code_of(path),
        other=str(other),
        other_code=check_code_of(other),
    )
    return error("T626", partial.place, found, say("问计票点最后一次计票的核验码，合并那一份；旧的移到别处"))


def _copies(name: str, path: Path, partial: Partial, here: Path) -> list[Path]:
    """Return a place's file where it lay when it was counted, above `out` or beside the partial, and `here`. Of one
    outside its folder only the warning (T606) has the way."""
    home = path.absolute().parent.parent
    outside = (home / way for way, code in partial.warned.items() if code == "T606" and Path(way).name == name)
    return [*filter(isfile, dict.fromkeys((home / name, path.absolute().parent / name, here / name, *outside)))]


def _changed_since(path: Path, partial: Partial, here: Path) -> Iterator[Problem]:
    for file in (file for file in partial.inputs if file.role != "rulings"):  # those are compared anyway
        for ballots in _copies(file.path, path, partial, here):
            if ballots.stat().st_mtime <= path.stat().st_mtime:
                continue
            if sha256_of(ballots, file.path) != file.sha256:
                found = say("计票以后改过或重新保存过，{partial} 里还是那以前的", partial=path.name)
                remedy = say("在计票点重新计票（tally count … --partial），合并新的结果；只是保存过的，票数不会变")
                yield error("T513", place(partial.place, file.path), found, remedy)
                break
