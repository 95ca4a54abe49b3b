"""Approvals that one word or one empty cell keeps from counting (未计的赞成), asked about where they would decide.

Each is counted as the rules say. But each is also what a slip looks like, and no figure of the result shows it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from enum import IntEnum, auto
from itertools import filterfalse, pairwise

import numpy as np

from tally.ballots.ballot_numbers import number_key
from tally.ballots.number_order import number_order
from tally.counting.patterns import MARKS_KEPT
from tally.counting.slips.change_point import lying_apart
from tally.counting.slips.given_up import beyond_the_name, blank_at_the_end
from tally.counting.slips.odd_heaps import left_empty, mistyped_heaps
from tally.counting.slips.reversed_rows import reversed_rows
from tally.counting.slips.short_ballots import short_together
from tally.counting.slips.short_drags import bunched, crossed_throughout, short_drags, void_alike, void_in_a_row
from tally.domain.ballot import VOID_REASONS, Batch, Choice, VoidReason
from tally.domain.election import Contest, Method
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.ruling import ReadAs, Ruling

_FOR_ITS_MARKS = {1 + VOID_REASONS.index(why) for why in (VoidReason.OVERVOTE, VoidReason.UNREADABLE, VoidReason.OTHER)}
_OTHER = 1 + VOID_REASONS.index(VoidReason.OTHER)
LOOKED_UP = 30  # ballots that people can find while the hall waits
_SELDOM = 10  # ballots for each odd one
_MOST = 4096  # ballots of a pile that people would look through again


class Why(IntEnum):
    """What keeps a ballot's approvals from counting. Partial counts keep the figures: new ones come last."""

    VOIDED = 0  # called void, though its marks would count
    UNRULED = auto()  # doubtful cells closed by a ruling on the whole ballot
    UNSIGNED = auto()  # a name written in without a sign
    UNTYPED = auto()  # nothing but a few ×
    UNOPPOSED = auto()  # a name written in, and no ×
    DRAGGED = auto()  # a run of × or of empty cells in one column
    UNWRITTEN = auto()  # beyond the ballots on which a name was still typed
    PADDED = auto()  # one of many blank ones at the end
    ALL_VOID = auto()  # one of a run that is void for one reason
    SKIPPED = auto()  # an empty cell where all others are filled
    MISREAD = auto()  # a row that seems reversed or moved: whom it would approve
    INSTEAD = auto()  # and whom it approves as it was typed
    UNEXPLAINED = auto()  # called void for another reason than the rules know, and its marks not typed
    GAINSAID = auto()  # a name written in, with a sign that does not approve
    ONE_TOO_MANY = auto()  # a full ballot, and a name without a sign: whom it approves, and would not if it had one
    BUNCHED = auto()  # one of the ballots that give nothing to anybody, and nearly all lie in one stretch
    CIRCLED = auto()  # ○ abstains, and only one candidate has any
    CALLED_VALID = auto()  # too many choices in a pile that people have found valid
    MOVED_UP = auto()  # in a row that ends one cell short: whose × may be the one before, which was `SKIPPED`
    PULLED_UP = auto()  # one choice too many, which stands in a column that ends one cell short
    SPOILT = auto()  # void for its paper, with its marks typed: asked about where another contest has it void too
    OVERVOTED = auto()  # one of the few with one choice too many, which the typist has not called void
    UNDERVOTED = auto()  # one of the few with a × too many: whom it opposes
    CONTRARY = auto()  # one of the few that oppose as many as are to be elected, and not the rest: whom it opposes
    SHORT = auto()  # one of many that leave a seat unused and lie together: whom none of them approves
    APART = auto()  # one of a stretch that seems sorted out, or filled down: whom it does not approve
    GAP = auto()  # one of the few that abstain on one person: that one; at the end of its row, all it does not approve
    UNFILLED = auto()  # one of the few others that leave seats unused: whom it does not approve
    OVERFILLED = auto()  # one of the few others that choose too many, and that the typist has not called void
    VOID_HEAP = auto()  # void for its paper, as the other ballots of its row are (张数)


OF_A_RUN = (Why.DRAGGED, Why.MISREAD, Why.INSTEAD, Why.BUNCHED)


@frozen
class Withheld:
    """Why the ballot with a 票号 gives nothing to some people: candidates by index, others by key.

    A ballot that may be `Why.MISREAD` as a whole stands a second time, with those whom it approves `Why.INSTEAD`.
    """

    why: int  # a `Why`; a partial count of a later version may know more
    number: str
    people: tuple[int | str, ...]


