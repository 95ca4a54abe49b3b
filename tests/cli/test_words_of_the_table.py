"""Ordinary words in and under a table of ballots: totals with their kind, 无 for no reason, teams called 甲, 乙, 丙."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from running import Run, tally
from tally.records.published.recount import read_sheet

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "李立春", "张谷雨", "赵白露")
Rows = Sequence[Sequence[object]]


def count(folder: Path, rows: Rows) -> Run:
    a_workbook(a_whole_folder(folder) / "ballots.xlsx", {"党委委员": rows})
    return tally("count", "ballots.xlsx", cwd=folder)


def trial(folder: Path, rows: Rows) -> Run:
    return tally("count", a_workbook(folder / "b.xlsx", {"党委委员": rows}), "--seats", 3, cwd=folder)


@pytest.mark.parametrize("label", ["合计（赞成）", "得票数（张）", "合计(○)"])
@pytest.mark.parametrize("third", [7, 5])
def test_totals_with_their_kind_in_brackets(label: str, third: int, tmp_path: Path) -> None:
    totals = [(label, 9, 10, third, 3), ("合计（不赞成）", 1, 0, 3, 6), ("合计（弃权）", 0, 0, 0, 1)]
    run = count(tmp_path, [*ballot_rows(TEN), *totals])
    assert (run.status, "T857" in run.err) == (0, third == 5)


def test_none_throughout_under_void(tmp_path: Path) -> None:
    rows = ballot_rows([[*marks, "", "", "无"] for marks in TEN[:-1]] + [[*TEN[-1], "", "", "破损"]])
    assert "有效票9张" in count(tmp_path, rows).out
    record = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json
    ballots = read_sheet([[*map(str, row)] for row in rows], record["contests"][0], record["method"], "")
    assert [bool(one.void) for one in ballots] == [False] * 9 + [True]


@pytest.mark.parametrize(
    ("form", "teams", "lacking"),
    [("{}{}", "甲乙丁", "丙"), ("第{}组{}号", "124", "3"), ("{}箱-{}", "ABD", "C"), ("{}{}", "甲乙丙", "")],
)
def test_a_team_that_lacks_among_the_numbers(form: str, teams: str, lacking: str, tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN[1:])
    run = trial(tmp_path, [head, *((form.format(teams[at % 3], at // 3 + 1), *row[1:]) for at, row in enumerate(rows))])
    assert f"找不到“{lacking}" in run.err if lacking else "T872" not in run.err


def with_a_column(heading: str, *texts: str) -> Rows:
    cells = (heading, *texts, *texts[-1:] * len(TEN))
    return [(*row, cell) for row, cell in zip(ballot_rows(TEN, ("票号", *PEOPLE)), cells, strict=False)]


@pytest.mark.parametrize(("heading", "text"), [("录入人（签名）", "张敏"), ("是否有效（是/否）", "是")])
def test_a_heading_with_brackets_is_no_question_of_a_form(heading: str, text: str, tmp_path: Path) -> None:
    assert "候选人4名" in trial(tmp_path, with_a_column(heading, text)).out


@pytest.mark.parametrize(("typist", "shown"), [("示例", True), ("小王", False)])
def test_a_typist_who_is_nobody(typist: str, shown: bool, tmp_path: Path) -> None:
    teams = [(f"{at % 5 + 1}组",) for at in range(len(TEN))]
    rows = [
        (*row, *team) for row, team in zip(with_a_column("录入人", typist, "张敏"), [("组别",), *teams], strict=True)
    ]
    assert (typist in trial(tmp_path, rows).account) == shown


@pytest.mark.parametrize(("line", "shown"), [("复核人：对不上", True), ("复核人：张敏", False)])
def test_a_signature_that_is_none(line: str, shown: bool, tmp_path: Path) -> None:
    rows = [*with_a_column("组别", "1组", "2组", "3组", "4组"), (), (line,)]
    run = trial(tmp_path, rows)
    assert (line in run.account + run.err) == shown


def test_a_remark_in_the_brackets_of_a_heading(tmp_path: Path) -> None:
    rows = [
        (number, name, sign)
        for number, signs in enumerate(TEN[:-1], 1)
        for name, sign in zip(PEOPLE, signs, strict=True)
    ]
    assert "两人录颠倒了" in trial(tmp_path, [("票号", "候选人", "符号（两人录颠倒了）"), *rows]).account


def test_running_totals_on_a_tally_sheet(tmp_path: Path) -> None:
    figures = zip(PEOPLE, (9, 10, 7, 3), (1, 0, 3, 7), (0, 0, 0, 0), strict=True)
    rows = [("领回", 10, "有效", 10, "无效", 0), ("姓名", "赞成（累计）", "不赞成", "弃权"), *figures]
    assert "赞成（累计）" in trial(tmp_path, rows).account


def test_abstentions_on_a_sheet_of_totals_are_no_approvals(tmp_path: Path) -> None:
    totals = [("姓名", "合计（赞成）", "合计（弃权）"), *zip(NAMES, (9, 10, 7, 3), (0, 0, 0, 1), strict=True)]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), "统计": totals})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "注意" in run.err) == (0, False)
