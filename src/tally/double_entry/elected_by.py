"""Whom an entry elects before any ruling (照这一份谁当选): what is asked about a settlement hangs on it."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

from tally.ballots.by_hand.cut_off import CutOff
from tally.counting.canvass import ranked_people
from tally.counting.kernel import count
from tally.domain.count import AnyPile, Count, ahead
from tally.domain.election import Contest, Election

Person = int | str  # a candidate's place, or the key of a name written in


def elected_by(election: Election, contest: Contest, piles: Sequence[AnyPile]) -> set[Person]:
    """Return whom some piles elect."""
    votes = approvals(election, contest, counted(election, contest, piles))
    return ahead(votes, contest.seats, CutOff.of(election, contest).need())


def overturned(
    election: Election, contest: Contest, agreed: AnyPile, entries: Iterable[Sequence[AnyPile]]
) -> set[Person]:
    """Return whose seat hangs on a settlement, where both `entries` elect the same and the `agreed` one others."""
    one, other = (elected_by(election, contest, piles) for piles in entries)
    return one ^ elected_by(election, contest, [agreed]) if one == other else set()


def counted(election: Election, contest: Contest, piles: Sequence[AnyPile]) -> Count:
    """Return the count of one or more piles together."""
    first, *rest = (count(pile, contest, election.method, election.roster) for pile in piles)
    return sum(rest, first)


def approvals(election: Election, contest: Contest, figures: Count) -> dict[Person, int]:
    """Return the approvals of all who may be elected."""
    return {one.person: one.approve for one in ranked_people(election, contest, figures)}


def named(contest: Contest, people: Collection[Person]) -> tuple[str, ...]:
    """Return the names of some people: candidates as on the ballot, then those written in."""
    printed = (who.name for at, who in enumerate(contest.candidates) if at in people)
    return (*printed, *sorted(who for who in people if isinstance(who, str)))
