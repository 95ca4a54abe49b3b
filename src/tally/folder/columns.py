"""Sheets with one person per row (candidates, rosters, …): each column is found by its heading, in any order.

Cells that hold a month, a length of service, or yes and no, measured on a reference day.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import field
from datetime import date
from decimal import Decimal
from functools import lru_cache

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.people import YEAR, Month
from tally.domain.problem import Problem, error, info, place
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.annotations import annotates, is_day, is_remark, is_total, says_how_many
from tally.sheets.looks.misleading import misleading, noted
from tally.sheets.table import Flaw, Table

_ALSO_NAMES = regex("[陆伍][一二三四五六七八九]?[名位人]")  # six or five people, or somebody called Lu or Wu
HEADER_WITHIN = 30
UNUSED = frozenset({"", "序号", "编号", "no", "no."})  # headings of columns that number the rows
ENTRIES = frozenset({"name", "unit"})  # the columns that say whom or what a row is about
_FLAWS = {Flaw.ERROR_VALUE: say("错误值"), Flaw.FORMULA_WITHOUT_VALUE: say("没有存下结果的公式")}
_TYPED_FLAW = regex(r"(#(N/A|REF!|VALUE!|NAME\?|DIV/0!|NUM!|NULL!|SPILL!|CALC!))|(=.+)", re.IGNORECASE | re.DOTALL)


@frozen
class Column:
    """A column: its key, the headings it goes by (the first is the one messages name), whether it must be there."""

    key: str
    headings: tuple[str, ...]
    required: bool = False
    spans: bool = False  # a cell merged over several rows holds for each: so it is with words, and not with figures


@frozen
class Row:
    """A row of a sheet by column keys; `number` counts from nought, `columns` tells where each value stood."""

    number: int
    values: dict[str, str]
    columns: dict[str, int]

    def __getitem__(self, key: str) -> str:
        return self.values.get(key, "")


@frozen
class Rows:
    """What a sheet gave: its rows, and everything to be said about it."""

    rows: tuple[Row, ...]
    problems: tuple[Problem, ...]
    header: int = 0  # the row of the headings
    columns: dict[str, int] = field(default_factory=dict)  # where each of them stands


def read_rows(table: Table, columns: Sequence[Column]) -> Rows:
    """Read the rows below the heading row (T251–T256, and those of `misleading`).

    Rows above the headings are title rows: skipped, and said so. A wholly empty row holds nobody. So does, in a list of
    people or units, one that says something about the list: a total, a title, a signature, the headings once more; they
    are said (T258). A row whose name is an error value or a formula without a result is somebody whom nobody can read.
    """
    by_heading = {_folded(heading): column for column in columns for heading in column.headings}
    header = _find_header(table, by_heading)
    if header is None:
        needed = next(column for column in columns if column.required)
        return Rows((), (_no_header(table, needed),))
    places, problems = _place_columns(table, header, by_heading)
    problems += [_missing(table, header, column) for column in columns if column.required and column.key not in places]
    if header > 0 and any(any(cell.strip() for cell in row) for row in table.rows[:header]):
        problems.append(
            info("T254", table.place(header - 1), say("表头在第{row}行，它上面的是标题，没有读入", row=header + 1))
        )
    entry = next((column.key for column in columns if column.key in ENTRIES and column.key in places), None)
    rows = []
    notes = []
    spanning = {
        one.key: table.merged_down(places[one.key], header + 1) for one in columns if one.spans and one.key in places
    }
    for number in range(header + 1, max(len(table.rows), *(row + 1 for row, _ in table.untrusted), 0)):
        flaws = _untrusted(table, number, places)
        if not flaws and not any(map(str.strip, _cells(table, number))):
            continue
        if entry is not None and _annotates(table, number, header, places[entry]):
            notes.append(number)
            continue
        unread = [problem for key, problem in flaws if key == entry]
        problems += unread or [problem for _, problem in flaws]
        if not unread:
            values = {key: spanning.get(key, {}).get(number, table.text(number, at)) for key, at in places.items()}
            rows.append(Row(number, values, places))
    problems += misleading(table, table.untrusted, [row.number for row in rows], [*places.values()])
    problems += noted(table, of_people=columns[0].key == "name")
    return Rows(tuple(rows), (*problems, *_left_out(table, notes)), header, places)


def _cells(table: Table, row: int) -> tuple[str, ...]:
    return table.rows[row] if row < len(table.rows) else ()


def _annotates(table: Table, row: int, header: int, entry: int) -> bool:
    """Whether a row says something about the list instead of naming one more person or unit in column `entry`."""
    texts = [text.strip() for text in _cells(table, row)]
    filled = [text for text in texts if text]
    name = table.text(row, entry)
    if not filled:
        return False
    if [*map(_folded, filled)] == [_folded(cell) for cell in _cells(table, header) if cell.strip()]:
        return True
    if is_signed(filled):
        return True
    first = filled[0]
    among_people = first.isdecimal() or {"男", "女"} & {*filled} or is_likely_name(table.text(row + 1, entry))
    if _ALSO_NAMES.fullmatch(_folded(name)) and among_people:
        return False
    labelled = _folded(table.text(header, texts.index(first))) in UNUSED or ":" in first or "：" in first
    if says_how_many(name) or is_remark(name) or is_day(name) or (labelled and first != name and is_remark(first)):
        return True
    if says_how_many(first):
        return not name or name.isdecimal()
    if len(filled) == 1 and annotates(first):
        return True
    return not name and (all(map(annotates, filled)) or is_total(re.split("[，,；;（(]", first)[0]))


def is_signed(texts: Sequence[str]) -> bool:
    """Whether the filled cells of a row only say who made the sheet, each behind its label.

    >>> is_signed(["会务组：高山", "核对人：林青"]), is_signed(["高山", "核对人：林青"]), is_signed([])
    (True, False, False)
    """
    return all("：" in text or ":" in text for text in texts) and any(map(is_remark, texts))


def _left_out(table: Table, rows: Sequence[int]) -> list[Problem]:
    if not rows:
        return []
    numbers = tuple(str(row + 1) for row in rows)
    found = say("第{rows}行是标题、合计、签名或说明，没有当作人", rows=numbers)
    return [info("T258", table.place(rows[0]), found)]


def nameless(table: Table, row: Row) -> Problem:
    """Return T260: a row that holds somebody, without a name."""
    where = table.place(row.number, row.columns.get("name"))
    return error("T260", where, say("这一行没有姓名"), say("填上姓名；不是人的，删去这一行"))


def _find_header(table: Table, by_heading: dict[str, Column]) -> int | None:
    for number, row in enumerate(table.rows[:HEADER_WITHIN]):
        if any((column := by_heading.get(_folded(cell))) and column.required for cell in row):
            return number
    return None


def _place_columns(table: Table, header: int, by_heading: dict[str, Column]) -> tuple[dict[str, int], list[Problem]]:
    places: dict[str, int] = {}
    problems = []
    for at, cell in enumerate(table.rows[header]):
        column = by_heading.get(_folded(cell))
        if column is None:
            if cell.strip() and _folded(cell) not in UNUSED:
                problems.append(
                    info("T255", table.place(header, at), say("“{heading}”这一列没有用到", heading=cell.strip()))
                )
        elif column.key in places:
            problems.append(
                error(
                    "T252",
                    table.place(header, at),
                    say("“{heading}”一列出现两次", heading=cell.strip()),
                    say("分成左右几栏的，把右边的各行剪切到左边一栏的下面；是多余的一列，删去"),
                )
            )
        else:
            places[column.key] = at
    return places, problems


def _untrusted(table: Table, number: int, places: dict[str, int]) -> list[tuple[str, Problem]]:
    """Return a problem for each cell that holds an error value or a formula, with the key of its column."""
    return [
        (
            key,
            error(
                "T256",
                table.place(number, at),
                say("这一格是{content}，读不出内容", content=_FLAWS[flaw]),
                say("用表格软件打开、重新计算并保存，或直接填入文字"),
            ),
        )
        for key, at in places.items()
        if (flaw := _flaw(table, number, at)) is not None
    ]


def _flaw(table: Table, row: int, column: int) -> Flaw | None:
    """Return why a cell's text was lost; a value pasted as text, or saved as CSV, spells the error or the formula."""
    typed = _TYPED_FLAW.fullmatch(table.text(row, column))
    if typed is None:
        held = table.untrusted.get((row, column))
        return held if held is not None and held.lost else None
    return Flaw.ERROR_VALUE if typed[1] else Flaw.FORMULA_WITHOUT_VALUE


