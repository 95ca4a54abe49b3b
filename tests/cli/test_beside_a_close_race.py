"""What a clerk adds to the ballots of a close race, in the spellings of a blackboard or an account book."""

from __future__ import annotations

import random
import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_workbook
from running import Run, tally

PEOPLE = ("王小满", "周谷雨", "何秋分", "陈大雪")
BALLOTS = [*["○○○×"] * 20, *["○○×○"] * 18, *["○×○○"] * 8, *["×○○○"] * 14]  # 46, 52, 42, 40
random.Random(3).shuffle(BALLOTS)
ROWS = [("票号", *PEOPLE), *((at, *marks) for at, marks in enumerate(BALLOTS, start=1))]


def tried(folder: Path, rows: Sequence[Sequence[object]]) -> Run:
    a_workbook(folder / "票.xlsx", {"党委委员": rows})
    return tally("count", "票.xlsx", "--seats", 3, cwd=folder)


def codes(run: Run) -> list[str]:
    return re.findall(r" (T\d{3}) ", run.err)


@pytest.mark.parametrize(
    ("label", "right"),
    [
        ("名次", "第2名 第1名 第3名 第4名"),
        ("得票排名", "第二 第一 第三 第四"),
        ("排名", "② ① ③ ④"),
        ("结果", "第2名 第1名 第3名 第4名"),
        ("合计", "46√ 52√ 42√ 40√"),
        ("合计", "46○14× 52○8× 42○18× 40○20×"),
        ("合计", "77% 87% 70% 67%"),
    ],
)
def test_a_hand_count_is_held_against_the_ballots(label: str, right: str, tmp_path: Path) -> None:
    *first, third, fourth = right.split()
    assert "T857" not in codes(tried(tmp_path, [*ROWS, (label, *first, third, fourth)]))
    assert "T857" in codes(tried(tmp_path, [*ROWS, (label, *first, fourth, third)]))


@pytest.mark.parametrize(
    ("heading", "flagged"), [("涂改", 4), ("补盖", 4), ("连号", 4), ("连号", 0), ("白票", 4), ("高亮", 4)]
)
def test_a_column_of_yes_and_no_is_nobody(heading: str, flagged: int, tmp_path: Path) -> None:
    flags = [
        "○" if at in [at for at, one in enumerate(BALLOTS) if one == "○○○×"][:flagged] else "×" for at in range(60)
    ]
    run = tried(tmp_path, [(*row, flag) for row, flag in zip(ROWS, (heading, *flags), strict=True)])
    assert (codes(run).count("T281"), f"“{heading}”" in run.err) == (1, True)


@pytest.mark.parametrize(("name", "votes"), [("郑小暑", 0), ("郑夏", 2), ("连夏", 3)])
def test_somebody_with_few_votes_is_somebody(name: str, votes: int, tmp_path: Path) -> None:
    rows = [(at, *("○○××○" if at <= votes else f"{marks}×")) for at, marks in enumerate(BALLOTS, start=1)]
    assert "T281" not in codes(tried(tmp_path, [(*ROWS[0], name), *rows]))


def so_far(ballots: int) -> list[int]:
    return [sum(marks[at] == "○" for marks in BALLOTS[:ballots]) for at in range(4)]


def test_sums_carried_from_page_to_page(tmp_path: Path) -> None:
    run = tried(tmp_path, [*ROWS[:31], ("过次页", *so_far(30)), ("承前页", *so_far(30)), *ROWS[31:]])
    assert (run.status, codes(run), "选票60张" in run.out) == (0, [], True)


@pytest.mark.parametrize("label", ["承前页", "上页合计", "结转"])
def test_sums_carried_from_a_page_that_is_not_there(label: str, tmp_path: Path) -> None:
    rows = [(at, *row[1:]) for at, row in enumerate(ROWS[31:], start=1)]
    assert "票.xlsx › 党委委员 › A2" in tried(tmp_path, [ROWS[0], (label, *so_far(30)), *rows]).err


def test_sums_carried_from_another_sheet(tmp_path: Path) -> None:
    pages = {"第1页": [*ROWS[:31], ("过次页", *so_far(30))], "第2页": [ROWS[0], ("承前页", *so_far(30)), *ROWS[31:]]}
    a_workbook(tmp_path / "票.xlsx", pages)
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert (run.status, codes(run), "选票60张" in run.out) == (0, [], True)


@pytest.mark.parametrize(
    ("rows", "cell"),
    [
        ([("姓名", "一组", "二组"), *zip(PEOPLE, (20, 30, 21, 9), (26, 22, 21, 31), strict=True)], "A2"),
        ([("计票组", "收回", *PEOPLE), ("一组", 30, 20, 30, 21, 19), ("二组", 30, 26, 22, 21, 21)], "C1"),
    ],
)
def test_a_summary_is_told_from_ballots(rows: list[tuple[object, ...]], cell: str, tmp_path: Path) -> None:
    assert f"T353  票.xlsx › 党委委员 › {cell}\n    这张表像是各人的票数" in tried(tmp_path, rows).err


def test_numbers_of_two_kinds_are_both_named(tmp_path: Path) -> None:
    rows = [(f"一-{at}" if at <= 30 else at, *marks) for at, marks in enumerate(BALLOTS, start=1)]
    assert "票号一-1—一-30、31—60" in tried(tmp_path, [ROWS[0], *rows]).out


def test_a_name_spelt_otherwise_by_the_first_typist(tmp_path: Path) -> None:
    chosen = ("、".join(name for name, sign in zip(PEOPLE, marks, strict=True) if sign == "○") for marks in BALLOTS)
    rows = [(at, names.replace("何秋分", "何芬") if at <= 20 else names) for at, names in enumerate(chosen, start=1)]
    said = tried(tmp_path, [("票号", "赞成的候选人"), *rows]).err
    assert ("或姓名写成了两样" in said, "重复同样的符号" in said) == (True, False)
