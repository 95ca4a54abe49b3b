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
    found: list[set[str]] = [set() for _ in sheets]
    for box in {box for sheet in sheets for box in sheet}:
        whose = [at for at, sheet in enumerate(sheets) if box in sheet]
        for at, extra in zip(whose, _extra_ink([sheets[at][box] for at in whose]), strict=True):
            found[at] |= {box} if extra >= _LEAST else set()
    return found


def _extra_ink(cells: Sequence[Array]) -> list[int]:
    """Return for each picture of one name's cell how many pixels are inked beyond the print."""
    import numpy as np

    high, wide = np.min([cell.shape for cell in cells], axis=0)
    if len(cells) < _FEWEST or min(high, wide) <= 2 * _SHIFT:
        return [0] * len(cells)
    own = [cell[(len(cell) - high) // 2 :][:high, :wide] for cell in cells]  # words stand in the middle of their row
    some = own[:: -(-len(own) // _TELLING)]
    rough = np.median(some, axis=0)
    usual = np.median([_laid_on(rough, cell) for cell in some], axis=0)
    return [_beyond(_laid_on(usual, cell), usual) for cell in own]


def _beyond(cell: Array, usual: Array) -> int:
    import numpy as np

    strokes = usual > usual.max() / 2
    if not strokes.any() or np.mean(_darkest_near(cell)[strokes] < usual[strokes] / 3) > _LACKING:
        return 0
    darker = max(float(np.median(cell[strokes] / usual[strokes])), 1.0)
    return int(np.count_nonzero(cell > _BOLDER * darker * _darkest_near(usual) + _PEN))


def _laid_on(usual: Array, cell: Array) -> Array:
    """Return a cell shifted to where it covers the usual print best."""
    import numpy as np
    from numpy.lib.stride_tricks import sliding_window_view

    places = sliding_window_view(np.pad(cell, _SHIFT).astype(np.float32), cell.shape)
    fit = np.einsum("abij,ij->ab", places, usual.astype(np.float32))
    best: Array = places[np.unravel_index(int(fit.argmax()), fit.shape)]
    return best


def _darkest_near(ink: Array) -> Array:
    import numpy as np

    padded, (high, wide) = np.pad(ink, 1), ink.shape
    near: Array = np.max([padded[y : y + high, x : x + wide] for y, x in product(range(3), repeat=2)], axis=0)
    return near
