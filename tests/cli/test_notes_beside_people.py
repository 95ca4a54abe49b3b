"""A note in a list of people belongs to whom it names, and is seen in any column of remarks."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook, ballot_rows
from cli.test_one_cause_among_piles import HEAD, SIX, ballots
from cli.test_one_way_on import codes
from running import Run, tally

pytestmark = pytest.mark.long


def counted(folder: Path, *beside: str, below: str = "") -> Run:
    """Count with a list that has these cells in one more column, from its heading down."""
    a_workbook(
        a_folder(folder, names=SIX, seats=5, present=21) / "票.xlsx", {"党委委员": ballot_rows(ballots(21), HEAD)}
    )
    rows = [[*row, *beside[at : at + 1]] for at, row in enumerate([("序号", "姓名"), *enumerate(SIX, 1)])]
    a_workbook(folder / "candidates.xlsx", {"党委委员": [*rows, [below]]})
    return tally("count", "票.xlsx", cwd=folder)


@pytest.mark.parametrize(
    "beside",
    [
        ("退出人员", "孙惊蛰"),
        ("", "孙惊蛰已退出"),
        ("", "已退出：", "孙惊蛰"),
        ("", "退选：孙惊蛰"),
        ("", "孙惊蛰经组织谈话后退出"),
        ("", "孙惊蛰退出后由李清明接任"),
        ("", "孙惊蛰同志因工作调动，不再作为候选人"),
        ("", "取消孙惊蛰的候选人资格"),
    ],
)
def test_the_one_who_is_named_has_left(beside: tuple[str, ...], tmp_path: Path) -> None:
    said = counted(tmp_path, *beside).err
    assert [name for name in SIX if f'withdrawn = ["{name}"]' in said] == ["孙惊蛰"]


@pytest.mark.parametrize(
    "note", ["已退出，由孙惊蛰接替", "已调离，继任：孙惊蛰", "因与孙惊蛰是亲属退出", "退选：王小满，新增：孙惊蛰"]
)
def test_who_leaves_may_name_another(note: str, tmp_path: Path) -> None:
    said = counted(tmp_path, "", note).err
    assert [name for name in SIX if f'withdrawn = ["{name}"]' in said] == ["王小满"]


@pytest.mark.parametrize(
    ("heading", "text", "shown"),
    [
        ("组织意见", "县委未批准", True),
        ("其他", "弃选", True),
        ("婚姻状况", "离异", False),
        ("单位", "财政所", False),
    ],
)
def test_a_column_that_singles_somebody_out(heading: str, text: str, shown: bool, tmp_path: Path) -> None:
    assert (f"周谷雨 {heading} {text}" in counted(tmp_path, heading, "", text).account) is shown


def test_a_note_is_followed_before_it_is_deleted(tmp_path: Path) -> None:
    run = counted(tmp_path, below="退选人：孙惊蛰")
    assert (run.status, "先照它改好" in run.err, 'withdrawn = ["孙惊蛰"]' in run.err) == (1, True, True)


@pytest.mark.parametrize(("label", "said"), [("预备党员：", True), ("预备党员培养人", False)])
def test_a_small_list_beside_the_roster(label: str, said: bool, tmp_path: Path) -> None:
    people = [*SIX, *(f"钱{chr(0x5C71 + at)}" for at in range(15))]
    rows = [[name, "正式党员", "", {9: label, 10: "孙惊蛰"}.get(at, "")] for at, name in enumerate(people)]
    a_workbook(tmp_path / "roster.xlsx", {"名册": [["姓名", "身份"], *rows]})
    run = counted(tmp_path)
    assert ("T279" in codes(run), "孙惊蛰当选" in run.err) == (said, said)


@pytest.mark.parametrize(
    ("word", "warned"), [("撤回", True), ("本人放弃", True), ("已删除", True), ("撤回镇党委", False)]
)
@pytest.mark.parametrize("heading", ["提名人", "现任职务"])
def test_one_word_of_leaving_in_any_column(heading: str, word: str, warned: bool, tmp_path: Path) -> None:
    assert ("T279" in counted(tmp_path, heading, "镇党委", "一支部", word, "二支部").err) == warned


@pytest.mark.parametrize("foot", ["以下余白", "代表团团长", "代表团团长签字", "监督人", "组织委员", "实有"])
def test_a_foot_in_the_column_of_names_is_nobody(foot: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("姓名",), *zip(SIX[:3]), (foot,)]})
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "候选人3名" in run.out + run.err) == (1, True), run
