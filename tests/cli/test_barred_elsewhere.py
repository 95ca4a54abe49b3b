"""A list or a note in the folder says that somebody elected may not be: that is said once, and no more is quoted."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import NAMES, a_whole_folder, a_workbook, edit_settings
from cli.test_lists_as_people_make_them import ELECTORS, listed
from running import tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

FIRST_SHEETS = [
    ("roster.xlsx", {"名册": listed(*NAMES, *ELECTORS[:6])}),
    ("roster.xlsx", {"名册": listed(*ELECTORS)}),
    ("candidates.xlsx", {"党委委员": listed(*NAMES)}),
    ("资格审查.xlsx", {}),
]


@pytest.mark.parametrize(("file", "first"), FIRST_SHEETS)
@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ([["姓名", "是否有被选举权"], ["甲一", "否"]], True),
        ([["姓名", "是否有被选举权"], ["甲一", "是"], ["丁四", "否"]], False),
        ([["姓名", "是否留置"], ["甲一", "是"]], True),
        ([["姓名", "有无处分"], ["甲一", "无"]], False),
        ([["姓名", "身份"], ["甲一", "预备"]], True),
        ([["正式党员姓名", "预备党员姓名"], ["丁四", "甲一"]], True),
        ([["正式党员姓名", "预备党员姓名"], ["甲一", "丁四"]], False),
        ([["姓名", "奖惩"], ["甲一", "未曾受过留党察看处分"]], False),
        ([["姓名", "奖惩"], ["甲一", "因非法集资被逮捕"]], True),
        ([["姓名", "预备期是否已满", "无留置情况"], ["甲一", "是", "√"]], False),
        ([["姓名", "阶段", "介绍人"], ["高小军", "已故", "甲一"]], False),
        ([["措施", "人员"], ["留置", "高小军、甲一同志"]], True),
        ([["一、请假"], ["丁四"], ["二、停止党籍"], ["甲一"]], True),
        ([["一、停止党籍"], ["丁四"], ["二、请假"], ["甲一"]], False),
        ([["甲一", "住东街3号", "已被逮捕"]], True),
    ],
)
def test_in_a_sheet(file: str, first: dict[str, Rows], rows: Rows, said: bool, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / file, {**first, "Sheet2": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, run.err.count("甲一当选"), "东街" in run.err) == (0, said, False), run.err


@pytest.mark.parametrize(
    ("note", "said"),
    [
        ("甲一同志已于昨日被留置。", True),
        ("甲一负责留置场所的联络", False),
        ("甲一没有受过处分", False),
        ("甲一到会，丁四已去世", False),
    ],
)
def test_in_a_note(note: str, said: bool, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "通知.txt").write_text(note, "gb18030")
    assert ("甲一当选" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


def test_the_lines_that_it_gives_take_the_seat_away(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ["○○××"] * 6 + ["○×○×"] * 4, contest="# 甲一已被留置")
    edit_settings(tmp_path, ("seats = 3", "seats = 2"))
    lines = re.findall(r'[a-z]+ = \["甲一"\]', tally("count", "ballots.xlsx", "--out=first", cwd=tmp_path).err)
    edit_settings(tmp_path, ("# 甲一已被留置", "\n".join(lines)))
    assert tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]["outcome"]["elected"] == ["乙二"]


def test_a_guest_whose_name_begins_alike_is_somebody_else(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path, [(*"○○××", "白露", "○")] * 7 + [(*"○○○×", "", "")] * 3)
    a_workbook(town / "roster.xlsx", {"名册": listed("白露", *ELECTORS[1:]), "列席人员": listed("白露露")})
    assert "T279" not in warned(tally("count", "ballots.xlsx", cwd=town))


@pytest.mark.parametrize(
    ("file", "cell"),
    [
        ("预备党员名单.xlsx", "东街"),
        ("党员名册.xlsx", "在东街赌博被留党察看"),
        ("党员名册.xlsx", "2026年10月12日在东街被县监委采取留置措施，已通报，正在调查"),
    ],
)
def test_in_another_roster(file: str, cell: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / file, {"现任代表": [["姓名", "情况"], ["甲一", cell]]})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (warned(run).count("T885"), "东街" in run.err) == (1, False), run.err
