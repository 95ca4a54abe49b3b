"""Whose the boxes of an empty ballot are, by the names that stand in its PDF as text.

An office's own ballot may have the names in another order than the list, in two blocks, or with a column of remarks.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import field, replace
from itertools import takewhile
from typing import TYPE_CHECKING

from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.names.namesakes import keys_of
from tally.names.normalise import find_person, has_chinese
from tally.scanning.form import A4, SAME, SIDES, FormCell
from tally.scanning.pages import PageAt
from tally.scanning.table_cells import LOOKS, find_cells

if TYPE_CHECKING:
    from PIL.Image import Image

Texts = Mapping[FormCell, str]
_SEATS = regex(r"应选\D{0,6}?(\d{1,3})[名人]")
_HEADING = regex("另选|其他|候选|姓名|符号|序号|赞成|同意|反对|弃权|备注|意见|说明")
_ANSWERS = (regex("(?<![不否])(赞[成同]|同意)"), regex("不赞[成同]|不同意|反对"), regex("弃权"))
_ANY_SIGN, _NO_SIGN = regex("符号|[画划]票|是否(赞成|同意)"), regex("备注|另选|其[他它]|建议")  # in a heading
_A_SPECIMEN = regex(r"\W*[请用画划打填]{0,2}\W*[圈勾钩叉〇OXx]?\W*|.?[不留][画划填空].{0,3}")
_ANOTHER_ANSWER = regex("[是否不反弃叉圈×○√]|支持|拥护")  # in a heading
_GAP = 4  # millimetres between two tables that are read as one


@frozen
class Named:
    """The `boxes` of the candidates whose names were found, by place in the list, and those of `strangers`, by what is
    printed beside them. Several boxes of one person stand for 赞成, 不赞成 and 弃权, in this order. `names` has for
    each first box the cell of its name; `headings` has those of all empty cells."""

    boxes: Mapping[int, tuple[FormCell, ...]]
    strangers: Mapping[str, tuple[FormCell, ...]]
    names: Mapping[FormCell, FormCell] = field(default_factory=dict)
    headings: Texts = field(default_factory=dict)


class NoBoxesError(Exception):
    """The names can be read, and no side of them has boxes that all are to mark alike."""


def texts_of(at: PageAt, picture: Image, cells: Sequence[FormCell]) -> Texts:
    """Return what stands in the cells of a PDF's page, without spaces; nothing of other files."""
    import pypdfium2

    if not _is_pdf(at) or not cells:
        return {}
    page = pypdfium2.PdfDocument(at.file)[at.number - 1]
    left, _, _, top = page.get_bbox()
    points = max(page.get_size()) / A4  # a millimetre
    x, y = find_cells(picture, *LOOKS[1]).min(axis=(0, 1)) * A4 / max(picture.size)
    words = page.get_textpage()

    def text(cell: FormCell) -> str:
        across = [left + (x + edge) * points for edge in (cell.left + 0.5, cell.right - 0.5)]
        up = [top - (y + edge) * points for edge in (cell.bottom - 0.5, cell.top + 0.5)]
        return "".join(words.get_text_bounded(across[0], up[0], across[1], up[1]).split())

    found = {} if page.get_rotation() else {cell: text(cell) for cell in cells}
    # The characters of a name that is spread over its cell stand at the edges, where no ink is looked for.
    return {replace(cell, printed=True): said for cell, said in found.items() if cell.printed or has_chinese(said)}


def words_on(at: PageAt) -> str:
    """Return all that a page of a PDF says, without spaces; nothing of other files."""
    import pypdfium2

    text = pypdfium2.PdfDocument(at.file)[at.number - 1].get_textpage().get_text_range() if _is_pdf(at) else ""
    return "".join(text.split())


def _is_pdf(at: PageAt) -> bool:
    return at.file.suffix.lower() == ".pdf"


def seats_printed(at: PageAt) -> list[int]:
    """Return how many are to be elected, wherever a page of a PDF says so."""
    return [int(number) for number in _SEATS.findall(words_on(at))]


def people_in(texts: Texts, contest: Contest) -> dict[FormCell, int]:
    """Return the cells that hold a candidate's name, each with that one's place in the list."""
    keys = keys_of(contest.candidates)
    return {cell: at for cell, text in texts.items() if (at := _person(text, keys)) is not None}


