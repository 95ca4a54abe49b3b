"""Connected regions of a picture: the white insides of a table's cells, and the strokes of a pen.

A picture is cut into runs, the unbroken stretches of its rows; runs that touch belong to one region. All regions are
found at once, without a loop over pixels.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from tally.domain.frozen import frozen

if TYPE_CHECKING:
    import numpy as np

    Array = np.ndarray[Any, Any]


@frozen
class Regions:
    """Runs by row, start and end (exclusive) with the number of the region of each; regions count from nought."""

    rows: Array
    starts: Array
    ends: Array
    region: Array
    count: int

    def areas(self) -> Array:
        """Return how many pixels each region has."""
        import numpy as np

        return np.bincount(self.region, self.ends - self.starts, self.count).astype(int)

    def corners(self) -> Array:
        """Return the four corners of each region as (x, y), clockwise from the top left, of a shape (regions, 4, 2).

        They are its outermost points along the diagonals: the corners of anything like a rectangle that is not tilted
        by more than a third of a right angle.
        """
        import numpy as np

        first, last = self.starts, self.ends - 1
        found = np.empty((self.count, 4, 2))
        order = np.argsort(self.region, kind="stable")
        begins = np.searchsorted(self.region[order], np.arange(self.count))
        for at, (x, away) in enumerate(
            (
                (first, first + self.rows),
                (last, self.rows - last),
                (last, -last - self.rows),
                (first, first - self.rows),
            )
        ):
            least = np.minimum.reduceat(away[order], begins)
            hits = np.flatnonzero(away == least[self.region])
            found[self.region[hits], at, 0], found[self.region[hits], at, 1] = x[hits], self.rows[hits]
        return found

    def extents(self) -> Array:
        """Return the outermost pixels of each region: left, top, right, bottom, all inside it."""
        import numpy as np

        order = np.argsort(self.region, kind="stable")
        begins = np.searchsorted(self.region[order], np.arange(self.count))
        least = [np.minimum.reduceat(values[order], begins) for values in (self.starts, self.rows)]
        most = [np.maximum.reduceat(values[order], begins) for values in (self.ends - 1, self.rows)]
        return np.stack([*least, *most], axis=1)

    def painted(self, shape: tuple[int, ...]) -> Array:
        """Return a picture in which every pixel holds the number of its region, from one; elsewhere nought."""
        import numpy as np

        edges = np.zeros(shape[0] * (shape[1] + 1) + 1, np.int32)
        at = self.rows * (shape[1] + 1)
        edges[at + self.starts] += self.region + 1
        edges[at + self.ends] -= self.region + 1
        return np.cumsum(edges[:-1]).reshape(shape[0], -1)[:, :-1]


def regions(mask: Array, *, diagonal: bool = False) -> Regions:
    """Return the regions of the pixels that are set; with `diagonal`, pixels that meet at a corner touch."""
    import numpy as np

    height, width = mask.shape
    stride = width + 1
    padded = np.zeros((height, stride), np.int8)
    padded[:, :-1] = mask
    edges = np.flatnonzero(np.diff(padded.ravel(), prepend=0))
    starts, ends = edges[::2], edges[1::2]
    reach = int(diagonal)
    first = np.searchsorted(ends, starts + stride - reach, "right")
    touching = np.maximum(np.searchsorted(starts, ends + stride + reach, "left") - first, 0)
    above = np.repeat(np.arange(len(starts)), touching)
    offsets = np.arange(len(above)) - np.repeat(np.cumsum(touching) - touching, touching)
    below = np.repeat(first, touching) + offsets
    root = np.arange(len(starts))
    while True:
        one, other = root[above], root[below]
        apart = one != other
        if not apart.any():
            break
        above, below = above[apart], below[apart]
        root[np.maximum(one, other)[apart]] = np.minimum(one, other)[apart]
        while True:
            shorter = root[root]
            if np.array_equal(shorter, root):
                break
            root = shorter
    roots, region = np.unique(root, return_inverse=True)
    return Regions(starts // stride, starts % stride, (ends - 1) % stride + 1, region, len(roots))
