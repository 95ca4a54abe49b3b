"""The election folder (选举目录): election.toml with everything it names, read and checked whole."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path

from tally.domain.election import Contest, Election
from tally.domain.kinds import Stage
from tally.domain.message import say
from tally.domain.previous import Previous
from tally.domain.problem import Problem, Problems, Severity, place, refuse, warning
from tally.domain.regex import regex
from tally.folder.congress_before import congress_before, is_of_posts
from tally.folder.contests import read_contests
from tally.folder.election_settings import (
    ElectionFile,
    check_last_election,
    read_attendance,
    read_method,
    read_waivers,
    take_profile,
)
from tally.folder.previous import read_pool, read_previous
from tally.folder.roster import ROSTER, RosterFile, read_roster_file, roster_problems
from tally.folder.settings_file import SettingsFile
from tally.folder.team import TEAM_SHEET
from tally.folder.votes_beside import with_votes_beside
from tally.names.namesakes import namesakes
from tally.names.normalise import name_key
from tally.names.strokes import USER_FILE, StrokeTable
from tally.rules.book import RuleBook
from tally.rules.plenary import members_before, members_unknown, plenary_problems
from tally.rules.rulebook import extended, load_rule_book, read_rule_book, rule_book_ids
from tally.rules.succession import succession_problems
from tally.settings.keys import build

FILE = "election.toml"
_OF_A_CELL = ("T273", "T274", "T275")
_FOR_PAPERS = regex(r"(officers|unit_facts)\.(?!reference_date)")  # on that day the roster is measured


def read_election(path: Path, *, before_the_vote: bool = False, every_fact: bool = False) -> Election:
    """Read an election file, its candidate workbooks and its roster; `path` is the file. `before_the_vote` nobody knows
    yet how many will be present. What no ballot depends on may be unreadable, unless `every_fact` is wanted.

    Raises `Problems` with everything that is wrong in any of them: T10x the file's form, T11x what its values say
    together, T25x–T27x candidates and roster, T40x rules. Where it names no rule book that can be read, the rest is
    looked at all the same.
    """
    file = SettingsFile(path, ElectionFile, "election")
    data = file.values
    book = _rule_book(file)
    if before_the_vote and "attendance" in data:
        data["attendance"].written.add("present")  # nobody has been counted yet, so nobody is missed
    attendance = read_attendance(file, book)
    method = read_method(file, book, attendance)
    strokes = _stroke_table(file)
    contests = read_contests(file, book, method, strokes)
    _one_electorate(contests, file)
    check_last_election(file)
    read_waivers(file)
    take_profile(file)
    lists = _lists(file, book, contests)
    previous = _previous(file, book, contests)
    if previous:
        contests = tuple(replace(one, candidates=(*map(previous.as_named_then, one.candidates),)) for one in contests)
    congress = _congress(file, previous, contests)
    contests = tuple(_with_members(contest, file, congress) for contest in contests)
    file.problems += plenary_problems(congress, contests, attendance.entitled if attendance else None)
    people = lists.roster.people if lists.roster else None
    if attendance is not None:
        file.problems += roster_problems(lists.roster, attendance)
    remarks = refuse(file.problems if every_fact else map(_as_far_as_ballots_go, file.problems))
    if book is None or attendance is None or method is None:
        raise Problems(file.problems)
    return build(
        Election,
        data,
        folder=path.parent,
        rules=book.id,
        attendance=attendance,
        method=method,
        contests=tuple(
            replace(_with_namesakes(contest, people or (), previous), electors=attendance.entitled or 0)
            for contest in contests
        ),
        rule_file=data["rules"] if _is_a_file(data["rules"]) else "",
        roster=people,
        inputs=tuple(dict.fromkeys(file.inputs)),
        lists=frozenset(file.read_from),
        remarks=remarks,
        previous=previous,
        people=lists.roster.lines if lists.roster else None,
        team=lists.team,
        deputies=lists.deputies,
    )


def _as_far_as_ballots_go(problem: Problem) -> Problem:
    """Make a warning of a value that cannot be read and that no ballot depends on: it is taken for not written."""
    a_setting = problem.code in ("T105", "T106", "T107") and _FOR_PAPERS.match(problem.place.partition(" › ")[2])
    of_the_team = problem.place.startswith(f"{place(ROSTER, TEAM_SHEET)} › ") and problem.code in _OF_A_CELL
    if problem.severity is not Severity.ERROR or not (a_setting or of_the_team):
        return problem
    found = say("{found}；计票用不到它，当作没有写", found=problem.found)
    return replace(problem, severity=Severity.WARNING, found=found)


def _lists(file: SettingsFile, book: RuleBook | None, contests: tuple[Contest, ...]) -> RosterFile:
    """Read the roster; ages and times served are measured on the reference day."""
    day = file.values.get("unit_facts", {}).get("reference_date", file.values.get("date"))
    if book is None or day is None:
        return RosterFile()
    return read_roster_file(
        file.folder, book, [contest.kind for contest in contests], day, file.inputs, file, file.values.get("date")
    )


def _one_electorate(contests: tuple[Contest, ...], file: SettingsFile) -> None:
    """Refuse offices that different people elect: they share neither attendance nor quorum (s28)."""
    if len({contest.kind.electorate for contest in contests}) > 1:
        offices = tuple(contest.office for contest in contests)
        found = say("{offices}由不同的人选举，不能写在一个选举文件里", offices=offices)
        remedy = say("各建一个选举目录；书记、副书记由委员会第一次全体会议选举，不和委员同票")
        file.add("T416", "contest", found, remedy, "s28")


def _is_a_file(rules: str) -> bool:
    return rules.endswith(".toml")


def _rule_book(file: SettingsFile) -> RuleBook | None:
    """Load the rule book: one of those shipped, or the folder's own (T118: not valid on the day of the election)."""
    rules = file.values.get("rules")
    if rules is None:
        return None
    if not _is_a_file(rules):
        try:
            book = load_rule_book(file.as_known("rules", rules, rule_book_ids()))
        except Problems as problems:
            file.problems += [replace(problem, place=place(file.file, "rules")) for problem in problems.problems]
            return None
    else:
        try:
            book = read_rule_book(file.folder / rules)
        except Problems as problems:
            file.problems += problems.problems
            return extended(file.folder / rules)
        file.take(rules, "rules")
        file.problems += book.remarks
        file.problems.append(_local(book, file.inputs[-1].path))
    _in_force(file, book)
    return book


