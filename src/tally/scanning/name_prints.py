"""The printed names of a ballot, as pictures that can be held against each other whatever their size and face.

Two ballots may have the same tables, and one that was edited in Word keeps its code: only the names tell them apart.
"""

from __future__ import annotations

from statistics import median
from typing import TYPE_CHECKING, Any

from tally.domain.frozen import frozen
from tally.scanning.form import BallotForm
from tally.scanning.sheet import SCALE, FlatSheet

if TYPE_CHECKING:
    import numpy as np

    Array = np.ndarray[Any, Any]

_LINE = 1.2  # millimetres of a cell's edge
_LETTER = 2.2  # millimetres: no line of words is lower
_ROOM = 20  # pixels round a name
_SIZE = (42, 14)  # pixels of a name, whatever its own size
SAME_NAME, OTHER_NAME = 0.5, 0.3  # how alike one name is at least, in another face too, and two names are at most
NOT_EVEN_SHIFTED = 0.45  # how alike two names are at most where one is shifted to fit the other
SAME_PRINT = 0.75  # how alike one name is then at least, in the same face
_UPRIGHT = 1.5  # times as high as wide: a name that is written from the top down
_SHIFT = 2  # pixels: another face has its weight elsewhere, and a name is placed by that


@frozen
class Likeness:
    """How like the names wanted those on a sheet are, each in its place, from nought to one; and whether some plainly
    stand in the places of others. A fold or a stroke spoils single names. `nearest` is `own` with each name shifted
    to where it fits best. `exchanged` are pairs, however alike, of which each fits the other's place better."""

    own: tuple[float, ...] = ()
    moved: bool = False
    nearest: tuple[float, ...] = ()
    exchanged: tuple[tuple[int, int], ...] = ()

    @property
    def usual(self) -> float:
        """How like most names are; one where nothing could be compared."""
        return median(self.own) if self.own else 1.0


def likeness(seen: Array | None, wanted: Array | None) -> Likeness:
    """Hold the `name_prints` of a sheet against those of a form."""
    import numpy as np

    if seen is None or wanted is None or not wanted.any():
        return Likeness()
    alike = seen @ wanted.T
    nearest = np.max([np.roll(seen, by, axis=1) @ wanted.T for by in range(-_SHIFT, _SHIFT + 1)], axis=0)
    moved = _are_moved(alike, SAME_NAME) or _are_moved(nearest, SAME_PRINT)
    better = nearest > np.maximum(nearest.diagonal(), SAME_PRINT)[:, None]
    exchanged = tuple((one, other) for one, other in np.argwhere(better & better.T).tolist() if one < other)
    return Likeness(tuple(np.diag(alike).tolist()), moved, tuple(np.diag(nearest).tolist()), exchanged)


def _are_moved(alike: Array, least: float) -> bool:
    """Whether several names are at `least` so like others, and much less like their own."""
    best = alike.max(axis=1)
    return int(((best > least) & (best - alike.diagonal() > OTHER_NAME)).sum()) > 1


def name_prints(sheet: FlatSheet, form: BallotForm) -> Array:
    """Return a row of length one for each candidate's name, in the order of the list; noughts where none is seen."""
    import numpy as np

    found = np.zeros((sum(map(str.isdecimal, form.boxes)), _SIZE[0] * _SIZE[1]), np.float32)
    for cell, box in form.names.items():
        rows = slice(sheet.at(cell.top + _LINE), sheet.at(cell.bottom - _LINE))
        found[int(box) - 1] = _print(sheet.ink[rows, sheet.at(cell.left + _LINE) : sheet.at(cell.right - _LINE)])
    return found


def _print(ink: Array) -> Array:
    """Return the strokes of a cell's first line without their outline; many names share that, and （女） below."""
    import numpy as np
    from PIL import Image, ImageFilter

    for axis in (0, 1) if ink.size else ():  # a fold runs from edge to edge of the cell, and no stroke of a name does
        ink = (ink - 1.3 * np.percentile(ink, 12, axis=axis, keepdims=True)).clip(0)
    inked = ink > 0.45 * ink.max(initial=0.2)
    high, wide = (np.ptp(np.flatnonzero(inked.sum(axis=axis) > 2).tolist() or [0]) for axis in (1, 0))
    if high > _UPRIGHT * wide:
        ink, inked = ink.T, inked.T
    ends = np.flatnonzero(np.diff(inked.sum(axis=1) > 2, prepend=False, append=False)).reshape(-1, 2)
    line = next((slice(top, bottom) for top, bottom in ends if bottom - top >= _LETTER * SCALE), slice(0))
    if not inked[line].any():
        return np.zeros(_SIZE[0] * _SIZE[1], np.float32)
    near = ink[max(line.start - 3, 0) : line.stop + 3]
    dark = np.pad((near - 0.2 * near.max()).clip(0), _ROOM)
    (left, right), (top, bottom) = _extent(dark.sum(axis=0)), _extent(dark.sum(axis=1))
    small = Image.fromarray((255 * dark).astype(np.uint8)).resize(
        _SIZE, Image.Resampling.BILINEAR, (left, top, right, bottom)
    )
    fine, coarse = (np.asarray(small.filter(ImageFilter.GaussianBlur(by)), np.float32) for by in (0.8, 2.5))
    strokes: Array = (fine - coarse).ravel() / (np.linalg.norm(fine - coarse) + 1e-6)
    return strokes


def _extent(ink: Array) -> tuple[float, float]:
    """Return from where to where a line of print reaches, by the middle and spread of its ink: its outermost strokes
    are hairlines, which one scan has and the next has not."""
    import numpy as np

    at = np.arange(len(ink)) + 0.5
    middle = float(np.average(at, weights=ink))
    half = 1.8 * float(np.average((at - middle) ** 2, weights=ink)) ** 0.5 + 0.5
    return max(middle - half, 0), min(middle + half, len(ink))
