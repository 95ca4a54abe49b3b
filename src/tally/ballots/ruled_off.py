"""A stroke through a box for a name that nobody used (划掉的另选他人栏), as clerks close every empty box of a form.

Only where most ballots have it is it the typist's habit. On a few it may be the elector's, or a sign typed one column
too far: there it stays, and is refused.
"""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from tally.ballots.heading_words import HEADER_WITHIN, SIGN
from tally.ballots.headings import is_write_in
from tally.ballots.remarks import NOTHING
from tally.domain.election import Method
from tally.domain.legend import read_mark
from tally.sheets.grid import Grid

_A_HABIT = 2  # cells


def without_strokes(grid: Grid, method: Method) -> Grid:
    """Return the sheet with such cells emptied: / or 无 for a name, and the same or nothing for its sign."""
    strokes = [grid.texts.index(text) for text in sorted(NOTHING) if text and text in grid.texts]
    heads = grid.rows_with(is_write_in, HEADER_WITHIN, digits=False)[:1] if strokes else ()
    codes = grid.codes
    for head in heads:
        headings = [text.strip() for text in grid.row_texts(head)]
        ballots = int(np.count_nonzero(np.count_nonzero(grid.codes[:, head + 1 :], axis=0) > 1))
        for at in (at for at, text in enumerate(headings) if is_write_in(text) and not text.endswith(SIGN)):
            box = [at, *(column for column, text in enumerate(headings) if text == headings[at] + SIGN)]
            cells = grid.codes[box, head + 1 :]
            for stroke in (code for code in strokes if _is_no_sign(grid.texts[code], method)):
                unused = (cells[0] == stroke) & np.isin(cells[-1], (0, stroke))
                if 2 * np.count_nonzero(unused) > max(ballots, _A_HABIT):
                    codes = codes.copy() if codes is grid.codes else codes
                    codes[np.ix_(np.array(box), head + 1 + np.flatnonzero(unused))] = 0
    return grid if codes is grid.codes else replace(grid, codes=codes)


def _is_no_sign(text: str, method: Method) -> bool:
    return read_mark(text, method.legend, method.foreign_marks) is None
