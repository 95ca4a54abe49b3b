"""Figures of the whole hall (全场的手工数) that stand in one team's file: only all files together can answer them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, groupby, islice
from operator import sub

from tally.ballots.by_hand.cover_figures import against_all
from tally.ballots.by_hand.figures import Noted
from tally.ballots.by_hand.labels import WITHHELD
from tally.ballots.by_hand.other_present import COUNT_HEADS
from tally.ballots.by_hand.results import REMEDY, against_the_whole, all_approvals, is_read, of_a_third_team
from tally.ballots.by_hand.totals import of_no_ballots
from tally.ballots.by_hand.which_ballots import other_statements
from tally.counting.pile_count import PieceCount, PileCount
from tally.domain.count import Tallied
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning

_SLIPS = 32  # votes for each that a count of the whole hall may lack; a running total lacks more


def against_the_hall(
    election: Election, parts: Sequence[PieceCount], piles: Mapping[str, Sequence[PileCount]]
) -> list[Problem]:
    """Warn where what the `parts` could not account for is not what all `piles`, by contest, give either (T857)."""
    problems: list[Problem] = []
    for key, found in piles.items():
        contest, counted = election.contest(key), [Tallied(key, pile.name, pile.count) for pile in found]
        noted = [one for part in parts for of, one in part.noted if of == key]
        totals = [one for part in parts for of, one in part.totals if of == key]
        whole = _other_figures(noted, counted, contest, election) if noted else ()
        teams = of_its_own_team(noted, counted, contest)
        nobodys = of_no_ballots(totals, counted, contest, trial=not election.title) if totals else ()
        problems += islice(chain(whole, nobodys, teams), 1)
        if covered := [one for part in parts for one in part.covered if one.contest == key]:
            problems += against_all(covered, counted, election) if counted else ()
    return [*problems, *_stated(election, parts, piles, problems)] if parts[1:] else problems


def of_the_whole_hall(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> dict[str, Sequence[PileCount]]:
    """Return an entry's piles, by contest, where they are all its ballots: an entry may as well be one team's."""
    due = {key: election.ballots_due(election.contest(key)) for key in piles}
    return {key: some for key, some in piles.items() if sum(pile.read for pile in some) == due[key] > 0}


def of_its_own_team(noted: Sequence[Noted], piles: Sequence[Tallied], contest: Contest) -> Iterator[Problem]:
    """Warn of more votes than a file has, which are yet nearer to its own than to any other ballots': the team has
    called more ballots than it typed."""
    approving = (one for one in noted if one.figures and one.kind not in WITHHELD)
    for file, some in groupby(approving, lambda one: one.grid.file):
        yield from _more_than_typed(file, some, piles, contest)


def _more_than_typed(
    file: str, noted: Iterable[Noted], piles: Sequence[Tallied], contest: Contest
) -> Iterator[Problem]:
    own = [pile for pile in piles if pile.name.partition(" › ")[0] == file]
    if not (others := [pile for pile in piles if pile.name.partition(" › ")[0] != file]):
        return
    heaps = (own, piles, *([pile] for pile in others), *([*own, pile] for pile in others))
    typed, *rest = (all_approvals(some, contest)[0] for some in heaps)
    for one in noted:
        apart, *further = ([*map(abs, map(sub, one.figures, votes))] for votes in (typed, *rest))
        # Teams vote alike, so another one's is known only where it fits but for a slip.
        anothers = any(2 * sum(off) < sum(apart) and 2 * off.count(0) > len(off) for off in further)
        if 0 < 3 * sum(apart) <= sum(typed) and sum(apart) < sum(further[0]) and not anothers:
            at = apart.index(max(apart))
            figures = {"name": contest.candidates[at].name, "noted": one.figures[at], "typed": typed[at]}
            if len({*one.figures}) > 1 and not any(of_a_third_team(one, pile) for pile in own):
                yield warning("T857", one.place, say("这里{name}是{noted}票，录入的是{typed}票", **figures), REMEDY)


def _stated(
    election: Election, parts: Sequence[PieceCount], piles: Mapping[str, Sequence[PileCount]], told: Sequence[Problem]
) -> Iterator[Problem]:
    """Warn of the numbers of ballots and people that stand with the hall's votes, or follow from its signatures."""
    counted = [Tallied(key, pile.name, pile.count) for key, found in piles.items() for pile in found]
    votes = {key: sum(who.approve for pile in some for who in pile.count.candidates) for key, some in piles.items()}
    noted = (
        one for part in parts for key, one in part.noted if _SLIPS * sum(one.figures) > (_SLIPS - 1) * votes.get(key, 0)
    )
    sheets = (*(one.grid for one in noted), *(grid for part in parts for grid in part.signed))
    unread = {grid.place(): grid for grid in sheets if not is_read(grid, counted)}
    return other_statements([*unread.values()], counted, election, [*told, *chain(*(part.problems for part in parts))])


def _other_figures(
    noted: Sequence[Noted], piles: Sequence[Tallied], contest: Contest, election: Election
) -> Iterator[Problem]:
    from tally.ballots.by_hand.corrected import not_corrected
    from tally.ballots.by_hand.written_in import written_in_by_hand

    yield from against_the_whole(noted, piles, contest, election)
    for grid in {one.grid.place(): one.grid for one in noted if not is_read(one.grid, piles)}.values():
        yield from (*written_in_by_hand(grid, piles, contest, election), *not_corrected(grid, piles, contest))


def more_present_on_covers(election: Election, parts: Sequence[PieceCount]) -> list[Problem]:
    """Warn where a counting place's cover has more people present than the count (T857). Whether that elects others
    only the merge could tell, and it sees no cover."""
    present, entitled = election.attendance.present, election.attendance.entitled
    noted = (one for part in parts for one in part.covered if one.label == "实到" and one.number != entitled)
    for one in (one for one in noted if present and one.number > present):
        found = say("这里写实到{noted}名，计票按{present}名", noted=one.number, present=present or 0)
        return [warning("T857", one.place, found, COUNT_HEADS)]
    return []
