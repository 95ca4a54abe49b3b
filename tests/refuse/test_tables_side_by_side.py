"""Tables that people put beside or below each other keep their own names and headings, or are refused."""

from __future__ import annotations

from itertools import zip_longest
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from refuse.test_beside_the_marks import beside, read, ticks, told
from refuse.test_hand_results import codes
from refuse.test_set_apart import RULINGS, VOIDED
from refuse.test_sheets_people_bring import TWO, approvals, counted, refused
from running import tally

pytestmark = pytest.mark.long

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


PEOPLE: Rows = [
    ["候选人姓名", "赞成", "不赞成", "弃权"],
    *([name, got, 10 - got, 0] for name, got in zip(NAMES, (9, 10, 7, 3), strict=True)),
]
COUNTS: Rows = [["领回", 10], ["有效", 10], ["无效", 0]]
DRESSED: dict[str, Rows] = {
    "the numbers in a sentence": [["发出选票10张，本组收回选票10张，其中有效票10张，无效票0张。"], *PEOPLE],
    "the numbers under their labels": [["发出选票", "收回选票", "有效票", "无效票"], [10, 10, 10, 0], [], *PEOPLE],
    "the numbers beside the people": [
        [*row, "", *more] for row, more in zip_longest(PEOPLE, [[], *COUNTS], fillvalue=[])
    ],
    "those present among the numbers": [*PEOPLE, ["应到代表", 11], ["实到代表", 10], *COUNTS],
    "signatures beside a column of places": [
        *([at or "序号", *row] for at, row in enumerate(PEOPLE)),
        *(["", *row] for row in COUNTS),
        ["总监票人：罗白云", "", "监票人：江月明"],
    ],
    "a team's signature and a routine note": [
        *PEOPLE,
        *COUNTS,
        ["第三组计票人：柳青青"],
        ["本表一式两份，经总监票人签字后生效。"],
    ],
}


@pytest.mark.parametrize("dress", DRESSED)
def test_tally_sheets_as_people_dress_them(dress: str, tmp_path: Path) -> None:
    file = read(tmp_path, DRESSED[dress])
    assert told(file) == []
    assert [[one.approve for one in pile.count.candidates] for pile in file.piles] == [[9, 10, 7, 3]]


@pytest.mark.parametrize("names", [(["组别：", "第一组"], ["组别：", "第二组"]), (["第", 1, "组"], ["第", 2, "组"])])
def test_teams_side_by_side_with_their_numbers_above(names: tuple[list[object], ...], tmp_path: Path) -> None:
    one, other = ([[*row, *[""] * (4 - len(row))] for row in (name, *COUNTS, *PEOPLE)] for name in names)
    file = read(tmp_path, [[*left, *right] for left, right in zip(one, other, strict=True)])
    assert (told(file), len({pile.name for pile in file.piles})) == ([], 2)


def test_options_that_have_the_number_of_their_question_alone(tmp_path: Path) -> None:
    head, *rows = ticks()
    short = [*head[:2], f"1、党委委员({NAMES[0]})", *(f"1({name})" for name in NAMES[1:])]
    assert read(tmp_path, [short, *rows]).piles[0].marks.tolist() == read(tmp_path, ticks()).piles[0].marks.tolist()


@pytest.mark.parametrize(
    ("file", "title", "void"),
    [("无效票", "", ""), ("废票/一组", "", ""), ("三组", "党委委员无效票", ""), ("无效票", "", "破损")],
)
def test_a_pile_that_is_called_void(file: str, title: str, void: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN[:9])})
    (path := tmp_path / f"{file}.xlsx").parent.mkdir(exist_ok=True)
    a_workbook(path, {"党委委员": [*[[title]] * bool(title), ["票号", *NAMES, "整票无效"], [10, *"○○○×", void]]})
    assert ("T877" in tally("count", "ballots.xlsx", path, "--json", cwd=tmp_path).codes) == (not void)


def test_nobody_is_told_merely_to_delete_what_makes_ballots_void(tmp_path: Path) -> None:
    for rows in (
        beside(ballot_rows(TEN), "废票", "是"),
        [*ballot_rows(TEN)[:9], ["以下为无效票"], *ballot_rows(TEN)[9:]],
    ):
        assert "“整票无效”一列逐张写明" in str(read(tmp_path, rows).problems[0].remedy)


def test_a_tally_sheet_in_the_first_minute_and_under_audit(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [*PEOPLE, ["另选他人"], ["钱夏至", 1], *COUNTS]})
    assert "候选人4名" in tally("count", "ballots.xlsx", "--seats", 3, cwd=tmp_path).out
    tally("count", "ballots.xlsx", cwd=a_folder(tmp_path))
    run = tally("audit", cwd=tmp_path)
    assert (run.status, "不能抽样" in run.out, "0张票" in run.out) == (0, True, False)
