"""A bundle typed a second time with slips is found wherever it stands, and honest ballots are left alone."""

from __future__ import annotations

import numpy as np
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from tally.counting.twice.edited_copy import same_heaps
from tally.counting.twice.typed_again import typed_again
from trust.stacked_piles import HABITS, crossing_out, nth_hall, said_of, verdict
from trust.thinned_piles import chances
from trust.typed_twice import of_honest_teams


@given(st.integers(0, 2**32), st.integers(0, 40), st.integers(70, 120), st.lists(st.integers(4, 25), max_size=3))
@example(1479457, 10, 70, [])  # by chance some of its neighbours are equal
@settings(max_examples=25, deadline=None)
def test_both_stretches_are_named(seed: int, first: int, second: int, skipped: list[int]) -> None:
    box = np.random.default_rng(seed).integers(0, 30, 120, dtype=np.uint32)
    copy = np.delete(box[first : first + 30], skipped)
    copy[len(copy) // 2] = 99
    found = typed_again(np.insert(box, second, copy))
    assert found is not None
    assert (abs(found.first - first) < 8, abs(found.second - second) < 8) == (True, True)


@pytest.mark.parametrize(("rows", "said"), [(5, False), (7, True)])
def test_the_longer_the_surer(rows: int, said: bool) -> None:
    box = np.random.default_rng(1).integers(0, 14, 100, dtype=np.uint32)
    found = typed_again(np.concatenate([box, box[:rows]]))
    assert (found is not None) is said


def test_teams_that_sort_alike_have_their_odd_ballots_in_one_order() -> None:
    team = np.repeat(np.arange(12, dtype=np.uint32), [30, 20, *[1] * 10])
    assert typed_again(np.tile(team, 2)) is None


def test_two_teams_of_one_mind_among_others() -> None:
    chance = np.random.default_rng(2)
    like_minded = [chance.choice(3, 40, p=(0.8, 0.1, 0.1)) for _ in range(2)]
    hall = np.concatenate([like_minded[0], chance.integers(3, 20, 200), like_minded[1]])
    assert typed_again(hall.astype(np.uint32)) is None


@pytest.mark.long
def test_honest_elections_are_told_nothing() -> None:
    assert {*map(of_honest_teams, chances(200))} == {""}


@pytest.mark.parametrize(
    ("sizes", "asked"),
    [((8, 8, 3, 2, 1, 1, 1, 1), True), ((8, 7, 4, 1, 2, 1, 1, 1), False), ((8, 8, 3, 2, 1, 1, 2, 0), False)],
)
def test_heaps_with_a_few_other_sizes(sizes: tuple[int, ...], asked: bool) -> None:
    patterns = np.arange(8, dtype=np.uint32)
    assert any(same_heaps([np.repeat(patterns, (9, 7, 3, 2, 1, 1, 1, 1)), np.repeat(patterns, sizes)])) is asked


@pytest.mark.parametrize("nth", [422, 1552, 2131])
def test_stacks_that_once_passed_for_copies(nth: int) -> None:
    assert said_of(nth_hall(nth)[1]) == []


@pytest.mark.long
def test_teams_that_stack_by_the_first_name_crossed_out() -> None:
    for chance in chances(300):
        fill_in = crossing_out(chance, 9, 7)
        assert not verdict(said_of([[HABITS["first_cross"](fill_in(30), chance) for _ in range(4)]]))
