"""Of more odd ballots than people will fetch, those come first on which one column is empty several times running."""

from __future__ import annotations

from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import a_box, a_contest, a_count, a_whole_folder
from running import tally
from tally.counting.canvass import Pile
from tally.counting.seen_numbers import Numbers
from tally.records.questions.empty_in_a_row import empty_in_a_row


@pytest.mark.parametrize(
    ("column", "numbers", "found"),
    [
        ("○×___○×○○×○×", range(41, 53), {"43", "44", "45"}),
        ("○×___○×○○×○×", (), {"3", "4", "5"}),
        ("○×__○_×○○×○×", range(41, 53), set()),
        ("○×___○×○○×○_", range(41, 53), set()),  # too usual
        ("○×___○×○○×○×", (1, *range(3, 14)), set()),  # nobody knows which number a row has
    ],
)
def test_which_ballots(column: str, numbers: range, found: set[str]) -> None:
    marks = a_box(a_contest(1, "AB"), [f"×{sign}" for sign in column]).marks
    pile = Pile("pile", a_count([0, 0], 12), numbers=Numbers.of(np.array(numbers, dtype=np.int64)), marks=marks)
    assert empty_in_a_row(pile) == found


def test_they_are_among_the_handful(tmp_path: Path) -> None:
    ballots = Random(5).sample(["○○○×"] * 43 + ["○○×○"] * 41, 84)
    for at in range(2, 74, 6):
        ballots.insert(at, "○○_×" if at % 12 == 2 else "○○×_")
    ballots[85:85] = ["○○×_"] * 3
    out = tally("count", a_whole_folder(tmp_path, ballots) / "ballots.xlsx").out
    assert "86—88等15张" in out, out
