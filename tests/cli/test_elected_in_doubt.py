"""What another list of the folder has against somebody who is elected."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import a_whole_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


@pytest.mark.parametrize(
    ("heading", "others", "own", "told"),
    [
        ("身份", "正式党员", "", True),
        ("身份", "正式党员", "正式党员", False),
        ("身份", "", "", False),
        ("入党时间", "2001.07", "2026.07", True),
        ("入党时间", "2001.07", "2025.07", False),
    ],
)
def test_somebody_elected_may_be_on_probation(heading: str, others: str, own: str, told: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path)
    people = ["乙二", "丙三", "丁四", *(f"钱{letter}至" for letter in "春夏秋冬东西")]
    a_workbook(
        tmp_path / "roster.xlsx", {"名册": [("姓名", heading), ("甲一", own), *((who, others) for who in people)]}
    )
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "甲一当选；名册里没有写" in run.err) == (0, told), run.err


@pytest.mark.parametrize(("who", "told"), [("甲一", True), ("丁四", False)])
def test_a_withdrawal_noted_on_the_sheet_of_the_team(who: str, told: bool, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"班子": [("姓名", "备注"), (who, "已退出")]})
    assert ("已退出" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == told


@pytest.mark.parametrize(("cell", "told"), [("A2", True), ("A3", False)])
def test_a_name_struck_out_on_another_sheet_of_the_candidates(cell: str, told: bool, tmp_path: Path) -> None:
    book = load_workbook(file := a_whole_folder(tmp_path) / "candidates.xlsx")
    sheet = book.create_sheet("定稿")
    for name in ("姓名", "甲一", "丁四", "乙二", "丙三"):
        sheet.append([name])
    sheet[cell].font = Font(strike=True)
    book.save(file)
    assert ("在这张表里被划掉了" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == told


@pytest.mark.parametrize(("remark", "quoted"), [("县里另有任用", True), ("财政所所长", False), ("已退出", False)])
def test_a_remark_on_a_candidate_is_quoted_unless_it_describes_or_is_warned_of(
    remark: str, quoted: bool, tmp_path: Path
) -> None:
    listed = [("姓名", "备注"), ("甲一", remark), ("乙二",), ("丙三",), ("丁四",)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert (f"“甲一 {remark}”" in tally("count", "ballots.xlsx", cwd=tmp_path).account) == quoted
