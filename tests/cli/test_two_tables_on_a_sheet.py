"""Two tables on one sheet that were not made alike: both are read rightly, or the sheet is refused."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest
from pathlib import Path

import pytest

from building import a_workbook
from running import Run, tally
from voting import NAMES, an_election_folder

pytestmark = pytest.mark.long

Rows = Sequence[Sequence[object]]
OURS, THEIRS = NAMES[:4], NAMES[4:7]
LISTS = ["、".join(name for at, name in enumerate(OURS) if at != cross) for cross in (3, 2, 3, 3, 1, 2, 3, 0)]


def trial(folder: Path, rows: Rows, seats: str) -> Run:
    a_workbook(folder / "b.xlsx", {"Sheet1": rows})
    return tally("count", "b.xlsx", "--seats", seats, "--legend", "L1", cwd=folder)


@pytest.mark.parametrize("heading", [[], [("赞成的候选人",)]])
@pytest.mark.parametrize("below", [False, True])
def test_names_without_numbers_beside_another_table(heading: Rows, below: bool, tmp_path: Path) -> None:
    plain = [("第一组",), *heading, *zip(LISTS, strict=True), ()]
    numbered = [("第二组",), ("票号", "赞成的候选人"), *enumerate(LISTS[::-1], 1), ()]
    run = trial(tmp_path, [*numbered, *plain] if below else [*plain, *numbered], "3")
    assert run.status == 1, run.out


def test_a_result_above_the_ballots_is_no_table(tmp_path: Path) -> None:
    rows = [("当选", LISTS[0]), (), ("票号", "赞成的候选人"), *enumerate(LISTS, 1)]
    assert trial(tmp_path, rows, "3").status == 0


def test_the_heaps_of_one_table_do_not_multiply_the_other(tmp_path: Path) -> None:
    left = [("纪委委员选票", "", "", ""), ("票号", *THEIRS), *((at, "○", "○", "×") for at in range(1, 8))]
    right = [("党委委员选票",), ("票号", *OURS, "份数"), (1, *"○○○×", 5), (2, *"○○×○", 2)]
    run = trial(tmp_path, [(*one, "", *other) for one, other in zip_longest(left, right, fillvalue=())], "2,3")
    assert (run.status, "分不清这一列是哪一种选票的：张数" in run.err) == (1, True), run.out


def test_the_lower_table_heads_its_write_ins_otherwise(tmp_path: Path) -> None:
    upper = [("党委委员",), ("票号", *OURS, "另选他人1", "另选他人1符号"), *((at, *"○○○×") for at in range(1, 71))]
    lower = [("纪委委员",), ("票号", *THEIRS, "另选他人", "符号"), *((at, *"○○×") for at in range(1, 70))]
    run = trial(tmp_path, [*upper, (), *lower, (70, *"○××", "高小寒", "○")], "3,2")
    assert (run.status, "高小寒" in run.out) == (0, True), run.err


@pytest.mark.parametrize("title", [[], [("党委委员选票",)]])
def test_tally_sheets_with_no_gap_between_them(title: Rows, tmp_path: Path) -> None:
    an_election_folder(tmp_path, 3, OURS, "entitled = 50\npresent = 50")
    rows: list[Sequence[object]] = []
    for drawn, valid, votes in ((30, 28, (27, 25, 20, 10)), (20, 19, (18, 15, 12, 9))):
        rows += [
            *title,
            ("收回", drawn, "有效", valid, "无效", drawn - valid),
            ("候选人姓名", "赞成", "不赞成", "弃权"),
        ]
        rows += [*((name, some, valid - some, 0) for name, some in zip(OURS, votes, strict=True))]
        rows += [("另选他人",), ("高小寒", 1)]
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": rows})
    run = tally("count", "b.xlsx", "--json", cwd=tmp_path)
    assert run.status == 0, run.out
    contest = run.json["contests"][0]
    assert ([who["approve"] for who in contest["candidates"]], contest["ballots"]["valid"]) == ([45, 40, 32, 19], 47)


def test_a_further_sheet_of_names_without_numbers(tmp_path: Path) -> None:
    sheets = {
        "党委委员": [("票号", "赞成的候选人"), *enumerate(LISTS, 1)],
        "Sheet2": [("赞成的候选人",), *zip(LISTS, strict=True)],
    }
    a_workbook(tmp_path / "b.xlsx", sheets)
    assert "却没有“票号”一列，没有读入" in tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).err


def test_names_without_numbers_below_a_tally_sheet(tmp_path: Path) -> None:
    figures = [(name, some, 20 - some, 0) for name, some in zip(OURS, (18, 15, 12, 9), strict=True)]
    sheet = [("收回", 20, "有效", 20, "无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *figures, (), ()]
    run = trial(tmp_path, [*sheet, ("赞成的候选人",), *zip(LISTS, strict=True)], "3")
    assert run.status == 1, run.out


def test_a_sheet_of_names_without_numbers_beside_a_tally_sheet(tmp_path: Path) -> None:
    figures = [(name, some, 20 - some, 0) for name, some in zip(OURS, (18, 15, 12, 9), strict=True)]
    sheet = [("收回", 20, "有效", 20, "无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *figures]
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": [("赞成的候选人",), *zip(LISTS, strict=True)], "Sheet2": sheet})
    assert "T879  b.xlsx › Sheet1" in tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).err


@pytest.mark.parametrize("gap", [0, 1, 3])
@pytest.mark.parametrize("below", [False, True])
def test_tally_sheets_abreast_whose_numbers_are_wider_than_they(gap: int, below: bool, tmp_path: Path) -> None:
    an_election_folder(tmp_path, 3, OURS, "entitled = 50\npresent = 50")
    teams = []
    for drawn, valid, votes in ((30, 28, (27, 25, 20, 10)), (20, 19, (18, 15, 12, 9))):
        numbers = ("收回", drawn, "有效", valid, "无效", drawn - valid)
        table = [("候选人姓名", "赞成", "不赞成", "弃权", "", "")]
        table += [(name, str(some), str(valid - some), "0", "", "") for name, some in zip(OURS, votes, strict=True)]
        teams.append([*table, numbers] if below else [numbers, *table])
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": [(*a, *[""] * gap, *b) for a, b in zip(*teams, strict=True)]})
    run = tally("count", "b.xlsx", "--json", cwd=tmp_path)
    assert run.status == 0, run.out
    contest = run.json["contests"][0]
    assert ([who["approve"] for who in contest["candidates"]], contest["ballots"]["valid"]) == ([45, 40, 32, 19], 47)
