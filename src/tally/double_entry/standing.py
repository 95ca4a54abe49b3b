"""Which rows stand when the differences are settled, and under which 票号."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TypeVar

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.ballot_numbers import in_short, number_key
from tally.ballots.heading_words import WRITE_IN
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.ruling import Ruling, names_pile
from tally.double_entry.closed_up import closed_up
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Side, Typed
from tally.double_entry.look_up import HANDLED
from tally.double_entry.pairing import Pairing
from tally.double_entry.reconcile import Matched

S = TypeVar("S", bound=Side)
_BY_THE_AGREED = say("裁定的票号，照核定后的录入表写")


def standing(
    pairs: Sequence[tuple[S | None, S | None]], differences: Sequence[Found], settled: Mapping[int, str]
) -> Iterator[tuple[S, dict[str, str]]]:
    """Yield what stands, each with the cells that were settled otherwise than its entry has them."""
    chosen: dict[int, str] = {}  # by ballot or team: which entry is right about it
    overrides: dict[int, dict[str, str]] = defaultdict(dict)
    for difference in differences:
        text = settled[id(difference)]
        if difference.kind is not Difference.CELL:
            chosen |= {id(side): text for side in (difference.first, difference.second) if side is not None}
        elif difference.first is not None:
            overrides[id(difference.first)][difference.column] = {"甲": difference.a, "乙": difference.b}.get(
                text, text
            )
    for first, second in pairs:
        side = next((chosen[id(typed)] for typed in (first, second) if id(typed) in chosen), "甲")
        standing, other = (first, second) if side == "甲" else (second, first)
        if standing is not None:
            remark = other.text(REMARK_HEADING) if other is not None and not standing.text(REMARK_HEADING) else ""
            yield standing, {**({REMARK_HEADING: remark} if remark else {}), **overrides[id(first)]}


def numbered(matched: Matched, settled: Mapping[int, str]) -> list[tuple[Typed, dict[str, str]]]:
    """Return what is `standing`, with the 票号 put right that the first entry has behind a row too many or too few."""
    stand = [*standing(matched.pairs, matched.differences, settled)]
    if "乙" not in (right := _right_about_rows(matched, settled)):
        return stand
    kept = {ballot for ballot, _ in stand}
    rows = [(a.number if a else "", b.number if b else "", a in kept or b in kept) for a, b in matched.pairs]
    theirs = right == {"乙"} and all(a.pile == b.pile for a, b in matched.pairs if a and b)
    numbers = (number for _, number, stands in rows if stands) if theirs else closed_up(rows)
    return [(ballot, {NUMBER_HEADING: new, **own}) for (ballot, own), new in zip(stand, numbers, strict=True)]


def _right_about_rows(matched: Matched, settled: Mapping[int, str]) -> set[str]:
    """Return for which entries whole ballots were settled, where the 票号 of one of them have run on."""
    shifted = matched.by is Pairing.ORDER and all(ballot.number for ballot in matched.typed)
    return {settled[id(one)] for one in matched.differences if shifted and one.kind is not Difference.CELL}


def numbers_changed(matched: Matched, settled: Mapping[int, str], rulings: Sequence[Ruling]) -> Iterator[Problem]:
    """Warn of rulings on a ballot that has another 票号 in the agreed entry than in the first, and of a stack that the
    typists numbered from different ballots on (T613). Only people know by whose numbers a ruling goes."""
    look = say("对照选票，核对裁定的是哪一张")
    unsettled = not any(one.column == NUMBER_HEADING for one in matched.differences)
    if matched.by is Pairing.HANDLED and unsettled and all(ballot.number for ballot in matched.typed):
        yield warning("T613", matched.contest.office, HANDLED, _BY_THE_AGREED)
    numbers: dict[Side | None, str] = {
        ballot: own.get(NUMBER_HEADING, ballot.number) for ballot, own in numbered(matched, settled)
    }
    if len(_right_about_rows(matched, settled)) > 1:
        marks = (one for one in matched.differences if one.column not in ("", NUMBER_HEADING))
        cells = in_short([*dict.fromkeys(numbers[one.first] for one in marks)])
        again = say(
            "内容不同的现在是票号{numbers}，看的不是这几张的，重新核定；{remedy}", numbers=cells, remedy=_BY_THE_AGREED
        )
        found = say("两份录入的票号都错了位，核定后照次序编过")
        yield warning("T613", matched.contest.office, found, again if cells else _BY_THE_AGREED)
    for one in matched.differences:
        if one.kind is Difference.SWAPPED and settled[id(one)] == "乙":
            partners: dict[Side | None, Side | None] = {a: b for pair in matched.pairs for a, b in (pair, pair[::-1])}
            numbers |= {one.first: numbers[one.second], partners[one.second]: numbers.get(partners[one.first], "")}
    for ruling in (one for one in rulings if one.contest == matched.contest.id):
        old = number_key(ruling.ballot.partition("/")[0])
        rows = (
            row for row, _ in matched.pairs if row and row.key[1] == old and names_pile(ruling.file, row.batch.name)
        )
        if new := next((one for one in map(numbers.get, rows) if one and number_key(one) != old), ""):
            found = say("甲录入的票号{old}，核定后是票号{new}；这条裁定的票号没有改", old=ruling.ballot, new=new)
            if any(row.pile for row in matched.typed):
                found = say("{found}（指各组的票号并成一套以前）", found=found)
            yield warning("T613", ruling.place, found, look)


def ruled_before_settling(matched: Matched, settled: Mapping[int, str], rulings: Iterable[Ruling]) -> Iterator[Problem]:
    """Warn of rulings on a box for names that holds another name now than the first typist had there (T613)."""
    for ruling in (one for one in rulings if one.contest == matched.contest.id and one.position):
        for row, now in standing(matched.pairs, matched.differences, settled):
            column = f"{WRITE_IN}{ruling.position}"
            if row.key[1] == number_key(ruling.ballot) and column in now and row.text(column) not in ("", now[column]):
                found = say(
                    "裁定的这一格，甲录的是“{typed}”，核定以后是“{now}”", typed=row.text(column), now=now[column]
                )
                yield warning("T613", ruling.place, found, say("对照选票，核对裁定的是第几个另选的人"))