def _no_header(table: Table, column: Column) -> Problem:
    return error(
        "T251",
        place(table.file, table.sheet),
        say("没有找到表头：前{rows}行里没有“{heading}”", rows=HEADER_WITHIN, heading=column.headings[0]),
        say("在第一行写上列名，其中必须有“{heading}”", heading=column.headings[0]),
    )


def _missing(table: Table, header: int, column: Column) -> Problem:
    return error(
        "T253",
        table.place(header),
        say("表头里没有“{heading}”这一列", heading=column.headings[0]),
        say("加上这一列；也可以叫：{others}", others=_or(column.headings[1:])),
    )


def _or(headings: Sequence[str]) -> Message | tuple[str, ...]:
    return tuple(headings) if headings else say("（没有别名）")


@lru_cache(maxsize=4096)
def _folded(heading: str) -> str:
    return "".join(heading.split()).lower().strip("：:*")


_DATE = regex(r"(\d{4})\s*[-./年]?\s*(\d{1,2})(?:\s*[-./月]\s*(\d{1,2})?\s*日?)?")
_YEARS = regex(r"(\d{1,2}(?:\.\d{1,2})?)\s*年?")
_YES_NO = {
    "是": True,
    "否": False,
    "有": True,
    "无": False,
    "已": True,
    "未": False,
    "√": True,
    "true": True,
    "false": False,
}


