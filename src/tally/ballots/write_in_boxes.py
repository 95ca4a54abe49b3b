"""The headings that people give to the boxes for names written in (另选他人栏), as the ones that every layout reads.

另选他人 | 符号, 另选1 | 符号1, or 另选他人 over 姓名 and 符号: a bare 符号 is known by the name it follows.
Where that leaves a doubt whose sign a column holds, nothing is changed, and the heading is refused as nobody's.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.heading_words import HEADER_WITHIN, SIGN, WRITE_IN
from tally.ballots.headings import is_write_in
from tally.domain.regex import regex
from tally.sheets.grid import Codes, Grid, Texts
from tally.sheets.table import Area

_PLAIN = str.maketrans("一二三四五六七八九", "123456789", " \n\r\t()-_:的栏")
_BOX = regex(r"(?=.*\D)(另选(?:他?人员?)?)?(\d?)(?:姓名|名字|(画票|(?:画[票写]|所画)?(?:符号|意见|标记)))?(\d?)")
_MOST = 500  # headings of a sheet, which may stand again on each page

Box = tuple[str, bool]
"""A box's number, "" where it has none, and whether the heading is that of its sign."""


def with_boxes(grid: Grid) -> Grid:
    """Return the sheet with such headings as 另选他人1 and 另选他人1符号; ballots may stand in rows or in columns."""
    if not (grid.rows_with(_is_unusual, HEADER_WITHIN, digits=False) or SIGN in grid.texts):  # of a table further down
        return grid
    opens = grid.told(lambda text: "另" in text and _box(text))
    codes, texts = grid.codes.copy(), [*grid.texts]
    for lines, new in ((grid.codes, codes), (grid.codes.T, codes.T)) if opens.any() else ():
        for first, head in np.argwhere(opens[lines])[:_MOST].tolist():
            for cell, heading in _renamed(grid, lines, first, head):
                texts += [heading] * (heading not in texts)
                new[cell] = texts.index(heading)
        if changed := {(row, column) for column, row in np.argwhere(codes != grid.codes).tolist()}:
            merged = tuple(area for area in grid.merged if (area.first_row, area.first_column) not in changed)
            # What has moved up from a second row of headings reaches down over it still.
            merged += tuple(
                Area(row - 1, at, row, at) for row, at in sorted(changed) if new is codes and not codes[at, row]
            )
            return replace(grid, codes=codes, texts=Texts(texts), merged=merged)
    return grid


def _is_unusual(text: str) -> bool:
    """Whether a heading may need this. The entry workbook's own do not, and most sheets have no others."""
    hinted = any(word in text for word in ("另", "符", "意见", "标记", "画票"))
    return hinted and not (is_write_in(text) and text.isalnum())


def _box(text: str) -> Box | None:
    """Return what a heading would be among those of boxes.

    >>> [*map(_box, ("另选人（一）", "符号2", "姓名", "另选他人（纪委）"))]
    [('1', False), ('2', True), ('', False), None]
    """
    match = _BOX.fullmatch(unicodedata.normalize("NFKC", text[:40]).translate(_PLAIN))
    return (match[2] + match[4], bool(match[3])) if match else None


def _renamed(grid: Grid, lines: Codes, first: int, head: int) -> Iterator[tuple[tuple[int, int], str]]:
    """Yield the new texts of the headings that begin in the `first` of the `lines`, behind those of the ballots."""
    upper, lower = ([grid.texts[code] for code in lines[first : first + 18, at : at + 1].flat]
                    for at in (head, head + 1))  # fmt: skip
    before = [grid.texts[code] for code in lines[first - 1, head : head + 2]]
    if first < 2 or not lower or any(map(_box, before)):
        return
    spanned = takewhile(lambda pair: not pair[0].strip() or _box(pair[0]), zip(upper, lower, strict=True))
    parted = _run(below for _, below in spanned)
    boxes = _numbered(parted or _run(takewhile(lambda text: "另" in text or "名" not in text, upper)))
    if not boxes and not parted and lines is grid.codes and _is_a_heading(grid, head, first):
        yield from _without_signs(upper, first, head)
    filled = dict(zip(boxes, ~grid.blank()[lines[first : first + len(boxes), head + 1 :]], strict=True))
    signs = [(cells, filled[number, False]) for (number, sign), cells in filled.items() if sign]
    if signs and all(2 * (cells & names).sum() >= cells.sum() for cells, names in signs):
        for at, (number, sign) in enumerate(boxes, first):
            yield (at, head), f"{WRITE_IN}{number}{SIGN * sign}"
            if parted:
                yield (at, head + 1), ""


def _is_a_heading(grid: Grid, row: int, column: int) -> bool:
    """Whether a cell stands beside 票号 or tops its column: further down the same word is a remark, or a label."""
    return NUMBER_HEADING in grid.row_texts(row) or not grid.codes[column, :row].any()


def _without_signs(headings: Sequence[str], first: int, head: int) -> Iterator[tuple[tuple[int, int], str]]:
    """Yield the new texts of boxes that have no sign beside them: what a bare name means is asked later (T682)."""
    run = [*takewhile(_box, headings)]
    if all("另" in text and not sign for text, (_, sign) in zip(run, _run(run), strict=True)) and not all(
        map(is_write_in, run)
    ):
        yield from (((at, head), f"{WRITE_IN}{at - first + 1}") for at in range(first, first + len(run)))


def _run(texts: Iterable[str]) -> list[Box]:
    return [box for box in takewhile(bool, map(_box, texts)) if box]


def _numbered(boxes: Sequence[Box]) -> Sequence[Box]:
    """Return boxes that each have one name and one sign, by their numbers or because they follow in turn; else none.

    >>> _numbered([("2", False), ("", True)]), _numbered([("", False), ("", False), ("", True), ("", True)])
    ([('2', False), ('2', True)], ())
    """
    if [sign for _, sign in boxes] == [False, True] * (len(boxes) // 2):
        boxes = [(own or boxes[at - sign][0] or str(at // 2 + 1), sign) for at, (own, sign) in enumerate(boxes)]
    whole = {(number, sign) for number, _ in boxes for sign in (False, True) if number}
    return boxes if sorted(boxes) == sorted(whole) else ()