def _local(book: RuleBook, shown: str) -> Problem:
    return warning(
        "T425",
        shown,
        say("按本地规则《{title}》：在 {parent} 上从严", title=book.title, parent=book.extends),
        say("从严的各项：{paths}", paths=book.tightened) if book.tightened else say("没有从严的项目"),
    )


def _in_force(file: SettingsFile, book: RuleBook) -> None:
    day = file.values.get("date")
    if day is None:
        return
    title = book.title
    if day < book.issued:
        found = say("选举日期{date}早于《{title}》的施行（{issued}）", date=day, title=title, issued=book.issued)
        file.add("T118", "date", found, say("核对日期，或改用当时的规则"))
    elif book.until is not None and day >= book.until:
        found = say("《{title}》自{until}起已被新规则代替，选举日期是{date}", title=title, until=book.until, date=day)
        file.warn("T119", "rules", found, say("核对日期，或改用现行规则"))


def _stroke_table(file: SettingsFile) -> StrokeTable:
    named = file.values.get("names", {}).get("strokes", "")
    try:
        table = StrokeTable.of(file.folder, named)
    except Problems as problems:
        file.problems += problems.problems
        return StrokeTable.load()
    if table.added:
        file.take(named or USER_FILE, "strokes")
    return table


def _previous(file: SettingsFile, book: RuleBook | None, contests: tuple[Contest, ...]) -> Previous | None:
    """Read the record that this vote follows."""
    data, stage = file.values, file.values.get("stage", Stage.FORMAL)
    if file.values.lacks("previous") and stage not in (Stage.FORMAL, Stage.PRELIMINARY):
        found = say("没有写明承接哪一次选举的记录")
        file.warn("T116", "previous", found, say("由人工核对应选名额和候选人是否与上一次的结果相符"))
    if "previous" not in data or not data["previous"].whole:
        return None
    named, where = data["previous"], place(file.file, "previous")
    try:
        previous, source = read_previous(file.folder / named["record"], file.folder, where, named["check_code"])
        previous, others, remarks = with_votes_beside(previous, stage, named.get("beside", ()), file.folder, where)
    except Problems as problems:
        file.problems += problems.problems
        return None
    file.inputs += [source, *others]
    file.problems += remarks
    if book is not None:
        mode, unit = data.get("mode", "official"), data.get("unit", "")
        file.problems += succession_problems(book, previous, stage, mode, unit, contests)
    return previous


def _congress(file: SettingsFile, previous: Previous | None, contests: tuple[Contest, ...]) -> Previous | None:
    """Return the vote that knows a plenary's members: the one before, or for its later votes the one before that.

    T463 where a plenary's first vote had such a record, and a later one finds neither there nor in a pool who they are.
    """
    if previous is None or not is_of_posts(previous):
        return previous
    without = [contest for contest in contests if contest.pool is None]
    named, where = file.folder / file.values["previous"]["record"], place(file.file, "previous")
    try:
        congress, sources = congress_before(previous, named, file.folder, where)
    except Problems:  # left at home: a pool will do
        congress, sources = previous, []
    file.inputs += sources if without else ()
    unknown = [members_unknown(one) for one in without if congress and members_before(congress, one) is None]
    file.problems += unknown
    return None if unknown else congress or previous


def _with_members(contest: Contest, file: SettingsFile, previous: Previous | None) -> Contest:
    """Return a contest with those elected to the body whose plenary votes: by its pool, or else by the vote before."""
    if contest.pool is None:
        return replace(contest, members=members_before(previous, contest)) if previous else contest
    try:
        members, source = read_pool(contest, file.folder, place(file.file, contest.id, "pool"))
    except Problems as problems:
        file.problems += problems.problems
        return contest
    file.inputs.append(source)
    return replace(contest, members=members)


def _with_namesakes(contest: Contest, roster: Iterable[str], previous: Previous | None) -> Contest:
    known = (*roster, *(contest.members or ()))
    return replace(contest, namesakes=namesakes(contest.candidates, known, _written_in(contest, previous)))


def _written_in(contest: Contest, previous: Previous | None) -> list[str]:
    """Return those under `eligible` who are not there because they withdrew, and the namesakes elected before."""
    gone = {*map(name_key, contest.withdrawn or ())}
    earlier = previous.contests.get(contest.id) if previous else None
    elected = [key for key in earlier.members if key != name_key(key)] if earlier else []
    return [*(name for name in contest.eligible if name_key(name) not in gone), *elected]
