"""The places for other people (另选他人栏): empty cells that lie as a candidate's name and boxes do."""

from __future__ import annotations

from collections.abc import Sequence

from tally.scanning.form import SAME, FormCell

_ALIKE = 0.12  # between the sizes of boxes that belong together


def other_places(
    empty: Sequence[FormCell], name: FormCell, signs: Sequence[Sequence[FormCell]]
) -> list[tuple[FormCell, ...]]:
    """Return for each place the cell for a name, then its boxes. `empty` are the cells that are no candidate's, in
    reading order, `signs` the candidates' boxes, and `name` stands beside the first of them."""
    model, last = signs[0], max(some[0].top for some in signs)
    found: list[tuple[FormCell, ...]] = []
    for cell in (cell for cell in empty if cell.top > last - SAME and is_alike(model[0], cell)):
        free = [one for one in empty if not any(one in place for place in found)]
        boxes = [next((one for one in free if _lies_as(one, cell, other, model[0])), None) for other in model]
        rest = [one for one in free if one not in boxes]
        # Below or left of its box, where the rows for other people are laid out otherwise.
        written = next((one for one in rest if _lies_as(one, cell, name, model[0])), None) or next(
            (one for one in rest if _is_below_or_left(one, cell, several=len(model) > 1)), None
        )
        if written and all(boxes):
            found.append((written, *filter(None, boxes)))
    return found


def has_room(empty: Sequence[FormCell], name: FormCell, signs: Sequence[Sequence[FormCell]]) -> bool:
    """Whether some of those cells stand in no candidate's row, or column where names stand abreast."""
    edge = "top" if abs(name.top - signs[0][0].top) < SAME else "left"
    return any(all(abs(getattr(one, edge) - getattr(some[0], edge)) >= SAME for some in signs) for one in empty)


def _lies_as(one: FormCell, box: FormCell, model: FormCell, its_box: FormCell) -> bool:
    """Whether a cell lies to a box as a model does to its own; rows may be of other heights."""
    if abs(model.top - its_box.top) < SAME:
        down = one.top - box.top
    elif model.top > its_box.top:
        down = (one.top - box.bottom) - (model.top - its_box.bottom)
    else:
        down = (one.bottom - box.top) - (model.bottom - its_box.top)
    return max(abs(down), abs((one.left - box.left) - (model.left - its_box.left))) < SAME


def _is_below_or_left(one: FormCell, box: FormCell, *, several: bool) -> bool:
    below = abs(one.left - box.left) < SAME and abs(one.top - box.bottom) < SAME and not several
    return below or (abs(one.top - box.top) < SAME and abs(one.right - box.left) < SAME)


def is_alike(one: FormCell, other: FormCell) -> bool:
    """Whether two cells are of one size."""
    wide, high = (
        (other.right - other.left) / (one.right - one.left),
        (other.bottom - other.top) / (one.bottom - one.top),
    )
    return abs(wide - 1) < _ALIKE and abs(high - 1) < 2 * _ALIKE
