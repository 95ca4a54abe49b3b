"""Beside the result stand the piles it was made of, names that are notes, and ballots with a gap that decide."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import CellIsRule
from openpyxl.styles import Border, Font, PatternFill, Side

from building import a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


def teams(folder: Path, names: Sequence[str]) -> str:
    for name in names:
        a_workbook(folder / f"{name}.xlsx", {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), name[::-1]: []})
    return tally("count", *(f"{name}.xlsx" for name in names), "--seats", 4, cwd=folder).out


def test_several_piles_are_named_with_their_ballots(tmp_path: Path) -> None:
    assert "计入2摞：随手 2张、一组 2张。" in teams(tmp_path, ["一组", "随手"])


def test_one_pile_is_not(tmp_path: Path) -> None:
    assert "计入" not in teams(tmp_path, ["一组"])


def test_of_many_piles_the_one_that_is_called_otherwise_is_named(tmp_path: Path) -> None:
    assert re.search("计入21摞：.*随手 2张.*…", teams(tmp_path, [*(f"{at}组" for at in range(1, 21)), "随手"]))


@pytest.mark.parametrize(("tab", "shown"), [("后三张是隔壁的", True), ("Sheet2", False), ("纪委委员", False)])
def test_the_name_of_an_empty_sheet(tab: str, shown: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), tab: []})
    assert (f"“{tab}”" in tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).account) == shown


@pytest.mark.parametrize(("typed", "lead", "named"), [("○○○_×", 1, True), ("○○×○_", 1, True), ("○○○_×", 9, False)])
def test_ballots_with_one_gap_are_looked_at_where_they_decide(
    typed: str, lead: int, named: bool, tmp_path: Path
) -> None:
    ballots = ["○○○○×"] * 20 + ["○○○×○"] * (20 + lead) + ["×○○○○"] * 10 + ["○_○○○"] * 3
    Random(1).shuffle(ballots)
    ballots[30:30] = [typed] * 2
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    out = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).out
    assert bool(re.search("先看这几张.*31.32.*只有一格弃权", out)) == named, out


@pytest.mark.parametrize(("last", "asked"), [((9, 9), True), ((9, 10), False), ((33, 33), False)])
def test_a_line_of_a_tally_sheet_that_repeats_its_neighbour(last: Sequence[int], asked: bool, tmp_path: Path) -> None:
    lines = [(name, got, 60 - got, 0) for name, got in zip(NAMES, (57, 56, 55, *last), strict=True)]
    rows = [("领回60张，有效60张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert ("何秋分、陈大雪相邻两行" in run.err) == asked, run.err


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


def test_empty_cells_that_show_a_cross(tmp_path: Path) -> None:
    rows = ballot_rows(Random(2).choices(["○○○○×", "○○○_○"], k=20), HEADER)
    first, second = [at for at, row in enumerate(rows, 1) if not row[4]][:2]
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}))
    book.worksheets[0].cell(first, 5).border = Border(diagonal=Side("thin"), diagonalUp=True, diagonalDown=True)
    book.worksheets[0].cell(second, 5, " ").number_format = ';;;"×"'
    book.save(file)
    said = tally("count", file, "--seats", 4, cwd=tmp_path).err
    assert re.findall(r"(T8\d\d) .* › E(\d+)", said) == [("T803", str(second)), ("T882", str(first))]


@pytest.mark.parametrize(
    ("note", "told"), [("3、9、31", True), ("3张", True), ("1张", True), ("7", True), ("1", False)]
)
def test_void_ballots_noted_in_the_heading(note: str, told: bool, tmp_path: Path) -> None:
    assert ("括号里的话没有读" in remarked(tmp_path, f"整票无效（{note}）", (), "").err) == told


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


def test_what_is_struck_out_on_another_sheet_is_not_quoted_as_standing(tmp_path: Path) -> None:
    sheets = {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), "候选人名单": [("姓名",), *zip(NAMES)]}
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", sheets))
    book["候选人名单"]["A5"].font = Font(strike=True)
    book.save(file)
    assert "b.xlsx › 候选人名单 里划掉了 “何秋分”，" in tally("count", file, "--seats", 4, cwd=tmp_path).err


@pytest.mark.parametrize(("last", "asked"), [(30, True), (28, False)])
def test_a_line_reversed_that_makes_up_just_what_is_short(last: int, asked: bool, tmp_path: Path) -> None:
    lines = [(name, got, 60 - got, 0) for name, got in zip(NAMES, (57, 57, 57, 21, last), strict=True)]
    rows = [("领回60张，有效60张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert ("两个数可能写反了" in run.err) == asked, run.err


def test_odd_ballots_of_several_kinds_decide_together(tmp_path: Path) -> None:
    ballots = ["○○○○×"] * 20 + ["○○○×○"] * 23 + ["×○○○○"] * 10 + ["○○○××", "○○○_×"] * 2
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(Random(1).sample(ballots, len(ballots)), HEADER)})
    assert "各有各的反常" in tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).out


@pytest.mark.parametrize(("cells", "told"), [("A2:A21", True), ("G2:G21", False)])
def test_numbers_highlighted_by_a_rule(cells: str, told: bool, tmp_path: Path) -> None:
    head, *rows = ballot_rows(Random(2).choices(["○○○○×", "○○○×○"], k=20), HEADER)
    sheets = {"党委委员": [(*head, "已选"), *((*row, 4) for row in rows)]}
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", sheets))
    red = PatternFill(bgColor="FF0000", fill_type="solid")
    book.worksheets[0].conditional_formatting.add(cells, CellIsRule("between", ["3", "5"], fill=red))
    book.save(file)
    assert ("T882" in tally("count", file, "--seats", 4, cwd=tmp_path).err) == told


def test_a_note_under_a_long_list_of_people_is_quoted_and_they_are_not(tmp_path: Path) -> None:
    people = [("序号", "姓名"), *((at, f"钱{chr(0x4E50 + at)}") for at in range(1, 40)), ("背面有字的是三和九",)]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), "代表名册": people})
    account = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).account
    assert ("背面有字的是三和九" in account, "钱" in account) == (True, False)


@pytest.mark.parametrize(("noted", "told"), [(21, True), (20, False), (24, False)])
def test_more_present_on_the_cover_of_a_counting_place(noted: int, told: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, names=NAMES, seats=4, present=20), ("entitled = 20", "entitled = 24"))
    tally("template", "--out", "p.xlsx", cwd=tmp_path)
    book = load_workbook(tmp_path / "p.xlsx")
    label = next(cell for row in book["封面"] for cell in row if cell.value == "实到")
    book["封面"].cell(label.row + 1, label.column, noted)
    sheet = book["党委委员"]
    sheet.delete_rows(2, sheet.max_row)
    heads = [cell.value for cell in sheet[1]]
    for row, cells in enumerate(ballot_rows(["○○○○×", "○○○×○"], HEADER)[1:], 2):
        for heading, cell in zip(HEADER, cells, strict=True):
            sheet.cell(row, heads.index(heading) + 1, cell)
    book.save(tmp_path / "p.xlsx")
    run = tally("count", "p.xlsx", "--partial", "--place", "东片", cwd=tmp_path)
    assert (run.status, f"这里写实到{noted}名" in run.err) == (0, told), run.err
