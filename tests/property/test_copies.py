"""Which piles pass for copies of one another, and which never may."""

from __future__ import annotations

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tally.counting.patterns import KEPT, Patterns, patterns_of
from tally.counting.twice.copies import find_copies
from tally.domain.ballot import Batch, Choice, WriteIn
from trust.copied_piles import HABITS, Ballots, a_batch, an_electorate, copied, honest_elections


def part(marks: Ballots, contest: str = "committee") -> dict[str, Patterns]:
    return {contest: patterns_of(a_batch(contest, marks))}


def ballots(seed: int, number: int, candidates: int = 9, line: float = 0.5) -> Ballots:
    return an_electorate(np.random.default_rng(seed), candidates, line)(number)


def told(*piles: Ballots) -> list[tuple[int, int, bool]]:
    """Return which piles pass for copies, and whether that is certain."""
    return [(copy.first, copy.second, copy.certain) for copy in find_copies([part(pile) for pile in piles])]


@pytest.mark.long
def test_honest_elections_divided_at_random_are_never_refused() -> None:
    assert honest_elections(250, seed=7) == {"": 250}


def test_a_copy_of_thirty_ballots_is_found_in_whatever_order() -> None:
    for sort in (False, True):
        assert [copied(np.random.default_rng(seed), 30, 0.5, sort=sort) for seed in range(5)] == ["refused"] * 5


@pytest.mark.parametrize("times", [9, 10, 40, 150])
@pytest.mark.parametrize("changed", [False, True])
def test_a_pile_is_no_less_a_copy_for_being_given_often(times: int, changed: bool) -> None:
    """As where a filled-in example was handed to every team as its form; three teams typed their own."""
    piles = [ballots(1, 30).copy() for _ in range(times)]
    for at, pile in enumerate(piles[1:] if changed else ()):
        pile[at % 9, at % 30] = 0
    found = told(*(ballots(seed, 30) for seed in (2, 3, 4)), *piles)
    assert {second for _, second, certain in found if certain} == {*range(4, times + 3)}
    assert all(first >= 3 for first, _, _ in found)


@pytest.mark.parametrize(("candidates", "line"), [(2, 0.5), (4, 0.9), (9, 0.9)])
def test_hundreds_of_small_teams_are_no_copies(candidates: int, line: float) -> None:
    vote = an_electorate(np.random.default_rng(5), candidates, line)
    assert told(*(vote(12) for _ in range(300))) == []


def test_a_copy_typed_over_but_for_its_last_ballots() -> None:
    assert [copied(np.random.default_rng(seed), 50, 0.5, left=15) for seed in range(5)] == ["refused"] * 5


@pytest.mark.parametrize("rows", [15, 20])
def test_some_rows_of_another_team(rows: int) -> None:
    """The last ballots of one pile, pasted before those of another, whose own last ones are forgotten."""
    for seed in range(5):
        first, second = ballots(seed, 40, line=0.2), ballots(seed + 50, 40, line=0.2)
        assert told(first, second) == []
        assert told(first, np.concatenate([first[:, -rows:], second[:, :-rows]], axis=1)) == [(0, 1, True)]


def test_ten_ballots_all_different() -> None:
    """The piles of two small teams: one copied, with a cell changed, sorted anew, and another one."""
    pile = np.array([[1, 1, 1, 2, 1, 1, 0, 1, 2, 1], [1, 1, 1, 1, 1, 2, 1, 1, 1, 2]], dtype=np.uint8)
    pile = np.concatenate([pile, [[1, 2, 1, 1, 0, 1, 1, 2, 1, 2], [2, 2, 0, 2, 2, 2, 2, 0, 1, 1]]]).astype(np.uint8)
    changed = pile.copy()
    changed[2, 4] = 2
    assert told(pile, pile) == told(pile, changed) == [(0, 1, True)]
    assert told(pile, pile[:, [3, 8, 0, 6, 1, 9, 4, 2, 7, 5]]) == [(0, 1, False)]
    assert told(pile, pile[:, ::-1]) == [(0, 1, True)]
    assert told(pile, pile[:, :6]) == [(0, 1, False)]
    assert told(pile, pile[::-1]) == []


