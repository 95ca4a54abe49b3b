"""Electing units (选举单位) of a congress: their members, seats and candidates, and who came to vote (DJ1)."""

from __future__ import annotations

from collections.abc import Mapping

from tally.before.counts import whole_number
from tally.before.settings import Settings
from tally.before.unread import unread
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.folder.columns import Column, read_rows
from tally.sheets.table import Table

COLUMNS = (
    Column("unit", ("选举单位", "单位", "unit"), required=True),
    Column("members", ("党员数", "党员人数", "members")),
    Column("women", ("女党员数", "女党员", "women")),
    Column("seats", ("应选名额", "代表名额", "名额", "seats"), required=True),
    Column("candidates", ("候选人数", "候选人", "推荐人数", "candidates"), required=True),
    Column("valid", ("有效票", "有效票数", "valid")),
    Column("entitled", ("应到", "应到人数", "应到党员", "应到党员数", "entitled")),
    Column("present", ("实到", "实到人数", "实到党员", "实到党员数", "present")),
)


@frozen
class Unit:
    """One electing unit (选举单位)."""

    name: str
    seats: int
    candidates: int
    members: int | None = None
    women: int | None = None
    valid: int | None = None
    entitled: int | None = None
    present: int | None = None


def electing_units(settings: Settings) -> tuple[Unit, ...]:
    """Read the sheet that key `units` of a settings file names, none where it cannot be read; notes its problems.

    Problems: T251–T256 (columns), T737 a cell that is no whole number, T775 a unit without a name or twice, T776 more
    women than members. Warnings: those of `unread`.
    """
    if "units" not in settings.values:
        return ()
    table = settings.table(settings.values["units"], "units", "units")
    if table is None:
        return ()
    sheet = read_rows(table, COLUMNS)
    settings.problems += sheet.problems
    units: dict[str, Unit] = {}
    for row in sheet.rows:
        name = "".join(row["unit"].split())
        numbers: dict[str, int] = {}
        for column in COLUMNS[1:]:
            text = row[column.key]
            if column.key not in row.columns or (not text and not column.required):
                continue
            number = whole_number(text)
            if number is None:
                where = table.place(row.number, row.columns[column.key])
                settings.problems.append(
                    error("T737", where, say("“{text}”不是整数", text=text[:20]), say("填整数；不要留空"))
                )
            else:
                numbers[column.key] = number
        settings.problems += _unit_problems(table, row.number, name, numbers, units)
        if {"seats", "candidates"} <= numbers.keys():
            units.setdefault(name, Unit(name, **numbers))
    settings.problems += unread(table, sheet)
    return tuple(units.values())


def _unit_problems(
    table: Table, row: int, name: str, numbers: Mapping[str, int], units: Mapping[str, Unit]
) -> list[Problem]:
    where = table.place(row)
    problems = []
    if not name or name in units:
        problems.append(
            error("T775", where, say("选举单位“{name}”为空或写了两行", name=name), say("每个选举单位写一行"))
        )
    if numbers.get("women", 0) > numbers.get("members", numbers.get("women", 0)):
        problems.append(
            error(
                "T776",
                where,
                say("女党员{women}名，多于党员{members}名", women=numbers["women"], members=numbers["members"]),
                say("核对党员数"),
            )
        )
    return problems
