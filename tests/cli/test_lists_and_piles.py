"""Lists of corrections under any heading, sizes of piles in odd places, and first minutes that went astray."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
Rows = Sequence[Sequence[object]]
SHEET = [
    ("领回10张，有效10张，无效0张",),
    ("姓名", "赞成", "不赞成"),
    *zip(NAMES, (9, 8, 7, 3), (1, 2, 3, 7), strict=True),
]
OTHER = [*SHEET[:2], *zip(NAMES, (7, 9, 8, 5), (3, 1, 2, 5), strict=True)]


def codes(town: Path, *more: str) -> list[str]:
    return re.findall(r"(?<=[意误] )T\d+", tally("count", "ballots.xlsx", *more, cwd=town).err)


@pytest.mark.parametrize("apart", [False, True])
@pytest.mark.parametrize(
    ("name", "rows", "told"),
    [
        ("更正", [("序号", "候选人", "原录", "应为"), (5, "丁四", "×", "○"), (7, "丙三", "○", "×")], True),
        ("附表", [("第几张", "丙三", "丁四"), ("5号", "×", "○")], True),
        ("更正", [("序号", 5, 7), ("丁四", "○", "○")], True),
        ("无效票", [("序号", "原因"), (3, "有记号"), (6, "有记号")], True),
        ("无效票", [("序号", "号码", "处理"), (1, 3, "作废"), (2, 6, "作废")], True),
        ("修改记录", [("序号", "情况"), (5, "已更正")], False),
        ("附表", [("序号", "修改人", "年龄"), (1, "柳青", 45), (2, "江月", 51)], False),
    ],
)
def test_a_register_under_another_heading(name: str, rows: Rows, told: bool, apart: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), **({} if apart else {name: rows})})
    if apart:
        a_workbook(tmp_path / f"{name}.xlsx", {"Sheet1": rows})
    assert bool(codes(tmp_path)) == told


@pytest.mark.parametrize(
    ("reason", "told"), [("丁四的○画在格外，认定为赞成", True), ("甲一的○画在格外", False), ("甲一应为不赞成", True)]
)
def test_a_ballot_ruled_valid_for_the_sake_of_one_cell(reason: str, told: bool, tmp_path: Path) -> None:
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 2, "", "有效", "柳青", reason)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), "裁定": rulings})
    assert ("T399" in codes(tmp_path)) == told


@pytest.mark.parametrize(("remark", "told"), [("8-10", True), ("以下同", True), ("背面有记号", False)])
def test_a_remark_that_voids_the_next_ballots_too(remark: str, told: bool, tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN, ("票号", *NAMES))
    rows[7] = (*rows[7], "有记号", remark)
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [(*head, "整票无效", "备注"), *rows]})
    assert ("T885" in codes(tmp_path)) == told


@pytest.mark.parametrize(("title", "told"), [("其中：流动票箱", True), ("流动票箱", False)])
def test_a_box_that_is_part_of_the_figures_above(title: str, told: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("一组",), *SHEET, (), (title,), *OTHER]})
    assert ("T885" in codes(tmp_path, "--seats", "3")) == told


def test_teams_in_the_names_of_sheets_and_in_their_titles(tmp_path: Path) -> None:
    sheets = {"一组": [("第一组得票汇总表",), *SHEET], "二组": [("第二组得票汇总表",), *OTHER]}
    a_workbook(tmp_path / "ballots.xlsx", sheets)
    assert codes(tmp_path, "--seats", "3") == ["T378"]


@pytest.mark.parametrize(("sizes", "refused"), [((6, 3, 2), True), ((1, 2, 3), False)])
def test_the_size_of_a_pile_in_place_of_its_number(sizes: Sequence[int], refused: bool, tmp_path: Path) -> None:
    rows = [(f"{size}张", *signs) for size, signs in zip(sizes, ("○○○×", "○○×○", "×○○○"), strict=True)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES), *rows]})
    assert ("T385" in codes(tmp_path, "--seats", "3")) == refused


def test_two_columns_of_sizes_before_two_contests(tmp_path: Path) -> None:
    offices = ("", "", "党委委员", "", "", "", "纪委委员")
    rows = [offices, ("张数", "张数", *NAMES, "戊五", "己六", "庚七"), (6, 7, *"○○○×○○×"), (4, 3, *"○○×○○×○")]
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": rows})
    assert codes(tmp_path, "--seats", "3,2") == ["T332"]


def test_a_row_for_each_person_in_two_blocks(tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN, ("候选人", *NAMES))
    blocks = [*zip(head, *rows[:5], strict=True), (), *zip(head, *rows[5:], strict=True)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": blocks})
    assert codes(tmp_path) == ["T330"]


def test_a_correction_saved_as_a_template(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xltx", {"党委委员": ballot_rows(TEN[::-1])})
    assert codes(tmp_path) == ["T873"]


def on_trial(town: Path, rows: Rows) -> list[int]:
    a_workbook(town / "ballots.xlsx", {"Sheet1": rows})
    run = tally("count", "ballots.xlsx", "--seats", "3", "--json", cwd=town)
    return sorted(who["approve"] for who in run.json["contests"][0]["candidates"])


def test_namesakes_are_no_question_of_a_form(tmp_path: Path) -> None:
    heads = ("票号", "孙惊蛰", "李明（东村）", "周谷雨", "李明（西村）")
    assert on_trial(tmp_path, ballot_rows(TEN, heads)) == [3, 7, 9, 10]


def test_the_score_of_a_form_is_no_candidate(tmp_path: Path) -> None:
    chosen = [*["孙惊蛰┋周谷雨┋王小满"] * 3, *["孙惊蛰┋马立春"] * 2]
    rows = [(at, f"2026/11/20 10:0{at}:00", names, 0) for at, names in enumerate(chosen, 1)]
    assert on_trial(tmp_path, [("序号", "提交答卷时间", "1、党委委员候选人", "总分"), *rows]) == [2, 3, 3, 5]


def test_nothing_is_said_of_a_legend_that_nobody_gave(tmp_path: Path) -> None:
    names = ("", *(cell for name in NAMES for cell in (name, "")))
    rows = [names, ("票号", *("赞成", "不赞成") * 4), *((at, *("√", "") * 3, "", "√") for at in range(1, 6))]
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": [*rows, ("午餐另行安排",)]})
    assert codes(tmp_path, "--seats", "3") == ["T343"]


@pytest.mark.parametrize("called", ["得票合计", "赞成票合计", "得票总数", "票数合计", "得票小计", "得票统计"])
def test_a_row_of_totals_is_checked_whatever_it_is_called(called: str, tmp_path: Path) -> None:
    def count(*totals: int) -> str:
        rows = [*ballot_rows(("○○○×",) * 7 + ("○○×○",) * 3), (called, *totals)]
        a_workbook(a_folder(tmp_path / str(totals)) / "b.xlsx", {"党委委员": rows})
        return tally("count", "b.xlsx", cwd=tmp_path / str(totals)).err

    assert "b.xlsx" not in count(10, 10, 7, 3)
    assert "12行" in (said := count(10, 10, 3, 7)) or "D12" in said


@pytest.mark.parametrize(("words", "named"), [("制表：柳青青 审核：罗白云", False), ("审核：应作废", True)])
def test_who_made_the_sheet_is_no_note(words: str, named: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [*ballot_rows(TEN), (words,)]})
    assert (words in tally("count", "b.xlsx", cwd=tmp_path).err) == named
