"""The approvals that an entry workbook adds up by itself (录入表的合计行), as a reader sees them on opening it.

The count compares whole numbers that are stored. A formula without a stored result, a fraction that is shown rounded,
and a label that stands beside another row's sums are seen only here.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from functools import cache
from itertools import product
from pathlib import Path
from typing import Any

from tally.ballots.heading_words import HEADER_WITHIN
from tally.ballots.layouts.layout import kind_of
from tally.domain.message import say
from tally.domain.problem import Problem, info
from tally.names.normalise import name_key, normalise
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid
from tally.sheets.markup.stored_results import Cell, results
from tally.sheets.workbook import Workbook


def shown_sums(record: Mapping[str, Any], book: Workbook, path: Path) -> Iterator[Problem]:
    """Name the approvals at the foot of each sheet of an .xlsx that are not those of its pile in the record (T697)."""
    values = cache(lambda: results(path.read_bytes()))
    for pile in (pile for contest in record["contests"] for pile in contest.get("piles", ())):
        file, _, sheet = pile["name"].partition(" › ")
        if file == book.shown and sheet in book.sheet_names:
            with suppress(TypeError, IndexError):  # parts that the library does not know
                yield from _of_a_sheet(book.grid(sheet), pile, values)


def _of_a_sheet(grid: Grid, pile: Mapping[str, Any], values: Callable[[], Mapping[Cell, object]]) -> Iterator[Problem]:
    for row in _of_approvals(grid)[-1:]:
        shown = ((name, values().get((grid.sheet, row, column)), votes) for name, column, votes in _columns(grid, pile))
        other = tuple(
            say("{name}是{shown}票，记录是{votes}票", name=name, shown=f"{figure:g}", votes=votes)
            for name, figure, votes in shown
            if isinstance(figure, int | float) and figure != votes
        )
        if other:
            found = say("录入表自己加的合计不含裁定，不能当作结果：{figures}", figures=other)
            yield info("T697", grid.place(row), found)


def _of_approvals(grid: Grid) -> list[int]:
    """Return the rows that are called the total of approvals."""
    totals = grid.rows_with(is_total, grid.rows, digits=False)
    return [row for row in totals if "approve" in map(kind_of, grid.row_texts(row)[:2])]


def _columns(grid: Grid, pile: Mapping[str, Any]) -> Iterator[tuple[str, int, int]]:
    """Yield each candidate's name, column and approvals."""
    people = [(normalise(who["name"]), who) for who in pile["candidates"]]
    bearers = Counter(name.key for name, _ in people)
    for row in grid.rows_with(lambda text: name_key(text) in bearers, HEADER_WITHIN, digits=False)[:1]:
        for (column, head), (name, who) in product(enumerate(map(normalise, grid.row_texts(row))), people):
            if head.key == name.key and (bearers[name.key] == 1 or head.note == name.note):
                yield who["name"], column, who["approve"]
