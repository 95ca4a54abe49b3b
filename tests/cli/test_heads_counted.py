"""Reports, sign-in lists and covers by which ballots are missing, the vote is void, or too few came."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from docx import Document

from cli.test_round_the_totals import BALLOTS, HEAD, counted, doubts
from tally.ballots.unfollowed.routine_words import HELP
from trust.same_traces import Rows

pytestmark = pytest.mark.long

TYPED = {"党委委员": [HEAD, *BALLOTS]}


def beside(folder: Path, name: str, rows: Rows) -> list[str]:
    return doubts(counted(folder, {"ballots": TYPED, name: {"Sheet1": rows}}))


@pytest.mark.parametrize(
    ("figures", "codes"),
    [((80, 78, 78, 78), ["T857"]), ((60, 58, 58, 60), ["T857"]), ((76, 60, 60, 60), ["T857"]), ((75, 60, 60, 60), [])],
)
def test_a_report_that_begins_with_those_entitled(figures: tuple[int, ...], codes: list[str], tmp_path: Path) -> None:
    assert beside(tmp_path, "清点报告单", [*zip(("应到", "实到", "发出", "收回"), figures, strict=True)]) == codes


@pytest.mark.parametrize(
    ("came", "others", "codes"),
    [(56, ["请假"] * 4, ["T857"]), (60, ["缺席"] * 16, ["T857"]), (60, ["请假"] * 15, []), (56, ["请假", ""] * 4, [])],
)
def test_a_list_that_accounts_for_everybody(came: int, others: list[str], codes: list[str], tmp_path: Path) -> None:
    rows = [[f"冯{chr(0x5C71 + at)}", sign] for at, sign in enumerate([*"√" * came, *others])]
    assert beside(tmp_path, "签到表", [["姓名", "签到"], *rows]) == codes


@pytest.mark.parametrize(
    ("figures", "codes"), [((76, 60, 60), ["T857"]), ((60, 59, 60), ["T857"]), ((60, 59, ""), []), ((75, 60, 60), [])]
)
def test_a_cover_by_which_the_vote_is_none(figures: tuple[object, ...], codes: list[str], tmp_path: Path) -> None:
    cover = [["选票类别", "应到", "实到", "收回"], ["党委委员", *figures], [HELP[0]]]
    assert doubts(counted(tmp_path, {"ballots": {"封面": cover, **TYPED}})) == codes


@pytest.mark.parametrize(("seats", "codes"), [(3, ["T878"]), (4, [])])
def test_the_method_in_a_workbook(seats: int, codes: list[str], tmp_path: Path) -> None:
    assert beside(tmp_path, "选举办法", [[f"党委委员应选{seats}名"]]) == codes


def test_the_list_of_another_sitting(tmp_path: Path) -> None:
    rows = [[f"冯{chr(0x5C71 + at)}", sign] for at, sign in enumerate([*"√" * 59, "请假"])]
    assert beside(tmp_path, "开幕式签到表", [["姓名", "签到"], *rows]) == []


def signed(came: int, tick: str, others: Sequence[Sequence[str]]) -> list[list[str]]:
    return [[f"冯{chr(0x5C71 + at)}", *cells] for at, cells in enumerate([*[[tick]] * came, *others])]


@pytest.mark.parametrize(("came", "codes"), [(58, ["T857"]), (60, [])])
@pytest.mark.parametrize(
    ("tick", "absent"),
    [("√", [""]), ("1", ["0"]), ("已签到", ["未签到"]), ("√", ["缺"]), ("√", ["/"]), ("√", ["", "病假"])],
)
def test_however_absence_is_noted(tick: str, absent: list[str], came: int, codes: list[str], tmp_path: Path) -> None:
    rows = [["姓名", "签到", "备注"], *signed(came, tick, [absent] * 4), ["合计", came]]
    assert beside(tmp_path, "签到表", rows) == codes


def test_empty_cells_of_so_many_that_there_was_no_quorum(tmp_path: Path) -> None:
    assert beside(tmp_path, "签到表", [["姓名", "签到"], *signed(60, "√", [[""]] * 16)]) == ["T857"]


def test_a_list_that_was_hardly_begun(tmp_path: Path) -> None:
    assert beside(tmp_path, "签到表", [["姓名", "签到"], *signed(20, "√", [[""]] * 40)]) == []


@pytest.mark.parametrize(("sitting", "codes"), [("选举大会", ["T857"]), ("闭幕会议", [])])
def test_the_sitting_of_the_vote_beside_a_fuller_one(sitting: str, codes: list[str], tmp_path: Path) -> None:
    rows = [[*row, "√" if at < 58 else "请假"] for at, row in enumerate(signed(60, "√", []))]
    assert beside(tmp_path, "签到表", [["姓名", "第一次会议", sitting], *rows]) == codes


@pytest.mark.parametrize(("name", "codes"), [("签名表", ["T857"]), ("误工补贴发放表", []), ("会议材料领取表", [])])
def test_people_sign_for_other_things_too(name: str, codes: list[str], tmp_path: Path) -> None:
    assert beside(tmp_path, name, [["姓名", "签名"], *signed(58, "√", [[""]] * 4)]) == codes


def test_headings_that_stand_again_are_nobody(tmp_path: Path) -> None:
    head, people = ["姓名", "签到"], signed(58, "√", [[""]] * 4)
    assert beside(tmp_path, "签到表", [head, *people[:20], head, *people[20:40], head, *people[40:]]) == ["T857"]


@pytest.mark.parametrize(("came", "codes"), [(58, ["T857"]), (60, [])])
def test_a_sign_in_list_made_with_a_word_processor(came: int, codes: list[str], tmp_path: Path) -> None:
    document, rows = Document(), [["姓名", "签到"], *signed(came, "√", [[""]] * 4)]
    for cells, row in zip(rows, document.add_table(len(rows), 2).rows, strict=True):
        row.cells[0].text, row.cells[1].text = cells
    document.save(str(tmp_path / "签到表.docx"))
    assert doubts(counted(tmp_path, {"ballots": TYPED})) == codes
