"""Whatever sets a few rows apart is said, under any heading; so is a remark that has another sign than its row."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from refuse.layouts import LAYOUTS
from refuse.test_beside_the_marks import EVERY, beside, read, ticks, told
from refuse.test_hand_results import codes
from running import tally

pytestmark = pytest.mark.long

RULINGS = ("选票类别", "票号", "列", "认定为", "裁定人", "理由")
VOIDED = ("党委委员", 3, "", "无效", "罗白云", "有记号")


@pytest.mark.parametrize("layout", ["form", "ticks"])
@pytest.mark.parametrize(
    ("column", "said"),
    [
        (("审核", "通过", "不通过", "通过", "通过"), ["T885"]),
        (("您的身份", "代表", "代表", "列席人员", "代表"), ["T885"]),
        (("您心目中的人选", "钱夏至", "", "钱夏至", "钱夏至"), ["T885"]),
        (("代表证号", "a1", "a2", "a3", "a1"), ["T886"]),
        (("您的姓名", "罗白云", "江月明", "测试19", "钱夏至"), ["T886"]),
        (("您的姓名", "罗白云", "江月明", "罗 白云 ", "钱夏至"), ["T886"]),
        (("审核", *["通过"] * 4), []),
        (("性别", *"男男女男"), []),
    ],
)
def test_a_column_of_a_form(layout: str, column: tuple[str, ...], said: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, beside(EVERY[layout](), *column))) == said


@pytest.mark.parametrize(
    ("option", "cells", "said"),
    [("钱夏至", (0, 1, 0, 0), ["T331"]), ("其他", ("", "钱夏至"), ["T331"]), ("其他", (0, 0, 0, 0), [])],
)
def test_an_option_that_is_no_candidate(
    option: str, cells: tuple[object, ...], said: list[str], tmp_path: Path
) -> None:
    assert told(read(tmp_path, beside(ticks(), f"请选出党委委员[{option}]", *cells))) == said


def test_marks_checked_in_a_column_of_their_own(tmp_path: Path) -> None:
    head, *rows = LAYOUTS["long"]()
    again = [row[-1] for row in rows]
    assert told(read(tmp_path, beside([head, *rows], "复核", *again))) == []
    assert told(read(tmp_path, beside([head, *rows], "复核", "×", *again[1:]))) == ["T885"]


@pytest.mark.parametrize(
    ("heading", "text", "said"),
    [
        ("备注", "复核为5", ["T885"]),
        ("第二次", 5, ["T885"]),
        ("备注", "复核为7票", []),
        ("名次", 5, []),
        ("备注", "得票率70%", []),
    ],
)
def test_a_figure_beside_a_tally_sheet(heading: str, text: object, said: list[str], tmp_path: Path) -> None:
    people = zip(NAMES, (9, 10, 7, 3), (1, 0, 3, 7), (0,) * 4, ("", "", text, ""), strict=True)
    rows = [("领回10张，有效10张，无效0张",), ("姓名", "赞成", "不赞成", "弃权", heading), *people]
    assert codes(tmp_path, {"党委委员": rows}) == said


@pytest.mark.parametrize(("text", "said"), [("无效", ["T885"]), ("×", ["T885"]), ("再议", ["T885"]), ("一致", [])])
def test_a_list_of_ballots_on_another_sheet(text: str, said: list[str], tmp_path: Path) -> None:
    assert codes(tmp_path, {"登记": [("序号", "票号", "处理"), (1, 3, text), (2, 5, text)]}) == said


@pytest.mark.parametrize(
    ("void", "remark", "said"),
    [
        ("", "已核对，丙三×", ["T885"]),
        ("", "已更正，丁四○", ["T885"]),
        ("", "复核：不对", ["T885"]),
        ("", "已更正，丙三○", []),
        ("", "复核：罗白云", []),
        ("有记号", "墨点，不是记号", ["T885"]),
        ("有记号", "复核有效", ["T885"]),
        ("有记号", "背面有记号", []),
    ],
)
def test_a_checkers_remark(void: str, remark: str, said: list[str], tmp_path: Path) -> None:
    first = [*TEN[0], *[""] * (len(HEADER) - 7), void, remark]
    assert codes(tmp_path, {}, [first, *TEN[1:]]) == said


@pytest.mark.parametrize(("valid", "said"), [(9, ["T857"]), (10, []), (5, [])])
def test_a_number_of_valid_ballots_under_the_table(valid: int, said: list[str], tmp_path: Path) -> None:
    assert codes(tmp_path, {"党委委员": [*ballot_rows(TEN), (), (f"有效票{valid}张",)]}) == said


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ([(*RULINGS, "复议"), (*VOIDED, "有效")], {"T885"}),
        ([(*RULINGS, "是否采纳"), (*VOIDED, "否")], {"T885"}),
        ([(*RULINGS, "是否采纳", "时间"), (*VOIDED, "是", "10:30")], set()),
        ([VOIDED, RULINGS], {"T330"}),
    ],
)
def test_the_sheet_of_rulings(rows: list[tuple[object, ...]], said: set[str], tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), "裁定": rows})
    assert tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes & {"T885", "T330"} == said


@pytest.mark.parametrize(
    ("first", "said"),
    [
        (["○○", "○", "×", ""], ["T883"]),
        (["○○", "○", "○", "×"], []),
        (["○", "○", "○", "不\n赞成"], ["T805"]),
        (["○", "○", "○", "×", "\u3164", "○"], ["T342"]),
        (["○", "○", "×", "×", "钱夏至（字迹不清）", "○"], ["T342"]),
    ],
)
def test_a_cell_that_is_not_what_it_seems(first: list[str], said: list[str], tmp_path: Path) -> None:
    assert codes(tmp_path, {}, [first, *TEN[1:]]) == said


def test_a_heading_with_two_candidates(tmp_path: Path) -> None:
    head = [f"{name}\n（丁四）" if name == "丙三" else name for name in HEADER]
    assert "T331" in codes(tmp_path, {"党委委员": ballot_rows(TEN, head)})
