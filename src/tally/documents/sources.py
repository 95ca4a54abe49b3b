"""Which record papers are printed from: the count's, or before the count one made from the election folder."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.documents.fonts import coverage_problems
from tally.documents.paper_kinds import BEFORE_THE_COUNT, BEFORE_THE_VOTE
from tally.documents.words import reservation_words
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.placeholders import is_unnamed_sheet, unfilled
from tally.domain.problem import Problem, Problems, error, place, warning
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records.store import FILE, read_record

OUT = "out"
PRINTED = ("place", "superior", "approval", "signed_by")

Source = tuple[dict[str, Any], tuple[str, ...] | None]


def sources(record: Path | None, folder: Path | None, codes: Sequence[str] | None) -> list[Source]:
    """Return the records to print from, each with the papers it is for.

    A record that is named serves for everything. Else ballots, lists and forms come from the election folder as it
    is now, and the rest from `out/result.json`; before there is one, the slips come from the folder too. Raises
    `Problems` of reading either.
    """
    if record is not None:
        return [(read_record(record), None if codes is None else tuple(codes))]
    if folder is None:
        raise ValueError("neither a record nor an election")
    path = folder / OUT / FILE
    from_folder = BEFORE_THE_VOTE if path.exists() else BEFORE_THE_COUNT
    early = tuple(code for code in codes or () if code in from_folder)
    late = None if codes is None else tuple(code for code in codes if code not in from_folder)
    found: list[Source] = []
    if early:
        from tally.records.opening import opening_record  # loads the count's libraries: only where it is needed

        found.append((opening_record(_as_it_is(folder, early)), early))
    if late is None or late:
        found.append((read_record(path), late))
    return found


def _as_it_is(folder: Path, codes: Iterable[str]) -> Election:
    """Return the election as its folder has it now. Who will be present is not known when ballots and lists are
    printed, and none of these papers says it."""
    before = BEFORE_THE_VOTE.issuperset(codes)
    election = read_election(folder / ELECTION, before_the_vote=before, every_fact=before)
    there = election.attendance
    present = there.entitled if there.present is None else there.present
    return replace(election, attendance=replace(there, present=present))


def election_folder(record: Path | None, election: Path | None) -> Path | None:
    """Return the election folder that belongs to a record: the one named, or the one whose `out/` holds it."""
    if election is not None:
        return election
    beside = record.resolve().parent.parent if record is not None else None
    return beside if beside is not None and (beside / ELECTION).is_file() else None


def foreign_record(record: Mapping[str, Any], folder: Path | None) -> list[Problem]:
    """Say when the election file is not the one that was counted; raises `Problems` (T671) for another election."""
    if folder is None or not (folder / ELECTION).is_file():
        return []
    counted = next((file["sha256"] for file in record["inputs"] if file["role"] == "election"), None)
    content = (folder / ELECTION).read_bytes()
    if counted is None or counted == hashlib.sha256(content).hexdigest():
        return []
    if _another_election(record, folder):
        found = say("这份记录是“{title}”的，不是这个目录里的选举", title=record["election"]["title"])
        raise Problems(
            [
                error(
                    "T671",
                    FILE,
                    found,
                    say("计票以后改了 title 的，重新运行 tally count；不是的，核对 RECORD 和 --election"),
                )
            ]
        )
    found = say("计票之后选举文件改动过，文书仍按计票时的记录")
    return [warning("T672", ELECTION, found, say("改动与结果有关的，重新运行 tally count"))]


def _another_election(record: Mapping[str, Any], folder: Path) -> bool:
    try:
        election = read_election(folder / ELECTION)
    except Problems:
        return False
    counted = record["election"]
    return (election.title, election.date.isoformat()) != (counted["title"], counted["date"])


def font_file(given: Path | None, records: Iterable[Mapping[str, Any]], folder: Path | None) -> Path | None:
    """Return the user's own font: the one given, or `[papers] font` of the election folder."""
    if given is not None:
        return given
    named = next((record["papers"]["font"] for record in records if record.get("papers", {}).get("font")), None)
    return folder / named if named and folder else None


def name_problems(record: Mapping[str, Any], font: Path | None, *, fatal: bool) -> list[Problem]:
    """Return a problem for each name of the record that PDF cannot print (T651)."""
    officers = record.get("officers", {})
    names = [record["election"]["title"], officers.get("chief_scrutineer", "")]
    names += [*officers.get("scrutineers", ()), *officers.get("counters", ())]
    for contest in record["contests"]:
        names += [person["name"] for person in (*contest["candidates"], *contest["write_ins"])]
    return coverage_problems(dict.fromkeys(names), FILE, font, fatal=fatal)


def placeholder_problems(record: Mapping[str, Any]) -> list[Problem]:
    """Refuse papers of an election whose names are still those of the form (T694); a rehearsal may have them."""
    if record["election"]["mode"] == "rehearsal":
        return []
    names = {key: record["election"][key] for key in ("title", "unit", "term")}
    names |= {f"{contest['id']}.body": contest.get("body") or "" for contest in record["contests"]}
    printed = record.get("papers", {})
    names |= {f"papers.{key}": printed[key] for key in PRINTED if str(printed.get(key, "")).strip("_＿ ")}
    open_ = unfilled(names)
    open_ |= {f"{one['id']}.office": one["office"] for one in record["contests"] if is_unnamed_sheet(one["office"])}
    remedy = say("改成实际的名称，重新计票，再打印文书")
    return [
        error("T694", place(ELECTION, key), say("“{name}”还没有填好", name=name), remedy) for key, name in open_.items()
    ]


def paper_problems(record: Mapping[str, Any], codes: Iterable[str] | None) -> list[Problem]:
    """Return what is to be said of papers that are printed from the election folder."""
    remarks: Mapping[str, Sequence[Problem]] = record.get("remarks", {})
    return [problem for code in codes or () for problem in remarks.get(code, ())]


def papers_waiting(record: Mapping[str, Any]) -> list[Problem]:
    """Say why notice and report are not among the papers of a count (T871): somebody they would name may not be elected
    in the end."""
    unfit = not reservation_words.confirmed(record)
    in_doubt = any(contest["doubtful"]["could_change_result"] for contest in record["contests"])
    reasons = (
        (
            unfit,
            say("公布单、公告和上报的报告还不能出：当选的人里有的还要核对能不能当选"),
            say("核对后照计票时说的写明，重新计票"),
        ),
        (
            in_doubt,
            say("公告和上报的报告还不能出：有存疑选票没有裁定，可能改变当选结果"),
            say("由监票人裁定（tally doubtful），重新计票"),
        ),
    )
    return [
        warning("T871", "D12、D15", why, remedy)
        for applies, why, remedy in reasons
        if applies and record["entry"] != "none"
    ]
