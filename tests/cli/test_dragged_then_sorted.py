"""A row that was dragged down stays in sight when the sheet is sorted afterwards, or has a few rows with 张数."""

from __future__ import annotations

import random
from collections.abc import Callable, Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

PEOPLE = ("孙惊蛰", "周谷雨", "王小满", "何秋分", "陈大雪")
WAYS = {"○○○○×": 44, "○○○×○": 40, "○○×○○": 6, "○×○○○": 5, "×○○○○": 5}  # 何秋分 wins the last seat by four
Rows = list[tuple[object, ...]]


def typed(seed: int = 1, dragged: int = 0) -> Rows:
    ballots = [way for way, times in WAYS.items() for _ in range(times)]
    random.Random(seed).shuffle(ballots)
    ballots[70 : 70 + dragged] = ["○○○×○"] * dragged
    return [(number, *marks) for number, marks in enumerate(ballots, start=1)]


def by_a_column(rows: Rows) -> Rows:
    return sorted(rows, key=lambda row: str(row[-2:]))


def with_pairs(rows: Rows) -> Rows:
    """Type neighbours that are equal as one row, among the first forty."""
    heaped: Rows = []
    for at, row in enumerate(rows):
        if 0 < at < 40 and heaped[-1][1:] == (*row[1:], 1):
            heaped[-1] = (*heaped[-1][:-1], 2)
        else:
            heaped.append((*row, 1))
    return heaped


def counted(folder: Path, rows: Rows, *commands: Sequence[str]) -> Run:
    a_folder(folder, names=PEOPLE, seats=4, present=100, contest="issued = 100\ncollected = 100")
    a_workbook(folder / "ballots.xlsx", {"党委委员": [("票号", *PEOPLE, "张数")[: len(rows[0])], *rows]})
    return [tally(*command, cwd=folder) for command in commands or [("count", "ballots.xlsx")]][-1]


def test_the_run_is_named_by_its_numbers(tmp_path: Path) -> None:
    run = counted(tmp_path, by_a_column(typed(dragged=17)))
    assert "按票号排好来看：第71张起一连17张票重复同样的符号" in run.err


def test_a_merge_names_it_too(tmp_path: Path) -> None:
    commands = ("count", "ballots.xlsx", "--partial", "--place", "东"), ("merge", "out/东.partial.json")
    assert "按票号排好来看：第71张起" in counted(tmp_path, by_a_column(typed(dragged=17)), *commands).err


def test_a_shorter_one_is_worth_a_look(tmp_path: Path) -> None:
    run = counted(tmp_path, by_a_column(typed(dragged=11)))
    assert "按票号排好来看：抽几张原票看看" in run.out
    assert "T888" not in run.err


def test_pairs_elsewhere_do_not_hide_it(tmp_path: Path) -> None:
    assert "第71张起一连17张票重复同样的符号" in counted(tmp_path, with_pairs(typed(dragged=17))).err


@pytest.mark.parametrize("way", [by_a_column, with_pairs])
def test_honest_sheets_hear_of_no_stretch(way: Callable[[Rows], Rows], tmp_path: Path) -> None:
    run = counted(tmp_path, way(typed()))
    assert (run.status, "T88" in run.err, "抽几张原票看看" in run.out) == (0, False, False)


def test_one_large_heap_is_no_drag(tmp_path: Path) -> None:
    rows = [(*row, 1) for row in typed(dragged=17)]
    rows[70:87] = [(*rows[70][:-1], 17)]
    assert "T888" not in counted(tmp_path, rows).err


def varied(seed: int) -> list[str]:
    """Return ballots of which each leaves out one person, by a × or now and then by no sign."""
    chance = random.Random(seed)
    out = chance.choices(range(5), (1, 1, 1, 6, 6), k=100)
    return ["".join(chance.choice("××× ") if who == one else "○" for who in range(5)) for one in out]


@pytest.mark.parametrize("seed", [24, 94, 196, 255])  # of 400, those in which sorting makes a stretch come again
def test_sorting_pastes_nothing(tmp_path: Path, seed: int) -> None:
    rows: Rows = [(number, *map(str.strip, marks)) for number, marks in enumerate(varied(seed), start=1)]
    assert "一张张相同" not in counted(tmp_path, sorted(rows, key=lambda row: str(row[-1]))).out
