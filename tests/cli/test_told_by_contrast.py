"""What only its neighbours give away: a pile not called valid, a row that the numbers pass over, a faint colour."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font, PatternFill

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from cli.test_sorted_in_the_middle import PEOPLE, a_box
from running import tally

pytestmark = pytest.mark.long

HEAD, *ROWS = ballot_rows(a_box(3, 40), ("票号", *PEOPLE))


def two_sheets(folder: Path, first: str, second: str) -> Path:
    a_folder(folder, names=PEOPLE, seats=7, present=40)
    return a_workbook(folder / "ballots.xlsx", {first: [HEAD, *ROWS[:35]], second: [HEAD, *ROWS[35:]]})


@pytest.mark.parametrize(
    ("first", "second", "times"),
    [
        ("有效票", "Sheet2", 1),
        ("党委有效票", "另放", 1),
        ("有效票", "废票", 1),
        ("有效票", "流动票箱", 0),
        ("甲", "乙", 0),
    ],
)
def test_a_pile_beside_the_valid_ballots(first: str, second: str, times: int, tmp_path: Path) -> None:
    run = tally("count", two_sheets(tmp_path, first, second))
    assert ("已写入" in run.err, run.err.count("T877")) == (True, times), run.err


@pytest.mark.parametrize("look", ["the palest grey", "a pile in red"])
def test_faint_and_whole_colours(look: str, tmp_path: Path) -> None:
    book = load_workbook(path := two_sheets(tmp_path, "一组", "二组"))
    assert "T882" not in tally("count", path).err
    for cell in (*book["一组"][4], *book["一组"][19]) if "grey" in look else ():
        cell.fill = PatternFill("solid", fgColor="F2F2F2")
    for cell in (cell for row in book["二组"].iter_rows(min_row=2) for cell in row if "red" in look):
        cell.font = Font(color="FF0000")
    book.save(path)
    assert "T882" in tally("count", path).err


@pytest.mark.parametrize(("after", "asked"), [(5, True), (6, False)])
def test_numbers_that_go_round_somebody(after: int, asked: bool, tmp_path: Path) -> None:
    rows = [*zip((1, 2, 3, 4, "", *range(after, after + 4)), PEOPLE, strict=True)]
    a_workbook(a_folder(tmp_path, seats=7) / "candidates.xlsx", {"党委委员": [("序号", "姓名"), *rows]})
    assert ("T278" in tally("verify-margin", cwd=tmp_path).err) == asked


def test_a_final_list_that_is_much_shorter(tmp_path: Path) -> None:
    sheets = {"党委委员": [("姓名",), *zip((*PEOPLE, *NAMES))], "党委委员（定稿）": [("姓名",), *zip(PEOPLE[:8])]}
    a_workbook(a_folder(tmp_path, seats=7) / "candidates.xlsx", sheets)
    assert "差额就不够了" in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(("names", "asked"), [(("截至10点", "截至11点"), True), (("东片点", "西片点"), False)])
def test_an_hour_is_no_counting_place(names: tuple[str, str], asked: bool, tmp_path: Path) -> None:
    piles = ([NAMES, *TEN[3:]], [NAMES, *TEN])
    a_workbook(
        tmp_path / "票.xlsx",
        {name: [[cell.strip("_") for cell in row] for row in rows] for name, rows in zip(names, piles, strict=True)},
    )
    run = tally("count", "票.xlsx", "--seats", "3", cwd=tmp_path)
    assert ("加在了一起" in run.out + run.err) == asked, run.err


@pytest.mark.parametrize(
    ("post", "asked"),
    [
        ("另有任用", True),
        ("退二线", True),
        ("副镇长（不进党委）", True),
        ("副镇长", False),
        ("差额人选", False),
        ("", False),
    ],
)
def test_a_post_that_is_none_of_the_committee(post: str, asked: bool, tmp_path: Path) -> None:
    rows = [*zip(PEOPLE, ("书记", "副书记", *["党委委员"] * 6, post), strict=True)]
    a_workbook(a_folder(tmp_path, seats=7) / "candidates.xlsx", {"党委委员": [("姓名", "拟任职务"), *rows]})
    assert ("T279" in tally("verify-margin", cwd=tmp_path).err) == asked


def test_the_larger_pile_is_not_the_one_set_aside(tmp_path: Path) -> None:
    assert "T877" not in tally("count", two_sheets(tmp_path, "Sheet1", "有效票")).err


@pytest.mark.parametrize(
    ("file", "sheet", "asked"),
    [("县委批复.xlsx", "党委委员", True), ("U盘/candidates.xlsx", "党委委员", True), ("代表名单.xlsx", "代表", False)],
)
def test_a_shorter_list_under_another_name(file: str, sheet: str, asked: bool, tmp_path: Path) -> None:
    (a_folder(tmp_path, names=PEOPLE, seats=7) / "U盘").mkdir()
    a_workbook(tmp_path / file, {sheet: [("姓名",), *zip(PEOPLE[:8])]})
    assert (file in tally("verify-margin", cwd=tmp_path).err) == asked
