"""否, 无 or an empty tick box under 整票无效: the heading read as a question, answered as an empty cell answers it.

Beside a few ballots alone it sets them apart, and may mean "not valid": there it stays, and is refused.
"""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from tally.ballots.ballot_columns import VOID_WORDS, ballot_column
from tally.ballots.heading_words import folded
from tally.domain.election import Method
from tally.domain.legend import EMPTY_BOXES, read_mark
from tally.sheets.grid import Grid

_NO, _NONE, _BOXES = "否", "无", (*sorted(EMPTY_BOXES), "☐")
_YES = ("是", "true", "True", "TRUE", "☑", "☒", "■")  # refused afterwards, for it gives no reason


def without_noes(grid: Grid, method: Method) -> Grid:
    """Return the sheet with those cells emptied, so that a row with nothing else is still one that nobody typed."""
    for words in ((*_BOXES, _NO), (_NONE,)):  # one 无 among many 否 is an answer of its own
        unread = (word for word in words if word in _BOXES or not _is_a_mark(word, method))
        grid = _emptied(grid, [grid.texts.index(word) for word in unread if word in grid.texts])
    return grid


def _is_a_mark(word: str, method: Method) -> bool:
    return read_mark(word, method.legend, method.foreign_marks) is not None


def _emptied(grid: Grid, noes: list[int]) -> Grid:
    if not noes or not (heads := grid.told(lambda text: ballot_column(folded(text)) == "void")).any():
        return grid
    no, codes = grid.among(noes), grid.codes.copy()
    own = heads | no | grid.told(lambda text: text.strip() in ("", *_YES, *VOID_WORDS))
    # A heading stands above its cells or, in a turned sheet, before them; another table may follow.
    for lines in (codes, codes.T):
        headed, typed = heads[lines], np.asarray(lines.any(axis=0))
        for at in np.flatnonzero(headed.any(axis=1)).tolist():
            start = headed[at].argmax()
            line = lines[at, start:]
            within = np.logical_and.accumulate(own[line]) & typed[start:]
            if np.count_nonzero(within & no[line]) > np.count_nonzero(within & (line == 0)):
                line[within & no[line]] = 0
    return replace(grid, codes=codes)
