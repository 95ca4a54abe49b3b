"""An empty ballot that people give (`--blank`), as a form: its empty cells are the boxes.

Each is the candidate's whose name stands in line with it, and its heading says what it is for. Where names cannot
be read, candidates stand from left to right, row after row, in ballot order. After them come other people's places.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from statistics import median
from typing import TYPE_CHECKING

from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, warning
from tally.domain.regex import regex
from tally.scanning.blank_names import Named, NoBoxesError, Texts, named, seats_printed, texts_of, words_on
from tally.scanning.blank_places import has_room, is_alike, other_places
from tally.scanning.blank_tables import names_both, of_others, page_for
from tally.scanning.form import SAME, SIDES, BallotForm, FormCell, cells_on, touches, with_names
from tally.scanning.name_prints import SAME_NAME, likeness
from tally.scanning.pages import PageAt, UnreadableError, load
from tally.scanning.recognition import codes_in
from tally.scanning.words import with_words

if TYPE_CHECKING:
    from PIL.Image import Image

_TURNS = (0, 180, 90, 270)
_OF_OTHERS = regex("另[选推提]|其[他它](人|同志)|他人|[_＿]{4}")


def blank_form(
    file: Path, contest: Contest, own: BallotForm, others: Sequence[Contest], *, exact: bool = False
) -> tuple[BallotForm, tuple[Problem, ...]]:
    """Return the form of an empty ballot of a contest, and what people should check of it (T831, a warning).

    `own` is the form as `tally` would print it now, `others` are further contests, which the file may have too.
    With `exact` no box may be left over in the last row: that is how the kinds are told apart.
    Raises `Problems` (T831) where the boxes are not found, or are those of other people or in another order.
    """
    at = page_for(file, contest)
    try:
        page = load(at)
    except UnreadableError as unreadable:
        raise Problems([error(unreadable.code, file.name, unreadable.found, unreadable.remedy)]) from None
    code = next(iter(codes_in(page.picture)), "")  # of whatever names it was printed with
    form_on = partial(_form_on, at=at, contest=contest, others=others, own=own, code=code, exact=exact)
    has_text = any(texts_of(at, page.picture, cells_on(page.picture)).values())
    for turned in () if has_text else (page.picture.rotate(turn, expand=True) for turn in _TURNS):
        # Any sheet may lie the wrong way in a scanner. Only the names tell: the table may be the same either way.
        with suppress(Problems):
            form, said = form_on(turned)
            if median(likeness(form.prints, own.prints).nearest or (0,)) > SAME_NAME:
                return form, said
    return form_on(page.picture)


def _form_on(
    picture: Image, *, at: PageAt, contest: Contest, others: Sequence[Contest], own: BallotForm, code: str, exact: bool
) -> tuple[BallotForm, tuple[Problem, ...]]:
    file, (cells, texts) = at.file, _cells(picture, at, contest, others)
    empty = [cell for cell in cells if not (cell.printed or cell.foreign)]
    try:
        names = named([cell for cell in cells if not cell.foreign], texts, contest)
    except NoBoxesError:
        raise Problems([_unclear(file.name)]) from None
    in_order = _in_order(empty, len(contest.candidates), exact=exact)
    signs, said = (in_order, ()) if names is None else _by_names(names, contest, file.name)
    if signs is None:
        figures = {"office": contest.office, "count": len(contest.candidates), "empty": len(empty)}
        found = say("在空白选票上没有找到{office}{count}名候选人的格子（空格有{empty}个）", **figures)
        remedy = say("给出没有填写的选票，PDF 最好；每名候选人要有一个四边有线的空格")
        raise Problems([error("T831", file.name, found, remedy)])
    boxes = {str(nth): some for nth, some in enumerate(signs, start=1)}
    whose = {names.names[some[0]]: box for box, some in boxes.items()} if names else {}
    placed = with_names(BallotForm(contest.id, _placed(cells, boxes, whose)))
    name = next((cell for cell, box in placed.names.items() if box == "1"), None)
    if name is None or (names is None and _has_more_boxes(name, signs, empty)):
        raise Problems([_unclear(file.name)])
    rest = [cell for cell in placed.cells if not (cell.printed or cell.box or cell.foreign)]
    places = other_places(rest, name, signs, names.headings if names else {})
    for nth, (written, *marked) in enumerate(places[: contest.writein_boxes], start=1):
        boxes |= {f"{WRITE_IN}{nth}": (written,), f"{WRITE_IN}{nth}{SIGN}": (*marked,)}
    form = with_words(BallotForm(contest.id, _placed(cells, boxes, whose), code), picture)
    alike = likeness(form.prints, own.prints)
    if names is None and (alike.moved or min(alike.own, default=0) <= SAME_NAME):
        if _has_more_names(name, signs, cells) or len(signs) == len(signs[0]) > 1:  # a square is read either way
            raise Problems([_unclear(file.name)])
        said += (_unread_names(form, own, contest, file.name),)
    said += (*_other_seats(at, contest),)
    spare = names is None or has_room(rest, name, signs) or _OF_OTHERS.search(words_on(at)) is not None
    return form, (*said, *_other_places(len(places), contest, file.name, spare=spare))


def _cells(picture: Image, at: PageAt, contest: Contest, others: Sequence[Contest]) -> tuple[list[FormCell], Texts]:
    """Return a page's cells, those of other contests marked as `foreign`, and what stands in the rest."""
    cells = cells_on(picture)
    texts = texts_of(at, picture, cells)
    cells = [printed if (printed := replace(cell, printed=True)) in texts else cell for cell in cells]
    foreign = of_others(cells, texts, contest, others)
    own = {cell: text for cell, text in texts.items() if cell not in foreign}
    if names_both(own, contest, others):
        raise Problems([in_one_table(at.shown)])
    return [replace(cell, foreign=cell in foreign) for cell in cells], own


