"""What the count has to say of a pile is said wherever the pile lies, whatever it is called, and whatever else is."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows, edit_settings
from running import tally

NAMES = ("王小满", "周谷雨", "马立春", "何秋分")
BALLOTS = ["○○○×", "○○×○", "○×○○", "○○○×", "○○○×"] * 2


@pytest.mark.parametrize(
    ("one", "other", "second", "asked"),
    [
        ("甲/东片", "乙/东片", 29, True),
        ("东村-小王", "东村-小李", 29, True),
        ("东片1015", "东片1040", 29, True),
        ("东村-小王", "东村-小李", 17, False),
        ("东片1", "东片2", 29, False),
        ("东村", "西村", 29, False),
    ],
)
def test_two_entries_of_one_village(one: str, other: str, second: int, asked: bool, tmp_path: Path) -> None:
    for name, votes in ((one, 28), (other, second)):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        rows = [(*NAMES, "张数"), (*"○○○×", votes), (*"○○×○", 50 - votes)]
        a_workbook(tmp_path / f"{name}.xlsx", {"Sheet1": rows})
    said = tally("count", f"{one}.xlsx", f"{other}.xlsx", "--seats", 3, cwd=tmp_path).err
    assert ("像是同一摞票" in said) == asked, said


def test_equal_tally_sheets_that_also_seem_sorted(tmp_path: Path) -> None:
    people = ("马立春", "王小满", "白露", "孙惊蛰", "李清明", "何秋分", "陈大雪", "周谷雨", "郑小暑")
    lines = [(who, got, 50 - got, 0) for who, got in zip(people, (*[50] * 6, 28, 22, 0), strict=True)]
    sheet = [("领回", 50), ("有效", 50), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines]
    a_workbook(tmp_path / "票.xlsx", {"一组": sheet, "二组": sheet})
    out = tally("count", "票.xlsx", "--seats", 7, cwd=tmp_path).out
    assert ("正好按多少排" in out, "完全相同" in out) == (True, True), out


@pytest.mark.parametrize("first", [0, 1])
def test_an_example_numbered_nought(first: int, tmp_path: Path) -> None:
    rows = [("票号", *NAMES), *((at, *marks) for at, marks in enumerate(BALLOTS, start=first))]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    assert ("票号0的一行" in tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).out) == (first == 0)


def test_a_note_beside_ballots_on_a_memory_stick(tmp_path: Path) -> None:
    folder, stick = a_folder(tmp_path / "镇", names=NAMES), tmp_path / "盘" / "计票"
    stick.mkdir(parents=True)
    a_workbook(stick / "票.xlsx", {"党委委员": ballot_rows(BALLOTS, ("票号", *NAMES))})
    (stick / "更正.txt").write_text("1、4号票马立春应为不赞成", encoding="utf-8")
    assert tally("count", stick / "票.xlsx", "--election", folder).err.count("1、4号票马立春应为不赞成") == 1
    assert "应为不赞成" not in tally("report", cwd=folder).err  # a record may lead anywhere


def test_another_pile_s_votes_below_the_ballots(tmp_path: Path) -> None:
    rows = [*ballot_rows(BALLOTS * 4, ("票号", *NAMES)), (), ("第三组小计", 12, 12, 2, 10)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    assert "这些数没有加进得票" in tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).err


def test_the_margin_of_a_town_by_the_rules_for_counties(tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ("jiceng-2020", "difang-2021"))
    assert "T434" in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("name", "third", "asked"), [("计票单", 5, True), ("计票单", 8, False), ("西片计票单", 5, False)]
)
def test_a_place_s_own_count_by_hand(name: str, third: int, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, present=30)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(BALLOTS, ("票号", *NAMES))})
    lines = [(who, got, 10 - got, 0) for who, got in zip(NAMES, (10, 8, third, 12 - third), strict=True)]
    sheet = [("领回", 10), ("有效", 10), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines]
    a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": sheet})
    run = tally("count", "票.xlsx", "--partial", "--place", "东片", cwd=tmp_path)
    assert (run.status, f"注意 T873  {name}.xlsx" in run.err) == (0, asked), run.err


@pytest.mark.parametrize("form", ["tally sheet", "heaps"])
def test_one_pile_ballot_by_ballot_and_in_figures(form: str, tmp_path: Path) -> None:
    for seed, (name, third) in enumerate((("东片", 28), ("西片", 21))):
        pile = Random(seed).sample(["○○○×"] * third + ["○○×○"] * (50 - third), 50)
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows(pile, ("票号", *NAMES))})
    lines = [(who, got, 50 - got, 0) for who, got in zip(NAMES, (50, 50, 28, 22), strict=True)]
    sheet = [("领回", 50), ("有效", 50), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines]
    heaps = [(*NAMES, "张数"), (*"○○○×", 28), (*"○○×○", 22)]
    a_workbook(tmp_path / "小王.xlsx", {"党委委员": heaps if form == "heaps" else sheet})
    run = tally("count", "东片.xlsx", "西片.xlsx", "小王.xlsx", "--seats", 3, cwd=tmp_path)
    assert "完全相同" in run.out, run.out + run.err


@pytest.mark.parametrize(("second", "named"), [(28, True), (27, False)])
def test_a_team_s_two_heaps_pasted_again(second: int, named: bool, tmp_path: Path) -> None:
    heaps = [row for third in (15, 28, second) for row in ((*"○○○×", third), (*"○○×○", 50 - third))]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [(*NAMES, "张数"), *heaps]})
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert ("第51张起的50张，紧接着又是一遍" in run.out) == named, run.out + run.err
