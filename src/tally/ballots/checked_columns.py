"""Columns with a verdict on each ballot (复核, 是否有效, 是否超选). They change none, so must agree with each."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial

import numpy as np

from tally.ballots.ballot_columns import TO_VOID
from tally.ballots.heading_words import CHECKED, VALID, VOID, folded
from tally.ballots.headings import Headings
from tally.ballots.remarks import Pile
from tally.ballots.suspicion import each
from tally.domain.legend import Mark, fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.names.titles import is_likely_name
from tally.sheets.grid import Codes, Flags, Grid, Rows

_YES, _NO = regex("(?i:√|是|1|true|y|yes)"), regex("(?i:否|0|false|no?)")
_SOUND = regex("有效票?|正常|合格|[未不]超选?|无")
_SHORT = regex("少选|[未没]选满")
_UNSOUND = regex("(无效|作?废)票?|[超多]选票?|不合格")
_CHECKED = regex("√|是|对|正确|通过|(?i:.k|true)|已?([复审]?核对?|校对)?(无误|一致)?")
_FEW, _NAMED = 4, 5  # one ballot in so many; cells that a sentence names
_OBJECTS = regex("[不未没无否错误疑待废改差漏重]")


def against_checks(grid: Grid, headings: Headings, rows: Rows, pile: Pile) -> Iterator[Problem]:
    """Refuse a ballot that counts and is called void, or not ticked off as valid, and one that a checker objects to
    (T340); warn of a void one that is called valid, and of the few whose 备注 does not say so as all others' (T885)."""
    if (column := headings.remark) is not None:
        says = partial(_cells_that, grid, grid.codes[column, rows])
        bare = rows[says("".__eq__) & ~pile.void].tolist() if 2 * says(_SOUND.fullmatch).sum() > len(rows) else []
        yield from left_unticked(grid, column, grid.text(headings.row, column).strip(), bare, len(rows))
    for column in headings.checks:
        heading = grid.text(headings.row, column).strip()
        asks, says = folded(heading), partial(_cells_that, grid, grid.codes[column, rows])
        empty, sound, unsound = says("".__eq__), says(_SOUND.fullmatch), says(_UNSOUND.fullmatch)
        remedy = TO_VOID
        if asks in VALID:
            sound |= says(_YES.fullmatch)
            wrong = ~sound & ~pile.void & (sound.any() | ~empty)  # where the valid ones are ticked, no tick says no
        elif asks in CHECKED:
            short = says(_SHORT.fullmatch) & _leave_a_seat(pile)
            ones = says("1".__eq__)  # a tick where nearly all have it; beside a few it may flag them
            sound |= ones if _FEW * (~ones).sum() <= len(rows) else False
            wrong = ~(sound | short | says(_agrees) | (unsound & pile.void))
            remedy = say("对照选票改好这一行，再把这一格改成“√”或清空")
            yield from left_unticked(grid, column, heading, rows[empty & ~pile.void].tolist(), len(rows))
        else:
            sound |= says(_NO.fullmatch)
            wrong = ~sound & ~empty & ~pile.void
        # Whoever works it out from the marks knows nothing of a torn ballot.
        for row in rows[sound & (pile.void if asks in VALID | VOID else pile.overvoted)][:1].tolist():
            found = say("这里写着有效，这张票却按无效计（超选，或写了整票无效）")
            yield warning("T885", grid.place(row, column), found, CHECK_THESE_BALLOTS)
        said = [(row, grid.text(row, column).strip()[:20]) for row in rows[wrong].tolist()]
        yield from each(said, partial(_not_ticked, grid, column, heading, remedy))


def _leave_a_seat(pile: Pile) -> Flags:
    chosen = (pile.batch.marks == Mark.APPROVE).sum(axis=0)
    for name in pile.batch.write_ins:
        chosen[name.ballot] += 1
    return np.asarray(chosen < pile.contest.seats)


def _cells_that(grid: Grid, codes: Codes, fit: Callable[[str], object]) -> Flags:
    return np.asarray(grid.among([code for code in grid.used(codes) if fit(fold(grid.texts[code]))])[codes])


def left_unticked(grid: Grid, column: int, heading: str, rows: list[int], ballots: int) -> Iterator[Problem]:
    """Warn of the few ballots that have no tick where nearly all have one: the checker may not have passed them."""
    if 0 < _FEW * len(rows) <= ballots:
        cells = tuple(grid.address(row, column) for row in rows[:_NAMED])
        found = say(
            "“{heading}”一列别的行都填了，有{count}行空着：{cells}", heading=heading, count=len(rows), cells=cells
        )
        yield warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)


def _not_ticked(grid: Grid, column: int, heading: str, remedy: Message, cell: tuple[int, str]) -> Problem:
    found = say("“{heading}”一列写的是“{text}”，这张票却照录入的符号计入", heading=heading, text=cell[1])
    return error("T340", grid.place(cell[0], column), found, remedy)


def _agrees(text: str) -> bool:
    """Whether a checker's cell is empty, a tick or a signature."""
    return _CHECKED.fullmatch(text) is not None or (
        len(text) <= 3 and is_likely_name(text) and not _OBJECTS.search(text)
    )
