"""The candidate workbook (候选人名册): one sheet for each contest, one person per row, put into ballot order.

A list of names: one a line of text, or one column of a workbook (`FILE.xlsx#sheet:姓名`).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from tally.domain.frozen import frozen
from tally.domain.kinds import Kind
from tally.domain.message import say
from tally.domain.offices import holds_office
from tally.domain.people import Candidate
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, place, refuse, warning
from tally.domain.regex import regex
from tally.folder.both_lists import A_SHEET_EACH, ticked_for_the_other
from tally.folder.candidate_notes import doubting_notes, put_out_of_use
from tally.folder.columns import Column, Row
from tally.folder.doubtful_rows import doubtful_rows
from tally.folder.people import read_people
from tally.folder.serial_numbers import rearranged
from tally.names.misnomers import misnomers
from tally.names.namesakes import told_apart
from tally.names.normalise import normalise
from tally.names.traces import traces
from tally.names.unlike_names import unlike_names
from tally.sheets.annotations import annotates
from tally.sheets.delimited import decode
from tally.sheets.paths import SheetPath
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_OTHER_BODY = {
    kind: regex(rf"(.{{1,3}}[、.)）])?{other}工?委(委员)?(候选人.{{0,12}})?[:：]?")
    for kind, other in ((Kind.DW, "纪"), (Kind.JW, "党"))
}
_OTHER_TITLE = {
    Kind.DW: regex(
        "(?!.*(党委|[:：注]|[员会][和、及与].{0,12}纪)).{0,24}纪(律检查|检|工)?委.{0,12}(名单|候选人|人选|委员).{0,8}"
    ),
    Kind.JW: regex("(?!.*[纪:：注]).{0,24}(党工?委|委员会)委员.{0,8}(名单|候选人|人选).{0,8}"),
}
_OTHER_POST = {
    Kind.DW: regex("[乡镇]?纪工?委(委员|副书记)|[县区市]党代表"),
    Kind.JW: regex("[乡镇]?党工?委(委员|副?书记)|[县区市]党代表"),
}
_HELD = regex("[现原曾届兼]|单位")  # in the heading of posts that people have, or had
_TITLES = 2  # rows
DOUBTS = ("T278", "T279", "T281")
"""The warnings that somebody in a list may be no candidate."""
INTRODUCTION: Sequence[Column] = (
    Column("resume", ("简历", "个人简历", "主要简历", "resume")),
    Column("conduct", ("现实表现", "主要表现", "conduct")),
    Column("achievements", ("工作业绩", "主要业绩", "工作实绩", "achievements")),
    Column("awards", ("奖惩", "奖惩情况", "awards")),
)
COLUMNS: Sequence[Column] = (
    Column("name", ("姓名", "候选人姓名", "候选人", "name", "candidate"), required=True),
    Column("gender", ("性别", "gender", "sex")),
    Column("ethnic_group", ("民族", "ethnic group", "ethnicity")),
    Column("born", ("出生年月", "出生日期", "born", "date of birth")),
    Column("post", ("拟任职务", "拟任", "post")),
    Column("position", ("单位及职务", "工作单位及职务", "现任职务", "单位职务", "position")),
    Column("remark", ("备注", "remark", "remarks", "note"), spans=True),
    Column("distinction", ("区分", "distinction")),
    Column("nominated_by", ("提名人", "提名", "nominated by")),
    *INTRODUCTION,
)


@frozen
class CandidateList:
    """The candidates in the order of the sheet, the cell each stands in, and everything to be said about them;
    `of_its_order` is said only where the ballot takes its order from the sheet."""

    candidates: tuple[Candidate, ...]
    places: tuple[str, ...]
    problems: tuple[Problem, ...]
    of_its_order: tuple[Problem, ...]


def read_candidates(table: Table, leaders: Sequence[str] = (), kind: Kind = Kind.DW) -> CandidateList:
    """Read one contest's sheet.

    Problems: those of `read_people`, T261 a name twice with nothing to tell the persons apart, T262 an empty list, T263
    posts named in `leaders` that no candidate stands for, T268 persons of one name told apart by a note, T224, T225
    what typing left in names, T279 a remark that says somebody withdrew, T281 a word that is like no name.
    """
    sheet = read_people(table, COLUMNS)
    problems, rows = list(sheet.problems), sheet.rows
    places = tuple(table.place(row.number, row.columns["name"]) for row in rows)
    candidates, namesakes = _told_apart([_candidate(row) for row in rows], places)
    problems += [*namesakes, *traces([row["name"] for row in rows], places)]
    mixed = [*_of_the_other_body(table, rows, kind)] or [*ticked_for_the_other(table, rows, kind)]
    problems += mixed or _proposed_for_the_other(table, rows, kind)
    asked = {problem.place for problem in problems if problem.severity is not Severity.INFO}
    problems += [one for one in unlike_names([row["name"] for row in rows], places) if one.place not in asked]
    if not candidates and not errors_among(problems):
        problems.append(error("T262", place(table.file, table.sheet), say("候选人名单是空的"), say("每人一行填写姓名")))
    notes = zip(rows, candidates, doubting_notes(table, rows, candidates), strict=True)
    problems += (_in_doubt(table, sheet.header, row, who.name, note) for row, who, note in notes if note)
    problems += [
        warning(
            "T279",
            table.place(row.number, row.columns["name"]),
            say("{name}这一行隐藏了，或涂了与众不同的颜色，名单上仍算候选人", name=row["name"]),
            say('退出的，在 [[contest]] 写 withdrawn = ["{name}"]；没有退出的，不用改', name=row["name"]),
        )
        for row in put_out_of_use(table, rows)
    ]
    problems += doubtful_rows(table, rows, problems)
    posts = tuple(post for post in leaders if not any(holds_office(one.post, post, kind) for one in candidates))
    if candidates and posts:
        found = say("名单里没有人拟任{posts}", posts=posts)
        remedy = say("在“拟任职务”一列填上，选票上才排在前面；不分先后的，从 election.toml 的 leaders 里删去")
        problems.append(warning("T263", place(table.file, table.sheet), found, remedy, "B3"))
    return CandidateList(tuple(candidates), places, tuple(problems), (*rearranged(table, rows),))


def _of_the_other_body(table: Table, rows: Sequence[Row], kind: Kind) -> Iterator[Problem]:
    """Warn where a list goes on with the other committee's candidates, under a title or by a column (T281)."""
    if kind not in _OTHER_BODY:
        return
    # One of them may be proposed for both committees.
    posts = sum(_OTHER_BODY[kind].fullmatch(row["post"]) is not None for row in rows) > 1
    for number in range(rows[0].number, rows[-1].number + 1) if rows else ():
        alone = sum(map(bool, table.rows[number])) == 1
        for at, text in enumerate(table.rows[number]):
            sorts = table.text(rows[0].number - 1, at).endswith(("类别", "类型"))
            sorts |= posts and at == rows[0].columns["post"]
            titled = alone and annotates(text) and _OTHER_TITLE[kind].fullmatch(text.strip())
            if titled or (
                _OTHER_BODY[kind].fullmatch(text.strip()) and (alone or sorts or _all_say_which(table, rows, at))
            ):
                found = say("这里写着“{text}”，这张表上的人却都算作同一种选票的候选人", text=text.strip()[:20])
                yield warning("T281", table.place(number, at), found, A_SHEET_EACH)
                return


