"""The places for other people (另选他人栏): empty cells that lie as a candidate's name and boxes do."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import product

from tally.domain.regex import regex
from tally.scanning.form import SAME, SIDES, FormCell, touches

_ALIKE = 0.12  # between the sizes of boxes that belong together
_FOR_A_NAME = regex("(?!.*(符号|赞成|同意|[画划]票)).*(姓名|另选|其他人)")  # a heading


def other_places(
    empty: Sequence[FormCell], name: FormCell, signs: Sequence[Sequence[FormCell]], headings: Mapping[FormCell, str]
) -> list[tuple[FormCell, ...]]:
    """Return for each place the cell for a name, then its boxes. `empty` are the cells that are no candidate's, in
    reading order, `signs` the candidates' boxes, and `name` stands beside the first of them. Places come after the
    candidates, or wherever `headings` say so."""
    model, last = signs[0], max(some[0].top for some in signs)
    for_names = {cell for cell in empty if _FOR_A_NAME.match(headings.get(cell, ""))}
    for_signs = {cell for cell in empty if "符号" in headings.get(cell, "") and "姓名" not in headings[cell]}

    def for_a_name_alone(cell: FormCell) -> bool:  # 另选他人 may head the box as well
        return cell in for_names and "姓名" in headings[cell]

    def as_candidates(one: FormCell, box: FormCell) -> bool:
        return _lies_as(one, box, name, model[0]) and (box.top > last - SAME or one in for_names)

    def as_headed(one: FormCell, box: FormCell) -> bool:
        return one in for_names and box in for_signs and any(touches(one, box, side) for side in range(len(SIDES)))

    def otherwise(one: FormCell, box: FormCell) -> bool:
        return box.top > last - SAME and _is_below_or_left(one, box, several=len(model) > 1)

    found: list[tuple[FormCell, ...]] = []
    for belongs, cell in product((as_candidates, as_headed, otherwise), empty):  # the surest first
        free = [one for one in empty if not any(one in place for place in found)]
        if cell in free and (cell in for_signs or (is_alike(model[0], cell) and not for_a_name_alone(cell))):
            boxes = [next((one for one in free if _lies_as(one, cell, other, model[0])), None) for other in model]
            rest = (one for one in free if one not in boxes and one not in for_signs)
            if (written := next((one for one in rest if belongs(one, cell)), None)) and all(boxes):
                found.append((written, *filter(None, boxes)))
    return sorted(found, key=lambda place: empty.index(place[0]))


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
