"""A row that has each of its signs several times (○○○○ | ××××): somebody may have meant so many equal ballots."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from tally.ballots.suspicion import each
from tally.domain.legend import FAMILIES, LONGEST_MARK, fold
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.grid import Grid, Rows


def repeated_signs(grid: Grid, ballots: Rows, columns: Sequence[int], used: Sequence[int]) -> list[Problem]:
    """Warn of such rows where they count as one ballot (T885), as the same sign twice does (c4).

    `ballots` has the row of each ballot, `used` the texts in those rows of the candidates' `columns`.
    """
    codes = [code for code in used if _times(grid.texts[code]) > 1]
    if not codes:
        return []
    rows, sizes = np.unique(ballots, return_counts=True)
    several = grid.marked(grid.among(codes), columns, rows).sum(axis=0) > 1
    found = say("这一行每格的符号都重复了同样多遍，只计作一张票")
    remedy = say("是同样的几张票的，每格只留一个符号，几张写在“张数”一列；是一张的，不用改")
    alike = [row for row in rows[several & (sizes == 1)].tolist() if _all_as_often(grid, row, columns)]
    return each(alike, lambda row: warning("T885", grid.place(row), found, remedy))


def _times(text: str) -> int:
    """Return how often a cell has one and the same sign; nought where it has anything else.

    >>> [*map(_times, ("○ 〇○○○", "×", "○×", "11"))]
    [5, 1, 0, 0]
    """
    signs = [*map(fold, "".join(text.split()))] if len(text) <= LONGEST_MARK else []
    return len(signs) if len({*signs}) == 1 and signs[0] in FAMILIES else 0


def _all_as_often(grid: Grid, row: int, columns: Sequence[int]) -> bool:
    return len({_times(text) for column in columns if (text := grid.text(row, column).strip())}) == 1
