"""The ballot as a form: where on the printed sheet each cell of its tables is, and which of them people write into."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from tally.ballots.heading_words import SIGN
from tally.domain.frozen import frozen
from tally.scanning.table_cells import LOOKS, brightness, find_cells

if TYPE_CHECKING:
    import numpy as np
    from PIL.Image import Image

    Array = np.ndarray[Any, Any]

SAME = 1.5  # millimetres between edges that are one line
A4 = 297  # millimetres of the longer side
_WORDS = 0.004  # of a cell: as much ink makes words


@frozen
class FormCell:
    """A cell of the printed tables, in millimetres from the top left of the first one.

    `box` is the column of the entry workbook that what is written here goes into, a candidate's by number from one;
    in three boxes of one column stand approving, opposing and abstaining. `printed`: words stand in it;
    they are the `name_of` the candidate of that box.
    """

    left: float
    top: float
    right: float
    bottom: float
    box: str = ""
    printed: bool = False
    name_of: str = ""
    answer: int = 0  # where several boxes of one column stand in another order
    foreign: bool = False  # whether it is of another contest that is printed on the same page


# Where a box may stand, seen from its name: how far their edges are apart if it does.
SIDES: Sequence[Callable[[FormCell, FormCell], tuple[float, ...]]] = (
    lambda name, box: (box.bottom - name.top, box.left - name.left, box.right - name.right),  # above
    lambda name, box: (box.top - name.bottom, box.left - name.left, box.right - name.right),  # below
    lambda name, box: (box.left - name.right, box.top - name.top, box.bottom - name.bottom),  # right
    lambda name, box: (box.right - name.left, box.top - name.top, box.bottom - name.bottom),  # left
)
_RIGHT = 2


@frozen
class Words:
    """What is printed in the cells of a form, one picture each, and how far down from the tables its words go (mm),
    and which `strips` of that stretch have any."""

    cells: tuple[Array, ...]
    below: float
    strips: tuple[int, ...] = ()


@frozen
class Bare:
    """Where the empty ballot has nothing: in each of its cells, and from `first` to `last` mm below its tables; no
    character of a name is as tall as `tallest`."""

    cells: tuple[Array, ...]
    tallest: float
    first: float
    last: float


@frozen
class BallotForm:
    """The form of one contest's ballot; `code` is what its QR code says, empty where the form is not ours;
    `words` what is printed beside the boxes; `by_column` the signs that belong under 赞成, 不赞成 and 弃权;
    `prints` its names as `name_prints` has them; `beside` the contest on whose page it is printed."""

    contest: str
    cells: tuple[FormCell, ...]
    code: str = ""
    words: Words | None = None
    by_column: tuple[tuple[str, ...], ...] = ((), (), ())
    bare: Bare | None = None
    prints: Array | None = None
    beside: str = ""

    @property
    def boxes(self) -> dict[str, tuple[FormCell, ...]]:
        """The cells that people write into, by their column."""
        found: dict[str, tuple[FormCell, ...]] = {}
        for cell in sorted(self.cells, key=lambda cell: cell.answer):
            if cell.box:
                found[cell.box] = (*found.get(cell.box, ()), cell)
        return found

    @property
    def spare(self) -> dict[FormCell, str]:
        """The cells that fill up a row of places for other people and look like one more, each with the last place's
        column for the name."""
        last = {cell.top: cell for cell in self.cells if cell.box and not cell.box.isdecimal()}
        return {
            cell: place.box.removesuffix(SIGN)
            for cell in self.cells
            for place in last.values()
            if not (cell.box or cell.foreign)
            and touches(place, cell, _RIGHT)
            and cell.right - place.right < place.right - place.left + SAME
        }

    @property
    def names(self) -> dict[FormCell, str]:
        """The cells that hold the candidates' names, each with its box."""
        return {cell: cell.name_of for cell in self.cells if cell.name_of}


def with_names(form: BallotForm) -> BallotForm:
    """Return a form that knows where its names stand: on that side of the boxes where every box has words."""
    printed = [cell for cell in form.cells if cell.printed]
    boxes = [cells[0] for box, cells in form.boxes.items() if box.isdecimal()]
    for side in range(len(SIDES)) if not form.names else ():
        found = {name: box.box for box in boxes for name in printed if touches(name, box, side)}
        if len(found) == len(boxes):
            return replace(form, cells=tuple(replace(cell, name_of=found.get(cell, "")) for cell in form.cells))
    return form


def touches(name: FormCell, box: FormCell, side: int) -> bool:
    """Whether a box stands on one of the `SIDES` of a name, edge to edge."""
    return max(map(abs, SIDES[side](name, box))) < SAME


def cells_on(page: Image) -> list[FormCell]:
    """Return the cells of the tables in millimetres, in reading order, straightened where the page lay askew."""
    import numpy as np

    found = find_cells(page, *LOOKS[1])
    if not len(found):
        return []
    along = found[:, 1] - found[:, 0]
    turn = float(np.median(np.arctan2(along[:, 1], along[:, 0])))
    straight = np.array([[np.cos(turn), np.sin(turn)], [-np.sin(turn), np.cos(turn)]])
    ink = np.asarray(page) < 0.75 * np.asarray(brightness(page)).astype(np.float32)
    cells = []
    for corners in found:
        low, high = np.rint(corners.min(axis=0)).astype(int), np.rint(corners.max(axis=0)).astype(int)
        inset = np.maximum((high - low) // 10, 3)
        inside = ink[low[1] + inset[1] : high[1] - inset[1], low[0] + inset[0] : high[0] - inset[0]]
        square = corners @ straight.T * A4 / max(page.size)
        left, right = square[[0, 3], 0].mean(), square[[1, 2], 0].mean()
        top, bottom = square[:2, 1].mean(), square[2:, 1].mean()
        edges = (float(left), float(top), float(right), float(bottom))
        cells.append(FormCell(*edges, printed=bool(inside.size and inside.mean() > _WORDS)))
    origin = (min(cell.left for cell in cells), min(cell.top for cell in cells))
    moved = [
        FormCell(
            one.left - origin[0], one.top - origin[1], one.right - origin[0], one.bottom - origin[1], "", one.printed
        )
        for one in cells
    ]
    return _in_reading_order(moved)


def _in_reading_order(cells: Sequence[FormCell]) -> list[FormCell]:
    rows: list[list[FormCell]] = []
    for cell in sorted(cells, key=lambda one: one.top):
        if rows and abs(rows[-1][0].top - cell.top) < SAME:
            rows[-1].append(cell)
        else:
            rows.append([cell])
    return [cell for row in rows for cell in sorted(row, key=lambda one: one.left)]
