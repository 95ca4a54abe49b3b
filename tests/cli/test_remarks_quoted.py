"""Words beside the ballots reach the counters, however many commonplaces stand around them."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


def remarked(folder: Path, heading: str, usual: Sequence[str], odd: str) -> Run:
    head, *rows = ballot_rows(Random(2).choices(["○○○○×", "○○○×○", "×○○○○"], k=40), HEADER)
    words = [*usual, odd, odd, odd, *[""] * 40]
    a_workbook(folder / "b.xlsx", {"党委委员": [(*head, heading), *((*row, words.pop(0)) for row in rows)]})
    return tally("count", "b.xlsx", "--seats", 4, cwd=folder)


@pytest.mark.parametrize(
    ("remark", "told"),
    [
        ("已核，有记号", True),
        ("无公章，已核", True),
        ("已核实为非本次选票", True),
        ("已核，字迹较淡", False),
        ("已核对过", False),
    ],
)
def test_checked_is_not_mended(remark: str, told: bool, tmp_path: Path) -> None:
    assert (remark in remarked(tmp_path, "备注", (), remark).err) == told


def test_commonplaces_crowd_out_no_other_remark(tmp_path: Path) -> None:
    usual = ("已核", "已复核", "核对无误", "已更正", "正常", "已改", "无", "补录")
    assert "“已改：何×”×3" in remarked(tmp_path, "备注", usual, "已改：何×").account


def test_typists_names_crowd_out_no_remark(tmp_path: Path) -> None:
    assert "无公章" in remarked(tmp_path, "录入人", ("刘明", "张红", "李小军", "黄大伟", "林芳"), "无公章").account


@pytest.mark.parametrize(
    ("note", "told"), [("3、9、31", True), ("3张", True), ("1张", True), ("7", True), ("1", False)]
)
def test_void_ballots_noted_in_the_heading(note: str, told: bool, tmp_path: Path) -> None:
    assert ("括号里的话没有读" in remarked(tmp_path, f"整票无效（{note}）", (), "").err) == told


def test_what_is_struck_out_on_another_sheet_is_not_quoted_as_standing(tmp_path: Path) -> None:
    sheets = {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), "候选人名单": [("姓名",), *zip(NAMES)]}
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", sheets))
    book["候选人名单"]["A5"].font = Font(strike=True)
    book.save(file)
    assert "b.xlsx › 候选人名单 里划掉了 “何秋分”，" in tally("count", file, "--seats", 4, cwd=tmp_path).err


def test_a_note_under_a_long_list_of_people_is_quoted_and_they_are_not(tmp_path: Path) -> None:
    people = [("序号", "姓名"), *((at, f"钱{chr(0x4E50 + at)}") for at in range(1, 40)), ("背面有字的是三和九",)]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), "代表名册": people})
    account = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).account
    assert ("背面有字的是三和九" in account, "钱" in account) == (True, False)


def test_a_note_far_below_the_ballots_is_one_problem(tmp_path: Path) -> None:
    rows = [*ballot_rows(["○○○○×", "○○○×○"], HEADER), *[()] * 300, ("何陈两个录反了",)]
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert ("何陈两个录反了" in run.err, "共1处错误" in run.err) == (True, True), run.err
