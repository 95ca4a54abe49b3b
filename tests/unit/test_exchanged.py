"""A team whose columns or signs changed places is told; teams that only think otherwise are left in peace."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import pytest

from building import a_contest
from tally.counting.slips.exchanged import Exchanged, Team, exchange_problems, exchanged, of_one_sign
from tally.domain.count import CandidateCount, Count

SHARES = (0.95, 0.9, 0.85, 0.8, 0.35)


def teams(chance: np.random.Generator, ballots: int, number: int, apart: float = 0) -> list[Team]:
    """Return teams whose people differ by so much in what they think of each candidate."""
    drawn = []
    for _ in range(number):
        odds = np.array([share / (1 - share) for share in SHARES]) * np.exp(chance.normal(0, apart, len(SHARES)))
        drawn.append(Team(ballots, tuple(chance.binomial(ballots, odds / (1 + odds)).tolist())))
    return drawn


@pytest.mark.parametrize("apart", [0, 0.3, 1.0])
def test_honest_teams_are_left_in_peace(apart: float) -> None:
    chance = np.random.default_rng(3)
    sizes = [(int(chance.integers(5, 300)), int(chance.integers(2, 9))) for _ in range(1000)]
    assert sum(len(exchanged(teams(chance, *size, apart))) for size in sizes) <= 1


@pytest.mark.parametrize("ballots", [40, 100, 2000])
def test_two_columns_or_all_signs_exchanged(ballots: int) -> None:
    chance = np.random.default_rng(4)
    found = []
    for _ in range(100):
        first, *others = teams(chance, ballots, 4)
        a, b, c, d, e = first.approve
        found += [exchanged([Team(ballots, (e, b, c, d, a)), *others]) == [Exchanged(0, (0, 4))]]
        found += [exchanged([first.mirrored(), *others]) == [Exchanged(0, ())]]
    assert sum(found) > 190


def told(*approvals: Sequence[int]) -> list[tuple[str, str]]:
    piles = [
        (f"{at}组.xlsx", Count("committee", tuple(CandidateCount(yes, 50 - yes) for yes in votes), 50))
        for at, votes in enumerate(approvals, start=1)
    ]
    problems = exchange_problems(a_contest(2, "甲乙丙"), piles)
    return [(problem.code, problem.place) for problem in problems]


def test_what_is_said_of_it() -> None:
    rest = ((46, 40, 12), (44, 42, 15), (45, 41, 11))
    assert told(*rest, (45, 13, 40)) == [("T880", "4组.xlsx")]
    assert told((5, 9, 38), *rest) == [("T881", "1组.xlsx")]


def test_of_two_teams_it_is_said_once() -> None:
    assert told((46, 40, 12), (45, 13, 40)) == [("T880", "1组.xlsx")]
    assert told((46, 40, 12), (44, 42, 15)) == told((46, 40, 12)) == []


def test_all_columns_moved_on_by_one() -> None:
    rest = [Team(50, (46, 40, 33, 24, 14))] * 2
    assert [one.team for one in exchanged([*rest, Team(50, (40, 33, 24, 14, 46))])] == [2]


def test_all_columns_typed_from_the_other_end() -> None:
    votes = (55, 54, 49, 49, 36, 22, 19)
    assert exchanged([Team(60, votes), Team(60, votes[::-1])])


def test_abstentions_stay_where_two_signs_are_exchanged() -> None:
    right, wrong = Team(60, (58, 55, 2), (1, 3, 40)), Team(60, (1, 3, 40), (58, 55, 2))
    assert Exchanged(1, ()) in exchanged([right, wrong])


@pytest.mark.parametrize(("votes", "found"), [(0, [(2, 1)]), (50, [(2, 1)]), (20, [])])
def test_one_sign_down_a_whole_column(votes: int, found: list[tuple[int, int]]) -> None:
    assert [*of_one_sign([Team(50, (46, 25, 12)), Team(50, (44, 27, 15)), Team(50, (45, votes, 11))])] == found