def named(cells: Sequence[FormCell], texts: Texts, contest: Contest) -> Named | None:
    """Return the boxes beside the names; None where there is no text, a name stands twice, or two sides have them
    and the order is the list's. Raises `NoBoxesError` where none has, or two and the order is another.
    """
    names = people_in(texts, contest)
    if not names:
        return Named({}, {}) if 2 * sum(map(has_chinese, texts.values())) > len(texts) else None
    ranks = {}
    for side in range(len(SIDES)):
        boxes = {cell: _boxes(_beside(cell, cells, names, side), side, texts) for cell in names}
        if len({*map(len, boxes.values())}) == 1 and all(boxes.values()):
            first, (box, *_) = next(iter(boxes.items()))
            own = not any(_is_another_s([*_beside(cell, cells, names, side)], side, texts) for cell in names)
            ranks[side] = (own, _follows(first, box, side), _is_headed(box, side, texts))
    if not ranks:
        raise NoBoxesError
    side, *others = (side for side, rank in ranks.items() if rank == max(ranks.values()))
    if len({*names.values()}) < len(names) or (others and [*names.values()] == sorted(names.values())):
        return None
    if others:
        raise NoBoxesError
    in_line = (cell for cell in texts if cell not in names and _in_line(cell, names, side))
    people = (*names, *(cell for cell in in_line if has_chinese(texts[cell]) and not _HEADING.search(texts[cell])))
    boxes = {cell: found for cell in people if (found := _boxes(_beside(cell, cells, people, side), side, texts))}
    return Named(
        {at: boxes[cell] for cell, at in names.items() if cell in boxes},
        {texts[cell]: found for cell, found in boxes.items() if cell not in names},
        {found[0]: cell for cell, found in boxes.items()},
        {cell: _heading(cell, side, texts) for cell in cells if not cell.printed},
    )


def _person(text: str, keys: Mapping[str, int]) -> int | None:
    """Return whose name a cell holds, be it before their post."""
    found = find_person(text, keys)
    before = [at for key, at in keys.items() if text.startswith(key) and len(text) > len(key) + 1]
    return before[0] if found is None and len(before) == 1 else found


def _beside(cell: FormCell, cells: Sequence[FormCell], names: Container[FormCell], side: int) -> Iterator[FormCell]:
    """Yield the cells that follow one another on one side of a name, up to the next name."""
    for _ in cells:
        if (further := next((one for one in cells if _follows(cell, one, side)), None)) is None or further in names:
            return
        yield (cell := further)


def _follows(cell: FormCell, one: FormCell, side: int) -> bool:
    gap, *edges = map(abs, SIDES[side](cell, one))
    return gap < _GAP and max(edges) < SAME


def _is_another_s(line: Sequence[FormCell], side: int, texts: Texts) -> bool:
    """Whether the one box beside a name is also the only one of a place for another person, which lies beyond it."""
    return len(line) == 2 and not line[1].printed and "另选" in _heading(line[1], side, texts)


def _boxes(beside: Iterator[FormCell], side: int, texts: Texts) -> tuple[FormCell, ...]:
    """Return those that are marked: one for each answer, else the first that is headed for any sign, else the one next
    to the name."""
    line = [*takewhile(lambda cell: "另选" not in _heading(cell, side, texts), beside)]
    headings = {cell: _heading(cell, side, texts) for cell in line if not cell.printed}
    answers = {cell: _answers(text) for cell, text in headings.items() if not _NO_SIGN.search(text)}
    approve, oppose, abstain = ((*(cell for cell, some in answers.items() if some == [at]),)[:1] for at in range(3))
    signs = [cell for cell, some in answers.items() if some[1:] or _ANY_SIGN.search(headings[cell])]
    if approve or oppose:
        found = approve and (*approve, *oppose, *(abstain if oppose else ()))
    else:
        found = (*(signs or [cell for cell in line[:1] if cell in answers]),)[:1]
    # 是 and 否: what stands in the second would be lost.
    behind = (cell for cell in answers if len(found) == 1 and not signs and _follows(found[0], cell, side))
    return () if any(_ANOTHER_ANSWER.search(headings[cell]) for cell in behind) else found


def _answers(heading: str) -> list[int]:
    """Return which answers a heading names.

    >>> [*map(_answers, ("不赞成符号", "不赞成画×赞成画○", "是否同意"))]
    [[1], [0, 1], []]
    """
    return [at for at, words in enumerate(_ANSWERS) if words.search(heading)]


def _heading(box: FormCell, side: int, texts: Texts) -> str:
    """Return the words at the beginning of a box's row; where names stand beside boxes, the nearest above it. Those
    over several columns are not its own, and a specimen sign gives way to the heading over it."""
    if side < 2:
        abreast = (one for one in texts if max(abs(one.top - box.top), abs(one.bottom - box.bottom)) < SAME)
        return next((texts[one] for one in abreast if one.left < box.left), "")
    over = (one for one in reversed([*texts]) if max(abs(one.left - box.left), abs(one.right - box.right)) < SAME)
    above = [texts[one] for one in over if one.top < box.top]
    return next((text for text in above if not _A_SPECIMEN.fullmatch(text)), "".join(above[:1]))


def _is_headed(box: FormCell, side: int, texts: Texts) -> bool:
    heading = _heading(box, side, texts)
    return bool(_answers(heading) or _ANY_SIGN.search(heading))


def _in_line(cell: FormCell, names: Mapping[FormCell, int], side: int) -> bool:
    """Whether a cell stands in a row or column of names."""
    edge = "top" if side < 2 else "left"
    return any(abs(getattr(cell, edge) - getattr(name, edge)) < SAME for name in names)
