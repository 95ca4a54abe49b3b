"""Where a ballot's form lies on a page: its cells are laid on the table that is really there.

Every cell found is tried as every cell of the form, each way up; the try that explains most cells wins. Then the
lines of the sheet decide: rows stand where they were printed, which Word does a little differently from the PDF.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from tally.domain.frozen import frozen
from tally.scanning.form import BallotForm

if TYPE_CHECKING:
    import numpy as np

    Array = np.ndarray[Any, Any]

_NEAR = 0.35  # of a cell's shorter side, how far from its place it may be found at first
_CLOSE = 0.15  # the same once the whole form lies on the page
_STARTS = 10  # how many cells of the page are tried as cells of the form
_TRIED = 6  # of the best tries, how many are followed
_PLENTY = 0.85  # of them, how many leave no need to look further
_ASKEW = 0.25  # how much longer a millimetre may be in one direction: the logarithm, for a telephone held aslant
_ENOUGH = 0.5  # of the cells of the form, how many must be found


@frozen
class Registration:
    """A form laid on a page: `to_page` turns its millimetres into the page's pixels; its rows are the sheet's own.

    `found` tells of each cell of the form whether it was seen.
    """

    form: BallotForm
    to_page: Array
    found: Array

    @property
    def agreement(self) -> int:
        """How many cells were seen more than missed."""
        return int(2 * self.found.sum()) - len(self.found)

    @property
    def share(self) -> float:
        """The share of the form's cells that were seen."""
        return float(self.found.mean())

    @property
    def millimetre(self) -> float:
        """How many pixels of the page a millimetre of the form is."""
        import numpy as np

        right = max(one.right for one in self.form.cells)
        start, end = apply(self.to_page, np.array([[0.0, 0.0], [right, 0.0]]))
        return float(np.hypot(*(end - start))) / right


def register(cells: Array, form: BallotForm) -> Registration | None:
    """Return how a form lies on an upright page whose cells were found, None where it does not."""
    laid = _best(cells, form, _tries(cells, _corners(form)))
    return laid if laid is None or laid.to_page[0, 0] > 0 else turned_round(cells, laid, form) or laid


def turned_round(cells: Array, laid: Registration, form: BallotForm) -> Registration | None:
    """Return how a form lies the other way up, where its lines fit as well: a table of equal cells has no top."""
    import numpy as np

    right, bottom = _corners(laid.form).max(axis=(0, 1))
    other = _settled(cells, form, laid.to_page @ np.array([[-1, 0, right], [0, -1, bottom], [0, 0, 1]]))
    return other if other is not None and other.share >= _PLENTY * laid.share else None


def _best(cells: Array, form: BallotForm, tries: Sequence[tuple[float, Array]]) -> Registration | None:
    import numpy as np

    best: Registration | None = None
    for _, to_page in tries:
        found = _settled(cells, form, to_page)
        if found is not None and (best is None or found.share > best.share):
            best = found
            if best.share > _PLENTY:
                break
    return best if best is not None and best.share >= _ENOUGH and np.isfinite(best.to_page).all() else None


def best_of(cells: Array, forms: Iterable[BallotForm]) -> tuple[Registration, ...]:
    """Return how the form that explains most of the page lies on it; more than one where they explain as much."""
    tried = [(form, _tries(cells, _corners(form))) for form in forms]
    likely = 0.6 * max((tries[0][0] for _, tries in tried if tries), default=0.0)
    laid = [
        found
        for form, tries in tried
        if tries and tries[0][0] >= likely and (found := _best(cells, form, tries)) is not None
    ]
    most = max((one.agreement for one in laid), default=0)
    return tuple(one for one in laid if one.agreement == most)


def _corners(form: BallotForm) -> Array:
    import numpy as np

    return np.array(
        [
            [(one.left, one.top), (one.right, one.top), (one.right, one.bottom), (one.left, one.bottom)]
            for one in form.cells
        ]
    )


