"""One page into one ballot: what is plain is read, every other box is cut out for a person to look at."""

from __future__ import annotations

import io
from collections.abc import Collection, Iterable, Sequence
from dataclasses import field, replace
from enum import Enum
from typing import TYPE_CHECKING, Any

from tally.ballots.heading_words import SIGN
from tally.domain.frozen import frozen
from tally.domain.message import Message
from tally.scanning.form import BallotForm, FormCell
from tally.scanning.marks import Mark
from tally.scanning.pages import Page, PageAt, UnreadableError, load
from tally.scanning.recognition import Recognised, recognise
from tally.scanning.registration import Registration
from tally.scanning.sheet import AROUND, SCALE, FlatSheet, ink_of
from tally.scanning.signs import read_signs
from tally.scanning.strays import WHOLE, Stray, name_cells, strays_on

if TYPE_CHECKING:
    import numpy as np
    from PIL.Image import Image

    Array = np.ndarray[Any, Any]

UNCLEAR = "?"
SURE = 0.8  # how sure the net must be: chosen on one half of the hands, reported on the other (docs/scanning.md)
_PAGE = 1000  # pixels of the longer side of a page's picture
_SHEET = 3  # pixels a millimetre in the picture of a whole ballot
_SHOWN = 2  # millimetres around a box in its picture
TRACED = 16  # millimetres of a box in which the pen's path is kept


class PageKind(Enum):
    """What a page is: a ballot, the blank back of one, or something people must look at."""

    BALLOT = "ballot"
    BLANK = "blank"
    ASIDE = "aside"


@frozen
class PageRead:
    """What was read from a page.

    `signs` are by column of the entry workbook: a sign, nothing, or `?` for what a person must decide; of a name
    written in, `?` says that there is one. `pictures` are of the boxes to look at, or of the whole page (`""`) that was
    set aside. `trace` is the pen's path, by which the same sheet is known again; `wide` a millimetre in widths
    of a page; `odds` what each sign looked like most, and how sure that was. `strays` are ink outside the
    boxes, `of_strays` their pictures by column: only the whole stack tells whether they are a voter's, and
    what it means that one of the `names` is little like the list's, or has more ink in its `cells` than others.
    """

    page: PageAt
    kind: PageKind
    contest: str = ""
    signs: dict[str, str] = field(default_factory=dict)
    pictures: dict[str, bytes] = field(default_factory=dict)
    trace: Array | None = None
    wide: float = 0.0
    code: str = ""
    found: Message | None = None
    remedy: Message | None = None
    odds: dict[str, tuple[str, float]] = field(default_factory=dict)
    names: tuple[float, ...] = ()
    exchanged: tuple[tuple[int, int], ...] = ()  # candidates whose names seem to have changed places
    strays: tuple[Stray, ...] = ()
    of_strays: dict[str, bytes] = field(default_factory=dict)
    cells: dict[str, Array] = field(default_factory=dict)
    coded: bool | None = False  # whether its QR code was read; None where its form has none

    def doubting(self, columns: Collection[str]) -> PageRead:
        """Return the ballot with the columns of some of its strays left to a person."""
        shown = {column: picture for column, picture in self.of_strays.items() if column in columns}
        signs = self.signs | dict.fromkeys(shown, UNCLEAR)
        return replace(self, signs=signs, pictures=self.pictures | shown, of_strays={}, cells={})


def read_page(at: PageAt, forms: Sequence[BallotForm], accept_bw: bool = False, inked: Iterable[str] = ()) -> PageRead:
    """Read one page; whatever is wrong with it is said of this page alone, as `load` and `recognise` say it.

    The names of some boxes are known to be `inked`: they get pictures like strays.
    """
    try:
        page = load(at)
    except UnreadableError as unreadable:
        return PageRead(at, PageKind.ASIDE, code=unreadable.code, found=unreadable.found, remedy=unreadable.remedy)
    try:
        sheet = recognise(page, forms, accept_bw=accept_bw)
    except UnreadableError as unfit:
        return _aside(at, page, unfit.code, unfit.found, unfit.remedy)
    return PageRead(at, PageKind.BLANK) if sheet is None else _ballot(at, page, sheet, inked, accept_bw=accept_bw)