def in_one_table(shown: str) -> Problem:
    """Return that the boxes of two contests cannot be told apart (T831)."""
    remedy = say("两种选票印在一页上的，要各有一张表格，给出带文字的 PDF；不是这样印的，照票录入")
    return error("T831", shown, say("分不清哪些格是哪一种选票的"), remedy)


def _placed(
    cells: Sequence[FormCell], boxes: Mapping[str, Sequence[FormCell]], whose: Mapping[FormCell, str]
) -> tuple[FormCell, ...]:
    """Return the cells, each told of which column it is a box and for which answer, or whose name it holds."""
    told = {cell: replace(cell, box=box, answer=at) for box, some in boxes.items() for at, cell in enumerate(some)}
    return tuple(told.get(cell) or replace(cell, name_of=whose.get(cell, "")) for cell in cells)


def _unclear(shown: str) -> Problem:
    remedy = say("给出带文字的 PDF，画符号的一栏要写着“符号”，或“赞成”“不赞成”；还是不行的，照票录入")
    return error("T831", shown, say("看不出每名候选人的符号画在哪一格"), remedy)


def _has_more_boxes(name: FormCell, signs: Sequence[Sequence[FormCell]], empty: Sequence[FormCell]) -> bool:
    """Whether behind everybody's one box stands one more: a picture does not tell what it is for."""
    side = next(side for side in range(len(SIDES)) if touches(name, signs[0][0], side))
    behind = [one for *_, cell in signs for one in empty if touches(cell, one, side) and is_alike(cell, one)]
    return len(signs[0]) == 1 and len(behind) == len(signs)


def _has_more_names(name: FormCell, signs: Sequence[Sequence[FormCell]], cells: Sequence[FormCell]) -> bool:
    """Whether the last box is followed by one more with words beside it: then the first was an empty corner."""
    side, last = next(side for side in range(len(SIDES)) if touches(name, signs[0][0], side)), signs[-1][0]
    further = (one for one in cells if not one.printed and touches(last, one, 2 if side < 2 else 1))
    return any(words.printed and touches(words, box, side) for box in further for words in cells)


