"""What a plain sheet reads or refuses is not passed over in another layout, nor given to the other committee."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, edit_settings
from cli.test_lists_as_people_make_them import listed
from cli.test_numbers_on_a_form import BACKWARDS, RULING, approvals
from cli.test_ordinary_habits import ROWS, entered
from cli.test_remedies_followed import count
from running import tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

OTHERS = ("赵立夏", "吴霜降")
DISCIPLINE = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 1\ncandidates = "candidates.xlsx#纪委委员"'


def of_both(folder: Path, sheets: dict[str, Rows]) -> Path:
    a_folder(folder, extra=DISCIPLINE)
    edit_settings(folder, ('"abstain"', '"approve"\nwritein_needs_oppose = false'))
    a_workbook(folder / "candidates.xlsx", {"党委委员": listed(*NAMES), "纪委委员": listed(*OTHERS)})
    a_workbook(folder / "ballots.xlsx", sheets)
    return folder


@pytest.mark.parametrize("between", [["序号", *range(1, 11)], ["已选", *[3] * 9, 2], ["组别", *["一组"] * 10]])
def test_a_turned_sheet_is_numbered_by_the_row_so_called(between: list[object], tmp_path: Path) -> None:
    entered(tmp_path, [["票号", *BACKWARDS], between, *map(list, zip(NAMES, *(row[1:] for row in ROWS), strict=True))])
    (tmp_path / "rulings.toml").write_text(f"[[ruling]]\n{RULING}", "utf-8")
    assert approvals(tmp_path) == [9, 9, 6, 3]


@pytest.mark.parametrize(
    ("heading", "cell", "refused"),
    [
        ("废票", "是", True),
        ("钱夏至", "○", True),
        ("钱夏至同志", "○", True),
        ("纪委票号", 7, True),
        ("党委张数", 2, True),
        ("复核", "√", False),
        ("录入人", "江", False),
    ],
)
def test_a_column_before_both_committees(heading: str, cell: object, refused: bool, tmp_path: Path) -> None:
    rows = [[number, cell, *marks, *"○×"] for number, *marks in ROWS]
    run = count(of_both(tmp_path, {"录入": [["票号", heading, *NAMES, *OTHERS], *rows]}))
    assert (run.status, "T331" in warned(run)) == (refused, refused), run.err


@pytest.mark.parametrize(("numbers", "status"), [(BACKWARDS, 1), (range(1, 11), 0)])
def test_only_the_second_table_has_a_ballot_number(numbers: range, status: int, tmp_path: Path) -> None:
    rows = [[*row, number, *"○×"] for row, number in zip(ROWS, numbers, strict=True)]
    assert count(of_both(tmp_path, {"录入": [["序号", *NAMES, "票号", *OTHERS], *rows]})).status == status


def answers(*columns: tuple[str, str]) -> Rows:
    headings, cells = zip(*columns, strict=True)
    return [["序号", "提交时间", *headings], *([at + 1, f"2026-11-20 10:0{at}:07", *cells] for at in range(10))]


def test_each_question_for_a_further_name_is_its_own_committees(tmp_path: Path) -> None:
    rows = answers(
        ("1、请选出党委委员（不选视为弃权）", "甲一┋乙二"),
        ("2、请选出纪委委员", "赵立夏"),
        ("3、纪委委员如另选他人，请填写姓名", "(空)"),
        ("4、如另选他人担任党委委员，请填写姓名", "钱夏至"),
    )
    record = tally("count", "ballots.xlsx", "--json", cwd=of_both(tmp_path, {"答卷": rows})).json
    assert [{*one["outcome"]["elected"]} for one in record["contests"]] == [{"甲一", "乙二", "钱夏至"}, {"赵立夏"}]


@pytest.mark.parametrize(
    "question",
    [
        "2、纪委委员如另选他人，请填写姓名",
        "纪委委员-另选他人",
        "2、纪检委员另选他人",
        "2、另选他人（纪委委员，不得超过5人）",
        "2、后备干部的其他人选",
    ],
)
def test_a_name_for_another_office_counts_for_none_here(question: str, tmp_path: Path) -> None:
    own = answers(("1、请选出党委委员", "甲一┋乙二"), (question, "钱夏至"))
    run = count(of_both(tmp_path, {"党委委员": own, "纪委委员": answers(("1、请选出纪委委员", "赵立夏"))}))
    assert (run.status, warned(run)) == (1, ["T331"])


@pytest.mark.parametrize(
    ("word", "said"), [("有效", False), ("无效", True), ("有效5", True), ("有效7票", False), ("2", True)]
)
def test_a_word_beside_somebody_written_in_on_a_tally_sheet(word: str, said: bool, tmp_path: Path) -> None:
    people = [[name, votes, 10 - votes, 0] for name, votes in zip(NAMES, (9, 8, 4, 2), strict=True)]
    head: Rows = [["领回", 10], ["有效", 10], ["无效", 0], ["姓名", "赞成", "不赞成", "弃权", "备注"]]
    entered(tmp_path, [*head, *people, ["另选他人"], ["钱夏至", 7, "", "", word]])
    assert ("T887" in warned(count(tmp_path))) == said
    assert "钱夏至" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]["outcome"]["elected"]


@pytest.mark.parametrize("line", [["计票人：", "江月明"], ["票号", "赞成的候选人"]])
def test_a_trial_takes_no_signature_or_heading_for_a_candidate(line: list[str], tmp_path: Path) -> None:
    lists = ("、".join(name for name, mark in zip(NAMES, marks, strict=True) if mark == "○") for marks in TEN)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [["票号", "赞成的候选人"], *enumerate(lists, 1), line]})
    [contest] = tally("count", "票.xlsx", "--seats=3", "--json", cwd=tmp_path).json["contests"]
    assert {who["name"] for who in contest["candidates"]} == {*NAMES}


def sideways(rows: Rows) -> Rows:
    return [*map(list, zip(*rows, strict=True))]


@pytest.mark.parametrize("arranged", [list, sideways])
@pytest.mark.parametrize(
    ("heading", "cells", "said"),
    [
        ("是否有效", "是是否是是是是是是是", True),
        ("是否有效", "是" * 10, False),
        ("是否作废", "  √       ", True),
        ("是否作废", "否" * 10, False),
        ("有效票数", [4] * 10, False),
        ("已录", "√" * 10, False),
        ("其他人选", ["钱夏至"] * 6 + [""] * 4, True),
        ("录入人", ["江月明"] * 6 + [""] * 4, False),
        ("票面号", BACKWARDS, True),
        ("票面号", range(1, 11), False),
    ],
)
def test_a_line_that_neither_committee_reads(
    heading: str, cells: Sequence[object], said: bool, arranged: Callable[[Rows], Rows], tmp_path: Path
) -> None:
    rows = [[number, cell, *marks, *"○×"] for (number, *marks), cell in zip(ROWS, cells, strict=True)]
    run = count(of_both(tmp_path, {"录入": arranged([["票号", heading, *NAMES, *OTHERS], *rows])}))
    assert (run.status, "T885" in warned(run)) == (0, said), run.err


@pytest.mark.parametrize("arranged", [list, sideways])
@pytest.mark.parametrize(("over", "said"), [("纪委委员", True), ("党委委员", False), ("纪委办13800000000", False)])
def test_the_committee_over_each_line(over: str, said: bool, arranged: Callable[[Rows], Rows], tmp_path: Path) -> None:
    offices = ["", *["党委委员"] * 4, over, *["纪委委员"] * 2]
    rows = [[*row, "破损" * (row[0] == 8), *"○×"] for row in ROWS]
    run = count(of_both(tmp_path, {"录入": arranged([offices, ["票号", *NAMES, "整票无效", *OTHERS], *rows])}))
    assert (run.status, "却按党委委员的选票计了" in run.err) == (0, said), run.err
