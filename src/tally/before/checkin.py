"""Check-in (签到, QD1–QD4): who came, by delegation and in total, counted at the opening and again before the vote.

Names stay on their own sheet. What leaves it are figures: no name, no clock time, no order of arrival.
"""

from __future__ import annotations

import datetime
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Annotated, Any, Literal

from tally.before.checkin_doubts import against_the_count
from tally.before.settings import Settings
from tally.domain.election import Attendance
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.moment import Moment, shown
from tally.domain.problem import Problem, Problems, error, errors_among, place, warning
from tally.domain.setting import Setting, Version
from tally.folder.columns import Column, Row, Rows, read_rows
from tally.names.normalise import normalise
from tally.records.record import quorum_record
from tally.rules.book import RuleBook
from tally.rules.meeting import quorum
from tally.settings.keys import build
from tally.sheets.table import Table

KIND = "checkin"
DELEGATION = Column("delegation", ("代表团", "代表组", "delegation"), required=True, spans=True)
NAME = Column("name", ("姓名", "name"), required=True)
ROLE = Column("role", ("类别", "身份", "参会类别", "role"), required=True, spans=True)
VOTING = "出席"
ROLES = (VOTING, "列席", "特邀")
_ROLES_OTHERWISE = {"正式代表": VOTING, "正式": VOTING, "代表": VOTING} | {
    f"{role}{who}": role for role in ROLES for who in ("代表", "人员")
}
_WORDS: Mapping[str, str] = {
    **dict.fromkeys(("到", "到会", "已到", "√", "○", "出席"), "present"),
    **dict.fromkeys(("病假", "因病请假", "因病"), "sick"),
    **dict.fromkeys(("事假", "因事请假", "因事", "公出", "公假", "因公请假"), "business"),
    **dict.fromkeys(("缺席", "缺", "未到", "×"), "absent"),
    "迟到": "late",
}
STATES = ("present", "sick", "business", "absent")


@frozen
class Sitting:
    """One counting of heads; `late` says whether people who came late count as present there."""

    name: Annotated[str, Setting("哪一次，如 开幕、选举")]
    column: Annotated[str, Setting("签到表上的列名")]
    when: Annotated[Moment | None, Setting("什么时候")] = None
    late: Annotated[Literal["present", "absent"] | None, Setting("迟到的算不算到会；有人迟到时要写")] = None


@frozen(kw_only=True)
class CheckIn:
    """Everything checkin.toml says."""

    schema: Version = 1
    title: Annotated[str, Setting("会议的名称")]
    unit: Annotated[str, Setting("单位")] = ""
    date: Annotated[datetime.date, Setting("哪一天")]
    rules: Annotated[str, Setting("选举规则的编号，用来算法定人数")]
    entitled: Annotated[int, Setting("应到人数", least=1)]
    sheet: Annotated[str, Setting("签到表：文件#工作表")]
    sittings: Annotated[tuple[Sitting, ...], Setting("每一次清点", "sitting", least=1)]


def checkin(path: Path) -> tuple[dict[str, Any], tuple[Problem, ...]]:
    """Read checkin.toml and its attendance sheet; return the record and remarks.

    Raises `Problems` of the file and: T785 a word for attendance nothing reads, T786 a kind of participant nobody
    knows, T787 another number entitled than the sheet has, T789 latecomers where the sitting does not say how they
    count, T261 a name twice in a delegation. Warnings: those of `against_the_count`.
    """
    settings = Settings(path, CheckIn)
    data = settings.values
    sittings = [build(Sitting, values) for values in data.get("sitting", ()) if values.whole]
    sheet = Rows((), ())
    table = settings.table(data["sheet"], "attendance", "sheet") if "sheet" in data else None
    if table is not None:
        sheet = _rows(table, sittings, settings)
    rows = sheet.rows
    counts = [_count(rows, sitting, table, settings) for sitting in sittings] if table is not None else []
    voting = sum(row["role"] == VOTING for row in rows)
    unknown = any(one.code == "T786" for one in settings.problems)
    if table is not None and "entitled" in data and voting != data["entitled"] and not unknown:
        settings.add(
            "T787",
            "entitled",
            say("签到表上出席的是{voting}名，应到写的是{entitled}名", voting=voting, entitled=data["entitled"]),
            say("核对签到表和应到人数；列席、特邀不算应到"),
            "K16",
        )
    book = settings.rule_book()
    problems = settings.problems
    if errors_among(problems) or book is None:
        raise Problems(problems)
    present = {
        one.column: [each["present"] for each in count.values()] for one, count in zip(sittings, counts, strict=True)
    }
    spare = sum([*present.values()][-1]) - (quorum(book, Attendance(data["entitled"], 0)).need or 0)
    problems += against_the_count(table, sheet, present, _WORDS, spare) if table else ()
    if len(present) < len(sittings):
        found, remedy = say("两次清点读的是同一列"), say("每次清点写它自己的那一列；没有再点的，删去那一节")
        problems.append(warning("T885", place(path.name, "sitting"), found, remedy, "QD2"))
    record = {
        "schema": 1,
        "kind": KIND,
        "title": data["title"],
        "unit": data.get("unit", ""),
        "date": data["date"].isoformat(),
        "rules": book.id,
        "entitled": data["entitled"],
        "others": {role: sum(row["role"] == role for row in rows) for role in ROLES[1:]},
        "sittings": [
            {
                "name": sitting.name,
                "when": shown(sitting.when) if sitting.when else "",
                "total": _figures(sum(by_delegation.values(), Counter())),
                "quorum": _quorum(book, data["entitled"], sum(by_delegation.values(), Counter())),
                "delegations": [{"name": name, **_figures(counter)} for name, counter in by_delegation.items()],
            }
            for sitting, by_delegation in zip(sittings, counts, strict=True)
        ],
        # no hash of the sheet of names: who was absent could be tried out against it
        "inputs": settings.inputs_as_json(hashless=("attendance",)),
    }
    return record, tuple(problems)


