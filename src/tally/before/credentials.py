"""The credentials report (代表资格审查, ZS1–ZS4): allotted, elected, ended, entitled, and a structure that adds up."""

from __future__ import annotations

import datetime
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Annotated, Any, Literal

from tally.before.privacy import by_strokes
from tally.before.register import Delegate, delegates_of
from tally.before.settings import Settings
from tally.before.structure import Attribute, Partition, attributes_of, partitions_of
from tally.domain.election import Attendance
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, info, place, refuse, warning
from tally.domain.setting import Setting, Version
from tally.rules.delegates import delegate_number_problem
from tally.rules.meeting import quorum
from tally.settings.toml_file import read_toml

KIND = "credentials"


@frozen
class Ended:
    """Mandates that ended since the election, by reason."""

    reason: Annotated[str, Setting("终止的原因")]
    count: Annotated[int, Setting("人数")]
    document: Annotated[str, Setting("文号")] = ""


@frozen(kw_only=True)
class Credentials:
    """Everything credentials.toml says."""

    schema: Version = 1
    title: Annotated[str, Setting("名称")]
    unit: Annotated[str, Setting("单位")]
    date: Annotated[datetime.date, Setting("审查报告的日期")]
    body: Annotated[str, Setting("审查的机构")] = ""
    basis: Annotated[str, Setting("依据")] = ""
    rules: Annotated[str, Setting("选举规则的编号，用来算法定人数")] = ""
    allotted: Annotated[int, Setting("代表名额", least=1)]
    elected: Annotated[int, Setting("选出的代表", least=1)]
    entitled: Annotated[int, Setting("现有的代表", least=1)]
    units: Annotated[int | None, Setting("选举单位的个数")] = None
    shares_over: Annotated[Literal["elected", "entitled"], Setting("比例按选出的代表算，或按现有的算")]
    delegates: Annotated[str, Setting("代表名册：文件#工作表")] = ""
    reference_date: Annotated[datetime.date | None, Setting("年龄算到哪一天")] = None
    attributes: Annotated[tuple[str, ...], Setting("名册里另外要数的“是、否”列")] = ()
    election: Annotated[str, Setting("选举文件，用来核对应到人数")] = ""
    ended: Annotated[tuple[Ended, ...], Setting("选出以后终止的")] = ()
    partitions: Annotated[tuple[Partition, ...], Setting("代表构成：每人只归一类", "partition")] = ()
    parts: Annotated[tuple[Attribute, ...], Setting("代表构成：会重叠的各项", "attribute")] = ()


def credentials(path: Path) -> tuple[dict[str, Any], tuple[Problem, ...]]:
    """Read credentials.toml and its register; return the record and remarks.

    Raises `Problems` of the file and: T767 elected less ended is not entitled, T768 a partition that does not sum,
    T769 a 其中 greater than its whole, T781 a 其中 of nothing, T782 more elected than allotted, T783 another number
    entitled than the election file has, T784 figures that the register contradicts.
    """
    settings = Settings(path, Credentials)
    data = settings.values
    ended = data.get("ended", ())
    base = data.get(data.get("shares_over", ""), 0)
    _check_numbers(data, ended, settings)
    people = delegates_of(settings)
    partitions = partitions_of(data, base, people, settings)
    attributes = attributes_of(data, base, partitions, people, settings)
    if people:
        _check_register(data, ended, people, settings)
    _check_election(settings)
    needed = _quorum(settings)
    problems = refuse(settings.problems)
    record = {
        "schema": 1,
        "kind": KIND,
        "title": data["title"],
        "unit": data["unit"],
        "date": data["date"].isoformat(),
        "body": data.get("body", ""),
        "basis": data.get("basis", ""),
        "allotted": data["allotted"],
        "elected": data["elected"],
        "units": data.get("units"),
        "ended": [
            {"reason": ending["reason"], "count": ending["count"], "document": ending.get("document", "")}
            for ending in ended
        ],
        "entitled": data["entitled"],
        "shares_over": data["shares_over"],
        "base_count": base,
        "partitions": partitions,
        "attributes": attributes,
        "quorum": needed,
        "delegates": _listed(people),
        "inputs": settings.inputs_as_json(),
    }
    return record, problems


