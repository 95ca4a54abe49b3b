"""Lists of staff or electors that tell where people live and how they are reached (通讯录).

What else a workbook holds is shown on a screen that may be the hall's. These cells bear on no count.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tally.ballots.heading_words import HEADER_WITHIN, folded
from tally.ballots.weighty_words import weight
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

_PRIVATE = regex(
    "(家庭|现|居|联系|通讯|户籍)?[住地]址|(联系|办公|家庭)?(电话|手机)(号码?)?|联系方式|(身份证|银行卡)(号码?)?"
)  # headings
_A_NAME = regex(r"(?!.*(注|说明|提[示醒]|补充|更正|另外|其他|情况))([^\W\d]{2,4}|[^\W\d]{1,8}·[^\W\d]{1,8})")
_OF_A_PERSON = regex(
    r"(?<!\d)(?<!0\.)\d{11,}[Xx]?|(\d{1,3}\.){3}\d{1,3}|(?<!\d)(1\d\d[ -]\d{4}[ -]\d{4}|0\d{2,3}-\d{7,8})"
)  # telephone, identity card, IP address
_OF_THE_COUNT = regex("[的选有张投领]票|票箱|赞成|弃权|反对|[候退]选|录")
_MOST = 2000  # rows


def masked(text: str) -> str:
    """Return a text in one line, without the numbers of anybody's phone or identity card."""
    return _OF_A_PERSON.sub("***", " ".join(text.split()))


def without_addresses(grid: Grid, *, nameless: bool = False) -> Grid:
    """Return a sheet without such cells in people's rows, but for words that may bear on the count. A `nameless` one
    loses the rows that have nothing else but a name, and keeps the others whole."""
    if not (rows := [*_of_people(grid)]):
        return grid
    codes = grid.codes.copy()
    for row, name, private in rows:
        codes[[at for at in private if _is_address(grid.text(row, at))], row] = 0
        words = sum(not grid.texts[code].isdecimal() for code in codes[:, row] if code)
        if nameless and words == 1 and not weight(grid.text(row, name)):
            codes[name, row] = 0
        elif nameless:  # what is left of a thinned row would pass for a note, be it an illness
            codes[:, row] = grid.codes[:, row]
    return replace(grid, codes=codes)


def _is_address(text: str) -> bool:
    """Whether a cell holds what its heading promises: people write notes wherever there is room."""
    return not _OF_THE_COUNT.search(text) and not weight(text)


def _of_people(grid: Grid) -> Iterator[tuple[int, int, list[int]]]:
    """Yield each person's row with the column of the name, and the columns that are nobody's business."""
    for head in grid.rows_with(lambda text: folded(text) == "姓名", HEADER_WITHIN, digits=False)[:1]:
        headings = [*map(folded, grid.row_texts(head))]
        name, private = headings.index("姓名"), [at for at, text in enumerate(headings) if _PRIVATE.fullmatch(text)]
        rows = range(head + 1, min(grid.rows, _MOST)) if private else ()
        yield from ((row, name, private) for row in rows if _A_NAME.fullmatch(name_key(grid.text(row, name))))