def month_of(text: str) -> Month | None:
    """Return a month as people write it, None when the text is none.

    >>> month_of("1990.05"), month_of("1990年5月3日"), month_of("199005"), month_of("1990-13")
    (Month(year=1990, month=5, day=1), Month(year=1990, month=5, day=3), Month(year=1990, month=5, day=1), None)
    """
    found = _DATE.fullmatch(text.strip())
    if found is None:
        return None
    year, month, day = int(found[1]), int(found[2]), int(found[3] or 1)
    try:
        date(year, month, day)
    except ValueError:
        return None
    return Month(year, month, day)


@frozen
class Cells:
    """The cells of one row; what is wrong goes to `problems`: T273 a date, T274 a length of service, T275 yes or no."""

    table: Table
    row: Row
    reference: date
    problems: list[Problem]

    def month(self, key: str, *, only_printed: bool = False) -> Month | None:
        """Return a month that is not after the reference day; another text passes where it is only printed."""
        text = self.row[key]
        if not text:
            return None
        month = month_of(text)
        if month is None and only_printed:
            return None
        if month is None or month.until(self.reference) < 0:
            self._note(
                "T273",
                key,
                say("“{text}”不是日期，或在核对日{day}以后", text=text, day=self.reference),
                say("写成 1990-05 或 1990年5月"),
            )
            return None
        return month

    def served(self, key: str, *, later: bool = False) -> int | None:
        """Return months of service from years (10, 9.5年) or from the month it began (2016-11).

        With `later` a month after the reference day is taken too, as a negative number.
        """
        text = self.row[key]
        if not text:
            return None
        years = _YEARS.fullmatch(text)
        if years is not None:
            return int(Decimal(years[1]) * YEAR)
        month = month_of(text)
        if month is not None and (later or month.until(self.reference) >= 0):
            return month.until(self.reference)
        self._note("T274", key, say("“{text}”看不出年限", text=text), say("写年数（如 10）或开始的年月（如 2016-11）"))
        return None

    def flag(self, key: str) -> bool | None:
        """Return yes or no, None for an empty cell."""
        text = self.row[key].lower()
        if not text:
            return None
        if text not in _YES_NO:
            self._note("T275", key, say("“{text}”不是“是”或“否”", text=text), say("填“是”或“否”；不清楚的留空"))
        return _YES_NO.get(text)

    def _note(self, code: str, key: str, found: Message, remedy: Message) -> None:
        self.problems.append(error(code, self.table.place(self.row.number, self.row.columns[key]), found, remedy))
