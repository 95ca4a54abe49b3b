"""Typed ballots as piles that the count reads (录入的票堆), while typing goes on and without a workbook."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import chain
from typing import TYPE_CHECKING

from tally.ballots.matrix import read_matrix
from tally.ballots.rulings.rulings_file import read_rulings
from tally.counting.canvass import canvass, void_before_counting
from tally.counting.doubtful import waiting_ballots
from tally.counting.missing import with_collected
from tally.counting.rulings import apply_rulings
from tally.desk.ballots_file import standing
from tally.desk.typed import Form, TypedBallot, rows
from tally.documents.explaining.doubtful import ContestInDoubt
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election
from tally.domain.problem import refuse
from tally.sheets.grid import grid_of_rows

if TYPE_CHECKING:
    from tally.desk.desk import Desk


def pile_of(election: Election, contest: Contest, ballots: Sequence[TypedBallot], form: Form) -> Batch:
    """Return typed ballots as a pile; raises `Problems` when the count could not read them."""
    grid = grid_of_rows(contest.office, contest.office, rows(ballots, form))
    read = read_matrix(grid, contest, election.method, contest.office, doubles=True)
    refuse(read.problems)
    assert read.batch is not None
    return read.batch


def while_typing(election: Election) -> Election:
    """Return the election for a look at unfinished ballots: a name without a sign chooses nobody until people say."""
    unmarked = election.method.writein_unmarked or "void"
    return replace(election, method=replace(election.method, writein_unmarked=unmarked))


def typed_in_doubt(desk: Desk, election: Election) -> list[ContestInDoubt]:
    """Return the typed ballots that wait for a ruling, as `tally doubtful` does; a ballot that the two typists have
    otherwise is compared first. Until all are typed nobody knows who will be elected."""
    piles, election, void = {}, while_typing(election), void_before_counting(election)
    rulings = read_rulings(election).rulings
    for contest in election.contests:
        ballots = standing(desk, contest)
        if desk.is_double(contest):
            open_ = {*desk.differing(contest), *chain.from_iterable(desk.missing(contest).values())}
            ballots = [ballot for ballot in ballots if ballot.number not in open_]
        if ballots and contest.id not in void:
            piles[contest.id] = (pile_of(election, contest, ballots, Form.of(contest)),)
    typed = {key: sum(pile.ballots for pile in kept) for key, kept in piles.items()}
    finished = {contest.id: typed.get(contest.id) == contest.collected for contest in election.contests}
    so_far = replace(election, contests=tuple(contest for contest in election.contests if contest.id in piles))
    so_far = with_collected(so_far, typed)
    ruled, _ = apply_rulings(so_far, piles, rulings)
    return [
        ContestInDoubt(
            result,
            waiting_ballots(so_far, result, [pile for pile in ruled[result.contest.id] if isinstance(pile, Batch)]),
            finished[result.contest.id],
        )
        for result in canvass(so_far, ruled).results
    ]