def full_ballots(batch: Batch, contest: Contest) -> int | None:
    """Return how many ballots choose as many people as there are seats, or more; None of a very long pile."""
    if batch.ballots > _MOST:
        return None
    chosen = np.count_nonzero(batch.marks == int(Mark.APPROVE), axis=0)
    for name in batch.write_ins:
        chosen[name.ballot] += 1
    return int(np.count_nonzero(chosen >= contest.seats))


def withheld(batch: Batch, contest: Contest, method: Method, rulings: Collection[Ruling]) -> Iterator[Withheld]:
    """Yield the ballots of a pile, its `rulings` applied, that give nothing to somebody for some reason `Why`."""
    if batch.ballots > _MOST:
        return
    pile = _Pile(batch, contest, Counter(name.ballot for name in batch.write_ins if name.choice is Choice.APPROVED))
    found = [
        *_called_void(pile),
        *_oddly_marked(pile, method),
        *_in_runs(pile),
        *_passed_over(pile),
        *_with_a_gap(pile),
        *_closed_by_rulings(pile, rulings),
        *_written_in(pile, method),
    ]
    explained = {ballot for why, ballot, _ in found if why not in (Why.APART, Why.SHORT)}
    for why, ballot, people in (*found, *_otherwise_filled(pile, explained)):
        yield Withheld(why, (batch.numbers and batch.numbers[ballot]) or str(ballot + 1), tuple(people))


_Found = Iterator[tuple[Why, int, Iterable[int | str]]]  # with the ballot's index, and the people


@frozen
class _Pile:
    batch: Batch
    contest: Contest
    written_in: Counter[int]  # approved names, by ballot

    def having(self, ballot: int, mark: Mark) -> list[int]:
        return [at for at, one in enumerate(self.batch.marks[:, ballot].tolist()) if one == mark]

    def approved(self, ballot: int) -> list[int]:
        return self.having(ballot, Mark.APPROVE)

    def room(self, ballot: int) -> int:
        """Return how many more a ballot might choose; below nought it has chosen too many."""
        return self.contest.seats - len(self.approved(ballot)) - self.written_in[ballot]

    def counts(self, ballot: int, more: int = 0) -> bool:
        """Whether a ballot is valid, also with so many `more` choices."""
        return not self.batch.void[ballot] and self.room(ballot) >= more


def _called_void(pile: _Pile) -> _Found:
    batch = pile.batch
    for ballot in np.flatnonzero(batch.void).tolist():
        if pile.room(ballot) >= 0:
            in_a_heap = _is_void_with_its_heap(batch, ballot)
            why = Why.VOIDED if batch.void[ballot] in _FOR_ITS_MARKS else Why.VOID_HEAP if in_a_heap else Why.SPOILT
            yield why, ballot, pile.approved(ballot)
        if batch.void[ballot] == _OTHER and len(empty := pile.having(ballot, Mark.ABSTAIN)) == len(batch.marks):
            yield Why.UNEXPLAINED, ballot, empty


def _is_void_with_its_heap(batch: Batch, ballot: int) -> bool:
    """Whether the ballot beside it in its row (张数) is void too: one torn ballot is not its whole heap."""
    if batch.nth is None or not (nth := batch.nth[ballot]):
        return False
    beside = (at for at in (ballot - 1, ballot + 1) if 0 <= at < batch.ballots and batch.nth[at])
    return any(batch.void[at] and int(batch.nth[at]) - int(nth) == at - ballot for at in beside)


def _oddly_marked(pile: _Pile, method: Method) -> _Found:
    batch = pile.batch
    for ballot in np.flatnonzero(~(batch.marks == int(Mark.APPROVE)).any(axis=0)).tolist():
        empty = pile.having(ballot, Mark.ABSTAIN)
        if 0 < len(pile.having(ballot, Mark.OPPOSE)) <= len(empty) and pile.counts(ballot, len(empty)):
            yield Why.UNTYPED, ballot, empty
    yield from ((why, at, pile.having(at, mark)) for why, at, mark in _one_off(batch, pile.contest.seats))
    yield from ((Why.CIRCLED, ballot, [who]) for ballot, who in _circled(batch, method) if pile.counts(ballot, 1))
    for ballot in range(batch.ballots) if "有效票" in batch.name else ():
        if pile.room(ballot) < 0 and not batch.void[ballot]:
            yield Why.CALLED_VALID, ballot, pile.approved(ballot)


