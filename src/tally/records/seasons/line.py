"""One election of a season, counted whatever becomes of it: its line in the table (一行)."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from platform import node
from typing import Any

from tally.ballots.notes.beside_lists import beside_candidates
from tally.ballots.notes.unused import Unused
from tally.counting.canvass import FOR_PEOPLE
from tally.domain.election import Election
from tally.domain.failure import failure_problem
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, error
from tally.folder.election import FILE, read_election
from tally.records.afterwards.second_thoughts import not_counted, second_thoughts
from tally.records.beside.other_files import not_made_use_of, other_files
from tally.records.count_election import count_election
from tally.records.places.partial import remark_of
from tally.records.publish import publish
from tally.records.questions.look_first import look_first
from tally.records.seasons.as_before import as_before, ballots_before
from tally.records.seasons.folders import ballots_in
from tally.records.seasons.make_up import NOBODY, MakeUp, make_up
from tally.records.seasons.sent_again import which_vote
from tally.records.seasons.standing import sealed_record, unchanged_record
from tally.records.vote_chain import OUT
from tally.settings.toml_file import misnamed

WORST = ("refused", "void", "further_vote", "revote", "complete")
ON_A_SHARED_VOLUME = say("选举目录放在各台机器同一路径的共享卷上；或不用集群，改用 --workers")


@frozen
class Line:
    """One election folder's line in the table. `status` is that of its least decided contest, or refused.

    A `preliminary` vote and a `rehearsal` fill no seat: their seats and elected are nought. The seats of a later vote
    are those that its first vote left open, and are counted there. An `unchanged` folder (`--resume`) and a `sealed`
    one are not counted: their figures are those of the record that stands there.
    """

    folder: str
    unit: str
    status: str
    seats: int = 0
    elected: int = 0
    make_up: MakeUp = NOBODY
    check_code: str = ""
    problems: tuple[Problem, ...] = ()
    needs_people: bool = False
    unchanged: bool = False
    sealed: bool = False
    ballots: int = 0
    preliminary: bool = False
    rehearsal: bool = False
    doubtful: bool = False  # rulings may yet elect others
    vote: tuple[str, ...] = ()  # what tells it from every other vote
    figure_codes: tuple[str, ...] = ()
    unused: tuple[Unused, ...] = ()
    to_look_at: tuple[Message, ...] = ()  # ballots of a single entry that decide a seat, if they were mistyped

    @property
    def refused(self) -> bool:
        """Whether the folder could not be counted."""
        return self.status == "refused"


def count_folder(root: Path, folder: Path, second: str | None, resume: bool, told: Sequence[str]) -> Line:
    """Count one folder, whatever becomes of it. Of some files in it people are `told` for the whole season."""
    name = folder.relative_to(root).as_posix()
    unit, taken_over = "", list[Problem]()
    try:
        if not folder.exists():
            raise Problems([error("T919", node(), say("那里看不到这个选举目录"), ON_A_SHARED_VOLUME)])
        if os.access(folder, os.R_OK | os.X_OK) and (renamed := misnamed(folder / FILE)):
            raise Problems([renamed])
        election = read_election(folder / FILE)
        unit = election.unit or election.title
        sealed = sealed_record(election, second)
        if sealed is not None:
            return replace(_as_it_stands(name, election, *sealed), sealed=True)
        record = unchanged_record(election, second) if resume else None
        if record is not None:
            beside = not_counted(election, record, told)
            others = other_files(election, record, {*told, *(one.place for one in beside)})
            return replace(_as_it_stands(name, election, record, beside), unchanged=True, unused=(*others,))
        paths = [str(path) for path in ballots_in(folder)] or ballots_before(folder)
        election, compared, taken_over = as_before(election)
        canvass, record = count_election(election, paths, (_second(folder, second) or compared) if paths else [])
        thoughts = second_thoughts(canvass, record, told=told)
        _, remarks = publish(record, folder / OUT, election, paths, typed=canvass.typed, asked=bool(thoughts))
        said = (*canvass.remarks, *remarks, *thoughts, *taken_over)
        line = _line(name, election, record, said, needs_people=canvass.needs_people)
        odd = tuple(look_first(canvass, thoughts)) if record["entry"] == "single" else ()
        return replace(
            line,
            unused=(*not_made_use_of(canvass, thoughts, record), *beside_candidates(canvass.election)),
            to_look_at=odd,
        )
    except Problems as refused:
        return Line(name, unit, "refused", problems=(*map(_for_a_season, refused.problems), *taken_over))
    except Exception as failure:
        return Line(name, unit, "refused", problems=(failure_problem(failure, name),))


def _for_a_season(problem: Problem) -> Problem:
    """Say what to put into the folder, where a single count would be told on its command line."""
    if problem.code == "T356":
        return replace(problem, remedy=say("把录入表放进这个选举目录：叫 ballots.xlsx，或都放在 ballots 文件夹里"))
    if problem.code != "T507":
        return problem
    in_the_file = say("和 --all 一起计的，写在这个目录的 election.toml 里：[[contest]] 下面写 collected = 张数")
    return replace(problem, remedy=say("{one}；{rest}", one=problem.remedy, rest=in_the_file))


def _second(folder: Path, second: str | None) -> list[str]:
    """Return the second entry of a folder, none where none is asked for; raises `Problems` (T350) without one."""
    found = [str(path) for path in ballots_in(folder, second)] if second is not None else []
    if second is not None and not found:
        remedy = say("放进文件或文件夹 {name}；只录了一份的，另外计票，不写 --second", name=second)
        raise Problems([error("T350", folder.name, say("没有第二份录入“{name}”", name=second), remedy)])
    return found


def _as_it_stands(name: str, election: Election, record: Mapping[str, Any], said: Sequence[Problem] = ()) -> Line:
    remarks = [*said, *map(remark_of, record["problems"])]
    return _line(name, election, record, remarks, needs_people=_needs_people(record))


def _needs_people(record: Mapping[str, Any]) -> bool:
    undecided = any(
        contest["outcome"]["status"] != "complete" or contest["doubtful"]["could_change_result"]
        for contest in record["contests"]
    )
    return undecided or any(problem["code"] in FOR_PEOPLE for problem in record["problems"])


def _line(
    name: str,
    election: Election,
    record: Mapping[str, Any],
    problems: Sequence[Problem],
    *,
    needs_people: bool,
) -> Line:
    contests = record["contests"]
    rehearsal = record["election"]["mode"] == "rehearsal"
    electing = [] if election.preliminary or rehearsal else contests
    return Line(
        name,
        election.unit or election.title,
        min((contest["outcome"]["status"] for contest in contests), key=WORST.index),
        0 if _is_later(election) else sum(contest["seats"] for contest in electing),
        sum(len(contest["outcome"]["elected"]) for contest in electing),
        sum((make_up(election, contest) for contest in electing), NOBODY),
        record["check_code"],
        tuple(problem for problem in problems if problem.severity is not Severity.INFO),
        needs_people,
        ballots=sum(file.get("ballots", 0) for file in record["inputs"]),
        preliminary=election.preliminary,
        rehearsal=rehearsal,
        doubtful=any(contest["doubtful"]["could_change_result"] for contest in contests),
        vote=() if rehearsal else which_vote(election),
        figure_codes=tuple(contest["figure_code"] for contest in electing if contest.get("figure_code")),
    )


def _is_later(election: Election) -> bool:
    return election.previous is not None and not election.previous.preliminary