def _tries(cells: Array, wanted: Array) -> list[tuple[float, Array]]:
    """Return the most promising ways to lay the form on the page, from single cells, each with how many it explains."""
    import numpy as np

    if len(cells) < _ENOUGH * len(wanted):
        return []

    some = cells[:: max(1, len(cells) // _STARTS)]
    turned = np.concatenate([np.roll(some, -turn, axis=1) for turn in range(4)])  # each way up
    across = (turned[:, 1] - turned[:, 0] + turned[:, 2] - turned[:, 3]) / 2
    down = (turned[:, 3] - turned[:, 0] + turned[:, 2] - turned[:, 1]) / 2
    middle, centre = turned.mean(axis=1), wanted.mean(axis=1)
    width, height = (wanted[:, 2] - wanted[:, 0]).T
    # millimetres have one size in both directions, seen from not too far aside
    wide = np.hypot(*across.T)[:, None] / width
    high = np.hypot(*down.T)[:, None] / height
    one, other = np.nonzero(np.abs(np.log(np.maximum(wide, 1e-9) / np.maximum(high, 1e-9))) < 0.35)
    if not len(one):
        return []
    right, below = across[one] / width[other, None], down[one] / height[other, None]
    away = centre[None] - centre[other][:, None]
    places = middle[one][:, None] + away[..., :1] * right[:, None] + away[..., 1:] * below[:, None]
    unit = np.hypot(*right.T)
    spread = np.minimum(width, height) * _NEAR * unit[:, None]
    there = cells.mean(axis=1)
    size = np.sqrt(_area(cells))
    hits = np.zeros(len(one))
    for at, (x, y) in enumerate(there):
        near = (np.abs(places[..., 0] - x) < spread) & (np.abs(places[..., 1] - y) < spread)
        alike = np.abs(np.sqrt(width * height) * unit[:, None] / size[at] - 1) < 0.25
        hits += (near & alike).any(axis=1)
    order = np.argsort(-hits, kind="stable")[:_TRIED]
    return [
        (
            float(hits[at]),
            np.array(
                [
                    [right[at, 0], below[at, 0], middle[one[at], 0] - centre[other[at]] @ (right[at, 0], below[at, 0])],
                    [right[at, 1], below[at, 1], middle[one[at], 1] - centre[other[at]] @ (right[at, 1], below[at, 1])],
                    [0.0, 0.0, 1.0],
                ]
            ),
        )
        for at in order
    ]


def _settled(cells: Array, form: BallotForm, to_page: Array) -> Registration | None:
    """Lay the form on all cells that it explains, again and again, its rows moved to where they are."""
    import numpy as np

    for near in (_NEAR, _NEAR, 0.25, _CLOSE, _CLOSE):
        wanted = _corners(form)
        found, seen = matched(cells, wanted, to_page, near)
        if len(found) < 4:
            return None
        to_page = homography(wanted[found].reshape(-1, 2), seen.reshape(-1, 2))
        back = apply(np.linalg.inv(to_page), seen.reshape(-1, 2)).reshape(-1, 4, 2)
        form = _with_rows(form, found, back)
    wanted = _corners(form)
    found, _ = matched(cells, wanted, to_page, _CLOSE)
    middle = wanted.reshape(-1, 2).mean(axis=0)
    here, right, below = apply(to_page, middle + np.array([[0, 0], [1, 0], [0, 1]]))
    if abs(np.log(np.hypot(*(right - here)) / np.hypot(*(below - here)))) > _ASKEW:
        return None
    if _beside(form, apply(np.linalg.inv(to_page), cells.reshape(-1, 2)).reshape(-1, 4, 2)):
        return None  # a row or column too far: the table goes on where the form ends
    return Registration(form, to_page, np.isin(np.arange(len(form.cells)), found))


def matched(cells: Array, wanted: Array, to_page: Array, near: float) -> tuple[Array, Array]:
    """Return which cells of the form are seen on the page, and the corners of each there, from its top left."""
    import numpy as np

    places = apply(to_page, wanted.reshape(-1, 2)).reshape(-1, 4, 2)
    side = np.minimum(np.hypot(*(places[:, 1] - places[:, 0]).T), np.hypot(*(places[:, 3] - places[:, 0]).T))
    middles = cells.mean(axis=1)
    apart = places.mean(axis=1)[:, None] - middles[None]
    nearest = np.hypot(apart[..., 0], apart[..., 1]).argmin(axis=1)
    turned = np.stack([np.roll(cells[nearest], -turn, axis=1) for turn in range(4)])
    away = turned - places
    far = np.hypot(away[..., 0], away[..., 1]).max(axis=2)
    turn = far.argmin(axis=0)
    found = np.flatnonzero(far[turn, np.arange(len(wanted))] < near * side)
    return found, turned[turn[found], found]


def _beside(form: BallotForm, seen: Array) -> bool:
    """Whether there are cells next to the form that it does not know of; `seen` are in its millimetres."""
    import numpy as np

    edges = np.array([(one.left, one.top, one.right, one.bottom) for one in form.cells])
    left, top = edges[:, :2].min(axis=0)
    right, bottom = edges[:, 2:].max(axis=0)
    x, y = seen.mean(axis=1).T
    wide, high = (np.ptp(seen[..., axis], axis=1) for axis in (0, 1))
    cells = high < 1.5 * (edges[:, 3] - edges[:, 1]).max()  # what two folds cut out of the margin is no cell
    above = (y < top) & (y > top - high) | (y > bottom) & (y < bottom + high)
    aside = (x < left) & (x > left - wide) | (x > right) & (x < right + wide)
    return bool((cells & (above & (x > left) & (x < right) | aside & (y > top) & (y < bottom))).any())


def _with_rows(form: BallotForm, found: Array, seen: Array) -> BallotForm:
    """Return the form with each row where its cells were seen; rows not seen move with their neighbours."""
    import numpy as np

    tops, bottoms = np.array([(one.top, one.bottom) for one in form.cells]).T
    left = {edge: seen[tops[found] == edge, :2, 1] for edge in sorted(set(tops))}
    under = {edge: seen[bottoms[found] == edge, 2:, 1] for edge in sorted(set(bottoms))}
    edges = np.array(sorted({*left, *under}))
    empty = np.empty(0)
    moved = [
        (edge, float(np.median(there)) - edge)
        for edge in edges
        if len(there := np.concatenate([left.get(edge, empty).ravel(), under.get(edge, empty).ravel()]))
    ]
    shift = np.interp(edges, *np.array(moved).T)
    to = dict(zip(edges.tolist(), (edges + shift).tolist(), strict=True))
    return replace(
        form, cells=tuple(replace(one, top=to[float(one.top)], bottom=to[float(one.bottom)]) for one in form.cells)
    )


def _area(cells: Array) -> Array:
    import numpy as np

    x, y = cells[..., 0], cells[..., 1]
    area: Array = np.abs(np.sum(x * np.roll(y, -1, 1) - np.roll(x, -1, 1) * y, axis=1)) / 2
    return area


def homography(here: Array, there: Array) -> Array:
    """Return the projection that takes points here to points there, by least squares."""
    import numpy as np

    near, far = _normaliser(here), _normaliser(there)
    x, y = apply(near, here).T
    u, v = apply(far, there).T
    none, one = np.zeros_like(x), np.ones_like(x)
    rows = np.concatenate(
        [
            np.stack([x, y, one, none, none, none, -u * x, -u * y, -u], axis=1),
            np.stack([none, none, none, x, y, one, -v * x, -v * y, -v], axis=1),
        ]
    )
    _, vectors = np.linalg.eigh(rows.T @ rows)
    found: Array = np.linalg.inv(far) @ vectors[:, 0].reshape(3, 3) @ near
    found /= found[2, 2]
    return found


def _normaliser(points: Array) -> Array:
    import numpy as np

    x, y = points.mean(axis=0)
    scale = 1 / max(float(points.std()), 1e-9)
    return np.array([[scale, 0, -scale * x], [0, scale, -scale * y], [0, 0, 1]])


def apply(projection: Array, points: Array) -> Array:
    """Return points of a shape (n, 2), projected."""
    to: Array = points @ projection[:, :2].T + projection[:, 2]
    return to[:, :2] / to[:, 2:]
