"""Empty cells deleted from their rows, so that all stand at one end; and halls in which they honestly do."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("冯芒种", "刘夏至", "杨处暑", "吴寒露", "赵霜降", "黄冬至")
ASKED = "那一头，别处几乎没有"
OPPOSING = {"○○○○×○": 22, "○○○○○×": 21, "×○○○○○": 4, "○×○○○○": 4, "○○×○○○": 4, "○○○×○○": 4}


def said_of(folder: Path, heaps: dict[str, int], typed: Callable[[str], str] = str) -> str:
    ballots = [typed(marks) for marks, times in heaps.items() for _ in range(times)]
    Random(7).shuffle(ballots)
    folder = a_folder(folder, names=PEOPLE, seats=5, present=len(ballots))
    return tally("count", a_workbook(folder / "b.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *PEOPLE))})).err


def to_the_left(marks: str) -> str:
    return marks.replace("_", "").ljust(len(marks), "_")


@pytest.mark.parametrize(("typed", "asked"), [(str, False), (to_the_left, True)])
def test_blanks_closed_up(typed: Callable[[str], str], asked: bool, tmp_path: Path) -> None:
    said = said_of(tmp_path, {**OPPOSING, "○○○○_○": 14, "○○○○○_": 6}, typed)
    assert (f"有20张票的空格都在黄冬至{ASKED}" in said and "赵霜降、黄冬至是否当选" in said, ASKED in said) == (
        asked,
        asked,
    )


def test_blanks_closed_up_to_the_right(tmp_path: Path) -> None:
    heaps = {marks[::-1]: times for marks, times in {**OPPOSING, "○○○○○_": 20}.items()}
    assert f"冯芒种{ASKED}" in said_of(tmp_path, heaps)


@pytest.mark.parametrize(
    "heaps",
    [
        {"○○○○○×": 40, "○○○○×○": 1, "○○○○○_": 50},
        {**OPPOSING, "○○○○○_": 20, "○○_○○○": 3},
    ],
    ids=["the last is the one whom all pass over", "others are left blank too"],
)
def test_honest_blanks_at_the_end(heaps: dict[str, int], tmp_path: Path) -> None:
    assert ASKED not in said_of(tmp_path, heaps)


def test_rows_of_several_teams_are_not_laid_to_the_first(tmp_path: Path) -> None:
    ballots = [marks for marks, times in {**OPPOSING, "○○○○○_": 20}.items() for _ in range(times)]
    Random(7).shuffle(ballots)
    head, *rows = ballot_rows(ballots, ("票号", *PEOPLE))
    sheets = {"一组": [head, *rows[:40]], "二组": [head, *rows[40:]]}
    file = a_workbook(a_folder(tmp_path, names=PEOPLE, seats=5, present=len(rows)) / "b.xlsx", sheets)
    assert "T888  党委委员\n    有20张票的空格" in tally("count", file).err
