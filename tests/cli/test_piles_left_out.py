"""A pile that was meant to be counted and is not: an empty file, a sheet in a layout of its own, a heap at the end."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分")
BALLOTS = Random(3).choices(("○○○×", "○○×○", "○×○○", "×○○○"), (9, 7, 2, 1), k=60)
ROWS = ballot_rows(BALLOTS, ("票号", *NAMES))
FIRST, SECOND = ROWS[:31], [ROWS[0], *ROWS[31:]]
TRIAL = ("--seats", 3)


def three_files(folder: Path, last: str) -> tuple[str, ...]:
    a_workbook(folder / "一组.xlsx", {"党委委员": FIRST})
    a_workbook(folder / "二组.xlsx", {"党委委员": SECOND})
    if last.endswith(".csv"):
        (folder / last).write_text("\n", encoding="utf-8")
    else:
        a_workbook(folder / last, {"Sheet1": [], "Sheet2": []})
    return "一组.xlsx", "二组.xlsx", last


@pytest.mark.parametrize("last", ["三组.xlsx", "南村.xlsx", "三组.csv"])
@pytest.mark.parametrize("options", [TRIAL, (), ("--partial", "--place", "东片")], ids=["trial", "count", "place"])
def test_a_file_with_nothing_in_it(last: str, options: tuple[object, ...], tmp_path: Path) -> None:
    if options != TRIAL:
        a_folder(tmp_path, names=NAMES, present=60)
    run = tally("count", *three_files(tmp_path, last), *options, cwd=tmp_path)
    assert (run.status, f"T872  {last}\n    这个文件的格子都是空的" in run.err) == (0, True), run.err


def test_it_is_not_said_that_an_empty_file_was_not_given(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, present=70)
    run = tally("count", *three_files(tmp_path, "三组.xlsx"), cwd=tmp_path)
    assert (run.status, "T507" in run.err, "没有给出" in run.err) == (1, True, False), run.err


@pytest.mark.parametrize(
    ("counted", "other", "asked"),
    [
        (("东村", "西村"), "南村", True),
        (("东村", "西村"), "机关支部", True),
        (("一组", "二组"), "流动票箱", True),
        (("东村", "西村"), "南村名册", False),
        (("东村", "西村"), "东村选票", False),
        (("东村", "西村"), "Sheet3", False),
    ],
)
@pytest.mark.parametrize("rows", [[], [("序号", "不赞成"), (1, 4), (2, 3), (3, 4)]], ids=["empty", "home-made"])
def test_a_sheet_called_like_those_counted(
    counted: tuple[str, str], other: str, asked: bool, rows: list[Sequence[object]], tmp_path: Path
) -> None:
    a_workbook(tmp_path / "票.xlsx", {counted[0]: FIRST, counted[1]: SECOND, other: rows})
    run = tally("count", "票.xlsx", *TRIAL, cwd=tmp_path)
    assert (run.status, f"T879  票.xlsx › {other}" in run.err) == (0, asked), run.err


@pytest.mark.parametrize(("typed_above", "ballots"), [(False, 54), (True, 53)])
def test_blank_ballots_as_the_last_heap(typed_above: bool, ballots: int, tmp_path: Path) -> None:
    """Below blank ballots that were typed, the same row is their sum."""
    blank = ("", "", "", "", "空白票")
    heaps = [(*"○○○×", "", 30), *[(*blank, 3)] * typed_above, (*"○○×○", "", 20), (*blank, 3 if typed_above else 4)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [(*NAMES, "备注", "张数"), *heaps]})
    assert f"选票{ballots}张" in tally("count", "票.xlsx", *TRIAL, cwd=tmp_path).out


@pytest.mark.parametrize(
    ("size", "votes", "asked"),
    [
        (28, (28, 28, 2, 26), True),
        (30, (30, 30, 10, 20), True),
        (28, (28, 28, 26, 2), False),
        (30, (30, 30, 11, 19), False),
    ],
    ids=["another size", "the same size", "decides nothing", "a count by hand of one that was typed"],
)
def test_a_team_s_tally_sheet_beside_the_files_given(
    size: int, votes: Sequence[int], asked: bool, tmp_path: Path
) -> None:
    piles = {"东片": ["○○○×"] * 12 + ["○○×○"] * 18, "西片": ["○○○×"] * 22 + ["○○×○"] * 8}
    for at, (name, pile) in enumerate(piles.items()):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows(Random(at).sample(pile, 30), ("票号", *NAMES))})
    lines = [(name, got, size - got, 0) for name, got in zip(NAMES, votes, strict=True)]
    sheet = [("领回", size), ("有效", size), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines]
    a_workbook(tmp_path / "机关.xlsx", {"党委委员": sheet})
    said = tally("count", "东片.xlsx", "西片.xlsx", *TRIAL, cwd=tmp_path).err
    assert ("T873  机关.xlsx" in said) == asked, said