def _rows(table: Table, sittings: Sequence[Sitting], settings: Settings) -> Rows:
    columns = [Column(f"sitting:{sitting.column}", (sitting.column,), required=True) for sitting in sittings]
    sheet = read_rows(table, (DELEGATION, NAME, ROLE, *columns))
    settings.problems += sheet.problems
    seen: dict[tuple[str, str], int] = {}
    kept = []
    headings = {number for number, cells in enumerate(table.rows) if _heads_the_guests(cells)}
    for row in (row for row in sheet.rows if row.number not in headings):
        name, delegation = normalise(row["name"]), "".join(row["delegation"].split())
        role = _ROLES_OTHERWISE.get(row["role"].strip(), row["role"].strip())
        kept.append(Row(row.number, {**row.values, "delegation": delegation, "role": role}, row.columns))
        if not name.key or not (delegation or role in ROLES[1:]):
            settings.problems.append(
                error("T260", table.place(row.number), say("这一行没有姓名或代表团"), say("补上，或删去这一行"))
            )
        elif (first := seen.setdefault((delegation, name.key), row.number)) != row.number:
            settings.problems.append(
                error(
                    "T261",
                    table.place(row.number, row.columns["name"]),
                    say("“{name}”与第{row}行重名", name=name.written, row=first + 1),
                    say("删去重复的一行；若确是两个人，请在姓名中写出区别（如加上单位）"),
                )
            )
        if role not in ROLES and "role" in row.columns:
            settings.problems.append(
                error(
                    "T786",
                    table.place(row.number, row.columns["role"]),
                    say("不认识的类别“{role}”", role=row["role"][:20]),
                    say("填：{roles}", roles=ROLES),
                    "QD1",
                )
            )
    return replace(sheet, rows=tuple(kept))


def _heads_the_guests(cells: Sequence[str]) -> bool:
    """Whether a row is only a heading such as 列席人员."""
    texts = {text.strip() for text in cells} - {""}
    return len(texts) == 1 and _ROLES_OTHERWISE.get(text := min(texts), text) in ROLES[1:]


def _count(rows: Sequence[Row], sitting: Sitting, table: Table | None, settings: Settings) -> dict[str, Counter[str]]:
    """Count those who may vote, by delegation."""
    by_delegation: dict[str, Counter[str]] = {}
    key = f"sitting:{sitting.column}"
    for row in rows:
        if row["role"] != VOTING or key not in row.columns or table is None:
            continue
        text = "".join(row[key].split())
        state = _WORDS.get(text)
        where = table.place(row.number, row.columns[key])
        if state is None:
            settings.problems.append(
                error(
                    "T785",
                    where,
                    say("读不懂“{text}”", text=text[:20]) if text else say("没有填到会情况"),
                    say("填：到、病假、事假、缺席或迟到；不要留空"),
                    "QD2",
                )
            )
            continue
        if state == "late" and sitting.late is None:
            settings.problems.append(
                error(
                    "T789",
                    where,
                    say("有人迟到，没有写明迟到的算不算到会"),
                    say('在这一节 [[sitting]] 写 late = "present"（发票前赶到）或 "absent"'),
                    "QD3",
                )
            )
            continue
        counted = sitting.late if state == "late" and sitting.late else state
        by_delegation.setdefault(row["delegation"], Counter())[counted] += 1
        by_delegation[row["delegation"]]["late"] += state == "late"
    return by_delegation


def _figures(counter: Counter[str]) -> dict[str, int]:
    figures = {state: counter[state] for state in STATES}
    return {
        "entitled": sum(figures.values()),
        **figures,
        "leave": counter["sick"] + counter["business"],
        "late": counter["late"],
    }


def _quorum(book: RuleBook, entitled: int, counter: Counter[str]) -> dict[str, Any]:
    return quorum_record(quorum(book, Attendance(entitled, counter["present"])))
