"""A refusal names its cause at the first try: every sign, the 票号 that lack, the other election, a row of sums."""

from __future__ import annotations

import csv
import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

HEAD = ("票号", *NAMES)


def ballots(numbers: Sequence[object], signs: str = "○○○×", seed: int = 2) -> list[tuple[object, ...]]:
    chance = Random(seed)
    return [(number, *chance.sample(signs, 4)) for number in numbers]


def counted(folder: Path, rows: Sequence[Sequence[object]]) -> Run:
    a_workbook(a_folder(folder, present=40) / "b.xlsx", {"党委委员": [HEAD, *rows]})
    return tally("count", "b.xlsx", cwd=folder)


def test_ticks_and_noughts_get_one_line(tmp_path: Path) -> None:
    line = next(
        one
        for one in re.findall("typed = {.*?}", counted(tmp_path, ballots(range(1, 41), "√√√0")).err)
        if '"0" = "×"' in one
    )
    a_folder(tmp_path, present=40, extra=f"[input]\n{line}\n")
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert ("核验码" in run.out, "T681" in run.err, "存疑" in run.out) == (True, False, False)


def test_noughts_beside_crosses_may_still_be_rings(tmp_path: Path) -> None:
    rows = [*ballots(range(1, 33)), *ballots(range(33, 37), "000×"), *ballots(range(37, 41), "√√√×")]
    assert 'typed = { "0" = "○" }' in counted(tmp_path, rows).err


def test_repeated_signs_that_have_their_number(tmp_path: Path) -> None:
    rows = [(*HEAD, "张数"), *((*row, 1) for row in ballots(range(1, 37))), (37, *("○○○○",) * 3, "××××", 4)]
    a_workbook(a_folder(tmp_path, present=40) / "b.xlsx", {"党委委员": rows})
    assert "只计作一张" not in tally("count", "b.xlsx", cwd=tmp_path).err


def test_one_slip_among_ticks_is_the_only_error(tmp_path: Path) -> None:
    assert "共1处错误" in counted(tmp_path, [*ballots(range(1, 40), "√√√×"), (40, *"√√√0")]).err


@pytest.mark.parametrize(("typed", "named"), [(36, True), (20, False)])
def test_the_last_numbers_behind_a_letter_unless_a_team_may_lack(typed: int, named: bool, tmp_path: Path) -> None:
    run = counted(tmp_path, ballots([f"A{number:03}" for number in range(1, typed + 1)]))
    assert ("T507" in run.err, "–040" in run.err) == (True, named)


def test_a_row_of_sums_without_a_label(tmp_path: Path) -> None:
    run = counted(tmp_path, [*ballots(range(1, 41)), ("", 31, 8, 29, 30)])
    assert (re.findall(r"T\d{3}", run.err), "改写“合计”" in run.err) == (["T343"], True)


def test_among_many_files_the_one_that_lacks_comes_first(tmp_path: Path) -> None:
    (a_folder(tmp_path, present=120) / "票").mkdir()
    for team in {*range(1, 13)} - {8}:
        rows = ballots(range(10 * team - 9, 10 * team + 1), seed=team)
        a_workbook(tmp_path / f"票/第{team}组.xlsx", {"党委委员": [HEAD, *rows]})
    said = tally("count", "票", cwd=tmp_path).err
    assert said.index("第8组") < said.index("第1组")


@pytest.mark.parametrize("given", [("西/b.xlsx",), ("--second", "西/b.xlsx")])
def test_a_later_file_from_another_elections_folder(given: Sequence[str], tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=40) / "a.xlsx", {"党委委员": [HEAD, *ballots(range(1, 21))]})
    a_workbook(a_folder(tmp_path / "西", present=20) / "b.xlsx", {"党委委员": [HEAD, *ballots(range(21, 41), seed=5)]})
    run = tally("count", "a.xlsx", *given, cwd=tmp_path)
    assert (run.status, "T124" in run.err, "西/election.toml" in run.err) == (1, True, True)
    assert "T124" not in tally("count", "a.xlsx", *given, "--election", ".", cwd=tmp_path).err
    (tmp_path / "西/election.toml").write_bytes((tmp_path / "election.toml").read_bytes().replace(b"\n", b"\r\n"))
    assert "T124" not in tally("count", "a.xlsx", *given, cwd=tmp_path).err


@pytest.mark.parametrize(("slip", "entry"), [("〇", "　单人录入"), ("○", "双人录入核对一致")])
def test_an_entry_saved_as_text_with_its_notes_and_its_slip(slip: str, entry: str, tmp_path: Path) -> None:
    notes = [(38, slip, *"○○×", "有折痕"), (39, *"○○○×", "字迹较淡"), (40, *"○×○○", "有污渍")]
    rows = [(*HEAD, "备注"), *((*row, "") for row in ballots(range(1, 38))), *notes]
    a_workbook(a_folder(tmp_path, present=40) / "甲.xlsx", {"党委委员": rows})
    with (tmp_path / "乙.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
    assert entry in tally("count", "甲.xlsx", "--second", "乙.csv", cwd=tmp_path).out


@pytest.mark.parametrize(
    ("cells", "asked"),
    [("○○○○ ○○○○ ×××× ○○○○", True), ("○○ ○○ ×× ○○", True), ("○○ ○○ × ○", False), ("○○ ○ × ○", False)],
)
def test_a_sign_for_each_of_several_ballots_in_one_row(cells: str, asked: bool, tmp_path: Path) -> None:
    assert ("“张数”" in counted(tmp_path, [*ballots(range(1, 40)), (40, *cells.split())]).err) == asked


@pytest.mark.parametrize("first", [0, 1])
def test_a_list_of_results_with_two_at_the_top(first: int, tmp_path: Path) -> None:
    rows = [("序号", "姓名", "得票数", "名次"), *zip(range(1, 5), NAMES, (58, 50, 58, 40), (1, 3, 1, 4), strict=True)]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [row[first:] for row in rows]})
    said = tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path).err
    assert (re.findall(r"T\d{3}", said), "只有各人票数的" in said) == (["T353"], True)


@pytest.mark.parametrize(
    ("sender", "asked"),
    [("试一下", True), ("计票员", True), ("工作人员6", True), ("赵立春2", True), ("欧阳雨水", False)],
)
def test_an_answer_that_bears_no_name(sender: str, asked: bool, tmp_path: Path) -> None:
    senders = [*(surname + given for surname in "赵钱孙李" for given in ("立春", "谷雨", "小满", "白露")), sender]
    rows = [
        (at, f"2026/11/20 9:{at + 9}:07", senders[at - 1], *marks)
        for at, (_, *marks) in enumerate(ballots(range(17)), 1)
    ]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [("序号", "提交答卷时间", "您的姓名", *NAMES), *rows]})
    run = tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path)
    assert ("都已计入：18行" in run.err, sender in run.out + run.err) == (asked, False)


@pytest.mark.parametrize(("marks", "asked"), [(4, False), (5, True)])
def test_a_few_question_marks_in_a_workbook_are_meant(marks: int, asked: bool, tmp_path: Path) -> None:
    rows = [*ballots(range(1, marks + 1), "○○?×"), *ballots(range(marks + 1, 41))]
    assert ("T855" in counted(tmp_path, rows).err) == asked
