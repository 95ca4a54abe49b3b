"""Columns in which somebody ticks the ballots off (复核, 是否有效). They change none, so must agree with each."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from tally.ballots.ballot_columns import TO_VOID
from tally.ballots.headings import VALID, Headings, folded
from tally.ballots.remarks import Pile
from tally.ballots.suspicion import each
from tally.ballots.written_cells import Rows
from tally.domain.legend import fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_VALID = regex("√|是|1|有效票?")
_CHECKED = regex("√|是|对|正确|通过|(?i:.k)|已?([复审]?核对?|校对)?(无误|一致)?")
_FEW, _NAMED = 4, 5  # one ballot in so many; cells that a sentence names
_OBJECTS = regex("[不未没无否错误疑待废改差漏重]")


def against_checks(grid: Grid, headings: Headings, rows: Rows, pile: Pile) -> Iterator[Problem]:
    """Refuse a ballot that is not ticked off as valid and counts, and one that a checker objects to (T340); warn of a
    void one that is called valid (T885)."""
    for column in headings.checks:
        codes, heading = grid.codes[column, rows], grid.text(headings.row, column).strip()
        if folded(heading) in VALID:
            valid = grid.among([code for code in grid.used(codes) if _VALID.fullmatch(fold(grid.texts[code]))])[codes]
            # Where the valid ones are ticked, no tick says something too.
            wrong = ~valid & ~pile.void & (valid.any() | ~grid.blank()[codes])
            remedy = TO_VOID
            for row in rows[valid & pile.void][:1].tolist():
                found = say("这里写着有效，这张票却按无效计（超选，或写了整票无效）")
                yield warning("T885", grid.place(row, column), found, say("对照这几张选票；录错的改正，没有错的不用改"))
        else:
            wrong = ~grid.among([code for code in grid.used(codes) if _agrees(fold(grid.texts[code]))])[codes]
            yield from _passed_over(grid, column, heading, rows[grid.blank()[codes] & ~pile.void].tolist(), len(rows))
            remedy = say("对照选票改好这一行，再把这一格改成“√”或清空")
        said = [(row, grid.text(row, column).strip()[:20]) for row in rows[wrong].tolist()]
        yield from each(said, partial(_not_ticked, grid, column, heading, remedy))


def _passed_over(grid: Grid, column: int, heading: str, rows: list[int], ballots: int) -> Iterator[Problem]:
    """Warn of the few ballots that have no tick where nearly all have one: the checker may not have passed them."""
    if 0 < _FEW * len(rows) <= ballots:
        cells = tuple(grid.address(row, column) for row in rows[:_NAMED])
        found = say(
            "“{heading}”一列别的票都填了，有{count}张空着：{cells}", heading=heading, count=len(rows), cells=cells
        )
        yield warning("T885", grid.place(), found, say("对照这几张选票；录错的改正，没有错的不用改"))


def _not_ticked(grid: Grid, column: int, heading: str, remedy: Message, cell: tuple[int, str]) -> Problem:
    found = say("“{heading}”一列写的是“{text}”，这张票却照录入的符号计入", heading=heading, text=cell[1])
    return error("T340", grid.place(cell[0], column), found, remedy)


def _agrees(text: str) -> bool:
    """Whether a checker's cell is empty, a tick or a signature."""
    return _CHECKED.fullmatch(text) is not None or (
        len(text) <= 3 and is_likely_name(text) and not _OBJECTS.search(text)
    )
