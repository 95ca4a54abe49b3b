"""A pile that stands twice where nearly all ballots are marked in two ways, and chance tells nothing."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分")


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


@pytest.mark.parametrize(("seed", "told"), [(0, True), (1, False)])
def test_a_pile_typed_again_from_its_other_end_with_a_slip(seed: int, told: bool, tmp_path: Path) -> None:
    piles = [Random(at).sample(["○○○×"] * 9 + ["○○×○"] * 7, 16) for at in (0, seed, 2, 3)]
    piles[1] = [*piles[1][:5], piles[1][5][::-1], *piles[1][6:]][::-1]
    for name, pile in zip("一二三四", piles, strict=True):
        a_workbook(tmp_path / f"{name}组.xlsx", {"党委委员": [NAMES, *map(tuple, pile)]})
    run = tally("count", ".", "--seats", 3, cwd=tmp_path)
    assert ("有15张与 一组.xlsx" in run.out, "T322" in run.err) == (told, False), run.out + run.err


@pytest.mark.parametrize(("second", "told"), [("○×○", False), ("○○×", True)])
def test_heaps_of_a_paper_with_both_ballots(second: str, told: bool, tmp_path: Path) -> None:
    others = ("赵立夏", "吴霜降", "丁芒种")
    ways = [("○○○×○○×", 14), (f"○○○×{second}", 11), ("○○×○×○○", 9), ("○×○○○○×", 3), ("×○○○○×○", 2), ("○○××○○×", 1)]
    contest = '[[contest]]\nid = "jw"\noffice = "纪委委员"\nkind = "JW"\nseats = 2\ncandidates = "纪委.xlsx"\n'
    a_folder(tmp_path, names=NAMES, present=40, extra=contest + "collected = 40\n")
    a_workbook(tmp_path / "纪委.xlsx", {"纪委委员": [("姓名",), *zip(others)]})
    a_workbook(tmp_path / "票.xlsx", {"Sheet1": [(*NAMES, *others, "张数"), *((*way, times) for way, times in ways)]})
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert (run.status, "与第2行（14张）的符号相同" in run.err) == (0, told), run.err


def test_one_tally_sheet_handed_twice_to_both_typists(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, present=100)
    lines = [(who, got, 50 - got, 0) for who, got in zip(NAMES, (50, 50, 27, 23), strict=True)]
    sheet = [("领回", 50), ("有效", 50), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines]
    for name, typist in (("a", "张敏"), ("b", "罗白云")):
        a_workbook(tmp_path / f"{name}.xlsx", {"封面": [("录入人", typist)], "一组": sheet, "二组": sheet})
    run = tally("count", "a.xlsx", "--second", "b.xlsx", cwd=tmp_path)
    assert ("双人录入" in run.out, "出自同一个" in run.err, "完全相同" in run.err) == (True, False, True), run.err
