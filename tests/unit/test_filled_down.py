"""Marks that were dragged down, or moved when cells were deleted, are found; honest piles, sorted ones too, are not."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest

from tally.ballots.traces.filled_down import Filled, filled_down
from trust.copied_piles import Ballots, an_electorate, as_they_lie, in_heaps, the_line_first

Habit = Callable[[Ballots, np.random.Generator], Ballots]


@pytest.mark.parametrize("line", [0, 0.6, 1])
@pytest.mark.parametrize("lay", [as_they_lie, in_heaps, the_line_first])
def test_honest_piles_are_left_in_peace(lay: Habit, line: float) -> None:
    chance = np.random.default_rng(2)
    piles = [an_electorate(chance, int(chance.integers(2, 14)), line)(int(chance.integers(3, 200))) for _ in range(60)]
    assert [filled_down(lay(pile, chance)) for pile in piles] == [None] * 60


def mixed(ballots: int = 80) -> Ballots:
    """Return ballots on which people approve of four in five candidates, and seldom abstain."""
    return np.random.default_rng(5).choice([1, 2], (6, ballots), p=[0.8, 0.2]).astype(np.uint8)


def test_a_mark_dragged_down() -> None:
    marks = mixed()
    marks[2, 20:40] = 2
    found = filled_down(marks)
    assert found is not None
    assert (found.candidate, abs(found.first - 20) < 4, abs(found.last - 40) < 4) == (2, True, True)


def test_a_mark_filled_to_the_end_needs_fewer_cells_than_one_in_the_middle() -> None:
    marks = mixed(60)
    marks[2] = [*map(int, "121121221211221212112212122121"), *[2] * 30]
    assert (filled_down(marks), filled_down(np.roll(marks, 15, axis=1))) == (Filled(30, 60, 2), None)


def test_a_row_dragged_down() -> None:
    marks = mixed()
    marks[:, 30:42] = np.array([[2], [1], [2], [1], [2], [1]], dtype=np.uint8)
    assert filled_down(marks) == Filled(30, 42)


def test_cells_deleted_and_the_others_moved_left() -> None:
    marks = mixed()
    marks[2:, 50:58] = np.vstack([marks[3:, 50:58], np.zeros((1, 8), dtype=np.uint8)])
    assert filled_down(marks) == Filled(50, 58, 5)


@pytest.mark.parametrize("alike", [0, 0.7])
def test_a_row_dragged_to_the_end(alike: float) -> None:
    marks = mixed()
    marks[:, np.random.default_rng(1).random(80) < alike] = np.array([[1], [1], [1], [1], [1], [2]])
    marks[:, 68:] = np.array([[2], [1], [2], [1], [2], [1]])
    assert filled_down(marks) == Filled(68, 80)


def test_a_row_for_the_leaders_dragged_to_the_end_of_a_long_pile() -> None:
    marks = np.random.default_rng(5).choice([1, 2], (6, 150)).astype(np.uint8)
    marks[:, 125:] = np.array([[1], [1], [1], [1], [1], [2]])
    assert filled_down(marks) == Filled(125, 150)


def test_heaps_that_lie_below() -> None:
    chance = np.random.default_rng(2)
    piles = [the_line_first(an_electorate(chance, 9, 0.6)(80), chance)[:, ::-1] for _ in range(20)]
    piles.append(np.hstack([mixed(), np.zeros((6, 12), dtype=np.uint8)]))
    assert not any(map(filled_down, piles))
