"""What was read in a settled sheet (核对单), for those who hold the signed one: a cell may show 甲 and hold 乙."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info, warning
from tally.domain.text_width import quoted
from tally.double_entry.settlement_sheet import COLUMNS, SHEET
from tally.folder.columns import read_rows
from tally.sheets.workbook import open_workbook

_COMPARE = say("与签了字的核对单对照；不同的，照票号看原票")


def settled_as_read(path: Path, name: str) -> Iterator[Problem]:
    """Say how each line of a sheet is settled (T615): a warning where that is hidden, computed or shown otherwise."""
    with suppress(Problems):
        book = open_workbook(path, name)
        sheet = SHEET if SHEET in book.sheet_names else book.sheet_names[0]
        read, grid = read_rows(book.table(sheet), COLUMNS), book.grid(sheet)
        rows = [row for row in read.rows if row["number"] and row["settled"]]
        lines: dict[str, list[str]] = defaultdict(list)
        for row in rows:
            lines[row["settled"]].append(row["number"])
        each = tuple(say("“{text}”（序号{numbers}）", text=quoted(one), numbers=(*lines[one],)) for one in lines)
        found = say("“核定”一列读到的是{words}", words=each)
        hidden = any(row.number in grid.hidden_rows or row.columns["settled"] in grid.hidden_columns for row in rows)
        if rows and (hidden or grid.formulas or any(one.code in ("T803", "T805") for one in read.problems)):
            found = say("{found}；表里有隐藏的行列、公式或改变显示的格式，看到的可能不同", found=found)
            yield warning("T615", name, found, _COMPARE)
        elif rows:
            yield info("T615", name, found, _COMPARE)
