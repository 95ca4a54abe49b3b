"""Delegates by electing unit (党代表, DJ1–DJ5): the margin of each unit, women's share, structure, the report D19."""

from __future__ import annotations

import datetime
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Annotated, Any, Literal

from tally.before.counts import whole_number
from tally.before.privacy import by_strokes
from tally.before.register import Delegate, delegates_of
from tally.before.settings import Settings
from tally.before.structure import share_problems, structure_of
from tally.before.unit_votes import against_their_units
from tally.before.units import Unit, electing_units
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.percent import rate
from tally.domain.problem import Problem, Problems, error, info, place, refuse
from tally.domain.setting import Setting, Version
from tally.folder.candidates import read_name_list
from tally.names.normalise import normalise
from tally.rules.delegates import delegate_number_problem
from tally.rules.rulebook import load_rule_book

FILE = "delegates.toml"
KIND = "delegates"
CONGRESS = "jiceng-2020"  # the regulation that says how many delegates a congress has


@frozen(kw_only=True)
class Delegates:
    """Everything delegates.toml says."""

    schema: Version = 1
    title: Annotated[str, Setting("名称")]
    unit: Annotated[str, Setting("单位")]
    date: Annotated[datetime.date, Setting("哪一天的情况")]
    stage: Annotated[Literal["formal", "nomination"], Setting("正式选举，或推荐提名")]
    nomination_percent: Annotated[int | None, Setting("推荐提名阶段的差额，百分之几", least=1)] = None
    form: Annotated[str, Setting("选举方式")] = ""
    allotted: Annotated[int, Setting("分配的代表名额", least=1)]
    members: Annotated[int | None, Setting("党员总数")] = None
    women: Annotated[int | None, Setting("女党员总数")] = None
    units: Annotated[str, Setting("各选举单位的表：文件#工作表")]
    delegates: Annotated[str, Setting("代表名册：文件#工作表")] = ""
    deputies: Annotated[str, Setting("人大代表名单，用来找出兼任的人")] = ""
    reference_date: Annotated[datetime.date | None, Setting("年龄算到哪一天")] = None
    cadres: Annotated[str, Setting("领导干部在名册里的类别名")] = "领导干部"
    cadres_at_most: Annotated[int | None, Setting("领导干部不多于百分之几")] = None
    young: Annotated[int | None, Setting("多少岁以下算年轻代表")] = None
    young_at_least: Annotated[int | None, Setting("年轻代表不少于百分之几")] = None
    attributes: Annotated[tuple[str, ...], Setting("名册里另外要数的“是、否”列")] = ()


def delegates(path: Path) -> tuple[dict[str, Any], tuple[Problem, ...]]:
    """Read delegates.toml, its units and its register; return the record and remarks.

    Units whose margin fails (T772) are errors among the remarks: a check that ran and does not hold. Raises
    `Problems` for what cannot be read, T773 seats that are not those allotted, T774 a delegate of an unknown unit,
    T782 more delegates of a unit than its seats: the register would print them as elected.
    """
    settings = Settings(path, Delegates)
    data, file = settings.values, path.name
    if data.get("stage") == "nomination" and data.lacks("nomination_percent"):
        settings.add(
            "T104",
            "nomination_percent",
            say("缺少“{key}”", key="nomination_percent"),
            say("推荐提名阶段的差额比例按文件写，如 nomination_percent = 30"),
            "DJ2",
        )
    units = electing_units(settings)
    people = delegates_of(settings, every_age="young" in data)
    if {"young", "delegates"} <= data.keys() and data.lacks("reference_date"):
        settings.add(
            "T104",
            "reference_date",
            say("缺少“{key}”", key="reference_date"),
            say("年龄算到哪一天要写明：reference_date = 日期"),
        )
    deputies = _deputies(settings)
    settings.problems += _whole_problems(units, people, data, file)
    problems, book = refuse(settings.problems), load_rule_book(CONGRESS)
    problems = (
        refuse((*problems, *against_their_units(units, people, book, file))) if data["stage"] == "formal" else problems
    )
    percent = data["nomination_percent"] if data["stage"] == "nomination" else 20
    lines = [_unit_line(unit, percent, people) for unit in units]
    structure = structure_of(people, data)
    remarks = [*problems, *_margin_problems(units, percent, file), *share_problems(structure, data, file)]
    limits = book.delegates
    number = limits and delegate_number_problem(limits, data["allotted"], f"{file} › allotted")
    remarks += [number] if number else []
    overlap = sorted((person.name for person in people if person.key in deputies), key=by_strokes)
    if overlap:
        remarks.append(info("T779", file, say("代表中有人大代表：{names}", names=tuple(overlap))))
    record = {
        "schema": 1,
        "kind": KIND,
        "title": data["title"],
        "unit": data["unit"],
        "date": data["date"].isoformat(),
        "stage": data["stage"],
        "form": data.get("form", ""),
        "percent": percent,
        "allotted": data["allotted"],
        "reference_date": data["reference_date"].isoformat() if "reference_date" in data else None,
        "units": lines,
        "total": _total(units, percent),
        "members": data.get("members"),
        "women_members": data.get("women"),
        "women_rate": rate(data["women"], data["members"]) if {"women", "members"} <= data.keys() else None,
        "structure": structure,
        "overlap": overlap if "deputies" in data else None,
        "delegates": [_person(person) for person in sorted(people, key=lambda person: by_strokes(person.name))],
        "inputs": settings.inputs_as_json(),
    }
    return record, tuple(remarks)


