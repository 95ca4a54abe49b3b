"""Rows that are fewer than the people, 票号 that lack here and there, and heaps of sorted ballots that slipped."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import product
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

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
        (but(40), ("--present", "41"), ["党委委员有40张，实到却有41名"]),
        (but(44, 3, 17, 20, 31), (), ["没有票号3、17、20、31；党委委员有40张"]),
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
    assert told(run, "T405", "T872") == ["a.xlsx › 纪委委员：纪委委员有38张，另一种选票却有40张"]


def test_two_names_run_together_on_trial(tmp_path: Path) -> None:
    cells = ["王小满、周谷雨", "马立春、孙惊蛰", "王小满周谷雨"]
    run = tried(tmp_path, {"党委委员": [("票号", "赞成的候选人"), *enumerate(cells, 1)]})
    assert (run.status, told(run, "T367")) == (1, ["a.xlsx › 党委委员 › B4：“王小满周谷雨”不是党委委员的候选人"])
    headed = [("票号", "王小满", "周谷雨", "马立春", cells[2]), *but(9)[1:]]
    (said,) = told(tried(tmp_path, {"党委委员": headed}), "T281")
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


@pytest.mark.parametrize(("full", "asked"), [(2, True), (3, False)])
def test_hardly_anybody_chooses_as_many_as_there_are_seats(full: int, asked: bool, tmp_path: Path) -> None:
    rows = [("票号", *NAMES), *((at + 1, *("○○○×" if at < full else KINDS[2 + at % 2 * 2])) for at in range(40))]
    assert all(row[1:].count("○") == 2 for row in rows[1 + full :])
    assert ("T856" in tried(tmp_path, {"党委委员": rows}).codes) == asked


@pytest.mark.parametrize(
    ("title", "asked"),
    [
        *((title, True) for title in ("票号1—48", "录入表（选2人）", "设委员2名", "到会48人", "出席代表48名")),
        *((title, False) for title in ("票号1—40", "录入表（选3人）", "应到会48人", "应出席48名，出席40名")),
    ],
)
def test_a_title_with_other_numbers(title: str, asked: bool, tmp_path: Path) -> None:
    assert ("T878" in tried(tmp_path, {"党委委员": [(title,), *but(40)]}).codes) == asked


@pytest.mark.parametrize(("name", "asked"), [("选票1-48", True), ("选票48张", True), ("选票40张", False)])
def test_a_file_called_after_more_ballots(name: str, asked: bool, tmp_path: Path) -> None:
    book = a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": but(40)})
    assert ("T878" in tally("count", book, "--seats", "3", "--json", cwd=tmp_path).codes) == asked


@pytest.mark.parametrize(("teams", "lacking"), [("124", "301…"), ("123", ""), ("ABD", "C…"), ("ABC", "")])
def test_a_team_whose_numbers_are_not_there(teams: str, lacking: str, tmp_path: Path) -> None:
    rows = [but(1)[0], *((f"{team}0{at}", *KINDS[(at + ord(team)) % 7]) for team in teams for at in range(1, 6))]
    said = told(tried(tmp_path, {"党委委员": rows}), "T872")
    assert [lacking in one for one in said] == [True] * bool(lacking)


@pytest.mark.parametrize(("beside", "asked"), [("三组.xlsx.lnk", True), ("三组.jpg", True), ("二组.jpg", False)])
def test_a_team_that_has_sent_no_entry(beside: str, asked: bool, tmp_path: Path) -> None:
    (folder := tmp_path / "票").mkdir()
    for team, numbers in (("一组", range(1, 6)), ("二组", range(6, 9))):
        a_workbook(folder / f"{team}.xlsx", {"党委委员": numbered(numbers)})
    (folder / beside).write_bytes(b"any")
    assert ("T873" in tally("count", "票", "--seats", "3", "--json", cwd=tmp_path).codes) == asked


def test_a_column_called_heaps_that_numbers_the_rows(tmp_path: Path) -> None:
    assert tried(tmp_path, {"党委委员": [("张数", *NAMES), *but(9)[1:]]}).codes == {"T680"}


@pytest.mark.parametrize("nobody", ["没有", "(空)", "不另选", "nan", "0"])
def test_a_word_for_nobody_is_no_name_written_in(nobody: str, tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "另选他人1"), (1, *"○○○×", nobody), (2, *"○○×○")]
    assert "T342" in counted(tmp_path, rows, 2).codes


@pytest.mark.parametrize(
    ("remark", "marks", "asked"),
    [("全部赞成", "○○○×", True), ("全部赞成", "○○○○", False), ("弃权1人", "○○○×", True), ("弃权1人", "○○× ", False)],
)
def test_a_harmless_remark_that_its_row_belies(remark: str, marks: str, asked: bool, tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "备注"), (1, *map(str.strip, marks), remark), (2, *"○○×○")]
    assert ("T885" in counted(tmp_path, rows, 2).codes) == asked


def test_a_trial_that_needs_a_setting_says_how_to_come_by_the_file(tmp_path: Path) -> None:
    run = tried(tmp_path, {"党委委员": [but(1)[0], (1, 1, 1, 1, 0), (2, 1, 0, 1, 1)]})
    assert "tally init 选举 --from" in run.json["problems"][0]["remedy"]


def test_two_names_run_together_in_a_list_of_candidates(tmp_path: Path) -> None:
    a_folder(tmp_path, names=(*NAMES, "王小满.周谷雨"))
    assert "两个姓名连在了一起" in tally("candidates", cwd=tmp_path).err
