"""Marks on a printed name (画在姓名上的符号) that are no larger than its characters: a small ×, a level line.

One sheet does not tell them from the print. The stack does: all its sheets were printed alike, and most have no mark
there, so what a sheet has beyond their median is a pen's.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import product
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import numpy as np

    Array = np.ndarray[Any, Any]

_FEWEST, _TELLING = 5, 101  # sheets that tell what is printed; more tell no more
_SHIFT = 4  # pixels that a name may stand from its place
_PEN, _BOLDER = 0.3 * 255, 1.5  # how much darker than the print around it a stroke is; how print varies
_LEAST = 8  # pixels of such ink: the characters hide most of a stroke
_LACKING = 0.1  # of the usual strokes: a sheet without more of them is of another print, for a pen takes none away


def marked_names(sheets: Sequence[Mapping[str, Array]]) -> list[set[str]]:
    """Return for each sheet of one kind the boxes of the names that have more ink than is printed there.

    A sheet is its `name_cells`. Of fewer than five nothing is known.
    """
    return [{box for box, extra in own.items() if extra >= _LEAST} for own in _compared(sheets)]


def printed_alike(sheets: Sequence[Mapping[str, Array]]) -> list[set[str]]:
    """Return for each such sheet the boxes of the names that are known to have the strokes of the others, no more."""
    return [{box for box, extra in own.items() if extra < _LEAST} for own in _compared(sheets)]


def _compared(sheets: Sequence[Mapping[str, Array]]) -> list[dict[str, int]]:
    found: list[dict[str, int]] = [{} for _ in sheets]
    for box in {box for sheet in sheets for box in sheet}:
        whose = [at for at, sheet in enumerate(sheets) if box in sheet]
        for at, extra in zip(whose, _extra_ink([sheets[at][box] for at in whose]), strict=True):
            found[at] |= {} if extra is None else {box: extra}
    return found


def _extra_ink(cells: Sequence[Array]) -> list[int | None]:
    """Return for each picture of one name's cell how many pixels are inked beyond the print; None of another."""
    import numpy as np

    high, wide = np.min([cell.shape[1:] for cell in cells], axis=0)
    if len(cells) < _FEWEST or min(high, wide) <= 2 * _SHIFT:
        return [None] * len(cells)
    own = [cell[:, (cell.shape[1] - high) // 2 :][:, :high, :wide] for cell in cells]  # words stand in mid-row
    some = own[:: -(-len(own) // _TELLING)]
    rough = np.median(some, axis=0)[0]
    usual = np.median([_laid_on(rough, cell)[0] for cell in some], axis=0)
    return [_beyond(*_laid_on(usual, cell), usual=usual) for cell in own]


def _beyond(cell: Array, judged: Array, *, usual: Array) -> int | None:
    import numpy as np

    strokes = usual > usual.max() / 2
    if not strokes.any() or np.mean(_darkest_near(cell)[strokes] < usual[strokes] / 3) > _LACKING:
        return None
    darker = max(float(np.median(cell[strokes] / usual[strokes])), 1.0)
    return int(np.count_nonzero(judged > _BOLDER * darker * _darkest_near(usual) + _PEN))


def _laid_on(usual: Array, cell: Array) -> Array:
    """Return a cell shifted to where it covers the usual print best."""
    import numpy as np
    from numpy.lib.stride_tricks import sliding_window_view

    padded = np.pad(cell, ((0, 0), (_SHIFT, _SHIFT), (_SHIFT, _SHIFT))).astype(np.float32)
    places = sliding_window_view(padded, usual.shape, axis=(1, 2))
    fit = np.einsum("abij,ij->ab", places[0], usual.astype(np.float32))
    down, across = divmod(int(fit.argmax()), len(fit))
    best: Array = places[:, down, across]
    return best


def _darkest_near(ink: Array) -> Array:
    import numpy as np

    padded, (high, wide) = np.pad(ink, 1), ink.shape
    near: Array = np.max([padded[y : y + high, x : x + wide] for y, x in product(range(3), repeat=2)], axis=0)
    return near
