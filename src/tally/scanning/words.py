"""The printed words of a ballot: whether a page bears those of a form, all of them, where they belong.

Tables look alike; names do not. A page whose names are others, whose lower half is missing, or which is seen in a
mirror is none of this form, however well its lines fit.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from tally.scanning.form import SAME, BallotForm, FormCell, Words, with_names
from tally.scanning.name_prints import name_prints
from tally.scanning.registration import Registration, apply, register
from tally.scanning.sheet import flatten
from tally.scanning.strays import bare_of
from tally.scanning.table_cells import brightness, find_cells

if TYPE_CHECKING:
    import numpy as np
    from PIL.Image import Image

    Array = np.ndarray[Any, Any]

_SCALE = 2  # pixels a millimetre
_LOWEST = 0.85  # of a sheet's height: what stands below is the page's number
_STRIPS = 8  # into which the words below the tables are divided
_ALIKE = 0.5  # how far words agree: the same in another face two thirds, those of other people a third
_ELSEWHERE = 0.22  # how much better words fit elsewhere when they stand in another's place
_WHOLE = 0.6  # of the strips, how many have words on a sheet that is whole
_INKED = 0.004  # of a strip: as much ink makes words


def with_words(form: BallotForm, page: Image) -> BallotForm:
    """Return a form with the words that stand on an empty ballot; without them where it does not lie on the page."""
    form = with_names(form)
    laid = register(find_cells(page), form)
    if laid is None:
        return form
    words = words_of(page, laid.to_page, laid.form.cells)
    prints = name_prints(flatten(page, laid), laid.form)
    return replace(form, words=words, bare=bare_of(page, laid, words.below), prints=prints)


def words_of(page: Image, to_page: Array, cells: tuple[FormCell, ...]) -> Words:
    """Return the words of an empty ballot whose form is known."""
    import numpy as np

    bottom = max(cell.bottom for cell in cells)
    lowest = apply(np.linalg.inv(to_page), np.array([[0.0, _LOWEST * page.height]]))[0, 1]
    flat = _flat(page, to_page, cells, lowest - bottom)
    inked = np.flatnonzero((flat[round(bottom * _SCALE) + 4 :] > 0.25).mean(axis=1) > 0)
    below = float(inked[-1] + 4) / _SCALE if len(inked) else 0.0
    inks = _strips(flat[: round((bottom + below) * _SCALE)], cells)
    return Words(tuple(_patches(flat, cells)), below, tuple(at for at, ink in enumerate(inks) if ink > 2 * _INKED))


def names_agree(page: Image, laid: Registration) -> tuple[bool, bool]:
    """Tell whether the words in a page's tables are those of its form, each in its place; and whether it has words
    below them as a whole sheet has."""
    import numpy as np

    words = laid.form.words
    if words is None or not words.cells:
        return True, True
    cells = laid.form.cells
    flat = _flat(page, laid.to_page, cells, words.below)
    seen, wanted = (np.stack([patch.ravel() for patch in some]) for some in (_patches(flat, cells), words.cells))
    alike = seen @ wanted.T / (np.outer(np.linalg.norm(seen, axis=1), np.linalg.norm(wanted, axis=1)) + 1e-6)
    own = np.diag(alike)
    elsewhere = (alike - own[:, None]).max(axis=1) > _ELSEWHERE
    inked = [ink > _INKED for ink in _strips(flat, cells)]
    whole = words.below < _STRIPS or any(
        sum(inked[at] for at in some) >= _WHOLE * len(some) for some in (range(_STRIPS), words.strips)
    )  # another program may break the sentences otherwise than the empty ballot has them
    return bool(own.mean() > _ALIKE and elsewhere.sum() < 2), whole


def _strips(flat: Array, cells: tuple[FormCell, ...]) -> list[float]:
    """Return which share is inked of each strip below the tables."""
    import numpy as np

    strips = np.array_split(flat[round(max(cell.bottom for cell in cells) * _SCALE) + 4 :], _STRIPS)
    return [float((strip > 0.15).mean()) if strip.size else 0.0 for strip in strips]


def _flat(page: Image, to_page: Array, cells: tuple[FormCell, ...], below: float) -> Array:
    """Return the ink of a sheet from the top left of its tables down to the last of its words."""
    import numpy as np
    from PIL import Image

    right = max(cell.right for cell in cells)
    bottom = max(cell.bottom for cell in cells)
    size = (round(right * _SCALE), round((bottom + below) * _SCALE))
    way = to_page @ np.diag([1 / _SCALE, 1 / _SCALE, 1])
    fewer = max(1, int(np.sqrt(abs(np.linalg.det(way[:2, :2] / way[2, 2])))))
    way = np.diag([1 / fewer, 1 / fewer, 1]) @ way
    way = way / way[2, 2]
    flat = page.reduce(fewer).transform(
        size, Image.Transform.PERSPECTIVE, tuple(way.ravel()[:8]), Image.Resampling.BILINEAR, fillcolor=255
    )
    ink = 1 - np.asarray(flat).astype(np.float32) / np.maximum(np.asarray(brightness(flat)), 1)
    clipped: Array = np.clip(ink, 0, 1)
    return clipped


def _named(cells: tuple[FormCell, ...]) -> list[FormCell]:
    """Return the cells that hold the candidates' names: below their boxes or above, else beside them."""
    boxes = [cell for cell in cells if cell.box.isdecimal()]
    printed = [cell for cell in cells if cell.printed]
    columns = [
        cell for cell in printed if any(abs(cell.left - box.left) + abs(cell.right - box.right) < SAME for box in boxes)
    ]
    rows = [cell for cell in printed if any(abs(cell.top - box.top) < SAME for box in boxes)]
    named = [cell for cell in columns if cell.name_of]  # not those that only fill up a row
    return next((some for some in (named, columns) if len(some) >= len({box.box for box in boxes})), rows)


def _patches(flat: Array, cells: tuple[FormCell, ...]) -> list[Array]:
    """Return the words of each candidate's cell, a little blurred, their mean taken out."""
    import numpy as np

    soft: Array = flat
    for axis in (0, 1):
        soft = (np.roll(soft, 1, axis) + 2 * soft + np.roll(soft, -1, axis)) / 4
    found = []
    for cell in _named(cells):
        left, top, right, bottom = (round(edge * _SCALE) for edge in (cell.left, cell.top, cell.right, cell.bottom))
        found.append(_centred(soft[top + 2 : bottom - 1, left + 2 : right - 1]))
    return found


def _centred(patch: Array) -> Array:
    """Return a patch cut to its ink and set in the middle of a square: rows are as high as their words."""
    import numpy as np

    square = np.zeros((40, 60), np.float32)
    rows, columns = np.flatnonzero((patch > 0.15).any(axis=1)), np.flatnonzero((patch > 0.15).any(axis=0))
    if len(rows):
        cut = patch[rows[0] : rows[-1] + 1, columns[0] : columns[-1] + 1][:40, :60]
        top, left = (40 - cut.shape[0]) // 2, (60 - cut.shape[1]) // 2
        square[top : top + cut.shape[0], left : left + cut.shape[1]] = cut - cut.mean()
    return square