@pytest.mark.parametrize("number", [3, 5, 50, 5000])
def test_teams_of_one_mind_are_no_copies(number: int) -> None:
    alike = np.repeat(np.array([[1], [1], [1], [2]], dtype=np.uint8), number, axis=1)
    assert told(alike, alike) == told(alike, alike, alike[:, 1:]) == []
    but_two = alike.copy()
    but_two[0, -2:] = 2
    assert told(but_two, but_two) == []


@given(st.integers(0, 2**32), st.integers(2, 60), st.permutations(range(4)))
@settings(max_examples=40, deadline=None)
def test_the_order_of_the_files_changes_nothing(seed: int, number: int, order: list[int]) -> None:
    piles = [ballots(seed + team, number, 5, 0.6) for team in range(3)]
    piles.append(piles[0][:, number // 4 :])
    found = {(frozenset(pair), certain) for *pair, certain in told(*piles)}
    anew = {(frozenset(order[at] for at in pair), certain) for *pair, certain in told(*(piles[at] for at in order))}
    assert found == anew


def test_a_sheet_with_everybody_beside_that_of_a_team() -> None:
    teams = [ballots(team, 25) for team in range(6)]
    assert told(np.concatenate(teams, axis=1), teams[3]) == [(0, 1, True)]
    assert told(np.concatenate(teams[:3], axis=1), np.concatenate(teams[2:], axis=1)) == [(0, 1, True)]
    assert told(np.concatenate(teams[:3], axis=1), np.concatenate(teams[3:], axis=1)) == []


def test_long_piles_are_known_by_their_groups() -> None:
    box = ballots(1, 3 * KEPT)
    first, second = box[:, : KEPT + 900], box[:, KEPT + 900 : 2 * KEPT + 1800]
    again = first[:, np.random.default_rng(2).permutation(first.shape[1])]
    again[3, :4] = 0
    assert told(first, second) == []
    assert told(first, second, again) == [(0, 2, True)]


def test_evidence_of_two_contests_adds_up() -> None:
    piles = [ballots(seed, 10, line=0.4)[:, ::-1] for seed in range(4)]
    both = [part(piles[0]) | part(piles[1], "discipline"), part(piles[2]) | part(piles[3], "discipline")]
    again = part(piles[0][:, ::-1]) | part(piles[1][:, ::-1], "discipline")
    alone = find_copies([part(piles[0]), part(piles[2]), part(piles[0][:, ::-1])])
    assert max((copy.evidence for copy in alone), default=0) < find_copies([*both, again])[0].evidence


@given(st.integers(0, 2**32), st.integers(0, 90), st.integers(0, 90), st.sampled_from(HABITS))
@settings(max_examples=30, deadline=None)
def test_the_patterns_of_a_pile_are_those_of_its_parts(seed: int, number: int, cut: int, lay: object) -> None:
    marks = ballots(seed, number)
    whole = patterns_of(a_batch("committee", marks), part=True)
    parts = [patterns_of(a_batch("committee", part), part=True) for part in (marks[:, :cut], marks[:, cut:])]
    together = parts[0] + parts[1]
    assert together.ballots == whole.ballots == number
    assert together.order.tolist() == whole.order.tolist()
    assert together.groups is not None
    assert whole.groups is not None
    assert together.groups.tolist() == whole.groups.tolist()


def test_names_and_void_ballots_are_part_of_a_pattern() -> None:
    marks = np.ones((3, 2), dtype=np.uint8)
    alike = Batch("committee", "", marks, np.zeros(2, dtype=np.uint8))
    named = WriteIn(1, 1, "戊五", "戊五", Choice.APPROVED)
    void = Batch("committee", "", marks, np.array([0, 1], dtype=np.uint8))
    written = Batch("committee", "", marks, np.zeros(2, dtype=np.uint8), (named,))
    assert [len(set(patterns_of(batch).order.tolist())) for batch in (alike, void, written)] == [1, 2, 2]
