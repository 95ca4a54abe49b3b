"""Rows that nobody has signed, where typists sign each one (没有写录入人的行).

Some fill a sheet with the usual ballot beforehand and correct it row by row. A row that they never reached looks like
a ballot; only the empty cell under 录入人 or 录入时间 tells. And a scrutineer who signs for each ballot, or writes 有效
beside it, may say that one does not count by leaving that out.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator

import numpy as np

from tally.ballots.checked_columns import left_unticked
from tally.ballots.heading_words import HEADER_WITHIN
from tally.ballots.remarks import Pile
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Flags, Grid, Rows

_SIGNED = frozenset({"录入人", "录入员", "录入时间", "录入日期"})
_PASSED = regex("(选票|[复审]核|核[对验]|录入)?状态|(总?监票|[复审]核|[核校]对)[人员](签[字名])?")
_NAMED = 6  # rows
_A_HALL = 4096  # ballots


def unsigned_rows(grid: Grid, pile: Pile) -> Iterator[Problem]:
    """Warn of rows, at most a third, that lack what the typist wrote into all others and are all marked alike (T885).

    A single row must be marked as most are. Of rows that approve nobody other checks speak.
    """
    for head, column, rows, empty in _empty_under(grid, pile, _SIGNED.__contains__):
        if 3 * empty.sum() <= len(rows) and _are_preset(pile, np.flatnonzero(empty).tolist()):
            found = say(
                "有{count}行没有写“{heading}”，别的行都写了；符号像是预先填好、还没有录的，都已计入：{rows}",
                count=int(empty.sum()),
                heading=grid.text(head, column),
                rows=tuple(map(grid.address, rows[empty][:_NAMED].tolist())),
            )
            remedy = say("对照选票：没有录的补录，多出的行删去；录过的，不用改")
            yield warning("T885", grid.place(head, column), found, remedy)
            return


def unpassed_rows(grid: Grid, pile: Pile) -> Iterator[Problem]:
    """Warn of the few ballots that count and lack the 状态, or the checker's name, that all others have (T885)."""
    for head, column, rows, empty in _empty_under(grid, pile, _PASSED.fullmatch):
        counting = ~(pile.void | pile.overvoted)[: len(rows)]
        yield from left_unticked(grid, column, grid.text(head, column), rows[empty & counting].tolist(), len(rows))


def _empty_under(grid: Grid, pile: Pile, is_heading: Callable[[str], object]) -> Iterator[tuple[int, int, Rows, Flags]]:
    """Yield the row and column of each such heading, the row of each ballot, and whether it has nothing there."""
    if not 0 < pile.batch.ballots <= _A_HALL or pile.across or pile.batch.nth is not None:
        return
    for head in grid.rows_with(is_heading, HEADER_WITHIN, digits=False)[:1]:
        rows = pile.cells[0].min(axis=0)[: pile.batch.ballots - pile.batch.unlisted] - grid.cell_of(0, 0)[0]
        columns = [at for at, text in enumerate(grid.row_texts(head)) if is_heading(text)]
        for column in columns if len(rows) and rows.min() > head and rows.max() < grid.rows else ():
            yield (
                head,
                column,
                rows,
                grid.blank()[grid.codes[column, rows]] & ~np.isin(rows, _merged_down(grid, column)),
            )


def _merged_down(grid: Grid, column: int) -> list[int]:
    areas = (area for area in grid.merged if area.first_column <= column <= area.last_column)
    return [row for area in areas for row in range(area.first_row + 1, min(area.last_row + 1, grid.rows))]


def _are_preset(pile: Pile, ballots: list[int]) -> bool:
    ways = [bytes(marks) for marks in pile.batch.marks.T]
    own = {ways[at] for at in ballots}
    usual = ballots[1:] or own == {Counter(ways).most_common(1)[0][0]}
    return len(own) == 1 and bool(usual) and Mark.APPROVE in min(own) and not pile.batch.void[ballots].any()
