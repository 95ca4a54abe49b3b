"""The figures that people fill in on an entry workbook's cover (封面), held against the ballots.

A team's cover may speak of the team or of the hall; what is of the hall waits until all files are counted.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice

from tally.ballots.by_hand.other_present import COUNT_HEADS, are_too_many_entitled, not_by_those_entitled, other_present
from tally.ballots.by_hand.pile_size import falls_short, is_a_slip
from tally.ballots.by_hand.results import REMEDY, all_approvals, surely_void
from tally.ballots.by_hand.void import void_or_in_doubt
from tally.ballots.notes.own_words import on_cover
from tally.ballots.remarks import Pile
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import MORE_THAN_ISSUED, RECOUNT
from tally.sheets.grid import Grid


@frozen
class OnCover:
    """A contest's number of people (实到), or of valid or void ballots, and where it stands. `own` is the file of whose
    ballots alone it speaks."""

    contest: str
    label: str
    number: int
    place: str
    own: str = ""


def against_cover(cover: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where the cover has a number of ballots, or void ones, that cannot be, or of people with which others pass
    (T857).

    Entry workbooks are made before people come: that another number came is nothing in itself.
    """
    for contest in election.contests:
        own = [pile for pile in piles if pile.contest.id == contest.id]
        batches = [pile.batch for pile in own]
        typed = sum(batch.ballots for batch in batches)
        for label, number, where in on_cover(cover, contest, election, ("收回",)):
            most = election.ballots_due(contest)
            if is_a_slip(number, typed, most) or falls_short(number, typed, most):
                found = say("表里写着“{text}”，这张表录入的是{count}张", text=f"{label}{number}", count=typed)
                yield warning("T857", where, found, RECOUNT)
        for label, number, where in on_cover(cover, contest, election, ("发出",)):
            if 3 * typed <= 4 * number < 4 * typed:
                found = say("表里写着“{text}”，这张表录入的是{count}张", text=f"{label}{number}", count=typed)
                yield warning("T857", where, found, MORE_THAN_ISSUED)
        yield from _of_the_people(cover, contest, typed, election)
        if said := [one for one, of_more in _said(cover, batches, contest, election) if not of_more]:
            yield from _against(said, batches, _void(own), contest, election)


def _of_the_people(cover: Grid, contest: Contest, typed: int, election: Election) -> Iterator[Problem]:
    """Warn where the vote is none by its cover's own figures: too few came, or more ballots were collected."""
    said = {
        label: (number, where) for label, number, where in on_cover(cover, contest, election, ("应到", "实到", "收回"))
    }
    (entitled, where), (came, cell), (collected, _) = (said.get(label, (0, "")) for label in ("应到", "实到", "收回"))
    if election.previous or election.preliminary or not typed:  # people come and go between votes
        return
    if are_too_many_entitled(entitled, max(came, election.attendance.present or typed), election):
        yield warning("T857", where, *not_by_those_entitled(f"应到{entitled}"))
    elif 0 < came < collected == typed:
        found = say("表里写着“{text}”，要计的是{count}张", text=f"实到{came}", count=typed)
        yield warning("T857", cell, found, COUNT_HEADS)


def of_the_hall(cover: Grid, piles: Sequence[AnyPile], election: Election) -> Iterator[OnCover]:
    """Yield what a team's cover says of more than its own ballots, and the void ones that it has beyond those typed
    as void: only a ruling makes doubtful ballots so."""
    for contest in election.contests:
        own = [pile for pile in piles if pile.contest == contest.id]
        ballots = [Pile(contest, pile) for pile in own if not isinstance(pile, Tallied)]
        least, most = _void(ballots)
        for one, of_more in _said(cover, own, contest, election):
            if of_more:
                yield one
            elif one.label != "实到" and least < _void_by(one, own) <= most:
                yield replace(one, own=cover.file)


def _void(piles: Sequence[Pile]) -> tuple[int, int]:
    """Return how many ballots are void at least, and with those in doubt. Blank ballots excuse nothing here: the paper
    to sign would have another number than the cover."""
    least, most = (sum(int(void(pile).sum()) for pile in piles) for void in (surely_void, void_or_in_doubt))
    return least, most


def _void_by(said: OnCover, piles: Sequence[AnyPile]) -> int:
    return said.number if said.label == "无效" else sum(pile.ballots for pile in piles) - said.number


def against_all(said: Sequence[OnCover], piles: Sequence[Tallied], election: Election) -> Iterator[Problem]:
    """Warn where what covers say `of_the_hall` is meant for all of one contest's counted `piles`, and is not theirs."""
    yield from islice(_not_ruled(said, piles), 1)
    said = [one for one in said if not one.own]
    ballots, void = sum(pile.ballots for pile in piles), sum(pile.ballots - pile.count.valid for pile in piles)
    partial = {one.place.rpartition(" › ")[0] for one in said if one.label == "有效" and 4 * one.number < 3 * ballots}
    meant = [one for one in said if one.place.rpartition(" › ")[0] not in partial]
    meant = [one for one in meant if one.label != "实到" or one.number >= ballots]
    yield from _against(meant, piles, (void, void), election.contest(piles[0].contest), election)


def _not_ruled(said: Sequence[OnCover], piles: Sequence[Tallied]) -> Iterator[Problem]:
    """Warn where a cover calls doubtful ballots void, and they were counted."""
    for one in said:
        own = [pile for pile in piles if pile.name.partition(" › ")[0] == one.own]
        if own and (void := sum(pile.ballots - pile.count.valid for pile in own)) < _void_by(one, own):
            found = say("表里写着“{text}”，录入的票里有{count}张无效", text=f"{one.label}{one.number}", count=void)
            remedy = say("有存疑之处的票照有效票计了；监票人认定整票无效的，写上裁定（tally doubtful），再计票")
            yield warning("T857", one.place, found, remedy)


def _said(
    cover: Grid, piles: Sequence[AnyPile], contest: Contest, election: Election
) -> Iterator[tuple[OnCover, bool]]:
    """Yield each figure, and whether it is of more ballots than these."""
    typed = sum(pile.ballots for pile in piles)
    said = [OnCover(contest.id, *one) for one in on_cover(cover, contest, election, ("实到", "有效", "无效"))]
    far_more = any(4 * one.number > 5 * typed for one in said if one.label != "实到")
    for one in said if typed else ():
        yield one, typed < election.ballots_due(contest) and (far_more or one.label == "实到")


def _against(
    said: Sequence[OnCover], piles: Sequence[AnyPile], void: tuple[int, int], contest: Contest, election: Election
) -> Iterator[Problem]:
    """Yield at most one problem of the people present, and one of the ballots, of which so many are `void` at least
    and at most."""
    present = election.attendance.present
    for one in (one for one in said if one.label == "实到" and one.number != present):
        votes = all_approvals(piles, contest)[0]
        if election.title and (doubt := other_present(one.number, votes, contest, election)):
            yield warning("T857", one.place, doubt, COUNT_HEADS)
            break
    for one in (one for one in said if one.label != "实到"):
        if not void[0] <= _void_by(one, piles) <= void[1]:
            found = say("表里写着“{text}”，录入的票里有{count}张无效", text=f"{one.label}{one.number}", count=void[0])
            yield warning("T857", one.place, found, REMEDY)
            break
