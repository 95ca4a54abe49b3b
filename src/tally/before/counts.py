"""Sheets of figures that were counted by hand (汇总票数): one person per row, whole numbers in named columns.

Also the rows of every other sheet read before the vote that names each person once.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from tally.before.unread import unread
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.folder.columns import Column, Row, Rows, nameless, read_rows
from tally.names.normalise import Name, normalise
from tally.sheets.table import Table

NAME = Column("name", ("姓名", "测评对象", "候选人", "name"), required=True)
MOST = 2_000_000_000


@frozen
class Figures:
    """One person's row: the name as printed, its key, and the figures of the columns that are there."""

    name: str
    key: str
    numbers: Mapping[str, int]


def read_figures(
    table: Table, columns: Sequence[Column], *, blanks: bool = False
) -> tuple[tuple[Figures, ...], list[Problem]]:
    """Read rows of figures. With `blanks` an empty cell is a figure that is not there.

    Problems: those of `person_rows` and `unread`, T737 a cell that is no whole number: an empty one is never nought.
    """
    problems: list[Problem] = []
    people: dict[str, Figures] = {}
    sheet = read_rows(table, (NAME, *columns))
    problems += unread(table, sheet)
    for row, name in person_rows(table, sheet, problems):
        numbers, found = _numbers(table, row, columns, blanks=blanks)
        problems += found
        people.setdefault(name.key, Figures(name.written, name.key, numbers))
    return tuple(people.values()), problems


def whole_number(text: str) -> int | None:
    """Return a typed whole number, None when it is none.

    >>> whole_number("58"), whole_number("０"), whole_number("5.5"), whole_number("")
    (58, 0, None, None)
    """
    return int(text) if text.isdecimal() and len(text) <= 10 and int(text) <= MOST else None


def _numbers(
    table: Table, row: Row, columns: Sequence[Column], *, blanks: bool
) -> tuple[dict[str, int], list[Problem]]:
    numbers: dict[str, int] = {}
    problems = []
    for column in columns:
        if column.key not in row.columns or (blanks and not row[column.key]):
            continue
        number = whole_number(row[column.key])
        if number is None:
            problems.append(
                error(
                    "T737",
                    table.place(row.number, row.columns[column.key]),
                    say("“{text}”不是票数", text=row[column.key][:20]),
                    say("填整数；没有的填 0，不要留空"),
                )
            )
        else:
            numbers[column.key] = number
    return numbers, problems


def person_rows(table: Table, sheet: Rows, problems: list[Problem]) -> Iterator[tuple[Row, Name]]:
    """Yield each row that names somebody, and the name; what is wrong with the sheet goes to `problems`.

    Problems: T251–T256 (columns), T260 a row without a name, T261 a name twice.
    """
    problems += sheet.problems
    seen: set[str] = set()
    for row in sheet.rows:
        name = normalise(row["name"])
        if not name.key:
            problems.append(nameless(table, row))
            continue
        if name.key in seen:
            problems.append(
                error(
                    "T261",
                    table.place(row.number, row.columns["name"]),
                    say("“{name}”写了两行", name=name.written),
                    say("合为一行；若确是两个人，请在姓名中写出区别（如加上单位）"),
                )
            )
        seen.add(name.key)
        yield row, name
