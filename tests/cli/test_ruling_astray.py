"""A ruling meets the ballot and the box that were meant, or people hear of it."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_one_way_on import codes
from running import Run, tally
from trust.same_traces import Rows
from typists import VARIED

pytestmark = pytest.mark.long

RULINGS = ["选票类别", "票号", "列", "认定为", "裁定人", "理由"]
VOID = ["党委委员", 2, "", "无效", "江月明", "有记号"]


def ruled(folder: Path, rulings: Rows) -> Run:
    """Count eleven ballots, the last with two names written in."""
    boxes = [f"另选他人{box}{sign}" for box in (1, 2) for sign in ("", "符号")]
    rows = ballot_rows([*TEN, (*"○×××", "钱夏至", "○", "冯小寒", "○")], ["票号", *NAMES, *boxes])
    a_workbook(a_folder(folder, present=11) / "ballots.xlsx", {"党委委员": rows, "裁定": rulings})
    edit_settings(folder, ("writein_boxes = 1", "writein_boxes = 2"))
    return tally("count", "ballots.xlsx", cwd=folder)


@pytest.mark.parametrize("team", ["一组", "二组"])
@pytest.mark.parametrize("where", ["file", "sheet", "column", "by"])
def test_the_second_ballot_of_a_team(team: str, where: str, tmp_path: Path) -> None:
    head, *rows = ballot_rows(VARIED)
    a_workbook(a_folder(tmp_path, present=12) / "一组.xlsx", {"党委委员": [head, *rows[:6]]})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": [head, *rows[6:]]})
    file, sheet, column, by = (team * (where == one) for one in ("file", "sheet", "column", "by"))
    line = [*VOID[:4], f"{by}监票人", "有记号", column]
    a_workbook(tmp_path / f"{file}裁定.xlsx", {f"{sheet}裁定": [[*RULINGS, "组别"], line]})
    said = tally("count", "一组.xlsx", "二组.xlsx", f"{file}裁定.xlsx", cwd=tmp_path).err
    assert ("裁定却用在了 一组.xlsx" in said, "已写入" in said) == (team == "二组", True)


@pytest.mark.parametrize(
    ("box", "left"), [("（1）", "冯小寒"), ("（2）", "钱夏至"), ("(二)", "钱夏至"), ("2", "钱夏至")]
)
def test_the_box_that_is_named(box: str, left: str, tmp_path: Path) -> None:
    ruled(tmp_path, [RULINGS, ["党委委员", 11, f"另选他人{box}", "不计入", "江月明", "不是党员"]])
    [contest] = json.loads((tmp_path / "out/result.json").read_text("utf-8"))["contests"]
    assert [who["name"] for who in contest["write_ins"] if who["approve"]] == [left]


@pytest.mark.parametrize(
    ("lines", "code"),
    [
        ([["党委委员", 11, "另选他人", "不计入", "江月明", "不是党员"]], "T396"),
        ([["党委委员", 11, "另选他人（冯小寒）", "不计入", "江月明", "不是党员"]], "T396"),
        ([["党委委员", 11, "另选他人1", "姓名：钱夏至（不计入）", "江月明", "看过原票"]], "T885"),
        ([["党委", 2, "", "", "江月明", "有记号"]], "T390"),
        ([VOID, ["注：4、7也有记号，同样无效"]], "T885"),
    ],
)
def test_a_line_that_is_not_followed_as_meant(lines: Rows, code: str, tmp_path: Path) -> None:
    assert code in codes(ruled(tmp_path, [RULINGS, *lines]))


def test_a_line_added_to_those_of_a_scan_is_a_ruling(tmp_path: Path) -> None:
    ruled(tmp_path, [[*RULINGS, "图"], ["党委委员", 1, NAMES[0], "部分无效", "江月明", "圈已涂改"]])
    [contest] = json.loads((tmp_path / "out/result.json").read_text("utf-8"))["contests"]
    assert contest["candidates"][0]["approve"] == 9


@pytest.mark.parametrize(
    ("remark", "said"),
    [
        ("票上有签名", True),
        ("还写了冯小寒○", True),
        ("姓名已划掉", True),
        ("另选钱夏至", False),
        ("有另选，未超选", False),
    ],
)
def test_a_name_written_in_explains_only_itself(remark: str, said: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [*TEN, (*"○○××", "钱夏至", "○", "", remark)])
    assert ("T885" in codes(tally("count", "ballots.xlsx", cwd=tmp_path))) is said


@pytest.mark.parametrize(
    ("remark", "said"), [("同样的3张，都有记号", True), ("列席代表3张", True), ("同样的3张", False)]
)
def test_the_size_of_a_heap_explains_only_itself(remark: str, said: bool, tmp_path: Path) -> None:
    rows = ballot_rows([*TEN, (*"○×○○___", remark, "3")], [*HEADER, "张数"])
    a_workbook(a_folder(tmp_path, present=13) / "ballots.xlsx", {"党委委员": rows})
    assert ("T885" in codes(tally("count", "ballots.xlsx", cwd=tmp_path))) is said


@pytest.mark.parametrize(("ballot", "said"), [("√√○×", True), ("√√√×", False)])
def test_a_circle_among_ticks_that_are_read(ballot: str, said: bool, tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path, [*TEN, ballot]), ("[method]", '[method]\nforeign_marks = "read"'))
    assert ("T874" in codes(tally("count", "ballots.xlsx", cwd=tmp_path))) is said


@pytest.mark.parametrize(("name", "sign"), [("钱夏至（2）", "○"), ("钱夏至", "○○"), ("钱夏至（5）", "○")])
def test_a_name_on_some_ballots_of_a_heap(name: str, sign: str, tmp_path: Path) -> None:
    rows = ballot_rows([*TEN, (*"○○××", name, sign, *"__5")], [*HEADER, "张数"])
    a_workbook(a_folder(tmp_path, present=15) / "ballots.xlsx", {"党委委员": rows})
    assert ("每一张却都算上了" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is ("5" not in name)
