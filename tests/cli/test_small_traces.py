"""Small traces of a slip: a sign typed twice, one word in a list, a note left in the folder above."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook
from cli.test_one_way_on import codes
from cli.test_round_the_totals import PEOPLE
from running import tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long


@pytest.mark.parametrize(("lead", "asked"), [(0, True), (6, False)])
def test_a_missed_tab_in_a_row_that_was_filled_up(lead: int, asked: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [*["○○○×", "○○×○"] * 8, ("○○", "○", "×", "○"), *["○○×○"] * lead])
    assert ("票号17：有一格录着两个同样的符号" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(
    ("row", "asked"), [(("○×", "○", "○", "_"), True), (("○○○", "×", "_", "_"), True), (("○×", "○", "○", "×"), False)]
)
def test_a_missed_tab_between_any_signs(row: tuple[str, ...], asked: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [*["○○○_", "○○_○"] * 8, row])
    assert ("少按了 Tab" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(
    ("last", "said"),
    [
        ([[6, PEOPLE[5], "离任"]], ["T279"]),
        ([["", "以下空白"], [6, PEOPLE[5], "留任"]], ["T278"]),
        ([[6, PEOPLE[5], "留任"], ["合计", 5]], ["T878"]),
        ([[6, PEOPLE[5], "留任"], ["其中男4人，女1人"]], ["T878"]),
        ([[6, PEOPLE[5], "新进"], ["合计", 6], ["其中男4人，女2人"]], []),
    ],
)
def test_the_last_of_a_list_may_be_no_candidate(last: Rows, said: list[str], tmp_path: Path) -> None:
    rows: Rows = [["序号", "姓名", "去留"], *([at, who, "留任"] for at, who in enumerate(PEOPLE[:5], 1)), *last]
    a_workbook(a_folder(tmp_path, seats=5) / "candidates.xlsx", {"党委委员": rows})
    assert codes(tally("verify-margin", cwd=tmp_path)) == said


def test_what_was_noted_of_a_revote_lies_with_the_congress(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [*["○○○×", "○○×○"] * 4, "×○○○", "○×○○"])
    tally("count", "ballots.xlsx", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    revote = tmp_path / "next/revote"
    rows: Rows = [["票号", "丙三", "丁四"], *([at, *("○×" if at % 3 else "×○")] for at in range(1, 11))]
    a_workbook(revote / "ballots.xlsx", {"党委委员": rows})
    sheet: Rows = [
        ["领回", 10],
        ["有效", 10],
        ["无效", 0],
        ["姓名", "赞成", "不赞成", "弃权"],
        ["丙三", 3, 7, 0],
        ["丁四", 7, 3, 0],
    ]
    a_workbook(tmp_path / "再次投票计票单.xlsx", {"党委委员": sheet})
    (tmp_path / "再次投票说明.txt").write_text("两列录反了", "utf-8")
    run = tally("count", "ballots.xlsx", cwd=revote)
    assert ("T873" in codes(run), "两列录反了" in run.err + run.account) == (True, True), run


@pytest.mark.parametrize(
    ("rest", "said"),
    [
        (["", "中共柳溪镇纪律检查委员会委员候选人名单", "姓名", "周小平"], ["T281"]),
        (["后备人选名单", "周小平"], ["T278"]),
        (["注：以下为递补人选", "周小平"], ["T278"]),
        (["", "周小平", "2026年12月20日"], ["T278"]),
        (["党委委员候选人名单", "姓名", "周小平", "2026年12月20日"], []),
        (["陆一名", "周小平"], []),
    ],
)
def test_those_below_another_title_prove_no_margin_unasked(rest: list[str], said: list[str], tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, seats=5) / "candidates.xlsx", {"党委委员": [*zip(["姓名", *PEOPLE[:5], *rest])]})
    run = tally("verify-margin", cwd=tmp_path)
    assert (codes(run), f"候选人{6 + ('陆一名' in rest)}名" in run.out) == (said, True)


def a_team(*written: list[object]) -> Rows:
    figures = [[who, got, 20 - got, 0] for who, got in zip(NAMES, (19, 17, 4, 3), strict=True)]
    return [
        ["领回", 20],
        ["有效", 20],
        ["无效", 0],
        ["姓名", "赞成", "不赞成", "弃权", "备注"],
        *figures,
        ["另选他人"],
        *written,
    ]


@pytest.mark.parametrize(
    ("first", "second", "said"),
    [
        (["钱志刚", 12], ["钱志刚 孙立冬", 11], "不像只是一个人"),
        (["钱伟", 12], ["钱支书", 11], "不像只是一个人"),
        (["钱伟", 12], ["钱伟（反对）", 11], "不像只是一个人"),
        (["钱伟", 12, "", "", "东村"], ["钱伟", 11, "", "", "西村"], "T512"),
        (["钱伟（镇长）", 12], ["钱伟（副镇长）", 11], "T512"),
        (["钱伟", 12], ["东村钱伟", 11], "当选人就不同"),
        (["常海", 12], ["常海", 11, "", "", "有效票"], "常海过线当选"),
    ],
)
def test_who_is_written_in_on_two_tally_sheets(
    first: list[object], second: list[object], said: str, tmp_path: Path
) -> None:
    a_workbook(a_folder(tmp_path, present=40) / "b.xlsx", {"第一组": a_team(first), "第二组": a_team(second)})
    assert said in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("figures", "said"), [([*[""] * 6, 25], True), ([9, 8], True), ([9, "", "", 8, "", "", 17], False)]
)
def test_a_write_in_under_no_team(figures: list[object], said: bool, tmp_path: Path) -> None:
    rows: Rows = [
        ["", "第一组", "", "", "第二组"],
        ["姓名", *["赞成", "不赞成", "弃权"] * 2, "合计"],
        *(
            [who, got, 20 - got, 0, got - 1, 21 - got, 0, 2 * got - 1]
            for who, got in zip(NAMES, (19, 17, 4, 3), strict=True)
        ),
        *([label, number, "", "", number] for label, number in a_team()[:3]),
        *(["另选他人"], ["钱夏至", *figures]),
    ]
    a_workbook(a_folder(tmp_path, present=40) / "b.xlsx", {"党委委员": rows})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "T887" in codes(run)) == (3, said)


@pytest.mark.parametrize(
    ("labels", "said"),
    [(["合计", "另选他人"], True), (["另选他人", ""], True), (["另选他人（全场）"], True), (["另选他人"], False)],
)
def test_the_same_write_in_below_the_last_team(labels: list[str], said: bool, tmp_path: Path) -> None:
    rows: Rows = [["第一组"], *a_team(["钱夏至", 12]), [], ["第二组"], *a_team()[:-1], *zip(labels), ["钱夏至", 12]]
    a_workbook(a_folder(tmp_path, present=40) / "b.xlsx", {"党委委员": rows})
    assert ("T887" in codes(tally("count", "b.xlsx", cwd=tmp_path))) is said


def test_no_is_no_abstention_where_a_form_offers_both(tmp_path: Path) -> None:
    rows = [[f"2026/12/19 10:0{at}", "是", "是", "是", "否" if at < 7 else "弃权"] for at in range(10)]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"S": [["提交时间", *(f"党委委员：{who}" for who in NAMES)], *rows]})
    [contest] = json.loads(tally("count", "b.xlsx", "--json", cwd=tmp_path).out)["contests"]
    assert [(who["oppose"], who["abstain"]) for who in contest["candidates"] if not who["approve"]] == [(7, 3)]


@pytest.mark.parametrize(
    ("rows", "code"),
    [
        ([["票号", "候选人", "符号"], [1, "甲一", "○"], [1, "乙二", "×"], [1, "另选他人（钱夏至）"]], "T362"),
        ([["票号", "甲一", "乙二", "另选他人（画×）"], [1, "○", "×", "钱夏至"]], "T331"),
        ([["票号", "甲一", "乙二", "票数（钱夏至）"], [1, "×", "×", 1]], "T331"),
        ([["选票（有效票）", "", "", "选票（无效票）"], ["票号", "甲一", "乙二"] * 2, [1, *"○×", 2, *"×○"]], "T332"),
        (
            [["票号", "甲一", "", "乙二", "", "废票"], ["", *["赞成", "不赞成"] * 2, "张数"], [1, "√", "", "", "√", 1]],
            "T331",
        ),
    ],
)
def test_half_a_label_is_not_dropped(rows: Rows, code: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, names=NAMES[:2], seats=1, present=1) / "b.xlsx", {"党委委员": rows})
    assert code in codes(tally("count", "b.xlsx", cwd=tmp_path))


@pytest.mark.parametrize("label", ["到会人数", "发票", "缺席"])
def test_one_more_number_of_the_count_is_nobody(label: str, tmp_path: Path) -> None:
    rows = a_team(["钱夏至", 3], [label, 12, "", "", "有效票", 20])
    a_workbook(a_folder(tmp_path, present=20) / "b.xlsx", {"党委委员": [rows[0], *rows[2:]]})
    [contest] = json.loads(tally("count", "b.xlsx", "--json", cwd=tmp_path).out)["contests"]
    assert [who["name"] for who in contest["write_ins"]] == ["钱夏至"]


def test_a_write_in_on_one_line_is_no_row_of_headings(tmp_path: Path) -> None:
    a_workbook(
        a_folder(tmp_path, present=20) / "b.xlsx", {"党委委员": [*a_team()[:-1], ["另选他人", "钱夏至", "得票", 12]]}
    )
    assert "T372" in codes(tally("count", "b.xlsx", cwd=tmp_path))