def called_the_other_s(table: Table, kind: Kind, sheets: Sequence[str]) -> Iterator[Problem]:
    """Warn of a list whose title is the other committee's; or whose sheet is, while another of the workbook's `sheets`
    is called after this one (T281). A contest, or a sheet, was copied and not changed."""
    if kind not in _OTHER_BODY:
        return
    (own,) = (body for other, body in _OTHER_BODY.items() if other is not kind)
    titles = (text.strip() for row in table.rows[:_TITLES] if sum(map(bool, row)) == 1 for text in row)
    called = [title for title in titles if _OTHER_TITLE[kind].fullmatch(title)]
    called += [table.sheet] if _OTHER_BODY[kind].fullmatch(table.sheet) and any(map(own.fullmatch, sheets)) else []
    for text in called[:1]:
        found = say("这张名单叫“{text}”，却当作另一种选票的候选人读入了", text=text[:30])
        remedy = say("核对 election.toml 里 candidates 的 # 后面写的表名，和表里的人；只是名称写错的，改正名称")
        yield warning("T281", place(table.file, table.sheet), found, remedy)


def _in_doubt(table: Table, header: int, row: Row, name: str, note: str) -> Problem:
    """Warn of a note that puts a candidacy in doubt (T279), and name its column where that is not 备注."""
    found = say("{name}的备注写着“{remark}”，名单上仍算候选人", name=name, remark=note[:20])
    mend = say("改正备注")
    cells = ((head.strip(), table.text(row.number, at)) for at, head in enumerate(table.rows[header]))
    headings = [head for head, text in cells if head and (note in text or note.startswith(f"{head}："))]
    if len(headings) == 1 and note != row["remark"]:
        facts = {"name": name, "heading": headings[0][:20], "remark": note[:20]}
        found = say("{name}的“{heading}”写着“{remark}”，名单上仍算候选人", **facts)
        if note.startswith(f"{headings[0]}："):  # the cell may be empty
            found = say("{name}与别人不同（{remark}），名单上仍算候选人", name=name, remark=note[:20])
        mend = say("改正“{heading}”一列", heading=facts["heading"])
    remedy = say('退出的，在 [[contest]] 写 withdrawn = ["{name}"]；没有退出的，{mend}', name=name, mend=mend)
    return warning("T279", table.place(row.number, row.columns["name"]), found, remedy)