def _other_places(printed: int, contest: Contest, shown: str, *, spare: bool) -> Iterator[Problem]:
    """Warn of more places than the settings have, and of fewer where there may be `spare` ones: cells, or a line."""
    figures = {"printed": printed, "boxes": contest.writein_boxes}
    if printed > contest.writein_boxes:
        found = say("空白选票上像是有{printed}个另选他人栏，只读设置里的{boxes}个", **figures)
        remedy = say("都是另选他人栏的，写 writein_boxes = {printed}，用 --replace 再读", printed=printed)
        yield warning("T831", shown, found, remedy)
    elif spare and printed < contest.writein_boxes:
        found = say("空白选票上只找到{printed}个另选他人栏，设置里是{boxes}个；写在别处的姓名可能读不到", **figures)
        yield warning("T831", shown, found, say("把另选了他人的票拣出来，对照录入表补上"))


def _other_seats(at: PageAt, contest: Contest) -> Iterator[Problem]:
    if (seats := seats_printed(at)) and contest.seats not in seats:
        found = say("空白选票上印着应选{printed}名，设置是{seats}名", printed=seats[0], seats=contest.seats)
        yield warning("T878", at.shown, found, say("以大会通过的选举办法为准，改正 seats 再计票"))


def _by_names(names: Named, contest: Contest, shown: str) -> tuple[list[tuple[FormCell, ...]], tuple[Problem, ...]]:
    """Return each candidate's boxes. Where one name alone is another, it is taken for the same person's, and said."""
    absent = tuple(one.name for at, one in enumerate(contest.candidates) if at not in names.boxes)
    values = {"office": contest.office, "printed": tuple(names.strangers) or "—", "listed": absent or "—"}
    found = say("空白选票与{office}的名单不同。只印在票上的：{printed}；只在名单里的：{listed}", **values)
    if len(absent) != len(names.strangers) or len(absent) > 1:
        remedy = say("名单要与投票用的选票一致：印好以后退出的，那一行留在名单里，写进 withdrawn")
        raise Problems([error("T831", shown, found, remedy)])
    other = next(iter(names.strangers.values()), ())
    said = warning("T831", shown, found, say("按同一个人读了；不是同一个人的，改正名单，用 --replace 再读"))
    return [names.boxes.get(at, other) for at in range(len(contest.candidates))], (said,) if absent else ()


def _unread_names(form: BallotForm, own: BallotForm, contest: Contest, shown: str) -> Problem:
    """Say whose boxes were taken, where the pictures of the names are not plainly the list's; refuse another order."""
    order = tuple(candidate.name for candidate in contest.candidates)
    if likeness(form.prints, own.prints).moved:
        found = say("空白选票上姓名的次序与名单不同；名单是：{names}", names=order)
        remedy = say('给出带文字的 PDF；或把名单排成票上的次序，写 ballot_order = "given"')
        raise Problems([error("T831", shown, found, remedy)])
    found = say("空白选票上的姓名读不出来。空格从左到右、一行一行，依次算作：{names}", names=order)
    remedy = say("对照选票核对这个次序，空白选票要是正放的；不一样的，给出带文字的 PDF，或改正名单，用 --replace 再读")
    return warning("T831", shown, found, remedy)


def _in_order(empty: Sequence[FormCell], count: int, *, exact: bool) -> list[tuple[FormCell, ...]] | None:
    """Return the boxes of so many candidates, or None: as many alike, or three for each in a row."""
    for first in empty:
        alike = [cell for cell in empty[empty.index(first) :] if is_alike(first, cell)]
        each = 3 if len(alike) >= 3 * count and _threes(alike[: 3 * count]) else 1
        if len(alike) >= each * count:
            signs, others = alike[: each * count], alike[each * count :]
            if exact and others and abs(others[0].top - signs[-1].top) < SAME:
                return None
            return [tuple(signs[at : at + each]) for at in range(0, len(signs), each)]
    return None


def _threes(cells: Sequence[FormCell]) -> bool:
    """Whether cells stand three to a row."""
    rows = [cells[at : at + 3] for at in range(0, len(cells), 3)]
    return all(abs(row[0].top - row[-1].top) < SAME for row in rows) and all(
        abs(row[0].left - rows[0][0].left) < SAME for row in rows
    )
