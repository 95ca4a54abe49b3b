"""Words that say something only together, and tally sheets that have a figure twice."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import HEADER, NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
Rows = Sequence[Sequence[object]]
SIGNS = ["○○○×", "○○×○", "○×○○", "○○○×", "×○○○", "○○○×", "○○×○", "○○○×", "○○×○", "○○○×"]
NOTES: Sequence[Rows] = (
    [("无效票号", "1、8")],
    [("废票编号", "1号,8号")],
    [("整票无效", 1, 8)],
    [("无效票", "票号"), ("2张", "1、8")],
    [("党委委员", 8, "", "无效", "罗白云", "有记号")],
    [(8, "丙三", "不赞成")],
    [("丙三", "不赞成", "1、8")],
    [("丙三", "不计")],
)


def said(town: Path, sheets: dict[str, Rows]) -> str:
    a_workbook(a_folder(town) / "ballots.xlsx", sheets)
    return tally("count", "ballots.xlsx", cwd=town).err


@pytest.mark.parametrize("note", NOTES)
@pytest.mark.parametrize("where", ["above", "sheet", "file"])
def test_a_note_in_several_cells(tmp_path: Path, note: Rows, where: str) -> None:
    sheets: dict[str, Rows] = {"党委委员": [*(note if where == "above" else ()), *ballot_rows(SIGNS)]}
    if where == "file":
        a_workbook(tmp_path / "记录.xlsx", {"Sheet1": note})
    assert re.search("注意|错误", said(tmp_path, sheets | ({"Sheet2": note} if where == "sheet" else {})))


@pytest.mark.parametrize("note", [("无效票号", "1、8"), ("有效票", 8, "无效票", 2), ("党委委员", "有效", 8, "无效", 2)])
def test_a_note_that_the_entry_follows(tmp_path: Path, note: Sequence[object]) -> None:
    signs = [(*one, "有记号" if at in (0, 7) else "") for at, one in enumerate(SIGNS)]
    rows = ballot_rows(signs, (*HEADER[:5], "整票无效"))
    assert "注意" not in said(tmp_path, {"党委委员": rows, "Sheet2": [note]})


def test_void_numbers_in_a_text(tmp_path: Path) -> None:
    (tmp_path / "记录.txt").write_text("无效票：1、8", encoding="utf-8")
    assert "T889  记录.txt" in said(tmp_path, {"党委委员": ballot_rows(SIGNS)})


@pytest.mark.parametrize("row", [("整票无效", "有记号"), ("有效", "", "×"), ("张数", 1, 2)])
def test_a_row_above_the_numbers_of_a_turned_sheet(tmp_path: Path, row: Sequence[object]) -> None:
    turned = [("姓名", *range(1, 11)), *((name, *(one[at] for one in SIGNS)) for at, name in enumerate(NAMES))]
    assert "T885  ballots.xlsx › 党委委员 › 1行" in said(tmp_path, {"党委委员": [row, *turned]})


@pytest.mark.parametrize(
    "headings",
    [
        ("赞成（正）", "票数", "不赞成（正）", "票数"),
        ("赞成（正）", "赞成", "不赞成（正）", "不赞成"),
        ("得票数", "赞成", "", "不赞成"),
    ],
)
def test_a_tally_sheet_with_each_figure_twice(tmp_path: Path, headings: Sequence[str]) -> None:
    def strokes(votes: int) -> str:
        return "正\n" * (votes // 5) + ("", "一", "丅", "下", "止")[votes % 5]

    figures = zip(NAMES, (9, 8, 7, 4), strict=True)
    if headings[2]:
        rows: Rows = [(name, strokes(got), got, strokes(10 - got), 10 - got) for name, got in figures]
    else:
        rows = [(name, got, got, "", 10 - got) for name, got in figures]
    told = said(tmp_path, {"党委委员": [("领回10张，有效10张，无效0张",), ("候选人", *headings), *rows]})
    assert re.findall(r"T\d+", told) == ["T378"]


def test_a_ruling_that_lacks_its_decision(tmp_path: Path) -> None:
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 1, "", "", "罗白云", "有记号")]
    assert "这一行裁定没有填：认定为" in said(tmp_path, {"党委委员": ballot_rows(SIGNS), "裁定": rulings})