def _proposed_for_the_other(table: Table, rows: Sequence[Row], kind: Kind) -> Iterator[Problem]:
    """Warn of somebody whose remark or post makes them another ballot's candidate (T281). A 书记 of the discipline
    committee stands for both as a rule."""
    for row in rows if kind in _OTHER_BODY else ():
        both = any(holds_office(row[key], "书记", Kind.JW) for key in ("post", "position"))
        remedy = say("只是另一种选票的候选人，移到那张名单；两种都是的，不用改")
        name = normalise(row["name"])
        behind = name.note
        notes = [note for note in (row["remark"], behind) if _OTHER_BODY[kind].fullmatch(note)]
        namesakes = behind in notes and sum(one["name"].startswith(name.key) for one in rows) > 1
        bracketed = "" if namesakes or behind in row["position"] else behind  # else it says where somebody works
        if (note := next((note for note in notes if "候选人" in note or note == bracketed), "")) and not both:
            found = say("{name}的备注写着“{remark}”，名单上仍算候选人", name=name.written, remark=note)
            yield warning("T281", table.place(row.number, row.columns["name"]), found, remedy)
        elif (
            _OTHER_POST[kind].fullmatch(re.sub("[(（][专兼]职[)）]", "", row["post"]))
            and not both
            and all(one["post"] for one in rows)
        ):
            found = say("{name}拟任“{post}”，名单上仍算候选人", name=row["name"], post=row["post"])
            yield warning("T281", table.place(row.number, row.columns["post"]), found, remedy)


def _all_say_which(table: Table, rows: Sequence[Row], column: int) -> bool:
    """Whether 拟任职务 or 备注 names a committee for most people, or any column names both and nothing else, if
    only beside the first of each: then it says for which one they stand."""
    texts = [table.text(row.number, column).strip() for row in rows]
    named = {next((kind for kind, body in _OTHER_BODY.items() if body.fullmatch(text)), None) for text in texts if text}
    if texts[0] and named == {*_OTHER_BODY} and not _HELD.search(table.text(rows[0].number - 1, column)):
        return True
    proposed = (text for text in texts if column == rows[0].columns.get("post") or "候选人" in text)
    return 2 * sum(any(body.fullmatch(text) for body in _OTHER_BODY.values()) for text in proposed) > len(rows)


def _candidate(row: Row) -> Candidate:
    name = normalise(row["name"])
    noted = [part for part in name.note.replace(",", "，").split("，") if part]
    groups = [part for part in noted if part.endswith("族")]
    others = [part for part in noted if part != "女" and part not in groups]
    return Candidate(
        name=name.written,
        key=name.key,
        gender=row["gender"] or ("女" if "女" in noted else ""),
        ethnic_group=row["ethnic_group"] or next(iter(groups), ""),
        born=row["born"],
        post=row["post"],
        position=row["position"],
        remark=row["remark"],
        distinction=row["distinction"] or "，".join(others),
        nominated_by=row["nominated_by"],
        introduction={column.key: row[column.key] for column in INTRODUCTION if row[column.key]},
    )


