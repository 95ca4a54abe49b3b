"""What sets a sender, a heading, a line of the roster or a sheet apart from its like reaches the screen."""

from __future__ import annotations

from itertools import count
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.comments import Comment
from openpyxl.styles import PatternFill

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

DELEGATES = [family + given for family in "刘杨黄徐朱高" for given in ("建华", "志平", "永明", "海英", "芳")]
PEOPLE = ("王小满", "周谷雨", "马立春", "何秋分", "钱夏至")


@pytest.mark.parametrize(
    ("sender", "asked"),
    [
        ("刘永明2", True),
        ("东村刘永明", True),
        ("刘芳东村", True),
        ("计票员宋国强", True),
        ("刘芳华", False),
        ("刘芳卓玛", False),
        ("雨", False),
    ],
)
def test_a_sender_made_from_another(sender: str, asked: bool, tmp_path: Path) -> None:
    chance = Random(1)
    head = ("序号", "提交答卷时间", "提交者", "党委委员（请选择赞成的候选人）")
    rows = [
        (at, f"2026/12/19 10:{at:02}:07", who, "┋".join(chance.sample(PEOPLE[:4], 3)))
        for at, who in enumerate([*DELEGATES, sender], 1)
    ]
    a_workbook(tmp_path / "form.xlsx", {"Sheet1": [head, *rows]})
    run = tally("count", "form.xlsx", "--seats", "3", cwd=tmp_path)
    assert (run.status, "添了字，都已计入：32行" in run.err) == (0, asked), run.err


@pytest.mark.parametrize(
    ("heading", "own", "again"), [("代表证号", "D{:03}", "d007"), ("流水号", "No70{:02}", "No7007")]
)
def test_a_code_with_letters_that_comes_again(heading: str, own: str, again: str, tmp_path: Path) -> None:
    chance = Random(2)
    rows = [(own.format(at), *chance.sample("○○○×", 4)) for at in range(1, 31)]
    rows.append((again, *rows[6][1:]))
    timed = [(at, f"2026/12/19 10:{at:02}:07", *row) for at, row in enumerate(rows, 1)]
    head = ("票号", "提交时间" if "证" in heading else "录入时间", heading, *NAMES)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [head, *timed]})
    assert "T886" in tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).err


@pytest.mark.parametrize("option", ["全不选", "全否", "都不投"])
def test_an_option_for_nobody_in_a_list(option: str, tmp_path: Path) -> None:
    assert f"“{option}”不像姓名" in tally("verify-margin", cwd=a_folder(tmp_path, names=(*PEOPLE[:3], option))).err


@pytest.mark.parametrize(("numbered", "asked"), [(4, True), (5, False), (0, False)])
def test_a_last_heading_without_a_number(numbered: int, asked: bool, tmp_path: Path) -> None:
    head = ("票号", *(f"{at}.{name}" if at <= numbered else name for at, name in enumerate(PEOPLE, 1)))
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(["○○○○×", "○○○×○", "○×○○○"], head)})
    run = tally("count", "b.xlsx", "--seats", "4", cwd=tmp_path)
    assert (run.status in (0, 3), "最后的“钱夏至”没有" in run.err) == (True, asked), run.err


@pytest.mark.parametrize(
    ("rows", "colour", "asked"),
    [((6,), "BFBFBF", True), ((6,), "FF0000", True), ((6,), "DDEBF7", False), (range(2, 32, 2), "BFBFBF", False)],
)
def test_somebody_written_in_whom_the_roster_has_in_grey(rows: range, colour: str, asked: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [(*"○○××", "钱夏至", "○")] * 24 + ["○○○×"] * 11)
    listed = [(name, "正式党员") for name in (*NAMES, "钱夏至", *DELEGATES)]
    book = load_workbook(a_workbook(tmp_path / "roster.xlsx", {"名册": [("姓名", "身份"), *listed]}))
    for cell in (cell for row in rows for cell in book["名册"][row]):
        cell.fill = PatternFill("solid", fgColor=colour)
    book.save(tmp_path / "roster.xlsx")
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "另选他人钱夏至当选；名册里这一行" in run.err) == (0, asked), run.err


@pytest.mark.parametrize(
    ("sheet", "shown"),
    [("落选", True), ("未改", True), ("Sheet1", False), ("党委选票", False), ("东村", False), ("机关一组", False)],
)
def test_what_a_counted_sheet_is_called(sheet: str, shown: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {sheet: ballot_rows(TEN)})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, f"ballots.xlsx：“{sheet}”" in run.account) == (0, shown), run.account


@pytest.mark.parametrize(("footer", "shown"), [("四号会前换掉", True), ("第&P页 共&N页", False)])
def test_the_footer_of_a_list(footer: str, shown: bool, tmp_path: Path) -> None:
    book = load_workbook(path := a_folder(tmp_path) / "candidates.xlsx")
    book["党委委员"].oddFooter.center.text = footer
    book.save(path)
    run = tally("verify-margin", cwd=tmp_path)
    assert ("名单里另外写着" in run.account + run.err, footer in run.account + run.err) == (shown, shown)


