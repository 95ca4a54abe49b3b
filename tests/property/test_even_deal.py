"""The chance of a deal against all deals written out, and a copy that only it gives away."""

from __future__ import annotations

from collections import Counter
from itertools import combinations
from random import Random

import numpy as np
from hypothesis import given
from hypothesis import strategies as st

from tally.counting.patterns import Patterns, patterns_of
from tally.counting.twice.copies import find_copies
from tally.counting.twice.even_deal import dealt_alike, dealt_from_all
from tally.domain.ballot import Batch
from tally.domain.legend import Mark

PILES = st.lists(st.integers(0, 3), max_size=5)


@given(PILES, PILES)
def test_every_deal_is_counted_once(first: list[int], second: list[int]) -> None:
    both = Counter(first + second)
    paired = [(Counter(hand) & (both - Counter(hand))).total() for hand in combinations(first + second, len(first))]
    alike = (Counter(first) & Counter(second)).total()
    found = dealt_alike(np.array(first, dtype=np.uint32), np.array(second, dtype=np.uint32))
    exact, usual = (alike, sum(pairs >= alike for pairs in paired), len(paired)), (alike, len(paired), len(paired))
    assert found == exact or (found == usual and 3 * (min(len(first), len(second)) - alike) >= 0.78 * len(both))


def box(seed: int) -> list[list[Mark]]:
    """Return fifty ballots that strike two of nine, the last ones most often."""
    chance = Random(seed)
    struck = ({*chance.choices(range(9), [1, 1, 1, 1, 2, 3, 8, 8, 9], k=2)} for _ in range(50))
    return [[Mark.OPPOSE if at in out else Mark.APPROVE for at in range(9)] for out in struck]


def part(ballots: list[list[Mark]]) -> dict[str, Patterns]:
    marks = np.array(ballots, dtype=np.uint8).T
    return {"committee": patterns_of(Batch("committee", "", marks, np.zeros(len(ballots), dtype=np.uint8)))}


def pairs(*piles: list[list[Mark]]) -> list[tuple[int, int]]:
    return [(copy.first, copy.second) for copy in find_copies([*map(part, piles)])]


def test_a_copy_that_was_sorted_and_has_four_other_ballots() -> None:
    assert pairs(box(1), box(2), sorted(box(1)[4:] + box(3)[:4])) == [(0, 2)]
    assert pairs(box(1), box(2), sorted(box(3))) == []


@given(*[st.lists(st.integers(0, 3), max_size=3)] * 3)
def test_every_deal_from_the_whole_is_counted_once(first: list[int], second: list[int], rest: list[int]) -> None:
    whole, alike = first + second + rest, (Counter(first) & Counter(second)).total()
    paired = [
        (Counter(hand) & Counter(other)).total()
        for hand in combinations(whole, len(first))
        for other in combinations((Counter(whole) - Counter(hand)).elements(), len(second))
    ]
    found = dealt_from_all(*(np.array(pile, dtype=np.uint32) for pile in (first, second, whole)))
    assert found == (alike, sum(pairs >= alike for pairs in paired), len(paired))


def test_small_sorted_copies_are_told_by_the_whole_count() -> None:
    halls = [[box(10 * seed + team)[:15] for team in range(6)] for seed in range(20)]
    assert sum(pairs(*teams[:5], sorted(teams[0])) == [(0, 5)] for teams in halls) >= 17
    assert not any(pairs(*teams) for teams in halls)