def _told_apart(candidates: Sequence[Candidate], places: Sequence[str]) -> tuple[list[Candidate], list[Problem]]:
    """Print what tells persons of one name apart behind their names: 区分, else 女 or the ethnic group (w8).

    One of them may stand without a note; two that nothing parts are a problem.
    """
    told = list(candidates)
    problems = []
    by_key: dict[str, list[int]] = {}
    for number, candidate in enumerate(candidates):
        by_key.setdefault(candidate.key, []).append(number)
    for numbers in by_key.values():
        labels = [candidates[number].distinction or candidates[number].note for number in numbers]
        if len(numbers) > 1 and len(set(labels)) < len(labels):
            problems += [_same_name(candidates[number], places[number], places[numbers[0]]) for number in numbers[1:]]
        elif len(numbers) > 1:
            for number, label in zip(numbers, labels, strict=True):
                told[number] = _labelled(candidates[number], label)
            problems.append(_namesakes([told[number].name for number in numbers], places[numbers[-1]]))
    return told, problems


def _labelled(candidate: Candidate, label: str) -> Candidate:
    if not label:
        return candidate
    return replace(candidate, name=told_apart(candidate.name, label), key=told_apart(candidate.key, label))


def _same_name(candidate: Candidate, where: str, first: str) -> Problem:
    return error(
        "T261",
        where,
        say("“{name}”与 {first} 重名，分不出是不是两个人", name=candidate.name, first=first),
        say("删去重复的一行；确是两个人的，在“区分”一列各写明区别（单位、出生年月），或写在姓名后面的括号里"),
    )


def _namesakes(names: Sequence[str], where: str) -> Problem:
    return warning(
        "T268",
        where,
        say("同名的候选人：{names}", names=tuple(names)),
        say("选票和录入表的列名都按此写明"),
    )


NAME = Column("name", ("姓名", "候选人姓名", "候选人", "name"), required=True)
_TEXT = frozenset({"", ".txt", ".lst"})


@frozen
class NameList:
    """The names as written, where each stands for the user, and remarks on how the file was read."""

    names: tuple[str, ...]
    places: tuple[str, ...]
    problems: tuple[Problem, ...] = ()


def names_of_text(data: bytes, shown: str) -> NameList:
    """Read a text with one name per line; empty lines, lines that start with `#`, titles and totals hold nobody.

    Raises `Problems`: T314 unknown encoding, T220 no names, T276 a line that names nobody or several people.
    """
    text, problems = decode(data, shown)
    numbered = [
        (number, line.strip())
        for number, line in enumerate(text.splitlines(), start=1)
        if line.strip() and not line.startswith("#") and not annotates(line)
    ]
    return _checked([name for _, name in numbered], [_line(shown, number) for number, _ in numbered], shown, problems)


def read_name_list(path: str) -> NameList:
    """Read a list from a file; raises `Problems` of `open_workbook`, T220 no names, T221 an unknown sheet or column."""
    written, _, heading = path.rpartition(":") if "#" in path and ":" in path.rpartition("#")[2] else (path, "", "")
    target = SheetPath.parse(written)
    shown = target.file.name
    if target.sheet is None and target.file.suffix.lower() in _TEXT and target.file.is_file():
        return names_of_text(target.file.read_bytes(), shown)
    workbook = open_workbook(Path(target.file), shown)
    sheets = workbook.sheet_names
    sheet = target.sheet or sheets[0]
    if sheet not in sheets:
        found = say("没有名为“{sheet}”的工作表", sheet=sheet)
        raise Problems([error("T221", shown, found, say("文件里有：{sheets}", sheets=sheets))])
    return _of_table(workbook.table(sheet), heading, workbook.problems)


def _of_table(table: Table, heading: str, problems: Sequence[Problem]) -> NameList:
    column = Column("name", (heading,), required=True) if heading else NAME
    read = read_people(table, (column,))
    problems = [*problems, *(problem for problem in read.problems if problem.code != "T255")]
    refuse(problems)
    return _checked(
        [row["name"] for row in read.rows],
        [table.place(row.number, row.columns["name"]) for row in read.rows],
        place(table.file, table.sheet),
        problems,
    )


def _checked(names: Sequence[str], places: Sequence[str], shown: str, problems: Sequence[Problem]) -> NameList:
    if not names:
        raise Problems([*problems, error("T220", shown, say("名单是空的"), say("每行写一个姓名"))])
    wrong = (
        error("T276", places[at], found, say("每行写一个姓名，中间的间隔写“·”"))
        for at, found in misnomers(names).items()
    )
    refuse([*problems, *wrong])
    return NameList(tuple(names), tuple(places), tuple(problems))


def _line(shown: str, number: int) -> str:
    return place(shown, f"{number}行")