def _ballot(at: PageAt, page: Page, ballot: Recognised, inked: Iterable[str], *, accept_bw: bool) -> PageRead:
    laid, marks = ballot.laid, ballot.marks
    drawn = [mark for cell, mark in marks if not mark.empty and not _named(cell)]
    named = dict(zip(map(id, drawn), read_signs([mark.strokes for mark in drawn]), strict=True))
    alone = {id(mark) for mark in drawn if mark.inside_alone}
    read = {
        mark: sign if sure >= SURE and (sign != "√" or mark in alone) else UNCLEAR  # half of a × looks like a √
        for mark, (sign, sure) in named.items()
    }
    signs: dict[str, str] = {}
    groups: dict[str, list[tuple[FormCell, Mark]]] = {}
    for cell, mark in sorted(marks, key=lambda one: one[0].answer):
        groups.setdefault(cell.box, []).append((cell, mark))
    for column, boxes in groups.items():
        if _named(boxes[0][0]):
            signs[column] = "" if boxes[0][1].empty and not boxes[0][1].doubt else UNCLEAR
            continue
        found = [UNCLEAR if mark.doubt else read.get(id(mark), "") for _, mark in boxes]
        signs[column] = found[0] if len(found) == 1 else _by_column(found, laid.form)
        if accept_bw and page.two_tone and not signs[column]:
            signs[column] = UNCLEAR
    for column in [column for column in signs if column.endswith(SIGN) and signs[column]]:
        signs[column.removesuffix(SIGN)] = UNCLEAR  # a sign stands for somebody, even where no name is seen
    shown = {column: _cut(ballot.sheet, laid.form, column) for column, sign in signs.items() if sign == UNCLEAR}
    wide = laid.millimetre / min(page.picture.size) if _of_a_scanner(page.picture) else 0.0
    odds = {cell.box: named[id(mark)] for cell, mark in marks if id(mark) in named and not mark.doubt}
    strays = strays_on(page.picture, laid, ballot.sheet)
    of_strays = {
        column: _upright(page.picture, laid) if column == WHOLE else _cut(ballot.sheet, laid.form, column)
        for column in dict.fromkeys((*(stray.box for stray in strays), *inked))
    }
    return PageRead(at, PageKind.BALLOT, laid.form.contest, signs, shown, _trace(marks), wide, odds=odds,
                    names=ballot.names.nearest, exchanged=ballot.names.exchanged,
                    strays=strays, of_strays=of_strays, cells=name_cells(ballot.sheet, laid.form),
                    coded=ballot.coded)  # fmt: skip


def _named(cell: FormCell) -> bool:
    """Whether a name is written into a box, not a sign."""
    return not cell.box.isdecimal() and not cell.box.endswith(SIGN)


def _by_column(found: Sequence[str], form: BallotForm) -> str:
    """Return the sign of several boxes: one alone is marked, with the sign that belongs there."""
    marked = [at for at, sign in enumerate(found) if sign]
    if not marked:
        return ""
    return found[marked[0]] if len(marked) == 1 and found[marked[0]] in form.by_column[marked[0]] else UNCLEAR


def _cut(sheet: FlatSheet, form: BallotForm, column: str) -> bytes:
    """Return a picture of the boxes of a column with its name, which belongs to the sign."""
    boxes = form.boxes
    cells = [*boxes[column], *boxes.get(f"{column}{SIGN}", ()), *boxes.get(column.removesuffix(SIGN), ())]
    cells += (cell for cell, place in form.spare.items() if place == column.removesuffix(SIGN))
    cells += (cell for cell, box in form.names.items() if box == column)  # it may be crossed out
    left, right = min(one.left for one in cells), max(one.right for one in cells)
    top, bottom = min(one.top for one in cells), max(one.bottom for one in cells)
    if len(boxes[column]) > 1:  # what tells the answers apart, or the number, stands on the left
        left = min(one.left for one in form.cells)
    area = (sheet.at(left - _SHOWN), sheet.at(top - _SHOWN), sheet.at(right + _SHOWN), sheet.at(bottom + _SHOWN))
    return _png(sheet.picture.crop(area))


def _upright(picture: Image, laid: Registration) -> bytes:
    """Return a picture of a sheet from its tables down, the right way up."""
    right, end = max(one.right for one in laid.form.cells), max(one.bottom for one in laid.form.cells)
    high = end + (laid.form.bare.last if laid.form.bare else 0)
    size = (round((right + 2 * AROUND) * _SHEET), round((high + 2 * AROUND) * _SHEET))
    return _png(ink_of(picture, laid.to_page, (-AROUND, -AROUND), size, _SHEET)[1].quantize(16))


def _png(picture: Image) -> bytes:
    written = io.BytesIO()
    picture.save(written, "PNG")
    return written.getvalue()


def _aside(at: PageAt, page: Page, code: str, found: Message, remedy: Message) -> PageRead:
    return PageRead(at, PageKind.ASIDE, code=code, found=found, remedy=remedy, pictures={"": _whole(page.picture)})


def put_aside(read: PageRead, code: str, found: Message, remedy: Message) -> PageRead:
    """Return a page that was read as one that is set aside, with its picture."""
    return _aside(read.page, load(read.page), code, found, remedy)


def _whole(picture: Image) -> bytes:
    small = picture.resize([max(1, side * _PAGE // max(picture.size)) for side in picture.size], reducing_gap=2)
    written = io.BytesIO()
    small.save(written, "JPEG", quality=70)
    return written.getvalue()


def _of_a_scanner(picture: Image) -> bool:
    """Whether a picture has the shape of a whole sheet of A4: what a telephone takes has another."""
    return abs(max(picture.size) / min(picture.size) / 2**0.5 - 1) < 0.015


def _trace(marks: Iterable[tuple[FormCell, Mark]]) -> Array:
    """Return the pen's path in each box from its top left, a millimetre a pixel. Between two people the boxes are far
    wider than what is kept: the path goes on at the other edge."""
    import numpy as np

    found = []
    for _, mark in marks:
        whole = np.zeros((TRACED * SCALE, TRACED * SCALE), np.float32)
        x, y = (at - edge for at, edge in zip(mark.at, mark.inside, strict=False))
        path = np.argwhere(mark.strokes > 0) + np.array((y, x))
        whole[*(path[(path >= 0).all(axis=1)] % len(whole)).T] = 1
        found.append(whole.reshape(TRACED, SCALE, TRACED, SCALE).mean(axis=(1, 3)))
    return np.stack(found).astype(np.float16)
