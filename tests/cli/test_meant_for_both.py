"""A line that may be of both committees, and a sum that may hold the team beside it."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from cli.test_round_the_totals import PEOPLE
from running import Run, tally
from trust.same_traces import Rows
from typists import VARIED

pytestmark = pytest.mark.long

OTHERS = PEOPLE[:4]
SECOND = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "纪委.xlsx#纪委委员"\n'
COMMITTEE = ballot_rows(TEN, ["票号", *NAMES])


def both(folder: Path, **sheets: Rows) -> Run:
    a_workbook(a_folder(folder, extra=SECOND) / "纪委.xlsx", {"纪委委员": [*zip(["姓名", *OTHERS])]})
    a_workbook(folder / "ballots.xlsx", sheets)
    return tally("count", "ballots.xlsx", cwd=folder)


def discipline(heading: str) -> Rows:
    return ballot_rows([(*VARIED[0], "有记号"), *VARIED[1:10]], ["票号", *OTHERS, heading])


@pytest.mark.parametrize("note", ["", "（两票）"])
def test_a_heading_that_says_both(note: str, tmp_path: Path) -> None:
    said = both(tmp_path, 党委委员=COMMITTEE, 纪委委员=discipline(f"整票无效{note}")).err
    assert ("已写入" in said, "只算在了纪委委员的选票上" in said) == (True, bool(note))


@pytest.mark.parametrize("shared", [False, True])
def test_a_last_row_under_the_only_row_of_numbers(shared: bool, tmp_path: Path) -> None:
    upper, lower = ([*zip(*rows, strict=True)] for rows in (COMMITTEE, discipline("整票无效")))
    said = both(tmp_path, Sheet1=[["党委委员"], *upper, ["纪委委员"], *lower[shared:]]).err
    assert ("已写入" in said, "只算在了纪委委员的选票上" in said) == (True, shared)


@pytest.mark.parametrize(("called", "code"), [("汇总", ["T322"]), ("一二组合计", ["T328"]), ("二组汇总", [])])
def test_a_sum_beside_one_team(called: str, code: list[str], tmp_path: Path) -> None:
    def sheet(valid: int, *votes: int) -> Rows:
        figures = ([who, got, valid - got, 0] for who, got in zip(NAMES, votes, strict=True))
        return [["领回", valid], ["有效", valid], ["无效", 0], ["姓名", "赞成", "不赞成", "弃权"], *figures]

    team = "一组" if "T328" in code else "一组汇总"
    sheets = {team: sheet(20, 19, 17, 14, 10), called: sheet(40, 37, 35, 30, 18)}
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", sheets)
    assert [one for one in codes(tally("count", "ballots.xlsx", cwd=tmp_path)) if one != "T378"] == code


@pytest.mark.parametrize("note", ["", "（党委）"])
def test_the_only_column_of_void_ballots_between_both_committees(note: str, tmp_path: Path) -> None:
    rows = [[*row, "破损" * (row[0] == 3), *marks] for row, marks in zip(COMMITTEE[1:], VARIED, strict=False)]
    said = both(tmp_path, Sheet1=[["票号", *NAMES, f"整票无效{note}", *OTHERS], *rows]).err
    assert ("已写入" in said, "只算在了党委委员的选票上" in said) == (True, not note)


def test_tables_side_by_side_with_numbers_of_their_own(tmp_path: Path) -> None:
    rows = [
        [*row, "破损" * (row[0] == 3), "", row[0], *marks] for row, marks in zip(COMMITTEE[1:], VARIED, strict=False)
    ]
    said = both(tmp_path, Sheet1=[["票号", *NAMES, "整票无效", "", "票号", *OTHERS], *rows]).err
    assert ("已写入" in said, "只算在了" in said) == (True, False), said
