"""The cells of printed tables on a page: white regions closed in by dark lines, whatever way up the page lies."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from tally.scanning.regions import regions

if TYPE_CHECKING:
    import numpy as np
    from PIL.Image import Image

    Array = np.ndarray[Any, Any]

_LINE = 80  # per cent of the paper's brightness beside it, below which a pixel may belong to a line
_NO_FOLD = 66  # the same where folds, which are paler than print, cut the cells in two
# pixels of a page's longer side, how much its lines are thickened, and how dark they are
LOOKS = ((1300, 1, _LINE), (1754, 1, _LINE), (1754, 3, _LINE), (1754, 1, _NO_FOLD))
_LEAST, _MOST = 0.0004, 0.08  # of the page, the area of a cell
_FILLED, _OVERFULL = 0.5, 1.25  # of the area between its corners, how much of a cell is white


def find_cells(page: Image, longest: int = LOOKS[0][0], thicker: int = LOOKS[0][1], line: int = _LINE) -> Array:
    """Return the corners of everything on a grey page that looks like a cell of a table, of a shape (cells, 4, 2)."""
    import numpy as np
    from PIL import Image

    scale = min(1.0, longest / max(page.size))
    if scale < 1:
        size = (round(page.width * scale), round(page.height * scale))
        page = page.resize(size, Image.Resampling.BILINEAR, reducing_gap=2)
    thick = np.asarray(page)
    for _ in range(thicker):  # closes what noise left open in a line
        thick = _thicker(_thicker(thick).T).T
    white = regions(
        thick.astype(np.uint16) * np.uint16(100) > np.asarray(brightness(page)).astype(np.uint16) * np.uint16(line)
    )
    if not white.count:
        return np.empty((0, 4, 2))
    area, corners = white.areas(), white.corners()
    x, y = corners[..., 0], corners[..., 1]
    between = np.abs(np.sum(x * np.roll(y, -1, 1) - np.roll(x, -1, 1) * y, axis=1)) / 2
    whole = page.width * page.height
    fits = (area > _LEAST * whole) & (area < _MOST * whole) & (area > _FILLED * between) & (area < _OVERFULL * between)
    found: Array = (corners[fits] + 0.5) / scale
    return found


def _thicker(page: Array) -> Array:
    """Return a picture in which each pixel is as dark as the darkest of itself and its neighbours in the row."""
    import numpy as np

    dark = page.copy()
    np.minimum(dark[:, 1:], page[:, :-1], out=dark[:, 1:])
    np.minimum(dark[:, :-1], page[:, 1:], out=dark[:, :-1])
    return dark


def brightness(page: Image) -> Image:
    """Return how bright the paper is around each pixel, ink left out."""
    from PIL import Image, ImageFilter

    paper = page.reduce(8).filter(ImageFilter.MaxFilter(5)).filter(ImageFilter.BoxBlur(3))
    return paper.resize(page.size, Image.Resampling.BILINEAR)
