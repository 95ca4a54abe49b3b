"""Some rows of a sheet were pasted from one whose columns stand in another order."""

from __future__ import annotations

from itertools import combinations
from math import comb
from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally
from tally.counting.slips.exchanged_stretch import exchanged_stretches
from tally.domain.legend import Mark
from typists import settled

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "何秋分", "陈大雪", "郑小暑")
WAYS = {"○○○××": 28, "○○×○×": 24, "○×○○×": 14, "×○○○×": 14, "○×○×○": 6, "×○×○○": 6, "○○××○": 4}


def a_hall(seed: int) -> list[list[str]]:
    return [[*way] for way in Random(seed).sample([*WAYS], 96, counts=[*WAYS.values()])]


def counted(ballots: list[list[str]], folder: Path) -> str:
    a_workbook(folder / "票.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *NAMES))})
    run = tally("count", "票.xlsx", "--seats", 3, cwd=folder)
    return run.out + run.err


@pytest.mark.parametrize(("first", "rows"), [(4, 21), (40, 24), (78, 18)])
def test_the_two_are_named_wherever_the_rows_lie(first: int, rows: int, tmp_path: Path) -> None:
    ballots = a_hall(1)
    for marks in ballots[first : first + rows]:
        marks[2], marks[4] = marks[4], marks[2]
    assert "郑小暑比何秋分多" in (said := counted(ballots, tmp_path)), said


@pytest.mark.parametrize("by", [slice(0), slice(2, 3), slice(4, 5), slice(None)])
def test_an_honest_pile_mixed_or_sorted(by: slice, tmp_path: Path) -> None:
    assert "两列对调" not in counted(sorted(a_hall(1), key=lambda marks: marks[by]), tmp_path)


def test_few_of_all_orders_of_one_pile_have_such_a_stretch() -> None:
    """Every order of 6 ballots for one and 12 for the other, each followed by one for both."""
    found = 0
    for places in combinations(range(0, 36, 2), 6):
        marks = np.full((2, 36), int(Mark.APPROVE), dtype=np.uint8)
        marks[0, ::2], marks[0, places], marks[1, places] = Mark.OPPOSE, Mark.APPROVE, Mark.OPPOSE
        found += bool(exchanged_stretches(marks))
    assert 0 < 2000 * found < comb(18, 6)


@pytest.mark.parametrize(("faulty", "asked"), [("ab", True), ("a", False), ("", False)])
def test_a_team_s_faulty_sheet_in_both_entries(faulty: str, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, present=96)
    for name in "ab":
        ballots = a_hall(1)
        ballots[0][0] = "×" if name == "b" else "○"
        for marks in ballots[78:] if name in faulty else ():
            marks[2], marks[4] = marks[4], marks[2]
        heading, *rows = ballot_rows(ballots, ("票号", *NAMES))
        a_workbook(tmp_path / f"{name}.xlsx", {"一组": [heading, *rows[:78]], "二组": [heading, *rows[78:]]})
    differences = tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", "--json", cwd=tmp_path).json
    settled(tmp_path / "核对.xlsx", ["乙"] * len(differences["differences"]))
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path)
    assert (run.status, "两份录入都是这样：何秋分、郑小暑" in run.err) == (0, asked), run.err
    assert ("T613" in tally("count", "定.xlsx", cwd=tmp_path).err) == asked


@pytest.mark.parametrize("faulty", [(), (2, 3), (1, 3)])
def test_the_same_slip_in_two_teams_of_four(faulty: tuple[int, ...], tmp_path: Path) -> None:
    teams = [a_hall(1)[first : first + 24] for first in range(0, 96, 24)]
    for marks in (marks for at in faulty for marks in teams[at]):
        marks[2] = "×"
    sheets = {f"{at + 1}组": [NAMES, *team] for at, team in enumerate(teams)}
    run = tally("count", a_workbook(tmp_path / "票.xlsx", sheets), "--seats", 3, cwd=tmp_path)
    assert ("何秋分在这48张里" in run.out, "两边里有一边" in run.out) == (bool(faulty),) * 2, run.out + run.err


@pytest.mark.parametrize("by", [2, 4])
def test_no_stretch_of_a_pile_sorted_by_one_candidate(by: int) -> None:
    for seed in range(5):
        ballots = sorted(a_hall(seed), key=lambda marks: marks[by])
        marks = np.where(np.array(ballots).T == "○", int(Mark.APPROVE), int(Mark.OPPOSE)).astype(np.uint8)
        assert exchanged_stretches(marks) == []
