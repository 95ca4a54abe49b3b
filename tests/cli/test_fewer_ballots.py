"""Rows that are fewer than the people, 票号 that lack here and there, and heaps of sorted ballots that slipped."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import product
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import Run, tally

NAMES = ("王小满", "周谷雨", "马立春", "孙惊蛰")
KINDS = ["".join(marks) for marks in product("○×", repeat=4) if marks.count("○") in (2, 3)]
Rows = Sequence[Sequence[object]]


def numbered(numbers: Iterable[int]) -> Rows:
    return [("票号", *NAMES), *((number, *KINDS[number * number % 7]) for number in numbers)]


def but(last: int, *lacking: int) -> Rows:
    return numbered(number for number in range(1, last + 1) if number not in lacking)


def tried(folder: Path, sheets: dict[str, Rows], *options: str) -> Run:
    seats = ",".join("3" * len(sheets))
    return tally("count", a_workbook(folder / "a.xlsx", sheets), "--seats", seats, "--json", *options, cwd=folder)


def told(run: Run, *codes: str) -> list[str]:
    return [f"{one['place']}：{one['found']}" for one in run.json["problems"] if one["code"] in codes]


@pytest.mark.parametrize(
    ("rows", "options", "said"),
    [
        (but(40), (), []),
        (but(40), ("--present", "40"), []),
        (but(40), ("--present", "41"), ["党委委员录入40张，实到却有41名"]),
        (but(44, 3, 17, 20, 31), (), ["没有票号3、17、20、31；党委委员录入40张"]),
        (but(70, 19, 20, 38, 39, 40), (), []),
    ],
    ids=["whole", "as many as present", "one short", "here and there", "teams from 21 and 41"],
)
def test_on_trial(rows: Rows, options: tuple[str, ...], said: list[str], tmp_path: Path) -> None:
    run = tried(tmp_path, {"党委委员": rows}, *options)
    assert told(run, "T405", "T872") == [f"a.xlsx › 党委委员：{one}" for one in said]


def test_a_trial_speaks_of_the_other_contest_and_of_no_election_file(tmp_path: Path) -> None:
    other = [("票号", "赵立夏", "丁芒种", "田处暑", "许冬至"), *but(38)[1:]]
    run = tried(tmp_path, {"党委委员": but(40), "纪委委员": other})
    assert told(run, "T405", "T872") == ["a.xlsx › 纪委委员：纪委委员录入38张，另一种选票却有40张"]


def test_two_names_run_together_on_trial(tmp_path: Path) -> None:
    cells = ["王小满、周谷雨", "马立春、孙惊蛰", "王小满周谷雨"]
    (said,) = told(tried(tmp_path, {"党委委员": [("票号", "赞成的候选人"), *enumerate(cells, 1)]}), "T281")
    assert "两个姓名连在了一起" in said


def test_a_name_misspelt_by_one_team_makes_no_second_contest(tmp_path: Path) -> None:
    book = a_workbook(tmp_path / "a.xlsx", {"一组": but(9), "二组": [("票号", *NAMES[:3], "孙惊哲"), *but(8)[1:]]})
    run = tally("count", book, "--seats", "3", cwd=tmp_path)
    assert (run.status, "孙惊哲" in run.err, "--seats" in run.err) == (1, True, False)


def counted(folder: Path, rows: Rows, present: int, contest: str = "") -> Run:
    a_folder(folder, names=NAMES, seats=3, present=present, contest=contest)
    return tally("count", a_workbook(folder / "ballots.xlsx", {"党委委员": rows}), "--json", cwd=folder)


def test_numbers_that_lack_here_and_there_although_the_rows_are_enough(tmp_path: Path) -> None:
    (said,) = told(counted(tmp_path, but(44, 3, 17, 20, 31), 40), "T872")
    assert "没有票号3、17、20、31" in said


@pytest.mark.parametrize(("present", "asked"), [(11, False), (12, True)])
def test_more_present_than_collected_is_asked_where_it_decides(present: int, asked: bool, tmp_path: Path) -> None:
    rows = [("票号", *NAMES), *((number, *("○○○×" if number <= 6 else "○○×○")) for number in range(1, 11))]
    assert ("关系到马立春是否当选" in counted(tmp_path, rows, present, "collected = 10").err) == asked


HEAPS = [*zip(KINDS, (30, 12, 5, 1, 1, 1), strict=False)]


@pytest.mark.parametrize(
    ("heaps", "codes"),
    [
        (HEAPS, set()),
        ([(marks, times if times > 1 else "") for marks, times in HEAPS], set()),
        ([*HEAPS, *HEAPS[:2]], set()),
        ([*HEAPS, (KINDS[0], 1)], set()),
        ([*HEAPS, (KINDS[1], 7)], {"T883"}),
        ([(KINDS[0], ""), *HEAPS[1:]], {"T857"}),
    ],
    ids=["sorted", "one is left empty", "two teams", "a straggler", "a heap twice", "a number forgotten"],
)
def test_heaps(heaps: Sequence[tuple[str, object]], codes: set[str], tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "张数"), *((at, *marks, times) for at, (marks, times) in enumerate(heaps, 1))]
    assert tried(tmp_path, {"党委委员": rows}).codes & {"T857", "T883"} == codes
