"""Layout *stacked* (上下排): several contests on one sheet, one table under another; and both of them *transposed*."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.layouts.arranging import cut, turned
from tally.ballots.layouts.forms.form import form
from tally.ballots.layouts.layout import WITHIN, Part, Setting
from tally.ballots.layouts.lists.names import names
from tally.ballots.layouts.long import long
from tally.ballots.layouts.office_titles import titled
from tally.ballots.layouts.side_by_side import against_their_offices, side_by_side
from tally.ballots.layouts.table import matrix
from tally.ballots.layouts.three_columns import three_columns
from tally.ballots.layouts.transposed import transposed
from tally.domain.election import Contest
from tally.sheets.grid import Grid

INSIDE = (long, three_columns, names, matrix, transposed, form)


def stacked(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Cut the sheet where an office stands alone in its row; each contest's table is under its office."""
    starts = _offices(grid, contests)
    if len(starts) < 2 or len({contest.id for _, contest in starts}) < len(starts):
        return []
    above = (sum(bool(text.strip()) for text in grid.row_texts(row)) for row in range(starts[0][0]))
    if any(filled > 1 for filled in above):
        return []  # more than titles: one row of 票号 over all of them, or ballots
    parts = []
    ends = [*(row for row, _ in starts[1:]), grid.rows]
    for (row, contest), end in zip(starts, ends, strict=True):
        inside = cut(grid, row + 1, end, range(grid.columns))
        found = next((some for layout in INSIDE if (some := layout(inside, [contest], setting))), [])
        if not found:
            return []
        parts += [replace(part, layout="stacked") for part in found]
    return parts


def _offices(grid: Grid, contests: Sequence[Contest]) -> list[tuple[int, Contest]]:
    if len(contests) < 2:
        return []
    told = grid.told(lambda text: titled(text, contests))
    rows = np.flatnonzero(told[grid.codes].any(axis=0)).tolist() if told.sum() > 1 else []
    found = []
    for row in rows:
        filled = [text for text in grid.row_texts(row) if text.strip()]
        contest = titled(filled[0], contests) if len(filled) == 1 else None
        if contest is not None:
            found.append((row, contest))
    return found


def all_transposed(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Turn the sheet; the candidates of several contests below one another are then side by side."""
    parts = transposed(grid, contests, setting)
    # Of two lists that are equally long, neither is the better one.
    tried = (part for contest in contests for part in transposed(grid, [contest], setting))
    for part in (parts or tried) if len(contests) > 1 else ():
        if part.grid is not None and (both := side_by_side(part.grid, contests, setting)):
            first, *others = (replace(part, layout="transposed") for part in both)
            labels = turned(cut(grid, 0, grid.rows, range(min(grid.columns, WITHIN))))
            return [first.saying(*part.problems, *against_their_offices(labels, contests)), *others]
    return parts
