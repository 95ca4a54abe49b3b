"""Shorthand beside a ballot's marks: a run of numbers, a 1 for a tick, a surname and a sign, a question mark."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize(("remark", "ballots"), [("1-6号相同", 6), ("第11至15号同", 5), ("另有5张与此相同", 6)])
def test_a_run_of_numbers_in_a_remark(remark: str, ballots: int, tmp_path: Path) -> None:
    rows = ballot_rows([[*TEN[0], "", "", "", remark], *TEN[5:]])
    a_workbook(a_folder(tmp_path, present=11) / "票.xlsx", {"党委委员": rows})
    assert f"像是说这一行有{ballots}张票" in tally("count", "票.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("checks", "refused"), [([1] * 10, 0), ([1] * 9 + [0], 1), ([""] * 8 + [1, 1], 2)])
def test_a_checker_s_ones(checks: list[object], refused: int, tmp_path: Path) -> None:
    rows = ballot_rows([[*ballot, check] for ballot, check in zip(TEN, checks, strict=True)], ("票号", *NAMES, "校验"))
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": rows})
    run = tally("count", "票.xlsx", "--json", cwd=tmp_path)
    assert sum(one["code"] == "T340" for one in run.json.get("problems", ())) == refused


@pytest.mark.parametrize("marks", ["○○○×", "○○×○"])
@pytest.mark.parametrize("remark", ["已更正，丙×", "丙已改×", "已改，丙三○→×"])
def test_a_correction_by_surname_that_was_not_made(remark: str, marks: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": ballot_rows([[*marks, "", "", "", remark], *TEN[1:]])})
    assert tally("count", "票.xlsx", cwd=tmp_path).err.count("注意 T885") == (marks[2] == "○")


def test_one_question_mark_on_a_heap_is_no_lost_sign(tmp_path: Path) -> None:
    heaps = [("张数", *NAMES), (13, *"○○○×"), (7, *"○○?×")]
    a_workbook(a_folder(tmp_path, present=20) / "票.xlsx", {"党委委员": heaps})
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert ("核验码" in run.out, "T855" in run.err) == (True, False)


def test_a_run_of_which_each_has_its_row(tmp_path: Path) -> None:
    rows = ballot_rows([[*TEN[0], "", "", "", "1-6号相同"], *TEN[1:]])
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": rows})
    assert tally("count", "票.xlsx", cwd=tmp_path).status == 0


@pytest.mark.parametrize(("times", "refused"), [(6, False), (7, True)])
def test_so_many_more_beside_the_size_of_the_heap(times: int, refused: bool, tmp_path: Path) -> None:
    heaps = [("张数", *NAMES, "备注"), (times, *"○○○×", "另有5张与此相同"), (10 - times, *"○○×○")]
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": heaps})
    assert ("错误 T385" in tally("count", "票.xlsx", cwd=tmp_path).err) == refused
