"""In a vote between two, marks that mean the contrary make an honest-looking result: only words give them away."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

TWO = ("陈大雪", "何秋分")
FIRST = (1, 0, 1, 1, 0, 1, 0, 1, 1, 0)  # whether a ballot names the first of them


@pytest.mark.parametrize(
    ("sheet", "band", "heard"),
    [
        ("党委委员", "不赞成", True),
        ("党委委员", "反对票", True),
        ("划×登记", "", True),
        ("打叉", "", True),
        ("党委委员", "赞成", False),
        ("录入", "", False),
    ],
)
def test_ones_and_noughts_under_a_word_against(sheet: str, band: str, heard: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=TWO, seats=1, extra='[input]\ntyped = { "1" = "○", "0" = "×" }\n')
    rows = [("", band), ("票号", *TWO), *((at, one, 1 - one) for at, one in enumerate(FIRST, 1))]
    a_workbook(tmp_path / "b.xlsx", {sheet: rows})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "请核对表里的 1 和 0 哪个是赞成" in run.err) == (0, heard)


@pytest.mark.parametrize(
    ("question", "heard"),
    [("您赞成差额哪一位", True), ("您同意谁退出", True), ("您赞成哪一位", False), ("请勾选您赞成的差额候选人", False)],
)
def test_a_form_that_asks_whom_one_agrees_to_drop(question: str, heard: bool, tmp_path: Path) -> None:
    rows = [(at, f"2027/1/8 10:0{at - 1}:17", TWO[1 - one]) for at, one in enumerate(FIRST, 1)]
    a_folder(tmp_path, names=TWO, seats=1)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [("序号", "提交答卷时间", question), *rows]})
    assert ("T686" in tally("count", "b.xlsx", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(("seats", "heard"), [(3, False), (2, True)])
def test_the_ballots_own_instruction_is_asked_about_only_with_other_seats(
    seats: int, heard: bool, tmp_path: Path
) -> None:
    words = f"说明：赞成画“○”，不赞成画“×”，弃权不画。所选人数等于或少于{seats}人有效，多于{seats}人无效。"
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [(words,), *ballot_rows(TEN)]})
    assert ("注意" in tally("count", "b.xlsx", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(("joined", "heard"), [("2026.11", True), ("2024年11月", False)])
def test_a_candidate_who_joined_less_than_a_year_ago(joined: str, heard: bool, tmp_path: Path) -> None:
    listed = [("姓名", "入党时间"), *((name, "2001.07") for name in NAMES[:3]), (NAMES[3], joined)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert (f"写着“入党时间{joined}”：照这里，丁四" in tally("verify-margin", cwd=tmp_path).err) is heard


def test_reversed_signs_keep_their_reason_among_other_odd_ballots(tmp_path: Path) -> None:
    people = ("王小满", "周谷雨", "马立春", "孙惊蛰", *TWO)
    usual = Random(1).sample(["○○○○○×"] * 16 + ["○○○○×○"] * 15 + ["○○○×○○"] * 10, 41)
    odd = {3: "○○○○○○", 9: "○○○○××", 15: "×××××○", 22: "○○○○××", 28: "×××××○", 33: "○○○○○○"}
    for at, marks in odd.items():
        usual.insert(at - 1, marks)
    a_folder(tmp_path, names=people, seats=5, present=len(usual))
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(usual, ("票号", *people))})
    shown = tally("count", "b.xlsx", cwd=tmp_path).out
    assert "票号15、28，不赞成的人数正好是应选名额；" in shown
    assert "有多选、少选、弃权或无效的" in shown
