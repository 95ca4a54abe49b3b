"""Electing units (选举单位) of a congress: their members, seats and candidates, and who came to vote (DJ1)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tally.before.counts import whole_number
from tally.before.settings import Settings
from tally.before.unread import unread_words
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.folder.columns import Column, Rows, read_rows
from tally.sheets.annotations import is_total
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

_OF_ALL_CANDIDATES = regex(
    "(正式|实际|实有|最终|.{1,4}后的?)候选人数?|候选人数?[(（](正式|实际|实有|最终|.{1,4}后)[)）]"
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
    women than members. Warnings: a total that is not the sum (T776), and what was not read (T885).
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
    settings.problems += (*_totals(table, sheet), *_fewer_candidates(table, sheet), *unread_words(table, sheet))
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


def _totals(table: Table, sheet: Rows) -> Iterator[Problem]:
    """Warn where the one row of totals is not the sum of the units: one of the two was corrected, the other not."""
    others = {*range(sheet.header + 1, len(table.rows))} - {row.number for row in sheet.rows}
    totals = [row for row in others if any(map(is_total, table.rows[row]))]
    for key, column in sheet.columns.items() if len(totals) == 1 else ():
        written, each = whole_number(table.text(totals[0], column)), [whole_number(row[key]) for row in sheet.rows]
        if written is not None and None not in each and written != (total := sum(filter(None, each))):
            values = {"heading": table.text(sheet.header, column), "written": written, "total": total}
            found = say("“{heading}”的合计写的是{written}，各单位加起来是{total}", **values)
            yield warning("T776", table.place(totals[0], column), found, say("核对各单位的人数"))


def _fewer_candidates(table: Table, sheet: Rows) -> Iterator[Problem]:
    """Warn where a further column, such as 正式候选人数, has fewer than the one that the margin is proved with."""
    headings = table.rows[sheet.header] if sheet.rows else ()
    for column, heading in enumerate(headings):
        if column not in sheet.columns.values() and _OF_ALL_CANDIDATES.fullmatch("".join(heading.split())):
            pairs = ((row, whole_number(table.text(row.number, column))) for row in sheet.rows)
            fewer = [
                row for row, other in pairs if other is not None and other < (whole_number(row["candidates"]) or 0)
            ]
            if fewer:
                names = tuple(row["unit"] for row in fewer)
                found = say("{names}的“{heading}”较少，这一列没有读入", names=names, heading=heading)
                remedy = say("差额要照选票上的候选人算：把那个数填到“候选人数”一列")
                yield warning("T885", table.place(fewer[0].number, column), found, remedy)
