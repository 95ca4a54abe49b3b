"""Slips in the column 核定: ballots like neither entry, a sign that was meant as a tick."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from tally.ballots.ballot_numbers import in_short
from tally.ballots.heading_words import SIGN
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election, Method
from tally.domain.legend import Mark, fold, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.double_entry.difference import Difference, Found
from tally.double_entry.elected_by import elected_by, named, overturned
from tally.double_entry.entry import Entry, Typed

_SIGNING_OFF = frozenset({"√", "同意", "是"})  # approve where other signs are read, and also say "checked"
_DRAGGED = 3  # cells with one and the same third reading


def like_neither(
    contest: Contest, differences: Sequence[Found], settled: Mapping[int, str], method: Method
) -> Iterator[Problem]:
    """Warn of ballots that choose too many or too few only as settled, and of cells settled alike against both
    typists (T883).

    `settled` has for each difference, by its `id`, 甲, 乙 or what the cell holds.
    """
    places = {who.key: at for at, who in enumerate(contest.candidates)}
    ballots: dict[int, tuple[Typed, Typed]] = {}
    meant: dict[int, dict[int, int | None]] = defaultdict(dict)
    thirds: list[tuple[int | None, str]] = []
    for found in differences:
        first, second, at = found.first, found.second, places.get(found.column)
        if found.kind is Difference.CELL and isinstance(first, Typed) and isinstance(second, Typed) and at is not None:
            typed, text = {"甲": _marks(first)[at], "乙": _marks(second)[at]}, settled[id(found)]
            mark = typed[text] if text in typed else read_mark(text, method.legend, method.foreign_marks)
            ballots[id(first)], meant[id(first)][at] = (first, second), mark
            thirds += [] if mark in typed.values() else [(mark, first.number)]
    alike = Counter(mark for mark, _ in thirds)
    numbers = [number for mark, number in thirds if alike[mark] >= _DRAGGED]
    for key, both in ballots.items():
        chosen = [meant[key].get(at, mark) for at, mark in enumerate(_marks(both[0]))].count(Mark.APPROVE)
        typed_as = {_marks(one).count(Mark.APPROVE) for one in both}
        if max(typed_as) <= contest.seats < chosen or (typed_as == {contest.seats} and chosen < contest.seats):
            numbers.append(both[0].number)
    if numbers:
        shown = in_short([*dict.fromkeys(numbers)])
        said = say("票号{numbers}：核定以后与两份录入都不同，可能是拖下来的", numbers=shown)
        yield warning("T883", contest.office, said, CHECK_THESE_BALLOTS)


def circled(
    contest: Contest, differences: Sequence[Found], settled: Mapping[int, str], method: Method
) -> Iterator[Problem]:
    """Warn where 核定 has a ○ that abstains and that neither typist saw (T613): elsewhere it is the sign for yes."""
    means = partial(read_mark, legend=method.legend, foreign_marks=method.foreign_marks)
    rings = (one for one in differences if fold(settled[id(one)]) == "○" and means("○") is Mark.ABSTAIN)
    unseen = (one.first for one in rings if Mark.ABSTAIN not in (means(one.a), means(one.b)))
    if numbers := [*dict.fromkeys(one.number for one in unseen if isinstance(one, Typed))]:
        said = say("票号{numbers}核定为 ○，按选举办法是弃权，与两份录入都不同", numbers=in_short(numbers))
        yield warning("T613", contest.office, said, say("票上是赞成的，改填“赞成”，再核定一次；确是弃权的，不用改"))


def ticked_off(
    contest: Contest,
    differences: Sequence[Found],
    settled: Mapping[int, str],
    entries: Sequence[Entry],
    election: Election,
) -> Iterator[Problem]:
    """Warn where 核定 has no sign but √ or 同意, which may say "checked", or none but 1 and 2, which may name an
    entry and would then mean other marks (T613); of one or two cells only where the entries elect different people."""
    people = {who.key for who in contest.candidates}
    of_marks = (one for one in differences if one.column in people or one.column.endswith(SIGN))
    cells = [(one, text) for one in of_marks if (text := fold(settled[id(one)])) not in ("甲", "乙")]
    signs = {text for _, text in cells}
    numbered = signs <= {"1", "2"} and any(fold(one.a if text == "1" else one.b) != text for one, text in cells)
    elected = (elected_by(election, contest, entry.batches[contest.id]) for entry in entries)
    # Where √ is no sign of the ballot and neither typist saw one, a single one is odd enough.
    unseen = bool(signs) and signs <= _SIGNING_OFF - {*election.method.legend.meanings}
    unseen = unseen and all(signs.isdisjoint((fold(one.a), fold(one.b))) for one, _ in cells)
    if unseen or ((signs == {"√"} or numbered) and (len(cells) >= _DRAGGED or next(elected) != next(elected))):
        said = say("“核定”一列填的 {signs}，已当作票上这一格画的符号", signs=tuple(sorted(signs)))
        remedy = say("是“核对过”或“第几份”的意思的，改填 甲 或 乙，再核定一次；是照票填的，不用改")
        yield warning("T613", contest.office, said, remedy)


def elects_as_neither(
    contest: Contest, agreed: Batch, entries: Sequence[Entry], election: Election
) -> Iterator[Problem]:
    """Warn where both entries elect the same people and the agreed one others (T613). Both typists may have slipped;
    or both lie a row off, and the papers that were looked up were not those of the rows."""
    if people := overturned(election, contest, agreed, (entry.batches[contest.id] for entry in entries)):
        said = say("{names}是否当选，两份录入本来相同，核定以后却变了", names=named(contest, people))
        remedy = say("可能两份都错了位：再对照差异后面的几张和最后一张；都相符的，不用改")
        yield warning("T613", contest.office, said, remedy)


def _marks(ballot: Typed) -> list[int | None]:
    return [*ballot.batch.marks[:, ballot.at].tolist()]
