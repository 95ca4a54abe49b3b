"""Ballots beyond a gap are counted or refused; a table of votes there is still left out."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally
from trust.parted_sheets import PEOPLE, verdict
from trust.same_traces import Rows

pytestmark = pytest.mark.long


def test_no_ballot_is_taken_for_a_line_of_votes(tmp_path: Path) -> None:
    verdicts = {verdict(tmp_path, seed): seed for seed in range(300)}
    assert verdicts.keys() == {"right", "refused"}, verdicts


@pytest.mark.parametrize("beside", [False, True])
@pytest.mark.parametrize(
    "table",
    [
        [[PEOPLE[0], 15], [PEOPLE[1], 10]],
        [[1, PEOPLE[0], 15], [2, PEOPLE[1], 10]],
        [["名次", "姓名"], [1, PEOPLE[0]], [2, PEOPLE[1]]],
        [["得票", "姓名"], [15, PEOPLE[0]], [10, PEOPLE[1]]],
        [["当选名单"], [1, PEOPLE[0]], [2, PEOPLE[1]]],
    ],
)
def test_no_line_of_votes_is_taken_for_a_ballot(table: Rows, beside: bool, tmp_path: Path) -> None:
    pairs = [(0, 1), (0, 2), (0, 1)] * 5
    rows: list[list[object]] = [[at, "、".join(PEOPLE[who] for who in pair)] for at, pair in enumerate(pairs, 1)]
    for row, line in zip(rows, table if beside else (), strict=False):
        row += ["", *line]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [["票号", "赞成的候选人"], *rows, *(() if beside else ([], *table))]})
    run = tally("count", "b.xlsx", "--seats=2", cwd=tmp_path)
    assert "选票15张" in run.out, run


TWO = PEOPLE[:2]
CHOSEN = [int(digit) for digit in "001011001010010"]
SIGNS: Rows = [["票号", *TWO, "备注"], *([at, *("○×", "×○")[who], ""] for at, who in enumerate(CHOSEN, 1))]
NAMED: Rows = [["票号", "赞成的候选人"], *([at, TWO[who]] for at, who in enumerate(CHOSEN, 1))]
FORM: Rows = [
    ["提交时间", "来源", "请选择党委委员"],
    *([f"2026/12/19 10:{at}", "微信", TWO[who]] for at, who in enumerate(CHOSEN, 10)),
]
HEAPS: Rows = [["票号", "赞成的候选人", "张数"], [1, TWO[0], 9], [2, TWO[1], 6]]
SPACED: Rows = [["废票", "", "姓名", "得票"], ["是", "", TWO[0], 9], ["", "", TWO[1], 6]]
ODD_ROWS: dict[str, tuple[Rows, str]] = {
    "void ballots last": ([*SIGNS, [], [16, "", "", "废票"]], "T336"),
    "heaps without numbers": ([*HEAPS, [], ["", TWO[1], 8]], "T336"),
    "abstentions for numbers": ([*SIGNS, ["弃权票"], ["弃权票"]], "有2行在票号一列写着弃权"),
    "a heap of them": ([*HEAPS, ["弃权", "", 6]], "写着弃权"),
    "who has passed": ([*SIGNS, ["是否过半（8票）", *"○×"]], "T343"),
    "who is first": ([*NAMED, ["第1名", TWO[0]]], "T343"),
    "two who sign a form": ([*FORM, ["监票人：", "赵敏、孙立"]], "选票15张"),
    "a form signed otherwise": ([*FORM, ["监票人：赵敏", "样板镇党委"]], "T343"),
    "how many a ballot chose": (
        [[*TWO, "整票无效", "备注"], *(row[1:] for row in SIGNS[1:]), ["", "", "超选", "2人"]],
        "选票16张",
    ),
    "a column behind a spacer": (
        [*([*row, "", *more] for row, more in zip(SIGNS, SPACED, strict=False)), *SIGNS[3:]],
        "T331",
    ),
}


@pytest.mark.parametrize("kind", ODD_ROWS)
def test_what_is_a_ballot_and_what_is_none(kind: str, tmp_path: Path) -> None:
    rows, said = ODD_ROWS[kind]
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats=1", cwd=tmp_path)
    assert said in run.out + run.err, run


def test_a_runoff_that_goes_on_in_another_sheet(tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": NAMED[:9], "Sheet2": NAMED[9:]})
    assert "T879" in tally("count", "b.xlsx", "--seats=1", cwd=tmp_path).err


@pytest.mark.parametrize(("sheet", "said"), [("彩排", True), ("填写示例", True), ("重投", True), ("二组", False)])
def test_a_sheet_that_is_no_team(sheet: str, said: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"一组": SIGNS[:12], sheet: [SIGNS[0], *SIGNS[12:]]})
    assert ("T877" in tally("count", "b.xlsx", "--seats=1", cwd=tmp_path).err) is said


@pytest.mark.parametrize("top", [["党委委员计票表（续）"], ["序号", "1号", "2号"]])
def test_marks_that_go_on_under_no_names(top: list[str], tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": SIGNS[:9], "Sheet2": [top, *SIGNS[9:]]})
    assert "T879" in tally("count", "b.xlsx", "--seats=1", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("heading", "cells", "said"),
    [
        ("姓名（另选他人）", ["钱夏至"], "T331"),
        ("说明", ["钱夏至"] * 6, "T886"),
        ("选票", [9, 4, 1, 1, 3], "改为“张数”"),
    ],
)
def test_cells_that_belie_their_heading(heading: str, cells: list[object], said: str, tmp_path: Path) -> None:
    rows = [[*row, "", *cells[at : at + 1]] for at, row in enumerate(SIGNS[1:])]
    a_folder(tmp_path, names=TWO, seats=1, present=15)
    assert (
        said in tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": [[*SIGNS[0], "状态", heading], *rows]})).err
    )
