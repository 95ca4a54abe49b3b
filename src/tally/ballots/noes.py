"""否 under 整票无效, 无 under 另选他人: a heading read as a question, answered as an empty cell answers it."""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from tally.ballots.ballot_columns import VOID_WORDS, ballot_column
from tally.ballots.headings import folded, is_write_in
from tally.domain.election import Method
from tally.domain.legend import EMPTY_BOXES, read_mark
from tally.sheets.grid import Grid

_NO, _BOXES = "否", (*sorted(EMPTY_BOXES), "☐")
_YES = ("是", "true", "True", "TRUE", "☑", "☒", "■")  # refused afterwards, for it gives no reason
_NOBODY = ("无", "没有", "（无）", "(无)")


def without_noes(grid: Grid, method: Method) -> Grid:
    """Return the sheet with those cells emptied, so that a row with nothing else is still one that nobody typed."""
    return _without_nobodies(_without_not_void(grid, method), method)


def _without_nobodies(grid: Grid, method: Method) -> Grid:
    """Not where 无 is the typists' sign for a mark: a row typed one column too far would lose it in silence."""
    words = (word for word in _NOBODY if word in grid.texts and word not in method.legend.meanings)
    if not (noes := [*map(grid.texts.index, words)]):
        return grid
    heads, no = grid.told(is_write_in)[grid.codes], grid.among(noes)[grid.codes]
    below, behind = (np.logical_or.accumulate(heads, axis=axis) for axis in (1, 0))
    return replace(grid, codes=grid.codes * ~(no & (below | behind)))


def _without_not_void(grid: Grid, method: Method) -> Grid:
    """Beside a few ballots alone 否 sets them apart, and may mean "not valid": there it stays, and is refused."""
    words = (*_BOXES, _NO) if read_mark(_NO, method.legend, method.foreign_marks) is None else _BOXES
    noes = [grid.texts.index(word) for word in words if word in grid.texts]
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