def _check_numbers(data: Mapping[str, Any], ended: Sequence[Mapping[str, Any]], settings: Settings) -> None:
    if not {"allotted", "elected", "entitled"} <= data.keys() or any("count" not in ending for ending in ended):
        return
    gone = sum(ending["count"] for ending in ended)
    if data["elected"] - gone != data["entitled"]:
        settings.add(
            "T767",
            "entitled",
            say(
                "选出{elected}名 − 终止{gone}名 = {left}名，现有代表写的是{entitled}名",
                elected=data["elected"],
                gone=gone,
                left=data["elected"] - gone,
                entitled=data["entitled"],
            ),
            say("核对选出、变动和现有人数"),
            "K15",
        )
    if data["elected"] > data["allotted"]:
        settings.add(
            "T782",
            "elected",
            say("选出{elected}名，多于名额{allotted}名", elected=data["elected"], allotted=data["allotted"]),
            say("核对名额和选出人数"),
            "K15",
        )
    elif data["elected"] < data["allotted"]:
        settings.problems.append(
            warning(
                "T782",
                place(settings.file, "elected"),
                say("选出{elected}名，少于名额{allotted}名", elected=data["elected"], allotted=data["allotted"]),
                say("报告里说明空缺的名额"),
                "K15",
            )
        )


def _check_register(
    data: Mapping[str, Any], ended: Sequence[Mapping[str, Any]], people: Sequence[Delegate], settings: Settings
) -> None:
    gone = sum(bool(person.ended) for person in people)
    figures = (
        ("elected", len(people), data.get("elected")),
        ("ended", gone, sum(ending.get("count", 0) for ending in ended)),
        ("entitled", len(people) - gone, data.get("entitled")),
    )
    for key, counted, written in figures:
        if written is not None and counted != written:
            settings.add(
                "T784",
                key,
                say("代表名册上是{counted}名，这里写的是{written}名", counted=counted, written=written),
                say("核对名册（终止的填“终止原因”）和这里的数"),
                "K15",
            )


def _check_election(settings: Settings) -> None:
    """Compare with `[attendance] entitled` of the election file, where the number goes; no command writes there.

    T780 names the line to write (warning), or says that the file has it (info); T783 (error) that it has another.
    """
    data = settings.values
    if "entitled" not in data:
        return
    if "election" not in data:
        found = say("选举文件的应到人数没有核对")
        remedy = say(
            '在选举文件里写：[attendance] entitled = {entitled}；这里写 election = "选举文件" 就会核对',
            entitled=data["entitled"],
        )
        settings.problems.append(warning("T780", place(settings.file, "election"), found, remedy, "K15"))
        return
    path = settings.folder / data["election"]
    try:
        _, election, _ = read_toml(path)
    except Problems:
        settings.add("T783", "election", say("读不出选举文件 {file}", file=data["election"]), say("核对文件名"))
        return
    attendance = election.get("attendance")
    written = attendance.get("entitled") if isinstance(attendance, dict) else None
    if written != data["entitled"]:
        settings.add(
            "T783",
            "entitled",
            say("现有代表{entitled}名，选举文件的应到是{written}", entitled=data["entitled"], written=str(written)),
            say("把审查后的人数写进选举文件：[attendance] entitled = {entitled}", entitled=data["entitled"]),
            "K15",
        )
        return
    found = say("选举文件的应到也是{entitled}名", entitled=data["entitled"])
    settings.problems.append(info("T780", place(settings.file, "election"), found, rule="K15"))


def _quorum(settings: Settings) -> dict[str, Any] | None:
    """Return the quorum of those entitled; an unusual number of delegates is said, which was approved long before."""
    book, entitled, allotted = settings.rule_book(), settings.values.get("entitled"), settings.values.get("allotted")
    if book is None or entitled is None:
        return None
    unusual = (
        delegate_number_problem(book.delegates, allotted, place(settings.file, "allotted"))
        if book.delegates and allotted
        else None
    )
    if unusual is not None:
        settings.problems.append(replace(unusual, severity=Severity.WARNING))
    return {"rules": book.id, "title": book.title, "need": quorum(book, Attendance(entitled, 0)).need}


def _listed(people: Sequence[Delegate]) -> list[dict[str, Any]]:
    return [
        {"name": person.name, "unit": person.unit, "position": person.position, "ended": person.ended}
        for person in sorted(people, key=lambda person: (person.unit, by_strokes(person.name)))
    ]