def test_a_comment_in_a_list_is_not_about_a_ballot(tmp_path: Path) -> None:
    book = load_workbook(path := a_folder(tmp_path) / "candidates.xlsx")
    book["党委委员"]["A5"].comment = Comment("部里还没有回话", "秘书处")
    book.save(path)
    said = tally("verify-margin", cwd=tmp_path).err
    assert ("T807" in said, "整票无效" in said) == (True, False)


def test_a_sheet_of_corrections_is_no_further_contest(tmp_path: Path) -> None:
    corrections = [("票号", *NAMES[2:]), (2, "×", "○"), (5, "×", "○")]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(TEN), "更正": corrections})
    run = tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path)
    assert ("b.xlsx › 更正" in run.err, "T125" in run.err) == (True, False), run.err


def test_figures_on_their_side_under_two_rows_of_headings(tmp_path: Path) -> None:
    head = [("领回", 60, "有效", 60, "无效", 0), ("候选人", *PEOPLE[:4], "另选他人"), (*[""] * 5, PEOPLE[4])]
    figures = [("赞成", 50, 45, 30, 12, 38), ("不赞成", 10, 15, 30, 48), ("弃权", 0, 0, 0, 0)]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [*head, *figures]})
    said = tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).err
    assert ("T353" in said, "没有候选人" in said) == (True, False), said


def test_init_asks_who_is_a_candidate_as_a_trial_does(tmp_path: Path) -> None:
    rows = ballot_rows(["○○○○×", "○○○×○", "○×○○○"], ("票号", *PEOPLE))
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [("党委委员选票（候选人4名）",), *rows]})
    assert "T878" in tally("init", "镇", "--from", "b.xlsx", "--seats", "4", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("first", "asked", "files"),
    [("AABAAACAA", True, "abc"), ("AAAAAAABB", False, "abc"), ("AACAAADAB", True, "aaa"), ("AAAAAACDB", False, "aaa")],
)
def test_a_few_ballots_again_that_are_seldom_so(first: str, asked: bool, files: str, tmp_path: Path) -> None:
    kinds = {"A": "○○○×", "B": "○○×○", "C": "○×○○", "D": "×○○○"}
    rest = Random(3).sample("A" * 22 + "B" * 30 + "C" * 5 + "D" * 5, 62)
    books, numbers = dict[str, list[tuple[object, ...]]](), count(1)
    for name, pile in zip(files, (first, rest, first), strict=True):
        books.setdefault(f"{name}.xlsx", [("票号", *NAMES)]).extend((next(numbers), *kinds[one]) for one in pile)
    for name, rows in books.items():
        a_workbook(a_folder(tmp_path, present=80) / name, {"党委委员": rows})
    run = tally("count", *books, cwd=tmp_path)
    assert (run.status, "T322" in run.err, "完全相同" in run.out or "一张张相同" in run.out) == (0, False, asked)


@pytest.mark.parametrize(
    ("heading", "cells", "said"),
    [
        ("序号", (1, 2, 3, 4, 4), "T278"),
        ("类别", (*["正式候选人"] * 4, "预备人选"), "类别：预备人选"),
        ("选举单位", (*["柳溪镇"] * 4, "石桥镇"), "选举单位：石桥镇"),
        ("拟任职务", (*["党委委员"] * 4, "纪委委员（专职）"), "T281"),
    ],
)
def test_the_last_of_a_list_is_unlike_the_rest(
    heading: str, cells: tuple[object, ...], said: str, tmp_path: Path
) -> None:
    rows = [(heading, "姓名"), *zip(cells, PEOPLE, strict=True)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    run = tally("verify-margin", cwd=tmp_path)
    assert said in run.err + run.account


@pytest.mark.parametrize(("against", "asked"), [(0, True), (2, False)])
def test_the_last_whom_many_chose_and_nobody_crossed_out(against: int, asked: bool, tmp_path: Path) -> None:
    votes = [(name, got, 60 - got, 0) for name, got in zip(PEOPLE, (57, 55, 52, 33), strict=False)]
    head = [("领回", 60), ("有效", 60), ("无效", 0), ("姓名", "赞成", "不赞成", "弃权")]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [*head, *votes, (PEOPLE[4], 38, against, 22 - against)]})
    assert ("钱夏至有22票弃权" in tally("count", "b.xlsx", "--seats", "4", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(
    ("note", "asked"), [("另选", True), ("列席代表", True), ("纪委候选人", True), ("财政所", False)]
)
def test_what_a_list_says_in_brackets(note: str, asked: bool, tmp_path: Path) -> None:
    said = tally("verify-margin", cwd=a_folder(tmp_path, names=(*PEOPLE[:4], f"钱夏至（{note}）"))).err
    assert (f"写着“{note}”" in said) == asked


@pytest.mark.parametrize(
    ("heading", "cells", "note"),
    [
        ("预选名次", (1, 2, 3, 4, 4), ""),
        ("人员类别", (*["正式干部"] * 4, "村干部"), ""),
        ("序号", (1, 2, 3, 4, 5), "（党委委员候选人）"),
    ],
)
def test_an_honest_list_is_not_asked_about(heading: str, cells: tuple[object, ...], note: str, tmp_path: Path) -> None:
    rows = [(heading, "姓名"), *zip(cells, (name + note for name in PEOPLE), strict=True)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "注意" in run.err) == (0, False), run.err
