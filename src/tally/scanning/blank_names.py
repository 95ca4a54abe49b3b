"""Whose the boxes of an empty ballot are, by the names that stand in its PDF as text.

An office's own ballot may have the names in another order than the list, in two blocks, or with a column of remarks.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.names.namesakes import keys_of
from tally.names.normalise import find_person, has_chinese
from tally.scanning.form import A4, SAME, SIDES, FormCell, touches
from tally.scanning.table_cells import LOOKS, find_cells

if TYPE_CHECKING:
    from PIL.Image import Image

Texts = Mapping[FormCell, str]
_SEATS = regex(r"应选\D{0,6}?(\d{1,3})[名人]")
_HEADING = regex("另选|其他|候选|姓名|符号|序号|赞成|同意|反对|弃权|备注|意见|说明")
_AGAINST = frozenset({"不赞成", "不同意", "反对"})


@frozen
class Named:
    """The `boxes` of the candidates whose names were found, by place in the list, and those of `strangers`, by what is
    printed beside them. Three boxes of one person stand under 赞成, 不赞成 and 弃权."""

    boxes: Mapping[int, tuple[FormCell, ...]]
    strangers: Mapping[str, tuple[FormCell, ...]]


def texts_of(file: Path, picture: Image, cells: Sequence[FormCell]) -> Texts:
    """Return what stands in the printed cells of a PDF's first page, without spaces; nothing of other files."""
    import pypdfium2

    if file.suffix.lower() != ".pdf" or not cells:
        return {}
    page = pypdfium2.PdfDocument(file)[0]
    left, _, _, top = page.get_bbox()
    points = max(page.get_size()) / A4  # a millimetre
    x, y = find_cells(picture, *LOOKS[1]).min(axis=(0, 1)) * A4 / max(picture.size)
    words = page.get_textpage()

    def text(cell: FormCell) -> str:
        across = [left + (x + edge) * points for edge in (cell.left + 0.5, cell.right - 0.5)]
        up = [top - (y + edge) * points for edge in (cell.bottom - 0.5, cell.top + 0.5)]
        return "".join(words.get_text_bounded(across[0], up[0], across[1], up[1]).split())

    return {} if page.get_rotation() else {cell: text(cell) for cell in cells if cell.printed}


def seats_printed(file: Path) -> list[int]:
    """Return how many are to be elected, wherever the first page of a PDF says so."""
    import pypdfium2

    text = pypdfium2.PdfDocument(file)[0].get_textpage().get_text_range() if file.suffix.lower() == ".pdf" else ""
    return [int(number) for number in _SEATS.findall("".join(text.split()))]


def named(cells: Sequence[FormCell], texts: Texts, contest: Contest) -> Named | None:
    """Return the boxes beside the names; None where there is no text, a name stands twice, or no one side has them."""
    keys, empty = keys_of(contest.candidates), [cell for cell in cells if not cell.printed]
    names = {cell: at for cell, text in texts.items() if (at := _person(text, keys)) is not None}
    if not names:
        return Named({}, {}) if 2 * sum(map(has_chinese, texts.values())) > len(texts) else None
    sides = [side for side in range(len(SIDES)) if all(_beside(cell, empty, side) for cell in names)]
    first = next(iter(names))
    sides = [side for side in sides if "符号" in _heading(_beside(first, empty, side), side, texts)] or sides
    if len(sides) != 1 or len({*names.values()}) < len(names):
        return None
    side = sides[0]
    each = 3 if _is_threefold(_beside(first, empty, side), side, texts) else 1
    boxes = {at: _beside(cell, empty, side)[:each] for cell, at in names.items()}
    if any(len(found) < each for found in boxes.values()) or (each == 1 and {*texts.values()} & _AGAINST):
        return None
    others = (cell for cell in texts if cell not in names and _in_line(cell, names, side))
    people = (cell for cell in others if has_chinese(texts[cell]) and not _HEADING.search(texts[cell]))
    return Named(boxes, {texts[cell]: found[:each] for cell in people if (found := _beside(cell, empty, side))})


def _person(text: str, keys: Mapping[str, int]) -> int | None:
    """Return whose name a cell holds, be it before their post."""
    found = find_person(text, keys)
    before = [at for key, at in keys.items() if text.startswith(key) and len(text) > len(key) + 1]
    return before[0] if found is None and len(before) == 1 else found


def _beside(cell: FormCell, empty: Sequence[FormCell], side: int) -> tuple[FormCell, ...]:
    """Return the empty cells that follow one another on one side of a cell."""
    box = next((one for one in empty if touches(cell, one, side)), None)
    return () if box is None else (box, *_beside(box, [one for one in empty if one != box], side))


def _heading(boxes: Sequence[FormCell], side: int, texts: Texts) -> str:
    """Return the words at the beginning of the first box's row, or of its column where names stand beside boxes."""
    edge = "top" if side < 2 else "left"
    return next((text for one, text in texts.items() if abs(getattr(one, edge) - getattr(boxes[0], edge)) < SAME), "")


def _is_threefold(boxes: Sequence[FormCell], side: int, texts: Texts) -> bool:
    return len(boxes) >= 3 and any(word in _heading(boxes[1:], side, texts) for word in _AGAINST)


def _in_line(cell: FormCell, names: Mapping[FormCell, int], side: int) -> bool:
    """Whether a cell stands in a row or column of names."""
    edge = "top" if side < 2 else "left"
    return any(abs(getattr(cell, edge) - getattr(name, edge)) < SAME for name in names)
