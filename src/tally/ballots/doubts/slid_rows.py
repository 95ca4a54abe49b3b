"""Rows with both committees' marks that lie one column off (整行错了一列).

The cell that is left empty is at one end of the row, in one committee, where it may change nothing; the other
committee's marks have moved too, and nothing is missing there to show it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, product
from math import comb

import numpy as np

from tally.ballots.ballot_numbers import in_short
from tally.ballots.remarks import Pile
from tally.ballots.traces.filled_down import MOST, ONCE_IN, is_sorted
from tally.ballots.traces.filled_rows import is_a_habit
from tally.ballots.traces.number_order import is_sorted_by_marks
from tally.domain.ballot import Batch
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.sheets.grid import Grid

_SELDOM = 8  # cells for each empty one, where a typist fills them


def slid_rows(sheet: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of rows one below the other whose first or last mark is missing, as is hardly chance (T883)."""
    if sheet.origin is not None or len({pile.contest.id for pile in piles}) < 2 or not all(map(_is_mixed_row, piles)):
        return
    cells = [
        [at[[pile.batch.columns[who.key] for who in pile.contest.candidates]] for at in pile.cells] for pile in piles
    ]
    rows = cells[0][0][0]
    if not all(lines.shape[1] == len(rows) and (lines == rows).all() for lines, _ in cells):
        return
    columns = sorted({column for _, own in cells for column in own[:, 0].tolist()})
    empty = np.array([[not sheet.text(row, column).strip() for row in rows.tolist()] for column in columns])
    if _SELDOM * np.count_nonzero(empty) > empty.size:
        return
    for end, beside in ((-1, -2), (0, 1)):
        run = _beyond_chance((empty[end] & ~empty[beside]).tolist())
        if run and 0 < run[0] <= run[-1] < len(rows) - 1:  # odd ballots are laid on top, or underneath
            found = say(
                "第{rows}行一连在这一格没有符号，不像巧合：要是整行错了一列，两种选票都录错了",
                rows=in_short([str(sheet.row_number(int(rows[at]))) for at in run]),
            )
            yield warning("T883", sheet.place(int(rows[run[0]]), columns[end]), found, CHECK_THESE_BALLOTS)


def with_short_rows(piles: Sequence[Pile]) -> list[Batch]:
    """Return a sheet's piles; where two share their rows, the left one knows which of these end one cell early, and
    the right one in which of them the left has two signs in a cell: all its marks have moved up there."""
    batches = [pile.batch for pile in piles]
    if len(piles) != 2 or any(pile.across or pile.batch.origin is None for pile in piles):
        return batches
    lines = [pile.batch.lines_of(pile.contest.candidates[0].key) for pile in piles]
    if not 0 < len(lines[0]) <= MOST or not np.array_equal(lines[0], lines[1]):
        return batches
    columns = [[one.batch.cell(0, who.key)[1] or 0 for who in one.contest.candidates] for one in piles]
    empty = (np.concatenate([one.marks for one in batches]) == Mark.ABSTAIN)[np.argsort(np.concatenate(columns))]
    empty &= ~empty.all(axis=0)
    short = empty[-1] & (empty.sum(axis=0) == 1)
    left = int(max(columns[0]) > max(columns[1]))
    if doubled := {ballot for ballot, _ in batches[left].moved_up if empty[-1, ballot]}:
        right = batches[1 - left]
        moved_up = {*right.moved_up, *product(doubled, range(len(right.marks)))}
        batches[1 - left] = replace(right, moved_up=(*sorted(moved_up),))
    if is_a_habit(short, empty[1:-1], batches[0].first_of_rows()):
        batches[left] = replace(batches[left], cut_short=(*np.flatnonzero(short).tolist(),))
    return batches


def _is_mixed_row(pile: Pile) -> bool:
    """Whether a pile has one ballot a row, as they came from the box."""
    batch = pile.batch
    if batch.origin is None or batch.nth is not None or not 0 < batch.ballots <= MOST or pile.across:
        return False
    patterns = np.unique(batch.marks, axis=1, return_inverse=True)[1].ravel()
    return not (is_sorted_by_marks(batch) or is_sorted(patterns, 5))


def _beyond_chance(flags: Sequence[bool]) -> list[int]:
    """Return the longest run of flags, unless as many scattered ones hold such a run once in a thousand times.

    >>> _beyond_chance([False] * 30 + [True] * 4 + [False] * 30), _beyond_chance([False, True, True, False] * 16)
    ([30, 31, 32, 33], [])
    """
    run = max(
        ([*places] for flag, places in groupby(range(len(flags)), flags.__getitem__) if flag), key=len, default=[]
    )
    rest, others = len(flags) - len(run), sum(flags) - len(run)
    return run if ONCE_IN * (rest + 1) * comb(rest, others) < comb(len(flags), sum(flags)) else []
