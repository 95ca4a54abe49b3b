"""Of more odd ballots than people will fetch, those come first on which one column is empty several times running;
where that is beyond chance and decides, they are asked about."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import (
    a_box,
    a_contest,
    a_count,
    a_folder,
    a_whole_folder,
    a_workbook,
    an_election,
    ballot_rows,
    canvassed,
)
from running import tally
from tally.counting.canvass import Pile
from tally.counting.seen_numbers import Numbers
from tally.records.questions.empty_in_a_row import cleared_cells, empty_in_a_row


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


def a_hall(chance: Random, ballots: int = 120) -> list[str]:
    """Return ballots for seven of nine, with two rivals for the last seat, and a cell left empty on one in ten."""
    rows = []
    for _ in range(ballots):
        signs = ["○"] * 9
        while signs.count("×") < 2:
            signs[chance.choices(range(9), (1, 1, 2, 1, 3, 1, 14, 14, 40))[0]] = "×"
        if chance.random() < 0.1:
            signs[chance.choice((6, 7, 8, chance.randrange(9)))] = "_"
        rows.append("".join(signs))
    return rows


def asked_of(ballots: list[str]) -> list[str]:
    election = an_election(contest := a_contest(), present=len(ballots))
    counted = canvassed(election, box := a_box(contest, ballots))
    [result] = counted.results
    seen = replace(result, piles=(replace(result.piles[0], marks=box.marks),))
    return [str(one.found) for one in cleared_cells(replace(counted, results=(seen,)), ())]


BOTH = ("○○○○○○○××", "○○○○○○×○×")


def two_rivals(lead: int, *run: str) -> list[str]:
    """Return ballots on which G leads H by so many votes, and a `run` of further ones from the 21st on."""
    rows = Random(4).sample([BOTH[0]] * (48 + lead) + [BOTH[1]] * 48, 96 + lead)
    return [*rows[:18], *BOTH, *run, *BOTH[::-1], *rows[18:]]


CLEARED = ("○○○○○○×_×", "×○○○○○×_○", "○○○○○○×_×", "○×○○○○×_○", "○○○○○○×_×")


def test_five_cleared_cells_that_decide_are_asked_about(tmp_path: Path) -> None:
    names, ballots = [*"甲乙丙丁戊己庚辛壬"], two_rivals(3, *CLEARED)
    for at in [at for at, row in enumerate(ballots) if row[7] == "×"][::20]:  # so it is no longer certain (T883)
        ballots[at] = "○○○○○○○_×"
    rows = ballot_rows(ballots, ("票号", *names))
    a_workbook(a_folder(tmp_path, names=names, seats=7, present=108) / "b.xlsx", {"党委委员": rows})
    assert "第21张起一连5张票，辛的一格都空着" in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("ballots", "asked"),
    [
        (two_rivals(4, *CLEARED), True),
        (two_rivals(6, *CLEARED), False),  # nothing hangs on them
        (two_rivals(1, *CLEARED[:3]), False),  # chance
        (two_rivals(3, *[CLEARED[0]] * 5), False),  # a heap of equal ballots
        (two_rivals(3, "_○○○○○×○×", *CLEARED, "○_○○○○○××"), False),  # a heap of ballots with an empty cell
        (sorted(two_rivals(3, *CLEARED), key=lambda row: row[7]), False),  # laid out by that candidate
        (two_rivals(0, *["○○○○○○○_×", "×○○○○○○_○"] * 2), False),  # full as they are
    ],
)
def test_which_runs_are_asked_about(ballots: list[str], asked: bool) -> None:
    assert bool(asked_of(ballots)) == asked


@pytest.mark.long
def test_honest_halls_are_hardly_ever_asked() -> None:
    assert sum(bool(asked_of(a_hall(Random(seed)))) for seed in range(2000)) <= 2
