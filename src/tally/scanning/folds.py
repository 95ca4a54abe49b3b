"""Folds of the paper: faint straight lines from edge to edge of the tables, which are no stroke of a pen.

Only as much darkness is taken away as the fold has everywhere; a stroke that crosses it stays.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import numpy as np

    from tally.scanning.form import BallotForm
    from tally.scanning.sheet import FlatSheet

    Array = np.ndarray[Any, Any]

_BANDS = 12
_AMONG = 3  # the fold is as dark as in the fourth palest band: letters and strokes do not make one
_LEAN = 0.05  # how far a fold may lean, of its length
_FAINTEST = 0.02
_MOST = 8  # lines that are looked at
WIDTH = 2  # pixels on either side of its middle


def without_folds(ink: Array, printed: tuple[Array, Array], darkest: float) -> Array:
    """Return the ink without the folds that run through it, both ways.

    `printed` are the columns and rows where the sheet has lines of its own; what is darker than `darkest` is no fold.
    """
    columns, rows = printed
    return _upright(_upright(ink, columns, darkest).T, rows, darkest).T


def printed_lines(sheet: FlatSheet, form: BallotForm) -> tuple[Array, Array]:
    """Return which columns and rows of the flat sheet hold lines of the tables."""
    import numpy as np

    columns, rows = (np.zeros(length, bool) for length in sheet.ink.shape[::-1])
    for cell in form.cells:
        for held, edges in ((columns, (cell.left, cell.right)), (rows, (cell.top, cell.bottom))):
            for edge in edges:
                held[max(0, sheet.at(edge) - 4) : sheet.at(edge) + 5] = True
    return columns, rows


def _upright(ink: Array, printed: Array, darkest: float) -> Array:
    import numpy as np

    height, width = ink.shape
    bands = np.stack([_pale(band) for band in np.array_split(ink[::2], _BANDS)])
    bands = bands - np.minimum(_shifted(bands, 5), _shifted(bands, -5))  # darker than the paper on both sides
    bands[:, printed] = 0
    reach = round(_LEAN * height)
    leans = np.arange(-reach, reach + 1, 3)
    share = (np.arange(_BANDS) + 0.5) / _BANDS - 0.5
    shifted = (np.arange(width) + np.rint(leans[:, None, None] * share[:, None]).astype(int)) % width
    score = np.partition(bands[np.arange(_BANDS)[:, None], shifted], _AMONG, axis=1)[:, _AMONG]
    cleaned = ink
    for _ in range(_MOST):
        lean, column = np.unravel_index(int(score.argmax()), score.shape)
        dark = float(score[lean, column])
        score[:, max(0, column - 8) : column + 9] = 0
        if dark < _FAINTEST:
            break
        if dark > darkest:
            continue  # a line that somebody drew or printed
        cleaned = cleaned.copy() if cleaned is ink else cleaned
        middles = column + np.rint(leans[lean] * (np.arange(height) / height - 0.5)).astype(int)
        for beside in range(-WIDTH, WIDTH + 1):
            at = np.clip(middles + beside, 0, width - 1)
            line = cleaned[np.arange(height), at]
            own = np.median(np.sort(line)[: height * 3 // 4])
            cleaned[np.arange(height), at] = np.maximum(line - 1.5 * own, 0)
    return cleaned


def _pale(band: Array) -> Array:
    """Return for each column how dark its paler part is at most."""
    import numpy as np

    part = 2 * len(band) // 5
    pale: Array = np.partition(band, part, axis=0)[part]
    return pale


def _shifted(bands: Array, by: int) -> Array:
    import numpy as np

    return np.roll(bands, by, axis=1)
