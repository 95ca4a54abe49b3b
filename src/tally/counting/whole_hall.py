"""Figures of the whole hall (全场的手工数) that stand in one team's file: only all files together can answer them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, islice

from tally.ballots.by_hand.cover_figures import against_all
from tally.ballots.by_hand.figures import Noted
from tally.ballots.by_hand.other_present import COUNT_HEADS
from tally.ballots.by_hand.results import against_the_whole, is_read
from tally.ballots.by_hand.totals import of_no_ballots
from tally.counting.pieces import PieceCount, PileCount
from tally.domain.count import Tallied
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning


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
        problems += islice(chain(whole, of_no_ballots(totals, counted, contest) if totals else ()), 1)
        if covered := [one for part in parts for one in part.covered if one.contest == key]:
            problems += against_all(covered, counted, election) if counted else ()
    return problems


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
