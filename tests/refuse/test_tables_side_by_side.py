"""Tables that people put beside or below each other keep their own names and headings, or are refused."""

from __future__ import annotations

from itertools import zip_longest
from pathlib import Path

import pytest

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from refuse.test_beside_the_marks import beside, read, ticks, told
from refuse.test_hand_results import codes
from refuse.test_set_apart import RULINGS, VOIDED
from refuse.test_sheets_people_bring import TWO, approvals, counted, refused
from running import tally

Rows = list[list[object]]


def team(name: str, votes: dict[str, int], written: dict[str, int]) -> Rows:
    others = [["另选他人", "", "", ""], *([who, got, "", ""] for who, got in written.items())] if written else []
    people = [[who, got, 10 - got, 0] for who, got in votes.items()]
    totals = [[label, number, "", ""] for label, number in (("领回", 10), ("有效", 10), ("无效", 0))]
    return [[name, "", "", ""], ["候选人姓名", "赞成", "不赞成", "弃权"], *people, *others, *totals]


@pytest.mark.parametrize("written", [({}, {}), ({"钱夏至": 1}, {"冯雨水": 1, "钱夏至": 2}), ({}, {"钱夏至": 3})])
def test_each_team_has_its_own_column_of_names(written: tuple[dict[str, int], ...], tmp_path: Path) -> None:
    first = team("第一组", dict(zip(NAMES, (9, 8, 6, 2), strict=True)), written[0])
    second = team("第二组", dict(zip(NAMES[::-1], (9, 7, 5, 4), strict=True)), written[1])
    rows = [[*one, "", *other] for one, other in zip_longest(first, second, fillvalue=[""] * 4)]
    run = counted(tmp_path, rows, "党委委员", ballots=20)
    assert approvals(run) == [dict(zip(NAMES, (13, 13, 13, 11), strict=True))]
    got = {who["name"]: who["approve"] for who in run.json["contests"][0]["write_ins"]}
    assert got.get("钱夏至", 0) == sum(one.get("钱夏至", 0) for one in written)


def test_two_exports_one_below_the_other(tmp_path: Path) -> None:
    head, *rows = ticks()
    assert told(read(tmp_path, [head, *rows[:2], head, *rows[2:]])) == []
    assert told(read(tmp_path, [head, *rows[:2], [*head[:2], *head[:1:-1]], *rows[2:]])) == ["T858"]


def test_a_form_that_asks_for_the_number(tmp_path: Path) -> None:
    assert "T344" in told(read(tmp_path, beside(ticks(), "1、票号", 7, 8, 9, 7)))


@pytest.mark.parametrize(("first", "second"), [("整票无效", "整票无效"), ("", "整票无效（纪委）")])
def test_a_void_ballot_between_two_contests(first: str, second: str, tmp_path: Path) -> None:
    cells = [(first, second), ("", "破损"), ("", ""), ("", "")]
    rows = [
        [row[0], *[own][: bool(first)], *row[1:5], other, *row[5:]]
        for row, (own, other) in zip(TWO, cells, strict=True)
    ]
    assert "T331" in refused(counted(tmp_path, rows, both=True))


def test_a_sign_in_a_column_that_is_skipped(tmp_path: Path) -> None:
    rows = beside(ballot_rows(TEN), "组别", "○", *["一组"] * 9)
    assert codes(tmp_path, {"党委委员": rows}) == ["T885"]


def test_a_name_with_a_figure_on_a_sheet_of_its_own(tmp_path: Path) -> None:
    assert "T887" in codes(tmp_path, {"Sheet2": [("钱夏至", 6)]})


@pytest.mark.parametrize(
    ("sheet", "rows", "code"),
    [
        ("裁定", [("选票类别", "编号", *RULINGS[2:]), VOIDED], "T253"),
        ("裁定", [(*RULINGS[:3], "结果", *RULINGS[4:]), VOIDED], "T253"),
        ("裁定", [(*RULINGS[:2], "候选人", *RULINGS[3:]), (*VOIDED[:2], "丙三", *VOIDED[3:])], "T391"),
        ("裁定", [(*RULINGS[:2], "哪一位", *RULINGS[3:]), (*VOIDED[:2], "丙三", *VOIDED[3:])], "T885"),
        ("裁定", [RULINGS, VOIDED, ("备注：5、6号同样处理",)], "T885"),
        ("裁定", [("以下裁定已全部撤销",), RULINGS, VOIDED], "T885"),
        ("裁定（作废）", [RULINGS, VOIDED], "T877"),
    ],
)
def test_rulings_that_are_not_what_they_seem(sheet: str, rows: Rows, code: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), sheet: rows})
    assert code in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes


def test_rulings_left_over_from_the_file_it_was_saved_from(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, extra='\n[input]\nnumbering = "per-file"\n')
    rulings = [RULINGS, VOIDED, (VOIDED[0], 4, *VOIDED[2:])]
    for name, ballots in (("一组.xlsx", TEN[:5]), ("二组.xlsx", TEN[5:])):
        a_workbook(tmp_path / name, {"党委委员": ballot_rows(ballots), "裁定": rulings})
    assert "一字不差" in tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err


def test_names_written_in_where_nobody_is_opposed(tmp_path: Path) -> None:
    ballots = [[*"○○××", "钱夏至", "○"]] * 3 + [[*"○○__", "钱夏至", "○"]] * 4 + ["○○○×"] * 3
    assert "票号4—7：票上一个不赞成也没有" in tally("count", a_whole_folder(tmp_path, ballots) / "ballots.xlsx").err
