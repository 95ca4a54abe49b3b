"""An empty ballot that people give (`--blank`), as a form: its empty cells are the boxes.

Each is the candidate's whose name stands beside it. Where names cannot be read, candidates stand from left to right,
row after row, in ballot order. After them come the places for other people.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from tally.ballots.headings import SIGN, WRITE_IN
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, warning
from tally.scanning.blank_names import Named, named, seats_printed, texts_of
from tally.scanning.form import SAME, BallotForm, FormCell, cells_on
from tally.scanning.name_prints import SAME_NAME, likeness
from tally.scanning.pages import PageAt, UnreadableError, load
from tally.scanning.words import with_words

_ALIKE = 0.12  # between the sizes of boxes that belong together


def blank_form(
    file: Path, contest: Contest, own: BallotForm, codes: Sequence[str], *, exact: bool = False
) -> tuple[BallotForm, tuple[Problem, ...]]:
    """Return the form of an empty ballot of a contest, and what people should check of it (T831, a warning).

    `own` is the form as `tally` would print it now, `codes` are those that the QR code may say, of whatever names it
    was printed with. With `exact` no box may be left over in the last row: that is how the kinds are told apart.
    Raises `Problems` (T831) where the boxes are not found, or are those of other people or in another order.
    """
    try:
        page = load(PageAt(file, 1, file.name))
    except UnreadableError as unreadable:
        raise Problems([error(unreadable.code, file.name, unreadable.found, unreadable.remedy)]) from None
    cells = cells_on(page.picture)
    empty, texts = [cell for cell in cells if not cell.printed], texts_of(file, page.picture, cells)
    names = named(cells, texts, contest)
    in_order = _in_order(empty, len(contest.candidates), exact=exact)
    signs, said = (in_order, ()) if names is None else _by_names(names, contest, file.name)
    if signs is None:
        found = say(
            "在空白选票上没有找到{office}{count}名候选人的格子（空格有{empty}个）",
            office=contest.office,
            count=len(contest.candidates),
            empty=len(empty),
        )
        remedy = say("给出没有填写的选票，PDF 最好；每名候选人要有一个四边有线的空格")
        raise Problems([error("T831", file.name, found, remedy)])
    boxes = {cell: str(at) for at, some in enumerate(signs, start=1) for cell in some}
    last = max(cell.top for cell in boxes)
    rest = [cell for cell in empty if cell.top > last - SAME and cell not in boxes]
    boxes |= {cell: column for column, cell in _places(rest, signs[0][0], contest.writein_boxes, len(signs[0]))}
    placed = tuple(replace(cell, box=boxes.get(cell, "")) for cell in cells)
    form = with_words(BallotForm(contest.id, placed, next(iter(codes), "")), page.picture)
    said += _unread_names(form, own, contest, file.name) if names is None else ()
    printed = {column for column, _ in _places(rest, signs[0][0], len(rest), len(signs[0])) if SIGN not in column}
    return form, (*said, *_other_seats(file, contest), *_more_places(len(printed), contest, file.name))


def _more_places(printed: int, contest: Contest, shown: str) -> Iterator[Problem]:
    if printed > contest.writein_boxes:
        found = say(
            "空白选票上像是有{printed}个另选他人栏，只读设置里的{boxes}个", printed=printed, boxes=contest.writein_boxes
        )
        remedy = say("都是另选他人栏的，写 writein_boxes = {printed}，用 --replace 再读", printed=printed)
        yield warning("T831", shown, found, remedy)


def _other_seats(file: Path, contest: Contest) -> Iterator[Problem]:
    if (seats := seats_printed(file)) and contest.seats not in seats:
        found = say("空白选票上印着应选{printed}名，设置是{seats}名", printed=seats[0], seats=contest.seats)
        yield warning("T878", file.name, found, say("以大会通过的选举办法为准，改正 seats 再计票"))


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


def _unread_names(form: BallotForm, own: BallotForm, contest: Contest, shown: str) -> tuple[Problem, ...]:
    """Hold the pictures of the names against those of the list; where they tell nothing, say whose boxes were taken."""
    alike = likeness(form.prints, own.prints)
    order = tuple(candidate.name for candidate in contest.candidates)
    if alike.moved:
        found = say("空白选票上姓名的次序与名单不同；名单是：{names}", names=order)
        remedy = say('给出带文字的 PDF；或把名单排成票上的次序，写 ballot_order = "given"')
        raise Problems([error("T831", shown, found, remedy)])
    found = say("空白选票上的姓名读不出来。空格从左到右、一行一行，依次算作：{names}", names=order)
    remedy = say("对照选票核对这个次序；不一样的，给出带文字的 PDF，或改正名单，用 --replace 再读")
    return () if min(alike.own, default=0) > SAME_NAME else (warning("T831", shown, found, remedy),)


def _in_order(empty: Sequence[FormCell], count: int, *, exact: bool) -> list[tuple[FormCell, ...]] | None:
    """Return the boxes of so many candidates, or None: as many alike, or three for each in a row."""
    for first in empty:
        alike = [cell for cell in empty[empty.index(first) :] if _alike(first, cell)]
        each = 3 if len(alike) >= 3 * count and _threes(alike[: 3 * count]) else 1
        if len(alike) >= each * count:
            signs, others = alike[: each * count], alike[each * count :]
            if exact and others and abs(others[0].top - signs[-1].top) < SAME:
                return None
            return [tuple(signs[at : at + each]) for at in range(0, len(signs), each)]
    return None


def _alike(one: FormCell, other: FormCell) -> bool:
    wide, high = one.right - one.left, one.bottom - one.top
    return (
        abs((other.right - other.left) / wide - 1) < _ALIKE and abs((other.bottom - other.top) / high - 1) < 2 * _ALIKE
    )


def _threes(cells: Sequence[FormCell]) -> bool:
    """Whether cells stand three to a row."""
    rows = [cells[at : at + 3] for at in range(0, len(cells), 3)]
    return all(abs(row[0].top - row[-1].top) < SAME for row in rows) and all(
        abs(row[0].left - rows[0][0].left) < SAME for row in rows
    )


def _places(rest: Sequence[FormCell], sign: FormCell, count: int, each: int) -> list[tuple[str, FormCell]]:
    """Return the places for other people: a box like a candidate's, the empty one below or beside it for the name."""
    found: list[tuple[str, FormCell]] = []
    used: list[FormCell] = []
    for cell in rest:
        if len(used) // (each + 1) >= count:
            break
        if cell in used or not _alike(sign, cell):
            continue
        signs = [other for other in rest if abs(other.top - cell.top) < SAME and other.left >= cell.left][:each]
        beside = [
            other
            for other in rest
            if other not in used
            and other not in signs
            and (
                (abs(other.left - cell.left) < SAME and abs(other.top - cell.bottom) < SAME and each == 1)
                or (abs(other.top - cell.top) < SAME and abs(other.right - cell.left) < SAME)
            )
        ]
        if beside and len(signs) == each:
            column = f"{WRITE_IN}{len(used) // (each + 1) + 1}"
            found += [(column, beside[0]), *((column + SIGN, one) for one in signs)]
            used += [beside[0], *signs]
    return found
