"""Teams side by side on a tally sheet, whose rows have come apart."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.worksheet.filters import SortState

from building import a_workbook
from cli.test_every_way_in import a_town
from cli.test_round_the_totals import PEOPLE
from office import needs_office, saved_as
from running import tally

pytestmark = pytest.mark.long

FIRST, SECOND = (21, 28, 9, 25, 17, 20), (22, 26, 11, 27, 19, 15)
LISTED, RANKED = range(6), (1, 3, 0, 5, 4, 2)
ANSWERS = ["赞成", "不赞成", "弃权"]


def abreast(left: Sequence[int], right: Sequence[int], *, numbered: bool = False) -> list[list[object]]:
    rows: list[list[object]] = [["", "", "一组", "", "", "", "二组", "", ""]]
    rows.append(["序号", "姓名", *ANSWERS, "序号" * numbered, *ANSWERS])
    for one, other in zip(left, right, strict=True):
        second = [other + 1 if numbered else "", SECOND[other], 30 - SECOND[other], 0]
        rows.append([one + 1, PEOPLE[one], FIRST[one], 30 - FIRST[one], 0, *second])
    for label, number in (("领回", 30), ("有效", 30), ("无效", 0)):
        rows.append(["", label, number, "", "", "", number, "", ""])
    return rows


def said(folder: Path, rows: list[list[object]], sorted_: str = "") -> str:
    book = load_workbook(file := a_workbook(a_town(folder) / "ballots.xlsx", {"党委委员": rows}))
    if sorted_:
        book.worksheets[0].auto_filter.ref = "A1:A2"
        book.worksheets[0].auto_filter.sortState = SortState(ref=sorted_)
        book.save(file)
    run = tally("count", "ballots.xlsx", cwd=folder)
    return run.out + run.err


@pytest.mark.parametrize(("area", "torn"), [("A3:E8", True), ("A3:B8", True), ("A3:I8", False)])
def test_the_workbook_remembers_what_was_sorted(area: str, torn: bool, tmp_path: Path) -> None:
    assert ("单独排过序" in said(tmp_path, abreast(RANKED, RANKED), area)) == torn


@pytest.mark.parametrize(("left", "asked"), [(RANKED, True), (LISTED, False)])
def test_the_names_follow_one_teams_votes(left: Sequence[int], asked: bool, tmp_path: Path) -> None:
    assert ("别的组没有跟着排" in said(tmp_path, abreast(left, LISTED))) == asked


@pytest.mark.parametrize("left", [LISTED, RANKED])
@pytest.mark.parametrize("right", [LISTED, RANKED])
def test_a_team_has_its_own_numbers(left: Sequence[int], right: Sequence[int], tmp_path: Path) -> None:
    assert ("错误 T376" in said(tmp_path, abreast(left, right, numbered=True))) == (left != right)


@pytest.mark.parametrize("right", [LISTED, RANKED])
def test_names_stand_behind_each_teams_figures(right: Sequence[int], tmp_path: Path) -> None:
    names = ["", "姓名", *(PEOPLE[at] for at in right), "领回", "有效", "无效"]
    rows = [[*row[2:5], row[1], *row[6:], name] for row, name in zip(abreast(LISTED, right), names, strict=True)]
    assert ("次序却与左边的不同" in said(tmp_path, rows)) == (right != LISTED)


@needs_office
def test_their_sum_may_be_a_formula(tmp_path: Path) -> None:
    teams, head, *rest = abreast(LISTED, LISTED)
    rows = [[*teams, "合计"], [*head, *ANSWERS]]
    for at, row in enumerate(rest, 3):
        rows.append([*row, *(f"={one}{at}+{other}{at}" for one, other in ("CG", "DH", "EI")[: 3 if row[0] else 1])])
    town = saved_as("xlsx", a_town(tmp_path / "town"), a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows}))
    run = tally("count", "ballots.xlsx", cwd=town)
    assert (run.status, "T857" in run.err) == (0, False), run.err
