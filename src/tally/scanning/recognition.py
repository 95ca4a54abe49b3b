"""What a page is: the blank back of a ballot, a ballot of one contest, or something that people must look at."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from tally.domain.check_code import BALLOT_MARK, REHEARSAL_MARK
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.scanning.form import BallotForm, FormCell
from tally.scanning.marks import Mark, marks_of
from tally.scanning.name_prints import OTHER_NAME, Likeness, likeness, name_prints
from tally.scanning.pages import Page, UnreadableError
from tally.scanning.registration import Registration, best_of, turned_round
from tally.scanning.sheet import FlatSheet, flatten
from tally.scanning.table_cells import LOOKS, brightness, find_cells
from tally.scanning.words import names_agree

if TYPE_CHECKING:
    from PIL.Image import Image

    from tally.scanning.registration import Array

_INK = 0.0004  # of a page: less than this is a blank back
_TWO_SHEETS = 100_000  # square millimetres: two of A4, without their margins
_LOWER = 0.85  # of the height of a box as it was printed


@frozen
class Recognised:
    """A ballot: how its form lies on the page, its tables laid flat, and what was written into each box."""

    laid: Registration
    sheet: FlatSheet
    marks: Sequence[tuple[FormCell, Mark]]
    names: Likeness
    coded: bool | None


def recognise(page: Page, forms: Sequence[BallotForm], *, accept_bw: bool) -> Recognised | None:
    """Return the ballot that a page is, None for a blank back.

    Raises `UnreadableError` for what is set aside: T824 black and white, T825 no ballot of this election, T826 printed
    from other names or seats, T827 covered, torn or not alone, T828 of either of two kinds.
    """
    refused: list[UnreadableError] = []
    for laid in _ways(page.picture, forms):
        try:
            return _ballot(page, laid, forms, accept_bw=accept_bw)
        except UnreadableError as unfit:
            refused.append(unfit)
    if refused:
        raise refused[0]
    return None if _blank(page.picture) else _ballot(page, (), forms, accept_bw=accept_bw)


def _ballot(page: Page, laid: Sequence[Registration], forms: Sequence[BallotForm], *, accept_bw: bool) -> Recognised:
    if page.two_tone and not (accept_bw and laid):
        remedy = say("请用灰度或彩色扫描这一页，再用 --add 加入")
        raise UnreadableError("T824", say("黑白扫描，颜色浅的笔迹已经丢失"), remedy)
    sheets = [(one, flatten(page.picture, one)) for one in laid]
    told = {id(one): names_agree(page.picture, one) for one in laid}
    codes = {code for _, sheet in sheets for code in codes_in(sheet.picture)}
    uncoded = any(names for names, _ in told.values()) and not any(one.form.code for one in laid)
    if not (codes or uncoded) or any(_has_room(page, one) for one in laid):  # the code may stand below the tables
        codes = {*codes, *_of_one_sheet(codes_in(page.picture))}
    coded = {form.code for form in forms if {form.code, form.code.replace(REHEARSAL_MARK, BALLOT_MARK)} & codes}
    # Two names that changed places leave the tables as they were, and are not always seen; the code always tells.
    if codes and not coded and all(one.form.code for one in laid):
        raise _of_a_rehearsal() if any(code.startswith(REHEARSAL_MARK) for code in codes) else another_print()
    fitting = [(one, sheet) for one, sheet in sheets if (one.form.code in coded if coded else told[id(one)][0])]
    alike = {id(one): likeness(name_prints(sheet, one.form), one.form.prints) for one, sheet in fitting}
    if any(names.moved for names in alike.values()):
        raise another_print()
    least = -1.0 if coded else max([OTHER_NAME, *(names.usual - OTHER_NAME for names in alike.values())])
    fitting = [(one, sheet) for one, sheet in fitting if alike[id(one)].usual > least]
    if len(fitting) > 1:
        found = say("看不出是哪一种选票：{kinds}的表格一样", kinds=tuple(one.form.contest for one, _ in fitting))
        raise UnreadableError("T828", found, say("让二维码清楚，重新扫描，用 --add 加入；不能的，照原票补录一行"))
    if not fitting and not coded:
        raise another_print() if laid or codes else _no_ballot()
    for one, sheet in fitting:
        marks = marks_of(sheet, one.form)
        if told[id(one)] == (True, True) and sum(not mark.framed for _, mark in marks) < 2:
            return Recognised(one, sheet, marks, alike[id(one)], coded=bool(coded) if one.form.code else None)
    found = say("是本次的选票，但表格被遮住、撕破或印得不完整")
    raise UnreadableError("T827", found, say("摊平后重新扫描，用 --add 加入；不能扫描的，照原票补录一行"))


def _has_room(page: Page, laid: Registration) -> bool:
    """Whether a second sheet could lie beside this one."""
    return page.picture.width * page.picture.height > _TWO_SHEETS * laid.millimetre**2


def _of_one_sheet(codes: Sequence[str]) -> Sequence[str]:
    if len(codes) > 1:
        raise UnreadableError("T827", say("这一页上有不止一张选票"), say("一页一张重新扫描，用 --add 加入"))
    return codes


def another_print() -> UnreadableError:
    """Return that a sheet was printed from other names or seats (T826)."""
    found = say("这张选票印的职务、候选人、名额或另选他人栏与现在的选举文件不同")
    return UnreadableError("T826", found, say("确是本次选票的，用 --blank 给出当时印的空白选票；不是的，另行保管"))


def _of_a_rehearsal() -> UnreadableError:
    remedy = say("不是本次选票的，另行保管；正式投票用的就是它的，用 --blank 给出一张空白的")
    return UnreadableError("T826", say("这是演练用的选票"), remedy)


def _no_ballot() -> UnreadableError:
    found = say("不是这次选举的选票，或表格不完整")
    return UnreadableError("T825", found, say("是选票的，重新扫描后用 --add 加入；不是的，另行保管"))


def _ways(picture: Image, forms: Sequence[BallotForm]) -> Iterator[tuple[Registration, ...]]:
    """Yield how the forms may lie on a page, look by look.

    A look may take a fold for a line of the table, and miss what lies beyond it: where boxes are lower than they were
    printed, the other looks come first.
    """
    printed = {form.contest: form for form in forms}
    last = []
    for laid in filter(None, (way for look in LOOKS for way in _either_way_up(find_cells(picture, *look), printed))):
        cells = zip(laid[0].form.cells, printed[laid[0].form.contest].cells, strict=True)
        if any(seen.box and seen.bottom - seen.top < _LOWER * (cell.bottom - cell.top) for seen, cell in cells):
            last.append(laid)
        else:
            yield laid
    yield from last


def _either_way_up(cells: Array, forms: Mapping[str, BallotForm]) -> Iterator[tuple[Registration, ...]]:
    yield (laid := best_of(cells, forms.values()))
    yield tuple(filter(None, (turned_round(cells, one, forms[one.form.contest]) for one in laid)))


def codes_in(picture: Image) -> list[str]:
    """Return what the QR codes of our ballots say in a picture."""
    import zxingcpp

    found = zxingcpp.read_barcodes(picture, formats=zxingcpp.BarcodeFormats(zxingcpp.BarcodeFormat.QRCode))
    return [one.text for one in found if one.text.startswith((BALLOT_MARK, REHEARSAL_MARK))]


def _blank(picture: Image) -> bool:
    """Whether a page bears nothing but dirt, folds, and the scanner's lid around it."""
    import numpy as np

    small = picture.resize(
        (max(1, picture.width * 600 // max(picture.size)), max(1, picture.height * 600 // max(picture.size)))
    )
    margins = (
        small.width // 12,
        small.height // 12,
        small.width - small.width // 12,
        small.height - small.height // 12,
    )
    inner = small.crop(margins)
    dark = np.asarray(inner) < 0.7 * np.asarray(brightness(inner)).astype(np.float32)
    return bool(dark.mean() < _INK and np.asarray(inner).mean() > 60)
