"""Slips that leave a trace in sheets without a column for each candidate, each beside its honest twin."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from cli.test_numbers_on_a_form import approvals
from cli.test_ordinary_habits import ROWS, entered
from cli.test_remedies_followed import count
from running import tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

CHOSEN = [[name for name, sign in zip(NAMES, row[1:], strict=True) if sign == "○"] for row in ROWS]
VOTES = [sum(name in names for names in CHOSEN) for name in NAMES]
LONG = [[row[0], name, sign] for row in ROWS for name, sign in zip(NAMES, row[1:], strict=True)]
slip_or_not = pytest.mark.parametrize("slip", [True, False])


def numbered(head: list[str], rows: list[list[str]]) -> Rows:
    return [["票号", *head], *([number, *row] for number, row in enumerate(rows, 1))]


def said_of(folder: Path, rows: Rows) -> str:
    entered(folder, rows)
    run = count(folder)
    assert run.status != 1, run.err
    return run.err


@slip_or_not
def test_a_name_with_the_number_of_another(slip: bool, tmp_path: Path) -> None:
    cells = ["、".join(f"{NAMES.index(name) + 1}.{name}" for name in names) for names in CHOSEN]
    cells[0] = cells[0].replace("1.", "4.") if slip else cells[0]
    assert ("已按姓名计：B2" in said_of(tmp_path, numbered(["赞成的候选人"], [[one] for one in cells]))) == slip


def test_numbers_that_count_the_names_of_each_ballot(tmp_path: Path) -> None:
    rows = [["、".join(f"{at}.{name}" for at, name in enumerate(names, 1))] for names in CHOSEN]
    assert "T885" not in said_of(tmp_path, numbered(["赞成的候选人"], rows))


@slip_or_not
def test_a_column_with_the_number_of_another(slip: bool, tmp_path: Path) -> None:
    rows = [[number, at % 4 + 1 + (slip and not at), *rest] for at, (number, *rest) in enumerate(LONG)]
    assert ("已按姓名计：C2" in said_of(tmp_path, [["票号", "候选人序号", "候选人", "符号"], *rows])) == slip


@slip_or_not
def test_an_empty_cell_between_names(slip: bool, tmp_path: Path) -> None:
    rows = [["甲一", "", "乙二"] if slip else ["甲一", "乙二"], *CHOSEN[1:]]
    assert ("漏了一个人：C2" in said_of(tmp_path, numbered(["赞成1", "赞成2", "赞成3"], rows))) == slip


@slip_or_not
def test_a_row_without_its_sign(slip: bool, tmp_path: Path) -> None:
    rows = [row for row in LONG[1:] if row[2] == "○" or not slip]
    assert ("T364" in said_of(tmp_path, [["票号", "候选人", "符号"], [1, "甲一"], *rows])) == slip


@slip_or_not
def test_all_the_rest_with_somebody_who_has_withdrawn(slip: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, seats=2, contest='withdrawn = ["丁四"]')
    rows = [["除丙三外同意" if slip else "除丙三、丁四外同意"], *[["甲一、乙二"], ["甲一、丙三"], ["乙二、甲一"]] * 3]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": numbered(["赞成的候选人"], rows)})
    assert ("丁四已退出，表里没有" in count(tmp_path).err) == slip


@pytest.mark.parametrize(("committee", "said"), [("纪委", True), ("党委", False)])
def test_void_for_the_other_committee_in_the_last_row(committee: str, said: bool, tmp_path: Path) -> None:
    rows = [["票号", "候选人", "符号"], *LONG, [10, f"整票无效（{committee}）", "有记号"]]
    assert ("却按党委委员的选票计了" in said_of(tmp_path, rows)) == said


@pytest.mark.parametrize(("more", "said"), [([3, 4], True), (["3、4"], True), (["2026-11-20"], False)])
def test_further_numbers_beside_a_ruling(more: list[object], said: bool, tmp_path: Path) -> None:
    ruled = [
        ["选票类别", "票号", "列", "认定为", "裁定人", "理由"],
        ["党委委员", 2, "", "无效", "监票人", "有记号", *more],
    ]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [["票号", *NAMES], *ROWS], "裁定": ruled})
    assert ("T885" in warned(count(tmp_path))) == said


def a_form(head: list[str], rows: list[list[str]]) -> Rows:
    return [["序号", "提交时间", *head], *([at, f"2026/11/20 10:{10 + at}", *row] for at, row in enumerate(rows, 1))]


def test_a_form_with_lists_of_json(tmp_path: Path) -> None:
    entered(tmp_path, a_form(["党委委员（多选）"], [[json.dumps(names, ensure_ascii=False)] for names in CHOSEN]))
    assert approvals(tmp_path) == VOTES


@pytest.mark.parametrize(("yes", "no"), [("是", "否"), ("同意", "不同意")])
def test_a_form_with_a_sentence_for_each(yes: str, no: str, tmp_path: Path) -> None:
    rows = [[yes if name in names else no for name in NAMES] for names in CHOSEN]
    entered(tmp_path, a_form([f"{at}.您是否同意{name}同志担任党委委员？" for at, name in enumerate(NAMES, 1)], rows))
    people = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]["candidates"]
    assert [(who["approve"], who["oppose"]) for who in people] == [(votes, 10 - votes) for votes in VOTES]


@pytest.mark.parametrize("asked", ["不再担任党委委员", "不担任党委委员", "担任党委书记", "担任纪委委员"])
def test_a_sentence_that_asks_something_else(asked: str, tmp_path: Path) -> None:
    rows = [["是" if name in names else "否" for name in NAMES] for names in CHOSEN]
    entered(tmp_path, a_form([f"是否同意{name}{asked}" for name in NAMES], rows))
    assert warned(count(tmp_path))


def test_a_turned_sheet_is_told_that_its_rows_are_meant(tmp_path: Path) -> None:
    rows = [*map(list, zip(["票号", *NAMES], *ROWS, strict=True)), ["另选他人1", "钱夏至"]]
    entered(tmp_path, rows)
    assert "行、列要对调" in count(tmp_path).err


@pytest.mark.parametrize(("rows", "said"), [(2_000, False), (20_000, True)])
def test_a_far_cell_beside_the_count_keeps_nobody_waiting(rows: int, said: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "议程.xlsx", {"Sheet1": [["议程"], *[[]] * rows, [*[None] * 199, "完"]]})
    assert ("读起来太慢" in said_of(tmp_path, [["票号", *NAMES], *ROWS])) == said


def test_ballots_in_a_folder_that_is_only_called_out(tmp_path: Path) -> None:
    (tmp_path / "录入/out").mkdir(parents=True)
    a_workbook(tmp_path / "录入/out/流动.xlsx", {"党委委员": numbered([*NAMES], [[*"×○○○"]] * 5)})
    assert "流动.xlsx" in said_of(tmp_path, [["票号", *NAMES], *ROWS])
