"""What an audit promises, on elections of every kind: entries that elect others than the papers show enough errors."""

from __future__ import annotations

import random
from dataclasses import replace
from fractions import Fraction

import pytest

from building import canvassed
from tally.domain.legend import Mark
from tally.records.record import make_record
from tally.records.sampling.audit import ballots_of, overstatements, plans
from tally.records.sampling.vote_margin import reaches
from trust.random_elections import a_pile, an_election_and_its_ballots

pytestmark = pytest.mark.long


def test_another_outcome_needs_as_many_errors_and_as_many_ballots_as_are_said() -> None:
    turned = 0
    for seed in range(2000):
        chance = random.Random(seed)
        election, rows = an_election_and_its_ballots(chance)
        (contest,), entered = election.contests, a_pile(election, rows)
        changed, marks = chance.randint(0, entered.ballots), entered.marks.copy()
        for who in chance.sample(range(len(marks)), chance.randint(1, 2)):
            marks[who, :changed] = chance.choice((Mark.APPROVE, Mark.OPPOSE))
        piles = entered, replace(entered, marks=marks)
        said, true = (make_record(canvassed(election, pile), []) for pile in piles)
        wrong = {*said["contests"][0]["outcome"]["elected"]} ^ {*true["contests"][0]["outcome"]["elected"]}
        for plan in plans(election, said, {contest.id: piles[:1]}, Fraction(1, 20)) if wrong else ():
            turned += 1
            seen = zip(*(ballots_of(election, contest, pile) for pile in piles), strict=True)
            assert plan.span == 0 or sum(overstatements(plan, seen)) >= plan.span, seed
            assert all(one.ballots <= changed for one in reaches(said["contests"][0]) if one.name in wrong), seed
    assert turned > 100