def _in_runs(pile: _Pile) -> _Found:
    batch, seats = pile.batch, pile.contest.seats
    drags = [*short_drags(batch.marks)] if batch.nth is None else []
    for who, run in drags or crossed_throughout(batch, seats):
        yield from ((Why.DRAGGED, ballot, [who]) for ballot in run if not batch.void[ballot])
    for ballot, meant in sorted(dict(_misread(batch, pile.contest, drags)).items()):
        if pile.counts(ballot):
            yield Why.MISREAD, ballot, meant
            yield Why.INSTEAD, ballot, pile.approved(ballot)
    yield from ((Why.PADDED, ballot, range(len(batch.marks))) for ballot in blank_at_the_end(batch))
    yield from ((Why.SHORT, ballot, [who]) for who, some in short_together(batch, seats) for ballot in some)
    if batch.nth is not None:  # every heap is a run
        return
    if batch.ballots <= MARKS_KEPT and (apart := [*lying_apart(batch.marks)]) and number_order(batch) is None:
        yield from ((Why.APART, ballot, [who]) for who, some in apart for ballot in some)
    for ballot in filterfalse(pile.counts, void_alike(batch) or void_in_a_row(batch)):
        yield Why.ALL_VOID, ballot, pile.approved(ballot)
    for ballot in bunched(batch, seats):
        yield Why.BUNCHED, ballot, pile.approved(ballot) or pile.having(ballot, Mark.OPPOSE)
    for name, ballots in beyond_the_name(batch):
        yield from ((Why.UNWRITTEN, ballot, [name]) for ballot in ballots if pile.counts(ballot, 1))


def _passed_over(pile: _Pile) -> _Found:
    batch = pile.batch
    for ballot, at in dict.fromkeys((*batch.skipped, *left_empty(batch))):
        moved = batch.marks[at : at + 2, ballot].tolist() == [Mark.OPPOSE, Mark.APPROVE]  # which takes no more room
        if batch.marks[at, ballot] in (Mark.ABSTAIN, Mark.OPPOSE) and pile.counts(ballot, 0 if moved else 1):
            yield Why.SKIPPED, ballot, [at]
            if moved:
                yield Why.MOVED_UP, ballot, [at + 1]
    for at in (at for ballot, at in batch.skipped if ballot == batch.ballots - 1):
        column = batch.marks[at] == int(Mark.APPROVE)
        for ballot in (np.flatnonzero(column[1:] & ~column[:-1]) + 1).tolist():
            if batch.marks[at, -1] == Mark.ABSTAIN and pile.room(ballot) == -1 and not batch.void[ballot]:
                yield Why.PULLED_UP, ballot, pile.approved(ballot)


