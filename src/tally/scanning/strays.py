"""Ink outside the boxes (格外的笔迹): a name crossed out, a signature, 作废 across the sheet.

What it means only people can say. It is sought in the cells of the tables and on the bare paper below the last words;
among the printed sentences, which programs break differently, only where it runs across several lines; never under
the committee's round seal.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from tally.ballots.heading_words import SIGN
from tally.domain.frozen import frozen
from tally.scanning.folds import printed_lines, without_folds
from tally.scanning.form import SAME, BallotForm, Bare, FormCell
from tally.scanning.regions import regions
from tally.scanning.registration import Registration, apply
from tally.scanning.sheet import AROUND, SCALE, FlatSheet, flatten, ink_of

if TYPE_CHECKING:
    import numpy as np
    from PIL.Image import Image

    Array = np.ndarray[Any, Any]

Edges = tuple[float, ...]
"""Left, top, right and bottom, in millimetres of the form."""

WHOLE = "整票"
_COARSE = 2  # pixels a millimetre below the tables
_LAST = 0.87  # of a sheet's height: below stands the page's number
_INK, _DARK, _FOLD = 0.2, 0.3, 0.4  # how dark a stroke is at least, among blurred words too, and a fold at most
_CORNER = (-AROUND, -AROUND)
# All in millimetres.
_ASIDE, _LINE = 1.0, 1.7  # how far words may stand from their place in a cell, and its lines
_SIGN, _NAME = 3.7, 8.0  # how far a sign, and a name written in, may run over its box
_CODE, _ONE_MORE_LINE = 30.0, 12.0  # where a QR code may stand, from the right; where a sentence may still end
_STROKE, _WRITING = 2.0, 6.0  # the least that is no speck: on a name, whose print hides much of it, and elsewhere
_SEALS = range(17, 25)  # radii
_SEAL = 2 * _SEALS[-1]  # looked at beyond the place: a seal is known by its whole circle
_LINES = 18.0  # higher than two lines of print
_NEAR, _SOMEWHERE = 1.5, 40.0  # between strays of two sheets that are alike: on a name, and elsewhere
_ROUND = 0.8  # of a circle, how much is inked where a seal stands; among printed lines half
_CODED = 0.11  # of the place where a QR code may stand: no pen inks so much
_FEWEST = 4  # sheets that tell what is usual


@frozen
class Stray:
    """Ink on the name of the candidate whose `box` it is, beside that place for other people, or elsewhere on the
    `WHOLE` sheet."""

    box: str
    edges: Edges
    boxed: bool = False  # whether it is in an empty cell that is not read


def bare_of(page: Image, laid: Registration, words: float) -> Bare:
    """Return where an empty ballot has nothing; its `words` end so many millimetres below the tables."""
    import numpy as np

    inked = flatten(page, laid).ink > _INK
    lowest = apply(np.linalg.inv(laid.to_page), np.array([[0.0, _LAST * page.height]]))[0, 1]
    cells = tuple(~_widened(inked[_area(cell, -_LINE)], round(_ASIDE * SCALE)) for cell in laid.form.cells)
    heights = (_size(one)[1] for cell in laid.form.names for one in _pieces(inked[_area(cell, -_LINE)], SCALE, _CORNER))
    return Bare(
        cells,
        max(heights, default=_CODE) + _ASIDE,
        words + _ONE_MORE_LINE,
        float(lowest) - max(cell.bottom for cell in laid.form.cells),
    )


def strays_on(page: Image, laid: Registration, sheet: FlatSheet) -> tuple[Stray, ...]:
    """Return the ink of a ballot that is neither printed nor in a box."""
    bare = laid.form.bare
    if bare is None:
        return ()
    return *_in_tables(sheet, laid.form, bare), *_across_words(page, laid, bare), *_below(page, laid, bare)


def name_cells(sheet: FlatSheet, form: BallotForm) -> dict[str, Array]:
    """Return the ink (uint8, 255 is black) in the cell of each name, by its box; shape (2, high, wide): all of it,
    and without the places where a sign may run over."""
    import numpy as np

    if form.bare is None:
        return {}
    inside, areas = _free(sheet, form, form.bare)[0], {box: _area(cell, -_LINE) for cell, box in form.names.items()}
    layers = {box: np.stack([sheet.ink[area], sheet.ink[area] * inside[area]]) for box, area in areas.items()}
    return {box: (255 * ink).astype(np.uint8) for box, ink in layers.items()}


def unusual(sheets: Sequence[Sequence[Stray]]) -> list[set[str]]:
    """Return for each sheet of one kind the boxes with strays, but for such as most sheets have in the same place:
    those came with the paper, from another program's print or a seal that is not round. What most write into a cell
    that was left empty did not."""
    import numpy as np

    every = [(at, stray) for at, strays in enumerate(sheets) for stray in strays]
    found = [{stray.box for stray in strays if stray.boxed} for strays in sheets]
    for box in {stray.box for _, stray in every}:
        whose = np.array([at for at, stray in every if stray.box == box])
        edges = np.array([stray.edges for _, stray in every if stray.box == box])
        for at, own in zip(whose.tolist(), edges, strict=True):
            alike = np.abs(edges - own).max(axis=1) <= (_SOMEWHERE if box == WHOLE else _NEAR)
            if len(sheets) < _FEWEST or 2 * len(np.unique(whose[alike])) <= len(sheets):
                found[at].add(box)
    return found


def _in_tables(sheet: FlatSheet, form: BallotForm, bare: Bare) -> list[Stray]:
    inside, free = _free(sheet, form, bare)
    unread = {cell: WHOLE for cell in form.cells if not (cell.printed or cell.box)}

    def strays(ink: Array) -> Iterator[Stray]:
        beside = _strokes((ink > _INK) & free, SCALE, _CORNER)
        # A stroke through words ties their characters together: that is taller than any of them.
        through = (one for one in _pieces((ink > _DARK) & inside, SCALE, _CORNER) if _size(one)[1] > bare.tallest)
        for edges in (*beside, *through):
            if box := _column_at(form.names, edges):
                yield Stray(box, edges)
            elif place := _column_at(form.spare, edges):
                yield from (Stray(place, edges), Stray(place + SIGN, edges))
            elif _is_writing(edges):
                yield Stray(WHOLE, edges, boxed=bool(_column_at(unread, edges)))

    return [*strays(without_folds(sheet.ink, printed_lines(sheet, form), _FOLD))] if any(strays(sheet.ink)) else []


def _across_words(page: Image, laid: Registration, bare: Bare) -> list[Stray]:
    """Return what ties several of the printed lines together."""
    ink, corner = _under_the_tables(page, laid, -_SEAL, bare.first + _SEAL)
    words = slice((_SEAL + 2) * _COARSE, -_SEAL * _COARSE)

    def tall(inked: Array) -> list[Stray]:
        pieces = _pieces(inked[words], _COARSE, (corner[0], corner[1] + _SEAL + 2))
        return [Stray(WHOLE, edges) for edges in pieces if _size(edges)[1] > _LINES and _size(edges)[0] > _WRITING]

    return tall(ink > _DARK) and tall((ink > _DARK) & ~_sealed(ink > _INK))


def _below(page: Image, laid: Registration, bare: Bare) -> Iterator[Stray]:
    if bare.last - bare.first < _WRITING:
        return
    ink, corner = _under_the_tables(page, laid, bare.first - _SEAL, bare.last)
    inked = ink > _INK
    if inked[_SEAL * _COARSE :].any():
        inked &= ~_sealed(inked)
        inked[: _SEAL * _COARSE] = False
        yield from (Stray(WHOLE, edges) for edges in _strokes(inked, _COARSE, corner) if _is_writing(edges))


def _under_the_tables(page: Image, laid: Registration, top: float, bottom: float) -> tuple[Array, tuple[float, float]]:
    """Return the ink, without folds, between so many millimetres below the tables; and the corner of its picture."""
    import numpy as np

    right, end = max(cell.right for cell in laid.form.cells), max(cell.bottom for cell in laid.form.cells)
    corner, size = (0.0, end + top), (round(right * _COARSE), round((bottom - top) * _COARSE))
    ink = ink_of(page, laid.to_page, corner, size, _COARSE)[0]
    return without_folds(ink, (np.zeros(size[0], bool), np.zeros(size[1], bool)), _FOLD), corner


def _area(cell: FormCell, more: float) -> tuple[slice, slice]:
    """Return the pixels of a cell and of so many millimetres round it."""
    left, top = (max(FlatSheet.at(edge - more), 0) for edge in (cell.left, cell.top))
    return slice(top, FlatSheet.at(cell.bottom + more)), slice(left, FlatSheet.at(cell.right + more))


def _widened(mask: Array, pixels: int) -> Array:
    wide = mask.copy()
    for view in (wide, wide.T):
        for _ in range(pixels):
            view[1:] |= view[:-1].copy()
            view[:-1] |= view[1:].copy()
    return wide


def _free(sheet: FlatSheet, form: BallotForm, bare: Bare) -> tuple[Array, Array]:
    """Return where in the tables no pen belongs, and where no print either.

    Rows are as high as this sheet has them, their words in the middle.
    """
    import numpy as np

    without_code = form.names | form.spare
    wide = max((cell.right - cell.left for cell in form.cells if cell.box.isdecimal()), default=0.0) + SAME
    last = max(cell.top for cell in form.cells) - SAME
    inside, unprinted = np.zeros((2, *sheet.ink.shape), bool)
    code = sheet.at(max(cell.right for cell in form.cells) - _CODE)
    for cell, empty in zip(form.cells, bare.cells, strict=True):
        inside[_area(cell, -_LINE)], own = True, unprinted[_area(cell, -_LINE)]
        high, wide = np.minimum(own.shape, empty.shape)
        here, there = ((length - high) // 2 for length in (len(own), len(empty)))
        own[here : here + high, :wide] = empty[there : there + high, :wide]
        corner = _area(cell, -_LINE)[0], slice(max(code, sheet.at(cell.left + _LINE)), sheet.at(cell.right - _LINE))
        may_hold = cell not in without_code and (cell.top > last or cell.right - cell.left > wide)
        if may_hold and (inked := sheet.ink[corner] > _DARK).sum() > _CODED * inked.size:
            inside[corner] = False
    for cell in form.cells:
        if cell.box or cell.foreign:
            inside[_area(cell, _SIGN if cell.box.isdecimal() else _NAME)] = False
    return inside, inside & unprinted


def _sealed(inked: Array) -> Array:
    """Return the disc of the round seal, if there is one; it may reach beyond the picture on either side."""
    import numpy as np

    coarse, reach = _widened(inked, 2)[::_COARSE, ::_COARSE], _SEALS[-1]
    (high, wide), turns = coarse.shape, np.linspace(0, 2 * np.pi, 48, endpoint=False)
    padded, within = np.pad(coarse, reach).view(np.uint8), np.pad(np.ones(wide, np.uint8), reach)
    best: tuple[float, int, int, int] = (_ROUND, 0, 0, 0)
    for radius in _SEALS:
        steps = np.rint(reach + radius * np.stack([np.sin(turns), np.cos(turns)], axis=1)).astype(int).tolist()
        hits: Any = sum(padded[y : y + high, x : x + wide] for y, x in steps)
        share = hits / sum(within[x : x + wide] for _, x in steps)
        y, x = divmod(int(share.argmax()), wide)
        best = max(best, (float(share[y, x]), radius + 4, y, x))
    _, radius, y, x = best
    rows, columns = np.ogrid[: len(inked), : inked.shape[1]]
    disc: Array = (rows - y * _COARSE) ** 2 + (columns - x * _COARSE) ** 2 < (radius * _COARSE) ** 2
    return disc


def _pieces(inked: Array, scale: int, corner: tuple[float, float]) -> list[Edges]:
    """Return the edges of each piece of ink in a picture that begins at a corner of the form."""
    found = regions(inked, diagonal=True).extents() / scale + corner * 2 if inked.any() else ()
    return [tuple(edges.tolist()) for edges in found]


def _strokes(inked: Array, scale: int, corner: tuple[float, float]) -> list[Edges]:
    """Return the pieces of ink that are no specks, whole where a pen skipped."""
    return [one for one in _pieces(_widened(inked, 1), scale, corner) if max(_size(one)) - 1 / scale >= _STROKE]


def _size(edges: Edges) -> tuple[float, float]:
    return edges[2] - edges[0], edges[3] - edges[1]


def _is_writing(edges: Edges) -> bool:
    """Whether a stroke is long, and not as straight and thin as what is left of a fold."""
    return max(_size(edges)) >= _WRITING and min(_size(edges)) > _STROKE


def _column_at(cells: Mapping[FormCell, str], edges: Edges) -> str:
    """Return the column of that one of some cells in which ink has its middle."""
    x, y = (edges[0] + edges[2]) / 2, (edges[1] + edges[3]) / 2
    return next((box for one, box in cells.items() if one.left < x < one.right and one.top < y < one.bottom), "")
