"""What people wrote into the boxes of a ballot: the strokes of each, whole, also where they run over its edge."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from tally.domain.frozen import frozen
from tally.scanning.folds import printed_lines, without_folds
from tally.scanning.form import BallotForm, FormCell
from tally.scanning.regions import regions
from tally.scanning.sheet import SCALE, FlatSheet

if TYPE_CHECKING:
    import numpy as np

    Array = np.ndarray[Any, Any]

_SEARCHED = 9  # pixels on either side of where a line should be
_HALF_LINE = 2
_OVER = 9  # pixels that a sign may run into a cell with printed words
_SPECK = 1.1  # millimetres: smaller than this is dirt
_THIN, _BESIDE = 2, 4  # pixels: how thick a rest of the frame is, and how near to it
_APART = 2.0  # millimetres between strokes that do not belong together
_EDGE = 2  # pixels at the frame in which a stroke may end that goes on beyond it
_FAINT = 0.22  # of the darkness of the printed lines: less is paper
_LEAST = 0.07
_GRAIN = 7  # times the unevenness of the paper
_PALE = 0.01  # of a box on an uneven picture: so much pale ink may be a sign
_GHOST = 0.5  # of the darkest sign on a sheet
_SHARED = (0.25, 0.75)  # of a stroke's ink inside a box: less is its neighbour's, more its own, else nobody can say


@frozen
class Mark:
    """The ink of one box: a grey picture of its own strokes alone, empty where there are none.

    `framed` says that its printed lines are all there, `doubt` that something other than the shape of the sign is
    unclear: strokes shared with a neighbour, a frame that is not there, ink far paler than the voter's. `inside` is
    the box on the flat sheet, as left, top, right, bottom; `at` where the strokes begin.
    """

    strokes: Array
    doubt: bool
    inside: tuple[int, int, int, int]
    at: tuple[int, int] = (0, 0)
    framed: bool = True

    @property
    def inside_alone(self) -> bool:
        """Whether the strokes lie in the box without touching its frame."""
        (x, y), (high, wide) = self.at, self.strokes.shape
        left, top, right, bottom = self.inside
        return x > left + 1 and y > top + 1 and x + wide < right - 1 and y + high < bottom - 1

    @property
    def empty(self) -> bool:
        """Whether nothing was written."""
        return self.strokes.size == 0


def marks_of(sheet: FlatSheet, form: BallotForm) -> list[tuple[FormCell, Mark]]:
    """Return every box of a ballot with what was written into it."""
    import numpy as np

    boxes = [cell for cell in form.cells if cell.box]
    frames = [_frame(sheet.ink, cell) for cell in boxes]
    dark = float(np.median([strength for _, strengths in frames for strength in strengths]))
    paper = max(_LEAST, _FAINT * dark)
    least = max(paper, _GRAIN * sheet.rough)
    ink = without_folds(sheet.ink, printed_lines(sheet, form), 0.6 * dark)
    ink = _without_print(ink, frames)
    pale = _smooth(ink) > paper if least > paper else np.zeros(ink.shape, bool)
    strokes = regions(ink > least, diagonal=True)
    painted, areas, extents = strokes.painted(ink.shape), strokes.areas(), strokes.extents()
    faint = np.bincount(painted.ravel(), ink.ravel(), strokes.count + 1)[1:] < 0.5 * dark * areas
    whose = np.zeros(ink.shape, bool)
    for (left, top, right, bottom), _ in frames:
        whose[top:bottom, left:right] = True
    within = [
        np.bincount(painted[top:bottom, left:right].ravel(), minlength=strokes.count + 1)[1:]
        for (left, top, right, bottom), _ in frames
    ]
    unsettled = np.max(within, axis=0) < _SHARED[1] * areas  # a fold may tie the signs of a whole row together
    found = []
    for cell, (inside, strengths), here in zip(boxes, frames, within, strict=True):
        left, top, right, bottom = inside
        share = here / np.maximum(areas, 1)
        touched = np.flatnonzero(here)
        own = touched[(share[touched] > _SHARED[0]) & _written(extents[touched], faint[touched], inside)]
        shared = bool((share[own] < _SHARED[1]).any()) or _apart(extents[own])
        if cell.box.isdecimal():  # where a name may be written, most folds run through empty boxes
            shared = shared or bool((unsettled[touched] & (here[touched] > _SPECK * SCALE * _THIN)).any())
            shared = shared or not (len(own) or pale[top:bottom, left:right].mean() < _PALE)
        shared = shared or _goes_on(painted, own + 1, inside, whose)
        framed = min(strengths) > 0.3 * dark
        cut, at = _cut_out(ink, painted, own + 1, inside)
        found.append((cell, Mark(cut, shared or not framed, inside, at, framed)))
    return _without_ghosts(found)


def _without_ghosts(marks: Sequence[tuple[FormCell, Mark]]) -> list[tuple[FormCell, Mark]]:
    """Doubt signs far paler than another on the sheet: they were rubbed out, or came off the sheet above."""
    import numpy as np

    inks = [0.0 if mark.empty else float(np.percentile(mark.strokes[mark.strokes > 0], 90)) for _, mark in marks]
    pen = max((ink for (cell, _), ink in zip(marks, inks, strict=True) if cell.box.isdecimal()), default=0.0)
    return [
        (cell, replace(mark, doubt=True) if 0 < ink < _GHOST * pen else mark)
        for (cell, mark), ink in zip(marks, inks, strict=True)
    ]


def _smooth(ink: Array) -> Array:
    """Return the ink with the grain of a dim picture evened out, in which a pale stroke would drown."""
    import numpy as np

    wide = ink + np.roll(ink, 1, axis=1) + np.roll(ink, -1, axis=1)
    smooth: Array = (wide + np.roll(wide, 1, axis=0) + np.roll(wide, -1, axis=0)) / 9
    return smooth


def _frame(ink: Array, cell: FormCell) -> tuple[tuple[int, int, int, int], tuple[float, ...]]:
    """Return the inside of a box between its own printed lines, and how dark each line is."""
    import numpy as np

    left, top, right, bottom = (FlatSheet.at(edge) for edge in (cell.left, cell.top, cell.right, cell.bottom))
    edges, strengths = [], []
    for at, sideways in ((left, True), (top, False), (right, True), (bottom, False)):
        first = max(at - _SEARCHED, 0)
        strip = (
            ink[top + 6 : bottom - 6, first : at + _SEARCHED + 1].T
            if sideways
            else (ink[first : at + _SEARCHED + 1, left + 6 : right - 6])
        )
        profile = np.median(strip, axis=1)
        profile = profile + 0.5 * np.maximum(np.roll(profile, 1), np.roll(profile, -1))
        profile -= 0.01 * np.abs(np.arange(len(profile)) + first - at)  # of two lines the nearer
        edges.append(first + int(profile.argmax()))
        strengths.append(float(profile.max()))
    inset = _HALF_LINE + 1
    inside = (edges[0] + inset, edges[1] + inset, edges[2] - inset + 1, edges[3] - inset + 1)
    return inside, tuple(strengths)


def _without_print(ink: Array, frames: list[Any]) -> Array:
    """Return the ink without printed words and lines; a stroke that crosses a line stays whole."""
    import numpy as np

    cleaned = np.zeros_like(ink)
    for (left, top, right, bottom), _ in frames:
        area = (slice(max(0, top - _OVER), bottom + _OVER), slice(max(0, left - _OVER), right + _OVER))
        cleaned[area] = ink[area]
    wide = np.maximum.reduce([np.roll(ink, by, axis=1) for by in (-2, -1, 0, 1, 2)])
    high = np.maximum.reduce([np.roll(ink, by, axis=0) for by in (-2, -1, 0, 1, 2)])
    away = _HALF_LINE + 1
    for (left, top, right, bottom), _ in frames:
        for line in (top - away, bottom + away - 1):
            band = slice(max(0, line - _HALF_LINE), line + _HALF_LINE + 1)
            across = slice(max(0, left - _OVER), right + _OVER)
            through = np.minimum(wide[max(0, line - away), across], wide[min(line + away, len(ink) - 1), across])
            cleaned[band, across] = np.minimum(cleaned[band, across], through)
        for line in (left - away, right + away - 1):
            band = slice(max(0, line - _HALF_LINE), line + _HALF_LINE + 1)
            along = slice(max(0, top - _OVER), bottom + _OVER)
            through = np.minimum(high[along, max(0, line - away)], high[along, min(line + away, ink.shape[1] - 1)])
            cleaned[along, band] = np.minimum(cleaned[along, band], through[:, None])
    return cleaned


def _goes_on(painted: Array, own: Array, inside: tuple[int, int, int, int], whose: Array) -> bool:
    """Whether strokes that end at the frame go on in the next box, as somebody else's sign: then whose are they?"""
    import numpy as np

    left, top, right, bottom = inside
    step = 2 * (_HALF_LINE + 1)
    for view, boxes, (start, end), (first, last) in (
        (painted, whose, (left, right), (top, bottom)),
        (painted.T, whose.T, (top, bottom), (left, right)),
    ):
        for within, beyond in (
            (slice(start, start + _EDGE), slice(max(0, start - step - _EDGE), max(0, start - step + 1))),
            (slice(end - _EDGE, end), slice(end + step - 1, end + step + _EDGE)),
        ):
            here = np.isin(view[first:last, within], own).any(axis=1)
            there = view[first:last, beyond] * boxes[first:last, beyond]
            other = ((there > 0) & ~np.isin(there, own)).any(axis=1)
            if here.any() and other.any():
                gap = np.abs(np.flatnonzero(here)[:, None] - np.flatnonzero(other)).min()
                if gap <= step:
                    return True
    return False