def _with_a_gap(pile: _Pile) -> _Found:
    batch, people = pile.batch, pile.contest.candidates
    odd = np.flatnonzero((batch.marks == int(Mark.ABSTAIN)).sum(axis=0) == 1).tolist() if len(people) > 2 else []
    columns = sorted(range(len(people)), key=lambda who: batch.columns.get(people[who].key, who))
    told = {ballot for ballot, _ in batch.skipped}
    for ballot in odd if len(odd) <= min(batch.ballots // 3, LOOKED_UP) else ():
        if pile.counts(ballot) and ballot not in told:
            empty = pile.having(ballot, Mark.ABSTAIN)
            slid = pile.having(ballot, Mark.OPPOSE) if empty[0] in (columns[0], columns[-1]) else []
            yield Why.GAP, ballot, [*(empty if pile.room(ballot) else ()), *slid]


def _otherwise_filled(pile: _Pile, explained: Collection[int]) -> _Found:
    """Yield the other ballots that choose too few, as whatever a typist drops from a row leaves it, or too many, as a
    row does that was filled in beforehand. Blank ones are as they seem, and doubtful ones go to the scrutineers."""
    batch, seats = pile.batch, pile.contest.seats
    chosen = np.count_nonzero(batch.marks == int(Mark.APPROVE), axis=0)
    chosen[[*pile.written_in]] += np.array([*pile.written_in.values()], dtype=chosen.dtype)
    plain = (batch.marks < Mark.ILLEGIBLE).all(axis=0) & (batch.marks != Mark.ABSTAIN).any(axis=0) & (batch.void == 0)
    plain[[*explained]] = False
    for why, odd, marks in (
        (Why.UNFILLED, chosen < min(seats, len(batch.marks) - 1), (Mark.OPPOSE, Mark.ABSTAIN)),
        (Why.OVERFILLED, chosen > seats, (Mark.APPROVE,)),
    ):
        ballots = np.flatnonzero(odd & plain).tolist()
        for ballot in ballots if len(ballots) <= min(batch.ballots // 4, LOOKED_UP) else ():
            yield why, ballot, [who for mark in marks for who in pile.having(ballot, mark)]


def _closed_by_rulings(pile: _Pile, rulings: Collection[Ruling]) -> _Found:
    if valid := {number_key(ruling.ballot) for ruling in rulings if ruling.read_as is ReadAs.VALID}:
        ruled = {(number_key(ruling.ballot), ruling.candidate) for ruling in rulings}
        for ballot, key in enumerate(map(number_key, pile.batch.numbers or ())):
            if key in valid and pile.room(ballot) > 0:
                yield Why.UNRULED, ballot, [at for at in pile.having(ballot, Mark.SETTLED) if (key, at) not in ruled]


def _written_in(pile: _Pile, method: Method) -> _Found:
    for name in (name for name in pile.batch.write_ins if name.key and pile.counts(name.ballot)):
        ballot, bare = name.ballot, name.choice is Choice.UNMARKED
        if name.choice is Choice.APPROVED or (bare and method.writein_unmarked == "approve"):
            if method.writein_needs_oppose and not pile.having(ballot, Mark.OPPOSE):
                yield Why.UNOPPOSED, ballot, [name.key]
        elif pile.room(ballot) and (bare or name.choice is Choice.OTHER):
            yield Why.UNSIGNED if bare else Why.GAINSAID, ballot, [name.key]
        elif bare and all(name.key != who.key for who in pile.contest.candidates):
            yield Why.ONE_TOO_MANY, ballot, pile.approved(ballot)


def _one_off(batch: Batch, seats: int) -> Iterator[tuple[Why, int, Mark]]:
    """Yield the ballots without a write-in that have one ○ or one × too many, or both the other way round, where
    such are few; each with the mark of those who might gain."""
    chosen, opposed = ((batch.marks == int(mark)).sum(axis=0) for mark in (Mark.APPROVE, Mark.OPPOSE))
    plain = batch.void == 0
    plain[[name.ballot for name in batch.write_ins]] = False
    short = (chosen == seats - 1) & (chosen + opposed == len(batch.marks))
    full = (chosen + opposed == len(batch.marks)) | ((chosen == 0) & (2 * (len(batch.marks) - seats) < seats))
    contrary = (opposed == seats) & full & (2 * chosen < seats)  # under three headings a name, moved by a column too
    for why, odd, mark in (
        (Why.OVERVOTED, chosen == seats + 1, Mark.APPROVE),
        (Why.UNDERVOTED, short, Mark.OPPOSE),
        (Why.CONTRARY, contrary, Mark.OPPOSE),
    ):
        ballots = np.flatnonzero(odd & plain).tolist()
        yield from ((why, at, mark) for at in ballots if len(ballots) <= min(batch.ballots // 3, LOOKED_UP))


def _circled(batch: Batch, method: Method) -> list[list[int]]:
    """Return the ballots and the one candidate with all the ○ of a pile, where ○ abstains: by habit it approves."""
    if method.legend.empty is not Mark.APPROVE or method.legend.meanings.get("○") is not Mark.ABSTAIN:
        return []
    cells: list[list[int]] = np.argwhere(int(Mark.ABSTAIN) == batch.marks.T).tolist()
    return cells if len(cells) > 2 and len({at for _, at in cells}) == 1 < len(batch.marks) else []


def _misread(batch: Batch, contest: Contest, drags: Sequence[tuple[int, range]]) -> Iterator[tuple[int, list[int]]]:
    """Yield ballots with those whom they would approve: moved into the first or the last column where that is empty for
    a stretch (the mark that fell off is an approval if there is room), or with their signs the other way round. Of two
    readings the later one holds."""
    for at, run in drags:
        columns = sorted(range(len(batch.marks)), key=lambda who: batch.columns.get(contest.candidates[who].key, who))
        columns = columns if at == columns[-1] else columns[::-1]
        for ballot in run if at == columns[-1] and batch.marks[at, run[0]] == Mark.ABSTAIN else ():
            meant = [who for typed, who in pairwise(columns) if batch.marks[typed, ballot] == Mark.APPROVE]
            yield ballot, meant + columns[: len(meant) < contest.seats]
    yield from reversed_rows(batch.marks, contest.seats) if batch.nth is None else mistyped_heaps(batch, contest)
    yield from _named_instead(batch, contest)


def _named_instead(batch: Batch, contest: Contest) -> Iterator[tuple[int, list[int]]]:
    """Yield the few ballots that approve just as many as are to lose and oppose nobody, with all the others: callers
    read out who is crossed out."""
    surplus = len(batch.marks) - contest.seats
    if 0 < 2 * surplus < contest.seats:
        approved = batch.marks == int(Mark.APPROVE)
        short = np.flatnonzero((approved.sum(axis=0) == surplus) & ~(batch.marks == int(Mark.OPPOSE)).any(axis=0))
        for ballot in short.tolist() if _SELDOM * len(short) <= batch.ballots else ():
            yield ballot, np.flatnonzero(~approved[:, ballot]).tolist()
