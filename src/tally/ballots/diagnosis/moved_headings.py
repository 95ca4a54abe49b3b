"""Headings that an inserted cell has pushed away from their marks (表头错了一格).

Each message about a single column would be mended by clearing that column, which gives every mark to a neighbour.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain

from tally.ballots.layouts.layout import WITHIN, kind_of, rows_naming, stands
from tally.domain.election import Contest
from tally.domain.legend import FAMILIES, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.sheets.grid import Grid

_TELLING = 3  # ballots


def moved_headings(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Refuse headings that stand one cell off: all of a row, those behind a gap in it, or those of a column (T330)."""
    return chain(_moved_aside(sheet), _pushed_apart(sheet, contests), _moved_down(sheet))


def _moved_aside(sheet: Grid) -> Iterator[Problem]:
    for row in sheet.rows_with(lambda text: kind_of(text) == "number", WITHIN, digits=False)[:1]:
        column = [*map(kind_of, sheet.row_texts(row))].index("number")
        left, below = (sheet.text(row + 1, at).strip() for at in (column - 1, column))
        if left.isdecimal() and fold(below) in FAMILIES and not sheet.text(row, column - 1):
            found = say("“票号”下面是画票符号，票号在它左边：表头像是向右错了一列")
            yield error("T330", sheet.place(row, column), found, say("把整行表头向左移一列，再拿一张选票对一对各列"))


def _pushed_apart(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    for row in rows_naming(sheet, contests)[:1]:
        heads = [text.strip() for text in sheet.row_texts(row)]
        people = [at for at, text in enumerate(heads) if text and stands(text, contests)]
        gaps = [at for at in range(1, max(people, default=0)) if not heads[at]]
        if len(gaps) == 1 and _marks(sheet, row, gaps[0]) >= _TELLING and not _marks(sheet, row, people[-1]):
            found = say(
                "这一格没有表头，下面却有符号，{name}下面反而没有：后面的表头像是向右错了一列", name=heads[people[-1]]
            )
            remedy = say("删去这个空格，让右边的表头左移，再拿一张选票对一对各列")
            yield error("T330", sheet.place(row, gaps[0]), found, remedy)


def _marks(sheet: Grid, row: int, column: int) -> int:
    signs = sheet.told(lambda text: fold(text) in FAMILIES)
    return int(signs[sheet.codes[column, row + 1 :]].sum())


def _moved_down(sheet: Grid) -> Iterator[Problem]:
    """Where each ballot is a column: the numbers have nothing before them, and the first marks have their heading."""
    for row in range(1, min(sheet.rows, WITHIN)):
        numbers, signs = (sheet.row_texts(at)[: _TELLING + 1] for at in (row - 1, row))
        marked = kind_of(signs[0]) in ("person", "number") and all(fold(text) in FAMILIES for text in signs[1:])
        if marked and [*numbers] == ["", "1", "2", "3"]:
            found = say("“{heading}”右边是画票符号，票号在它上一行：这一列像是向下错了一行", heading=signs[0].strip())
            yield error("T330", sheet.place(row, 0), found, say("把这一列向上移一行，再拿一张选票对一对各行"))