def _apart(extents: Array) -> bool:
    """Whether strokes lie in two places of a box: a sign and something else."""
    import numpy as np

    if len(extents) < 2:
        return False
    left, top, right, bottom = extents.T
    largest = int(((right - left) * (bottom - top)).argmax())
    gap = np.maximum.reduce(
        [left[largest] - right, left - right[largest], top[largest] - bottom, top - bottom[largest]]
    )
    return bool((gap > _APART * SCALE).any())


def _written(extents: Array, faint: Array, inside: tuple[int, int, int, int]) -> Array:
    """Whether ink is a stroke of a pen: no speck of dirt, and no rest of the frame or of a fold, thin and along it."""
    left, top, right, bottom = extents.T
    wide, high = right - left + 1, bottom - top + 1
    thin, beside = _THIN + 2 * faint, _BESIDE * (1 + 2 * faint)
    level = (high <= thin) & ((top - inside[1] < beside) | (inside[3] - bottom <= beside))
    upright = (wide <= thin) & ((left - inside[0] < beside) | (inside[2] - right <= beside))
    written: Array = ((wide >= _SPECK * SCALE) | (high >= _SPECK * SCALE)) & ~level & ~upright
    return written


def _cut_out(
    ink: Array, painted: Array, own: Array, inside: tuple[int, int, int, int]
) -> tuple[Array, tuple[int, int]]:
    """Return the strokes of a box by themselves and where they begin."""
    import numpy as np

    left, top, right, bottom = inside
    reach = 5 * SCALE
    area = (slice(max(0, top - reach), bottom + reach), slice(max(0, left - reach), right + reach))
    held = np.isin(painted[area], own)
    rows, columns = np.flatnonzero(held.any(axis=1)), np.flatnonzero(held.any(axis=0))
    if not len(rows):
        return np.empty((0, 0), np.float32), (left, top)
    cut = (slice(rows[0], rows[-1] + 1), slice(columns[0], columns[-1] + 1))
    begins = (area[1].start + int(columns[0]), area[0].start + int(rows[0]))
    return np.where(held[cut], ink[area][cut], 0).astype(np.float32), begins
