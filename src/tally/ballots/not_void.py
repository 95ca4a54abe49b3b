"""否 under 整票无效: the heading read as a question. It says what an empty cell says, in every layout.

Beside a few ballots alone it sets them apart, and may mean "not valid": there it stays, and is refused.
"""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from tally.ballots.ballot_columns import VOID_WORDS, ballot_column
from tally.ballots.headings import folded
from tally.sheets.grid import Grid

NO = "否"


def without_noes(grid: Grid) -> Grid:
    """Return the sheet with those cells emptied, so that a row with nothing else is still one that nobody typed."""
    heads = grid.told(lambda text: ballot_column(folded(text)) == "void")
    if not heads.any():
        return grid
    own = heads | grid.told(lambda text: text.strip() in ("", "是", NO, *VOID_WORDS))
    no, codes = grid.texts.index(NO), grid.codes.copy()
    # A heading stands above its cells or, in a turned sheet, before them; another table may follow.
    for lines in (codes, codes.T):
        headed, typed = heads[lines], np.asarray(lines.any(axis=0))
        for at in np.flatnonzero(headed.any(axis=1)).tolist():
            start = headed[at].argmax()
            line = lines[at, start:]
            within = np.logical_and.accumulate(own[line]) & typed[start:]
            if np.count_nonzero(within & (line == no)) > np.count_nonzero(within & (line == 0)):
                line[within & (line == no)] = 0
    return replace(grid, codes=codes)
