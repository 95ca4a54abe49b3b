"""A ballot's tables laid flat: a grey picture in millimetres, in which ink is dark whatever the paper and the light."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from tally.domain.frozen import frozen
from tally.scanning.registration import Registration
from tally.scanning.table_cells import brightness

if TYPE_CHECKING:
    import numpy as np
    from PIL.Image import Image

    Array = np.ndarray[Any, Any]

SCALE = 6  # pixels a millimetre: 150 dpi
_PATCH = 24  # pixels: larger than a stroke is wide
AROUND = 5  # millimetres beside the tables, where strokes end that began inside


@frozen
class FlatSheet:
    """The tables laid flat. `ink` is nought on paper and one in black; pixel (0, 0) is AROUND before the first cell.

    `rough` is how uneven the bare paper is.
    """

    ink: Array
    picture: Image
    rough: float

    @staticmethod
    def at(millimetres: float) -> int:
        """Return the pixel at a place of the form."""
        return round((millimetres + AROUND) * SCALE)


def flatten(page: Image, laid: Registration) -> FlatSheet:
    """Return the tables of a page, seen straight from above at `SCALE`."""
    import numpy as np

    right = max(one.right for one in laid.form.cells)
    bottom = max(one.bottom for one in laid.form.cells)
    size = (FlatSheet.at(right + AROUND), FlatSheet.at(bottom + AROUND))
    ink, flat = ink_of(page, laid.to_page, (-AROUND, -AROUND), size, SCALE)
    return FlatSheet(np.clip(ink, 0, 1), flat, float(np.median(np.abs(ink))))


def ink_of(
    page: Image, to_page: Array, corner: tuple[float, float], size: tuple[int, int], scale: int
) -> tuple[Array, Image]:
    """Return the ink and the picture of `size` pixels from a `corner` of the form, at `scale` pixels a millimetre."""
    import numpy as np
    from PIL import Image

    left, top = (edge + 0.5 / scale for edge in corner)
    way = to_page @ np.array([[1 / scale, 0, left], [0, 1 / scale, top], [0, 0, 1]])
    unit = np.sqrt(abs(np.linalg.det(way[:2, :2] / way[2, 2])))
    if unit >= 1.5:  # finer than needed: average, or thin strokes fall between the pixels
        fewer = int(unit + 0.5)
        page = page.reduce(fewer)
        way = np.diag([1 / fewer, 1 / fewer, 1]) @ way
    way = way / way[2, 2]
    flat = page.transform(
        size, Image.Transform.PERSPECTIVE, tuple(way.ravel()[:8]), Image.Resampling.BILINEAR, fillcolor=255
    )
    paper = np.asarray(brightness(flat)).astype(np.float32)
    ink = 1 - np.asarray(flat).astype(np.float32) / np.maximum(paper, 1)
    return ink - _shade(ink), flat


def _shade(ink: Array) -> Array:
    """Return how dark bare paper still seems: a shadow, or the grain of a telephone's picture."""
    import numpy as np
    from PIL import Image

    rows, columns = (side // _PATCH for side in ink.shape)
    patches = ink[: rows * _PATCH, : columns * _PATCH].reshape(rows, _PATCH, columns, _PATCH)
    shade = np.median(patches[:, ::2, :, ::2].transpose(0, 2, 1, 3).reshape(rows, columns, -1), axis=2)
    small = Image.fromarray(shade.astype(np.float32))
    return np.asarray(small.resize(ink.shape[::-1], Image.Resampling.BILINEAR))
