"""Votes that are built on each other (承接): when one is counted anew, all after it may name the wrong people."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from contextlib import suppress
from hashlib import sha256
from itertools import starmap
from pathlib import Path
from typing import Any

from tally.domain.election import Election
from tally.domain.kinds import Stage
from tally.domain.message import say
from tally.domain.outcome import Status
from tally.domain.problem import Problem, Problems, error, warning
from tally.records import journal
from tally.records.printed.paper_index import papers_of_a_count
from tally.records.store import FILE, parse_record

OUT = "out"
_REMEDY = say(
    "收回后来各次投票的文书。仍然需要的投票，按先后把 [previous] 的 check_code 改成新的核验码，重新计票；"
    "不再需要的，移走它的目录，重新运行 tally next"
)
_STANDS = say("后来的这次投票承接的是以前的记录；当选的、票数相等的人都没有变，它仍然算数")
_RELINK = say("要再打印或封存它，先把 [previous] 的 check_code 改成新的核验码，重新计票")


def outdated_problems(record: Mapping[str, Any], folder: Path | None) -> list[Problem]:
    """Return T453 where a vote that this one is built on, however far back, was counted anew since."""
    if folder is None:
        return []
    found = say("此前的这次投票后来重新计过：承接它的记录和文书，当选人可能已经不对")
    same = say("此前的这次投票后来重新计过，当选的、票数相等的人都没有变；这一次承接的还是以前的记录")
    relink = say("不必再投票。要打印、封存，把 [previous] 的 check_code 改成新的核验码，重新计票（封存了的先启封）")
    return [
        error("T453", seen_from(path, folder), *((same, relink) if _elects_alike(path, had) else (found, _REMEDY)))
        for path, had in dict(counted_anew(record, folder, set())).items()
    ]


def _elects_alike(path: Path, had: str) -> bool:
    """Whether a record hands on what the one did that it replaced, which is known by the hash it `had`."""
    with suppress(Problems, OSError, LookupError, TypeError):
        for kept in (kept for kept in path.parent.glob(f"*/*/{FILE}") if journal.sha256(kept) == had):
            return handed_on(parse_record(kept)[0]) == handed_on(parse_record(path)[0])
    return False


def preliminary(record: Mapping[str, Any]) -> bool:
    """Whether the vote chose formal candidates and nobody is elected by it: a 预选, or what follows one."""
    return record["election"]["stage"] == Stage.PRELIMINARY or bool((record.get("previous") or {}).get("preliminary"))


def who_stood(record: Mapping[str, Any]) -> set[tuple[str, str]]:
    """Return each candidate with the id of the contest: two votes after one record that share any are the same vote."""
    return {(part["id"], who["name"]) for part in record["contests"] for who in part["candidates"]}


def handed_on(record: Mapping[str, Any]) -> list[object]:
    """Return all of a record that later votes go by: who is elected or tied, for how many seats, by which rules.

    Who stands in a further vote, or after a preliminary one, follows from the votes of the others themselves.
    """
    election = record["election"]
    facts: list[object] = [election[key] for key in ("rules", "mode", "stage")]
    for contest in record["contests"]:
        outcome = contest["outcome"]
        facts += (contest["id"], contest["office"], contest["seats"], outcome["status"], outcome["open_seats"])
        facts += ({*outcome.get("elected_in_all", outcome["elected"])}, {*outcome["tied"]})
        if preliminary(record) or outcome["status"] not in (Status.COMPLETE, Status.REVOTE):
            people = (
                one
                for one in (*contest["candidates"], *contest["write_ins"])
                if preliminary(record) or not one["elected"]
            )
            facts.append({one["name"]: (one["approve"], one.get("eligible")) for one in people})
    return facts


def votes_left_behind(election: Election) -> list[Problem]:
    """Name every later vote that is still built on a replaced record, with the papers that lie there (T691).

    Where the new record hands on the same, nobody is told to take papers back.
    """
    beside = election.previous.beside if election.previous else ()
    folders = [election.folder, *((election.folder / path).parent.parent for path in beside)]
    seen: set[Path] = set()
    problems = []
    for folder in (later for first in folders for later in with_later(first.resolve(), seen)):
        with suppress(Problems):  # not counted yet
            if anew := dict(counted_anew(parse_record(folder / OUT / FILE)[0], folder, set())):
                files = (FILE, *dict.fromkeys(Path(name).stem for name in papers_of_a_count(folder / OUT)))
                found = say("后来的这次投票承接的是更正以前的记录，不要再用：{files}", files=files)
                said = (_STANDS, _RELINK) if all(starmap(_elects_alike, anew.items())) else (found, _REMEDY)
                problems.append(warning("T691", seen_from(folder / OUT, election.folder), *said))
    return problems


def counted_anew(record: Mapping[str, Any], folder: Path, seen: set[Path]) -> Iterator[tuple[Path, str]]:
    """Yield the records that one is built on and that are others now, each with the hash that it had."""
    for file in (file for file in record["inputs"] if file["role"] == "previous"):
        path = (folder / file["path"]).resolve()
        with suppress(Problems):  # it may have been left at home
            earlier, content = parse_record(path)
            if file["sha256"] not in (sha256(content).hexdigest(), journal.sha256(path)):
                yield path, file["sha256"]
            elif path not in seen:
                seen.add(path)
                yield from counted_anew(earlier, path.parent.parent, seen)


def with_later(folder: Path, seen: set[Path]) -> Iterator[Path]:
    """Yield a vote's folder and those prepared from it: below it, or elsewhere as its journal tells."""
    if folder in seen:
        return
    seen.add(folder)
    yield folder
    later = [path.parents[1] for below in ("*", "*/*") for path in sorted(folder.glob(f"{below}/{OUT}/{FILE}"))]
    with suppress(Problems):
        prepared = [line["details"] for line in journal.read(folder / OUT) if line.get("act") == "prepared"]
        later += [folder / one["folder"] / name for one in prepared if "folder" in one for name in one["folders"]]
    for one in later:
        yield from with_later(one.resolve(), seen)


def seen_from(path: Path, folder: Path) -> str:
    """Return the way from a folder to a file, however far."""
    try:
        return Path(os.path.relpath(path.resolve(), folder.resolve())).as_posix()
    except ValueError:  # another drive
        return path.resolve().as_posix()
