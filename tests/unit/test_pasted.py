"""Rows pasted twice into one sheet are found; honest piles, sorted ones too, are left in peace."""

from __future__ import annotations

import random

import numpy as np
import pytest

from tally.counting.twice.pasted_twice import pasted_twice, perhaps_pasted


def a_pile(chance: random.Random, ballots: int, alike: float, *, sorted_teams: int = 0) -> list[int]:
    """Return patterns of ballots, so many of them like the list of nominees; teams may have sorted theirs."""
    drawn = [0 if chance.random() < alike else int(chance.expovariate(0.15)) + 1 for _ in range(ballots)]
    if not sorted_teams:
        return drawn
    size = -(-ballots // sorted_teams)
    return [one for start in range(0, ballots, size) for one in sorted(drawn[start : start + size])]


@pytest.mark.parametrize("teams", [0, 1, 3, 6])
@pytest.mark.parametrize("alike", [0.1, 0.4, 0.8])
def test_honest_piles_repeat_nothing(teams: int, alike: float) -> None:
    chance = random.Random(7)
    piles = [a_pile(chance, chance.randint(5, 200), alike, sorted_teams=teams) for _ in range(80)]
    assert [pile for pile in piles if pasted_twice(np.array(pile, dtype=np.uint32))] == []
    assert [pile for pile in piles if perhaps_pasted(np.array(pile, dtype=np.uint32))] == []


@pytest.mark.parametrize(("ballots", "pasted"), [(40, 20), (148, 30), (400, 60)])
def test_a_stretch_pasted_again_is_found(ballots: int, pasted: int) -> None:
    chance = random.Random(11)
    for _ in range(20):
        pile = a_pile(chance, ballots, 0.3)
        start = chance.randrange(ballots - pasted)
        found = pasted_twice(np.array([*pile, *pile[start : start + pasted]], dtype=np.uint32))
        assert found is not None
        assert found.length >= pasted
        assert found.second >= ballots - 3
