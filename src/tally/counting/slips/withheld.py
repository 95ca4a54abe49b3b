"""Approvals that one word or one empty cell keeps from counting (未计的赞成), asked about where they would decide.

Each is counted as the rules say. But each is also what a slip looks like, and no figure of the result shows it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from itertools import filterfalse, pairwise

import numpy as np

from tally.ballots.ballot_numbers import number_key
from tally.ballots.traces.number_order import number_order
from tally.counting.patterns import MARKS_KEPT
from tally.counting.slips.change_point import lying_apart
from tally.counting.slips.choices import Choices
from tally.counting.slips.given_up import beyond_the_name, blank_at_the_end
from tally.counting.slips.odd_heaps import left_empty, mistyped_heaps
from tally.counting.slips.one_key_short import one_key_short
from tally.counting.slips.reversed_rows import reversed_rows
from tally.counting.slips.short_ballots import short_together
from tally.counting.slips.short_drags import bunched, crossed_throughout, short_drags, void_alike, void_in_a_row
from tally.counting.slips.why_withheld import ANYBODY, Why, Withheld
from tally.domain.ballot import VOID_REASONS, Batch, Choice, Ruled, VoidReason
from tally.domain.election import Contest, Method
from tally.domain.legend import Mark
from tally.domain.ruling import ReadAs, Ruling
from tally.names.normalise import name_key

_FOR_ITS_MARKS = {1 + VOID_REASONS.index(why) for why in (VoidReason.OVERVOTE, VoidReason.UNREADABLE, VoidReason.OTHER)}
_OTHER = 1 + VOID_REASONS.index(VoidReason.OTHER)
LOOKED_UP = 30  # ballots that people can find while the hall waits
_SELDOM = 10  # ballots for each odd one
_MOST = 4096  # ballots of a pile that people would look through again


def full_ballots(batch: Batch, contest: Contest) -> int | None:
    """Return how many ballots choose as many people as there are seats, or more; None of a very long pile."""
    if batch.ballots > _MOST:
        return None
    chosen = np.count_nonzero(batch.marks == int(Mark.APPROVE), axis=0)
    for name in batch.write_ins:
        chosen[name.ballot] += 1
    return int(np.count_nonzero(chosen >= contest.seats))


def withheld(
    batch: Batch, contest: Contest, method: Method, rulings: Collection[Ruling], hall: int = 0
) -> Iterator[Withheld]:
    """Yield the ballots of a pile, its `rulings` applied, that give nothing to somebody for some reason `Why`.

    Whether odd ballots are few is told by the ballots of the whole `hall`: by its own, the smallest pile and the worst
    would be the ones of which nothing is said.
    """
    if batch.ballots > _MOST:
        return
    pile, hall = Choices.of(batch, contest, method), max(hall, batch.ballots)
    found = [
        *_called_void(pile, rulings),
        *_oddly_marked(pile, method, hall),
        *_in_runs(pile),
        *_passed_over(pile),
        *_with_a_gap(pile, hall),
        *_closed_by_rulings(pile, rulings),
        *_written_in(pile),
    ]
    explained = {ballot for why, ballot, _ in found if why not in (Why.APART, Why.SHORT, Why.PRINTED, Why.DOUBLED)}
    for why, ballot, people in (*found, *_otherwise_filled(pile, explained, hall), *_moved_back(pile)):
        if people or why is not Why.PERHAPS:
            yield Withheld(why, (batch.numbers and batch.numbers[ballot]) or str(ballot + 1), tuple(people))


_Found = Iterator[tuple[Why, int, Sequence[int | str]]]  # with the ballot's index, and the people


def _called_void(pile: Choices, rulings: Collection[Ruling]) -> _Found:
    batch, ruled = pile.batch, {number_key(one.ballot) for one in rulings}
    for ballot in np.flatnonzero(batch.void).tolist():
        if pile.room(ballot) >= 0:
            singly = batch.numbers and number_key(batch.numbers[ballot]) in ruled
            in_a_heap = not singly and _is_void_with_its_heap(batch, ballot)
            why = Why.VOIDED if batch.void[ballot] in _FOR_ITS_MARKS else Why.VOID_HEAP if in_a_heap else Why.SPOILT
            yield why, ballot, pile.chosen(ballot)
            yield Why.PERHAPS, ballot, pile.in_doubt(ballot)
        if batch.void[ballot] == _OTHER and len(empty := pile.having(ballot, Mark.ABSTAIN)) == len(batch.marks):
            yield Why.UNEXPLAINED, ballot, [*empty, ANYBODY]


def _is_void_with_its_heap(batch: Batch, ballot: int) -> bool:
    """Whether the ballot beside it in its row (张数) is void too: one torn ballot is not its whole heap."""
    if batch.nth is None or not (nth := batch.nth[ballot]):
        return False
    beside = (at for at in (ballot - 1, ballot + 1) if 0 <= at < batch.ballots and batch.nth[at])
    return any(batch.void[at] and int(batch.nth[at]) - int(nth) == at - ballot for at in beside)


def _oddly_marked(pile: Choices, method: Method, hall: int) -> _Found:
    batch = pile.batch
    for ballot in np.flatnonzero(~(batch.marks == int(Mark.APPROVE)).any(axis=0)).tolist():
        empty = pile.having(ballot, Mark.ABSTAIN)
        if 0 < len(pile.having(ballot, Mark.OPPOSE)) <= len(empty) and pile.counts(ballot, len(empty)):
            yield Why.UNTYPED, ballot, empty
    for why, at, mark in _one_off(batch, pile.contest.seats, hall):
        yield why, at, pile.passed_over(at) if why is Why.UNDERVOTED else pile.having(at, mark)
    more = int(pile.contest.seats > 1)  # for one seat, the ○ would take the place of the empty cell
    yield from ((Why.CIRCLED, ballot, [who]) for ballot, who in _circled(batch, method) if pile.counts(ballot, more))
    for ballot in range(batch.ballots) if "有效票" in batch.name else ():
        if pile.room(ballot) < 0 and not batch.void[ballot]:
            yield Why.CALLED_VALID, ballot, pile.chosen(ballot)


def _in_runs(pile: Choices) -> _Found:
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
        yield Why.ALL_VOID, ballot, pile.chosen(ballot)
    for ballot in bunched(batch, seats):
        yield Why.BUNCHED, ballot, pile.chosen(ballot) or pile.having(ballot, Mark.OPPOSE)
    for name, ballots in beyond_the_name(batch):
        yield from ((Why.UNWRITTEN, ballot, [name]) for ballot in ballots if pile.counts(ballot, 1))


def _passed_over(pile: Choices) -> _Found:
    batch = pile.batch
    for ballot, at in dict.fromkeys((*batch.skipped, *left_empty(batch))):
        moved = batch.marks[at : at + 2, ballot].tolist() == [Mark.OPPOSE, Mark.APPROVE]  # which takes no more room
        if batch.marks[at, ballot] in (Mark.ABSTAIN, Mark.OPPOSE) and pile.counts(ballot, 0 if moved else 1):
            yield Why.SKIPPED, ballot, [at]
            if moved:
                yield Why.MOVED_UP, ballot, [at + 1]
    yield from ((Why.DOUBLED, ballot, [at]) for ballot, at in batch.moved_up if not batch.void[ballot])
    for ballot in dict.fromkeys(ballot for ballot, _ in batch.moved_up):
        if pile.room(ballot) < 0 and not batch.void[ballot]:  # the slip may have made it void for everybody
            yield Why.DOUBLED, ballot, pile.chosen(ballot)
    for at in (at for ballot, at in batch.skipped if ballot == batch.ballots - 1):
        column = batch.marks[at] == int(Mark.APPROVE)
        for ballot in (np.flatnonzero(column[1:] & ~column[:-1]) + 1).tolist():
            if batch.marks[at, -1] == Mark.ABSTAIN and pile.room(ballot) == -1 and not batch.void[ballot]:
                yield Why.PULLED_UP, ballot, pile.chosen(ballot)


def _moved_back(pile: Choices) -> _Found:
    for ballot, gained, lost in one_key_short(pile):
        yield from ((Why.KEY_MISSED, ballot, gained), (Why.ONLY_SO, ballot, lost))


def _with_a_gap(pile: Choices, hall: int) -> _Found:
    batch, people = pile.batch, pile.contest.candidates
    odd = np.flatnonzero((batch.marks == int(Mark.ABSTAIN)).sum(axis=0) == 1).tolist() if len(people) > 2 else []
    columns = sorted(range(len(people)), key=lambda who: batch.columns.get(people[who].key, who))
    told = {ballot for ballot, _ in batch.skipped}
    for ballot in odd if len(odd) <= min(hall // 3, LOOKED_UP) else ():
        if pile.counts(ballot) and ballot not in told:
            empty = pile.having(ballot, Mark.ABSTAIN)
            slid = pile.having(ballot, Mark.OPPOSE) if empty[0] in (columns[0], columns[-1]) else []
            yield Why.GAP, ballot, [*(empty if pile.room(ballot) else ()), *slid]


def _otherwise_filled(pile: Choices, explained: Collection[int], hall: int) -> _Found:
    """Yield the other ballots that choose too few, as whatever a typist drops from a row leaves it, or too many, as a
    row does that was filled in beforehand. Blank ones are as they seem, and doubtful ones go to the scrutineers."""
    batch, seats = pile.batch, pile.contest.seats
    chosen = np.count_nonzero(batch.marks == int(Mark.APPROVE), axis=0)
    chosen[[*pile.names]] = [seats - pile.room(ballot) for ballot in pile.names]
    plain = (batch.marks < Mark.ILLEGIBLE).all(axis=0) & (batch.marks != Mark.ABSTAIN).any(axis=0) & (batch.void == 0)
    plain[[*explained]] = False
    for why, odd, people in (
        (Why.UNFILLED, chosen < min(seats, len(batch.marks) - 1), pile.passed_over),
        (Why.OVERFILLED, chosen > seats, pile.chosen),
    ):
        # Where many leave a seat or two unused, those that leave most of them still stand out.
        kinds = (np.flatnonzero(some & plain).tolist() for some in (odd, odd & (2 * chosen < seats)))
        for ballot in next((some for some in kinds if len(some) <= min(hall // 4, LOOKED_UP)), ()):
            yield why, ballot, people(ballot)


def _closed_by_rulings(pile: Choices, rulings: Collection[Ruling]) -> _Found:
    """Yield the ballots ruled valid as a whole, and whom those of their doubtful places may mean that nobody ruled."""
    valid = {number_key(ruling.ballot) for ruling in rulings if ruling.read_as is ReadAs.VALID}
    for ballot, key in enumerate(map(number_key, (valid and pile.batch.numbers) or ())):
        if key in valid:
            own = [one for one in rulings if number_key(one.ballot) == key and one.read_as is not ReadAs.NAME]
            names = [one for one in pile.names.get(ballot, ()) if all(one.position != its.position for its in own)]
            people: list[int | str] = [who for one in names if one.ruled is Ruled.DROPPED for who in (one.key, ANYBODY)]
            if pile.room(ballot) > 0:
                people += pile.having(ballot, Mark.SETTLED)
                people += (who for one in names if one.key in ("", *pile.rules.printed) for who in pile.meant(one))
            yield Why.UNRULED, ballot, []
            yield Why.PERHAPS, ballot, [who for who in people if all(who != one.candidate for one in own)]


def _written_in(pile: Choices) -> _Found:
    """Yield the names that would not count, whomever they are found to mean: for their sign, or for want of a ×."""
    for name in (name for name in pile.batch.write_ins if (name.key or not name.ruled) and pile.counts(name.ballot)):
        ballot, bare = name.ballot, name.choice is Choice.UNMARKED
        if name.key in pile.rules.printed:
            others = [key for key, at in pile.contest.namesakes.items() if at is None and name_key(key) == name.key]
            yield (
                Why.PRINTED,
                ballot,
                (others or [name.key]) * (pile.room(ballot) > 0 and not name.ruled and not name.note),
            )
        elif pile.rules.chooses(name) is not Choice.OTHER:
            if pile.rules.needs_oppose and not pile.having(ballot, Mark.OPPOSE):
                yield Why.UNOPPOSED, ballot, [name.key]
                yield Why.PERHAPS, ballot, [ANYBODY]
        elif pile.room(ballot):
            yield Why.UNSIGNED if bare else Why.GAINSAID, ballot, [name.key]
            yield Why.PERHAPS, ballot, [ANYBODY] * bare  # a name that has no vote is compared with no other spelling
        else:
            yield Why.ONE_TOO_MANY if bare else Why.BUT_FOR_A_CROSS, ballot, pile.chosen(ballot)


def _one_off(batch: Batch, seats: int, hall: int) -> Iterator[tuple[Why, int, Mark]]:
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
        yield from ((why, at, mark) for at in ballots if len(ballots) <= min(hall // 3, LOOKED_UP))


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
    """Yield the odd ballots that approve just as many as are to lose and oppose nobody, with all the others: callers
    read out who is crossed out."""
    surplus = len(batch.marks) - contest.seats
    if 0 < 2 * surplus < contest.seats:
        approved = batch.marks == int(Mark.APPROVE)
        short = np.flatnonzero((approved.sum(axis=0) == surplus) & ~(batch.marks == int(Mark.OPPOSE)).any(axis=0))
        full = np.count_nonzero(approved.sum(axis=0) == contest.seats)
        two_kinds = full and 4 * (full + len(short)) >= 3 * batch.ballots  # who chooses fewer, chooses any number
        for ballot in short.tolist() if two_kinds or _SELDOM * len(short) <= batch.ballots else ():
            yield ballot, np.flatnonzero(~approved[:, ballot]).tolist()