def _deputies(settings: Settings) -> frozenset[str]:
    if "deputies" not in settings.values:
        return frozenset()
    written = settings.values["deputies"]
    try:
        names = read_name_list(str(settings.folder / written))
        settings.take(written.partition("#")[0], "deputies")
    except Problems as refused:
        settings.problems += refused.problems
        return frozenset()
    return frozenset(normalise(name).key for name in names.names)


def _whole_problems(
    units: Sequence[Unit], people: Sequence[Delegate], data: Mapping[str, Any], file: str
) -> list[Problem]:
    problems = []
    seats = sum(unit.seats for unit in units)
    if units and "allotted" in data and seats != data["allotted"]:
        problems.append(
            error(
                "T773",
                place(file, "allotted"),
                say("各选举单位名额合计{seats}名，分配名额{allotted}名", seats=seats, allotted=data["allotted"]),
                say("核对各单位的应选名额"),
                "K13",
            )
        )
    for key, word in (("members", "党员数"), ("women", "女党员数")):
        given = [getattr(unit, key) for unit in units]
        if key in data and given and None not in given and sum(given) != data[key]:
            problems.append(
                error(
                    "T776",
                    place(file, key),
                    say("各选举单位{word}合计{total}，全体{whole}", word=word, total=sum(given), whole=data[key]),
                    say("核对各单位的人数"),
                )
            )
    known = {unit.name for unit in units}
    problems += [
        error(
            "T774",
            place(file, person.name),
            say("{name}的选举单位“{unit}”不在单位表里", name=person.name, unit=person.unit),
            say("改正单位名称，或补上这个选举单位"),
        )
        for person in people
        if person.unit not in known and units
    ]
    return problems


def _unit_line(unit: Unit, percent: int, people: Sequence[Delegate]) -> dict[str, Any]:
    mine = [person for person in people if person.unit == unit.name]
    return {
        "name": unit.name,
        "members": unit.members,
        "women": unit.women,
        "valid": unit.valid,
        "seats": unit.seats,
        "candidates": unit.candidates,
        "need": least_candidates(unit.seats, percent),
        "holds": margin_holds(unit.seats, unit.candidates, percent),
        "rate": _over_seats(unit.candidates - unit.seats, unit.seats, percent),
        "delegates": len(mine) if people else None,
        "allotted": sum(delegate.allotted for delegate in mine) if people else None,
    }


def _over_seats(extra: int, seats: int, percent: int) -> int | None:
    """Return how many candidates more there are, over the seats; None where there are fewer than seats."""
    return rate(extra, seats, (percent, 100)) if extra >= 0 else None


def _total(units: Sequence[Unit], percent: int) -> dict[str, Any]:
    seats, candidates = sum(unit.seats for unit in units), sum(unit.candidates for unit in units)
    return {
        "units": len(units),
        "seats": seats,
        "candidates": candidates,
        "rate": _over_seats(candidates - seats, seats, percent),
        "holds": all(margin_holds(unit.seats, unit.candidates, percent) for unit in units),
    }


def _margin_problems(units: Sequence[Unit], percent: int, file: str) -> list[Problem]:
    return [
        error(
            "T772",
            place(file, unit.name),
            say(
                "{unit}：名额{seats}名，候选人{candidates}名，差额不足{percent}%，至少要{need}名",
                unit=unit.name,
                seats=unit.seats,
                candidates=unit.candidates,
                percent=percent,
                need=least_candidates(unit.seats, percent),
            ),
            say("每个选举单位都要够；全体合计够了也不能代替"),
            "K13",
        )
        for unit in units
        if not margin_holds(unit.seats, unit.candidates, percent)
    ]


def _person(delegate: Delegate) -> dict[str, Any]:
    return {
        "name": delegate.name,
        "unit": delegate.unit,
        "gender": delegate.gender,
        "ethnic_group": delegate.ethnic_group,
        "born": delegate.born,
        "position": delegate.position,
        "woman": delegate.woman,
        "minority": delegate.minority,
        "category": delegate.category,
        "votes": whole_number(delegate.votes),
        "route": delegate.route,
        "allotted": delegate.allotted,
    }


def margin_holds(seats: int, candidates: int, percent: int = 20) -> bool:
    """Whether a unit has candidates enough: at least `percent` more than its seats (K13, DJ2).

    >>> margin_holds(5, 6), margin_holds(6, 7), margin_holds(6, 8), margin_holds(10, 13, 30), margin_holds(10, 12, 30)
    (True, False, True, True, False)
    """
    return 100 * (candidates - seats) >= percent * seats


def least_candidates(seats: int, percent: int = 20) -> int:
    """Return the least number of candidates for a unit's seats.

    >>> least_candidates(6), least_candidates(5), least_candidates(10, 30)
    (8, 6, 13)
    """
    return seats + -(-percent * seats // 100)
