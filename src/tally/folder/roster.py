"""The roster (选举人名册): who may vote and be elected (E1–E3, E7), read from roster.xlsx.

roster.xlsx whole: the roster on its first sheet, the proposed team on 班子, the people's deputies on 人大代表.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path

from tally.domain.election import Attendance, InputFile, Standing
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.people import YEAR, Candidate, Person, TeamMember
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, place, warning
from tally.domain.regex import regex
from tally.folder.candidate_notes import unread_notes
from tally.folder.columns import Cells, Column, Row, month_of
from tally.folder.footnotes import footnotes
from tally.folder.leaving_words import denies, puts_in_doubt, speaks_against
from tally.folder.mentions import left_out, mentions
from tally.folder.people import read_people
from tally.folder.team import DEPUTIES_SHEET, TEAM_SHEET, read_names, read_team
from tally.names.brackets import describes
from tally.names.namesakes import with_namesakes
from tally.names.normalise import Name, normalise
from tally.rules.book import RuleBook
from tally.rules.electors import Electors, electors
from tally.settings.reader import Reader
from tally.sheets.looks.colours import UNDRESSED, is_greyed, is_red
from tally.sheets.table import Table
from tally.sheets.workbook import Workbook, open_workbook

COLUMNS: Sequence[Column] = (
    Column("name", ("姓名", "name"), required=True),
    Column("status", ("身份", "status"), spans=True),
    Column("measure", ("处分或措施", "处分", "措施", "measure"), spans=True),
    Column("delegation", ("代表团", "delegation"), spans=True),
    Column("gender", ("性别", "gender", "sex")),
    Column("ethnic_group", ("民族", "ethnic group")),
    Column("born", ("出生年月", "出生日期", "born")),
    Column("distinction", ("区分", "distinction")),
    Column("excluded", ("应到扣除", "excluded"), spans=True),
    Column("leave", ("扣除批准", "leave"), spans=True),
    Column("proxy", ("受委托人", "委托", "proxy")),
    Column("party_age", ("党龄", "入党时间", "入党年月", "party age")),
    Column("post", ("职务", "现任职务", "单位及职务", "post")),
    Column("in_post", ("任现职年限", "任现职时间", "years in post")),
    Column("in_towns", ("乡镇工作年限", "在本乡镇年限", "years in towns")),
)
PARTY_STATUSES = ("正式党员", "预备党员")
_OTHERWISE_CALLED = {  # only a full member can be a delegate; 中共党员 may be either, and is asked about
    **dict.fromkeys(("正式", "正式代表", "中共正式党员"), PARTY_STATUSES[0]),
    **dict.fromkeys(("预备", "中共预备党员"), PARTY_STATUSES[1]),
}
MEASURES = frozenset({"留党察看", "留置", "逮捕", "警告", "严重警告", "撤销党内职务"})
_FOR_A_TIME = regex(r"(留党察看)\s*[(（]?[一二两12]年[)）]?(处分)?")  # as the decision words it
_NAMED = 5  # people in one message
_NO_MEASURE = frozenset({"无", "没有", "否", "无处分", "/", "-", "—", "——", "none"})


@frozen
class Roster:
    """Everyone on the roster by name key, persons of one name also by what tells them apart, and line by line; who of
    them votes, and everything to be said about it."""

    people: Mapping[str, tuple[Standing, ...]]
    lines: tuple[Person, ...]
    electors: Electors
    problems: tuple[Problem, ...]
    unread: tuple[str, ...] = ()  # further sheets of its workbook


def read_roster(
    table: Table,
    book: RuleBook,
    reference: date,
    kinds: Sequence[str] = (),
    others: Sequence[Table] = (),
    day: date | None = None,
) -> Roster:
    """Read the roster by a rule book; `kinds` are the kinds of election, some of which only deputies vote in.

    Ages and times served are measured on the day `reference`. `others` are the further sheets of its workbook,
    `day` is that of the vote where it is another.
    Problems: those of `read_people` and `footnotes`,
    T270 an unknown status, T271 an unknown measure, T273 a date that cannot be, T274 a length of service,
    T348 (a warning) hidden rows, T317 a hidden roster beside a sheet that is seen.
    """
    sheet = read_people(table, COLUMNS)
    problems = list(sheet.problems)
    if any(other.visible for other in others):  # then people take that one for the roster
        problems = [replace(one, severity=Severity.ERROR) if one.code == "T317" else one for one in problems]
    if hidden := [row for row in sheet.rows if row.number in table.hidden_rows]:
        found = say("有{count}行被隐藏，其中的人仍算在名册里", count=len(hidden))
        problems.append(
            warning("T348", table.place(hidden[0].number), found, say("不在名册里的，删去那一行；只是筛选的，不用改"))
        )
    standings: dict[str, tuple[Standing, ...]] = {}
    labels: dict[str, list[str]] = {}
    lines: list[Person] = []
    pointed, lost = footnotes(table, sheet.rows, others)
    problems += lost
    elsewhere, lacking = mentions(table, sheet.rows, others, day or reference), dict(left_out(sheet.rows, others))
    greyed = _put_out(table, sheet.rows)
    for row, own, around, against in zip(sheet.rows, unread_notes(table, sheet.rows), pointed, elsewhere, strict=True):
        name, notes = normalise(row["name"]), (*around, *own)
        if row["measure"] in _NO_MEASURE:
            row = replace(row, values=row.values | {"measure": ""})
        if timed := _FOR_A_TIME.fullmatch(row["measure"]):
            row = replace(row, values=row.values | {"measure": timed[1]})
        if book.party and row["status"] in _OTHERWISE_CALLED:
            row = replace(row, values=row.values | {"status": _OTHERWISE_CALLED[row["status"]]})
        problems += _unknown_words(table, row, book)
        notes += (name.note,) if speaks_against(name.note) or not describes(name.note) else ()
        notes = (*sorted(filter(puts_in_doubt, notes), key=denies, reverse=True),)
        notes = (*notes, *against) if any(map(denies, notes)) else (*against, *notes)  # the first is shown
        cells = Cells(table, row, reference, problems)
        person = _person(row, name, cells, notes, lacking.get(row.number, ""), put_out=row.number in greyed)
        problems += _impossible(table, row, person, reference)
        note = Candidate(person.name, person.key, person.gender, person.ethnic_group).note
        status = person.status or book.statuses[0]
        reason = book.bars(status, person.measure)
        facts = person.gender, person.ethnic_group, person.born, status, person.delegation
        standing = Standing(person.name, reason, note, *facts)
        standings[person.key] = (*standings.get(person.key, ()), standing)
        labels.setdefault(person.key, []).append(row["distinction"] or name.note)
        lines.append(person)
    problems += _on_probation_by_date(table, sheet.rows, day or reference)
    people, unread = with_namesakes(standings, labels), tuple(other.sheet for other in others)
    return Roster(people, tuple(lines), electors(book, lines, kinds), tuple(problems), unread)


def _put_out(table: Table, rows: Sequence[Row]) -> set[int]:
    """Return the rows whose names are grey or red, unless so many are that these are stripes or delegations."""
    dresses = {row.number: table.colours.get((row.number, row.columns["name"]), UNDRESSED) for row in rows}
    found = {number for number, dress in dresses.items() if is_greyed(dress) or is_red(dress)}
    return found if 4 * len(found) <= len(rows) else set()


def _person(row: Row, name: Name, cells: Cells, notes: tuple[str, ...], lacking_in: str, *, put_out: bool) -> Person:
    texts = ("status", "measure", "delegation", "gender", "ethnic_group", "born", "excluded", "leave", "proxy", "post")
    return Person(
        name=name.written,
        key=name.key,
        **{column: row[column] for column in texts},
        birth=cells.month("born", only_printed=True),
        party_age=cells.served("party_age", later=True),
        in_post=cells.served("in_post"),
        in_towns=cells.served("in_towns"),
        notes=notes,
        lacking_in=lacking_in,
        put_out=put_out,
    )


def _impossible(table: Table, row: Row, person: Person, reference: date) -> list[Problem]:
    """Say (T273) when somebody joined the Party before being born."""
    if person.birth is None or person.party_age is None or person.party_age <= person.birth.until(reference):
        return []
    where = table.place(row.number, row.columns["party_age"])
    found = say("{name}的党龄比年龄长（{day}）", name=person.name, day=reference)
    return [error("T273", where, found, say("核对出生年月和党龄（入党时间）"), "E1")]


def _on_probation_by_date(table: Table, rows: Sequence[Row], day: date) -> list[Problem]:
    """Warn (T273) of full members who joined less than a year before the vote: probation lasts that long. Years of
    党龄 say nothing, for they run from its end."""
    joined = ((row, month_of(row["party_age"])) for row in rows if row["status"] == PARTY_STATUSES[0])
    new = [row for row, month in joined if month and 0 <= month.until(day) < YEAR]
    if not (new and any("入党" in table.text(row, new[0].columns["party_age"]) for row in range(rows[0].number))):
        return []
    names = tuple(row["name"] for row in new[:_NAMED])
    found = say("有{count}人入党不满一年，身份却是正式党员，照正式党员算了：{names}", count=len(new), names=names)
    remedy = say("还在预备期的，身份改为预备党员，再核对应到人数；填的是转正时间的，不用改")
    return [warning("T273", table.place(new[0].number, new[0].columns["party_age"]), found, remedy, "E1")]


def _unknown_words(table: Table, row: Row, book: RuleBook) -> list[Problem]:
    problems = []
    known = PARTY_STATUSES if book.party else book.standing_statuses
    if row["status"] and row["status"] not in known:
        remedy = say("可以填：{known}", known=known)
        if row["status"].startswith(("列席", "特邀")):
            remedy = say("列席、特邀的人不投票，也不算在应到人数里：从名册里删去这一行")
        problems.append(
            error(
                "T270",
                table.place(row.number, row.columns["status"]),
                say("不认识的身份“{status}”", status=row["status"]),
                remedy,
                "E1",
            )
        )
    if row["measure"] and row["measure"] not in MEASURES | book.suspending:
        problems.append(
            error(
                "T271",
                table.place(row.number, row.columns["measure"]),
                say("不认识的处分或措施“{measure}”", measure=row["measure"]),
                say(
                    "影响选举权的填：{known}；没有的留空；已经不是党员的，删去这一行",
                    known=tuple(sorted(book.suspending)),
                ),
                "E2",
            )
        )
    return problems


ROSTER = "roster.xlsx"


@frozen
class RosterFile:
    """What the workbook holds; None for a sheet that is not there, and for a team that nobody has listed yet."""

    roster: Roster | None = None
    team: tuple[TeamMember, ...] | None = None
    deputies: tuple[str, ...] | None = None


def filled_sheets(workbook: Workbook) -> tuple[str, ...]:
    """Return the sheets without the empty ones that a click adds; all of a workbook that has no others."""
    names = workbook.sheet_names
    return tuple(name for name in names if names[1:] and any(map(any, workbook.table(name).rows))) or names


def read_roster_file(
    folder: Path,
    book: RuleBook,
    kinds: Sequence[str],
    reference: date,
    inputs: list[InputFile],
    reader: Reader,
    day: date | None,
) -> RosterFile:
    """Read the workbook where the folder has one; problems go to the reader."""
    path = folder / ROSTER
    if not path.exists():
        return RosterFile()
    try:
        workbook = open_workbook(path, ROSTER)
        names = workbook.sheet_names
        rosters = [name for name in filled_sheets(workbook) if name not in (TEAM_SHEET, DEPUTIES_SHEET)]
        tables = [*map(workbook.table, rosters)]
        roster = read_roster(tables[0], book, reference, kinds, tables[1:], day) if tables else None
        team = read_team(workbook.table(TEAM_SHEET), reference) if TEAM_SHEET in names else None
        deputies = read_names(workbook.table(DEPUTIES_SHEET)) if DEPUTIES_SHEET in names else None
    except Problems as problems:
        reader.problems += problems.problems
        return RosterFile()
    for sheet in (roster, team):
        reader.problems += sheet.problems if sheet is not None else ()
    reader.problems += deputies[1] if deputies is not None else ()
    if roster is not None or deputies is not None:  # the team is looked at by checks alone; no count depends on it
        inputs.append(InputFile("roster", ROSTER, workbook.sha256))
    members = team.members if team and not errors_among(team.problems) else ()
    return RosterFile(roster, members or None, deputies[0] if deputies else None)


def roster_problems(roster: Roster | None, attendance: Attendance) -> list[Problem]:
    """Say when the roster comes to another number of electors than the election file (T272)."""
    if roster is None or roster.electors.entitled == attendance.entitled:
        return []
    if any(one.code in ("T252", "T270", "T271", "T317") for one in errors_among(roster.problems)):  # it was misread
        return []
    remedy = say("核对名册（身份、处分或措施、应到扣除及其批准）和应到人数")
    if roster.unread and roster.electors.entitled < (attendance.entitled or 0):
        together = say("名册只读第一张工作表；{sheets}里也是选举人的，接到它的末尾", sheets=roster.unread[:5])
        remedy = say("{one}；{rest}", one=together, rest=remedy)
    return [
        error(
            "T272",
            place("election.toml", "attendance.entitled"),
            say(
                "应到写的是{given}名，名册上有选举权的是{counted}名",
                given=attendance.entitled,
                counted=roster.electors.entitled,
            ),
            remedy,
            "E1",
        )
    ]
