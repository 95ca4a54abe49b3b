"""Slips in the column 核定: ballots like neither entry, all as one typist has them, a sign that was meant as a tick."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from tally.ballots.ballot_numbers import in_short
from tally.ballots.by_hand.cut_off import CutOff
from tally.ballots.heading_words import SIGN
from tally.counting.canvass import ranked_people
from tally.counting.kernel import count
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Count, ahead
from tally.domain.election import Contest, Election, Method
from tally.domain.legend import Mark, fold, read_mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Entry, Typed
from tally.double_entry.team_entry import Team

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
        yield warning("T883", contest.office, said, say("对照这几张选票；录错的改正，没有错的不用改"))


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
    elected = (_elected(election, contest, entry.batches[contest.id]) for entry in entries)
    # Where √ is no sign of the ballot and neither typist saw one, a single one is odd enough.
    unseen = bool(signs) and signs <= _SIGNING_OFF - {*election.method.legend.meanings}
    unseen = unseen and all(signs.isdisjoint((fold(one.a), fold(one.b))) for one, _ in cells)
    if unseen or ((signs == {"√"} or numbered) and (len(cells) >= _DRAGGED or next(elected) != next(elected))):
        said = say("“核定”一列填的 {signs}，已当作票上这一格画的符号", signs=tuple(sorted(signs)))
        remedy = say("是“核对过”或“第几份”的意思的，改填 甲 或 乙，再核定一次；是照票填的，不用改")
        yield warning("T613", contest.office, said, remedy)


def all_for_one(
    contest: Contest,
    differences: Sequence[Found],
    settled: Mapping[int, str],
    entries: Sequence[Entry],
    election: Election,
) -> Iterator[Problem]:
    """Warn where several ballots or figures are all settled for one typist, and the other's may elect others (T883)."""
    numbers = [*dict.fromkeys(found.first.number for found in differences if isinstance(found.first, Typed))]
    # A column of the sheet may have been pasted into 核定.
    sides = {{one.a: "甲", one.b: "乙"}.get(text := settled[id(one)], text) for one in differences}
    figures = sum(isinstance(found.first, Team) for found in differences)
    if max(len(numbers), figures) < _DRAGGED or sides not in ({"甲"}, {"乙"}):
        return
    if (stake := _between(entries, contest, election)) and figures:
        said = say("{count}处差异都核定为{side}，{stake}", count=figures, side=min(sides), stake=stake)
        yield warning("T883", contest.office, said, say("核定是拖下来的，对照签了字的计票单再填；对照过的，不用改"))
    elif stake:
        said = say("票号{numbers}都核定为{side}，{stake}", numbers=in_short(numbers), side=min(sides), stake=stake)
        yield warning("T883", contest.office, said, say("核定是拖下来的，逐张对照原票再填；逐张看过的，不用改"))


def _between(entries: Sequence[Entry], contest: Contest, election: Election) -> Message | None:
    """Say what depends on which entry is right. Of one team's ballots nobody knows yet whom they elect."""
    counts = [_counted(election, contest, entry.piles(contest)) for entry in entries]
    cast = contest.issued or election.attendance.present or 0
    if 10 * max(one.ballots for one in counts) < 9 * cast:
        one, other = (_votes(election, contest, some).items() for some in counts)
        names = _named(contest, {who for who, _ in one ^ other})
        return say("{names}的得票因此不同；这里只是一部分选票，看不出是否关系到当选", names=names) if names else None
    first, second = (_elected(election, contest, entry.piles(contest)) for entry in entries)
    return say("这关系到{names}是否当选", names=_named(contest, first ^ second)) if first != second else None


def elects_as_neither(
    contest: Contest, agreed: Batch, entries: Sequence[Entry], election: Election
) -> Iterator[Problem]:
    """Warn where both entries elect the same people and the agreed one others (T613). Both typists may have slipped;
    or both lie a row off, and the papers that were looked up were not those of the rows."""
    piles = ([agreed], *(entry.batches[contest.id] for entry in entries))
    own, one, other = (_elected(election, contest, some) for some in piles)
    if one == other != own:
        names = _named(contest, one ^ own)
        said = say("{names}是否当选，两份录入本来相同，核定以后却变了", names=names)
        remedy = say("可能两份都错了位：再对照差异后面的几张和最后一张；都相符的，不用改")
        yield warning("T613", contest.office, said, remedy)


def _elected(election: Election, contest: Contest, batches: Sequence[AnyPile]) -> set[int | str]:
    """Return whom some piles elect before any ruling."""
    votes = _votes(election, contest, _counted(election, contest, batches))
    return ahead(votes, contest.seats, CutOff.of(election, contest).need())


def _counted(election: Election, contest: Contest, batches: Sequence[AnyPile]) -> Count:
    first, *rest = (count(batch, contest, election.method, election.roster) for batch in batches)
    return sum(rest, first)


def _votes(election: Election, contest: Contest, counted: Count) -> dict[int | str, int]:
    return {one.person: one.approve for one in ranked_people(election, contest, counted)}


def _named(contest: Contest, people: set[int | str]) -> tuple[str, ...]:
    printed = (who.name for at, who in enumerate(contest.candidates) if at in people)
    return (*printed, *sorted(who for who in people if isinstance(who, str)))


def _marks(ballot: Typed) -> list[int | None]:
    return [*ballot.batch.marks[:, ballot.at].tolist()]
