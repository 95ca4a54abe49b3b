"""What honest teams write round their ballots passes without a word, and its nearest dangerous like does not."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pyarrow.parquet
import pytest

from building import HEADER, NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from refuse.test_hand_results import codes
from running import tally
from tally.records.published.recount import read_sheet


def first(marks: str, void: str = "", *more: str) -> list[Sequence[str]]:
    """Return ten ballots, the first with these marks, reason and further cells from 备注 on."""
    return [[*marks, "", "", void, *more], *TEN[1:]]


@pytest.mark.parametrize(
    ("marks", "remark", "said"),
    [
        ("○○○×", "用铅笔填写", []),
        ("○○○×", "用铅笔填写，丙三擦掉了", ["T885"]),
        ("○○○×", "用铅笔填写，作废", ["T340"]),
        ("○○○×", "圈画得不圆", []),
        ("○○○×", "圈画得不圆，像叉", ["T885"]),
        ("○○××", "少选一人", []),
        ("○○××", "只选2人", []),
        ("○○○×", "少选一人", ["T885"]),
        ("○○○×", "少选", ["T885"]),
        ("○×××", "只选两人", ["T885"]),
        ("○○○×", "剪角作废", ["T340"]),
    ],
)
def test_a_remark(tmp_path: Path, marks: str, remark: str, said: list[str]) -> None:
    assert codes(tmp_path, {}, first(marks, "", remark)) == said


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ([("剩余", 2), ("剪角作废", 2)], []),
        ([("剩余选票2张，已剪角作废",)], []),
        ([("剩余", 2), ("剪角作废", 3)], ["T885"]),
        ([("收回", 10), ("剪角作废", 2)], ["T885"]),
        ([("剩余选票2张，3号票剪角作废",)], ["T509"]),
    ],
)
def test_spare_ballots(tmp_path: Path, rows: list[tuple[object, ...]], said: list[str]) -> None:
    assert codes(tmp_path, {"选票清点": rows}) == said


@pytest.mark.parametrize(
    ("marks", "foot", "said"),
    [
        ("○○○×", ["本组10张，全部有效"], []),
        ("○○○×", ["本组4张", "本组6张"], []),
        ("○○○×", ["本组9张，全部有效"], ["T857"]),
        ("○○○×", ["以上共12张"], ["T878"]),
        ("○○○○", ["本组10张，全部有效"], ["T857"]),
        ("○○○×", ["本组10张，另有2张未录"], ["T343"]),
    ],
)
def test_a_foot_that_counts_the_ballots(tmp_path: Path, marks: str, foot: list[str], said: list[str]) -> None:
    rows = [*ballot_rows(first(marks)), *((text,) for text in foot)]
    assert codes(tmp_path, {"党委委员": rows}) == said


@pytest.mark.parametrize(
    ("heading", "usual", "odd", "void", "said"),
    [
        ("复核", "√", "", "", ["T885"]),
        ("核对", "已核", "无误", "", []),
        ("核对", "罗白云", "罗白云", "", []),
        ("监票人", "罗白云", "江月明", "", []),
        ("复核", "√", "×", "", ["T340"]),
        ("复核", "", "○", "", ["T340"]),
        ("核对", "已核", "有误", "", ["T340"]),
        ("监票人", "罗白云", "作废", "", ["T340"]),
        ("是否有效", "是", "有效", "", []),
        ("是否有效", "是", "否", "破损", []),
        ("是否有效", "", "无效", "破损", []),
        ("是否有效", "是", "否", "", ["T340"]),
        ("是否有效", "", "否", "", ["T340"]),
        ("是否有效", "√", "", "", ["T340"]),
        ("是否有效", "是", "是", "破损", ["T885"]),
    ],
)
def test_a_column_of_ticks(tmp_path: Path, heading: str, usual: str, odd: str, void: str, said: list[str]) -> None:
    cells = (heading, odd, *[usual] * 9)
    rows = [(*row, cell) for row, cell in zip(ballot_rows(first("○○○×", void)), cells, strict=True)]
    assert codes(tmp_path, {"党委委员": rows}) == said


def test_ticks_in_a_file_of_columns_are_not_passed_over(tmp_path: Path) -> None:
    columns = {"票号": [1, 2], **{name: ["○", "×"] for name in NAMES}, "是否有效": ["是", "否"]}
    pyarrow.parquet.write_table(pyarrow.table(columns), a_whole_folder(tmp_path, TEN[:2]) / "党委委员.parquet")
    assert "T331" in tally("count", "党委委员.parquet", "--json", cwd=tmp_path).codes


@pytest.mark.parametrize(("void", "said"), [("否", []), ("破损", []), ("是", ["T340"]), ("无", ["T340"])])
def test_no_under_void(tmp_path: Path, void: str, said: list[str]) -> None:
    ballots = [[*marks, "", "", "否"] for marks in TEN[:-1]] + [[*TEN[-1], "", "", void]]
    assert codes(tmp_path, {}, ballots) == said
    assert codes(tmp_path, {"党委委员": [*zip(*ballot_rows(ballots), strict=True)]}) == said


def test_no_under_void_is_no_typed_ballot_and_no_mark(tmp_path: Path) -> None:
    nine = [f"{marks}__否" for marks in TEN[:-1]]
    assert codes(tmp_path, {}, [*nine, "______否"]) == ["T338"]
    assert codes(tmp_path, {}, [*nine, "○○×否__否"]) == ["T339"]


def test_no_beside_a_few_ballots_may_mean_not_valid(tmp_path: Path) -> None:
    assert codes(tmp_path, {}, first("○○○×", "否")) == ["T340"]


def test_the_recount_reads_no_under_void_itself(tmp_path: Path) -> None:
    rows = [*ballot_rows([[*marks, "", "", "否"] for marks in TEN]), (*[""] * HEADER.index("整票无效"), "否")]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    record = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json
    texts = [[*map(str, row)] for row in rows]
    assert [one.void for one in read_sheet(texts, record["contests"][0], record["method"], "")] == [""] * 10


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ([("", 9, 10, 7, 3)], []),
        ([("赞成", 9, 10, 7, 3), ("不赞成", 1, 0, 3, 6)], []),
        ([("一组", 5, 5, 5, 0), ("二组", 4, 5, 2, 3), ("合计", 9, 10, 7, 3)], []),
        ([("", 9, 10, 3, 7)], ["T857"]),
        ([("会场", 9, 10, 7, 3), ("流动票箱", 1, 1, 0, 1)], ["T857"]),
        ([("流动票箱", 5, 5, 0, 5)], ["T857"]),
        ([("", 1, 1, 2, 1)], ["T321", "T339"]),
        ([("", 9, 10, 7, 3), ("", *"○○×○")], ["T321", "T339"]),
    ],
)
def test_a_hand_count_with_the_names_across(tmp_path: Path, rows: list[tuple[object, ...]], said: list[str]) -> None:
    assert [*dict.fromkeys(codes(tmp_path, {"唱票": [("组别", *NAMES), *rows]}))] == said
