"""What is written beside a name may make two people of it, or take away the right to stand."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.handover.shown_sums import shown_sums
from tally.sheets.workbook import open_workbook

pytestmark = pytest.mark.long

TEAMS = ("一组", "二组")


def two_teams(folder: Path, notes: tuple[str, str], *, tallied: bool = False, contest: str = "") -> None:
    """钱夏至 has four votes of six in one team and three of four in the other: elected only as one person."""
    a_folder(folder, contest=contest or 'eligible = ["钱夏至"]')
    first, second = (f"钱夏至{note}" for note in notes)
    head, *rows = ballot_rows([*[(*"○○××", first, "○")] * 4, "○○○×", "○○×○", *[(*"○○××", second, "○")] * 3, "×○○○"])
    for team, own, name in zip(TEAMS, (rows[:6], rows[6:]), (first, second), strict=True):
        _, *cells = zip(*own, strict=True)
        people = [(who, cells[at].count("○"), cells[at].count("×")) for at, who in enumerate(NAMES)]
        figures = [("领回", len(own)), ("有效", len(own)), ("无效", 0), ("候选人姓名", "赞成", "不赞成"), *people]
        sheet = [*figures, ("另选他人",), (name, cells[4].count(name))] if tallied else [head, *own]
        a_workbook(folder / f"{team}.xlsx", {"党委委员": sheet})


def count(folder: Path) -> str:
    run = tally("count", *(f"{team}.xlsx" for team in TEAMS), cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize("tallied", [False, True])
@pytest.mark.parametrize(
    ("notes", "asked"),
    [(("（东村）", "（西村）"), 1), (("（大）", "（小）"), 1), (("（女）", "（东村）"), 0), (("", "（东村）"), 0)],
)
def test_each_team_has_one_of_the_two(tmp_path: Path, notes: tuple[str, str], asked: int, tallied: bool) -> None:
    two_teams(tmp_path, notes, tallied=tallied)
    assert count(tmp_path).count("T512") == asked


def test_each_counting_place_has_one_of_the_two(tmp_path: Path) -> None:
    two_teams(tmp_path, ("（男）", "（女）"))
    for team in TEAMS:
        assert tally("count", f"{team}.xlsx", "--partial", "--place", team, cwd=tmp_path).status == 0
    assert "T512" in tally("merge", *sorted(tmp_path.rglob("*组*.json")), cwd=tmp_path).err
    verified = tally("verify", cwd=tmp_path)
    assert (verified.status, "T512" in verified.err) == (0, True)


def test_a_name_both_eligible_and_not(tmp_path: Path) -> None:
    two_teams(tmp_path, ("（大）", "（大）"), contest='eligible = ["钱夏至（大）"]\nineligible = ["钱夏至（小）"]')
    assert "在 eligible 和 ineligible 里都有" in count(tmp_path)


@pytest.mark.parametrize(
    ("heading", "usual", "own", "asked"),
    [("被选举权", "有", "无", True), ("是否预备", "否", "是", True), ("是否连任", "否", "是", False)],
)
def test_a_column_of_the_roster(tmp_path: Path, heading: str, usual: str, own: str, asked: bool) -> None:
    two_teams(tmp_path, ("", ""))
    others = [(name, usual) for name in (*NAMES, "赵立夏", "吴霜降", "许冬至", "梁寒露", "孙惊蛰")]
    a_workbook(tmp_path / "roster.xlsx", {"名册": [("姓名", heading), *others, ("钱夏至", own)]})
    assert ("T279" in count(tmp_path)) == asked


@pytest.mark.parametrize(
    ("heading", "usual", "own", "asked"),
    [
        ("退出原因", "", "工作调动", True),
        ("是否退出", "", "未退", False),
        ("候选资格", "有", "无", True),
        ("参选", 1, 0, True),
        ("连任", 1, 0, False),
        ("调整", "", "不再提名", True),
    ],
)
def test_a_column_of_the_candidates(tmp_path: Path, heading: str, usual: object, own: object, asked: bool) -> None:
    listed = [("姓名", heading), *zip(NAMES, (usual, usual, own, usual), strict=True)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert ("T279" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked


def test_the_sums_under_two_candidates_of_a_name_are_each_ones_own(tmp_path: Path) -> None:
    votes = {"李明（东村）": 7, "李明（西村）": 4}
    a_workbook(path := tmp_path / "b.xlsx", {"表": [("票号", "行", *votes), ("合计", "赞成", 7, 5)]})
    pile = {"name": "b.xlsx › 表", "candidates": [{"name": name, "approve": some} for name, some in votes.items()]}
    (said,) = shown_sums({"contests": [{"piles": [pile]}]}, open_workbook(path, "b.xlsx"), path)
    assert str(said.found).endswith("：李明（西村）是5票，记录是4票")


@pytest.mark.long
@pytest.mark.parametrize("tallied", [False, True])
def test_the_proof_keeps_two_of_a_name_apart(tmp_path: Path, tallied: bool) -> None:
    two_teams(tmp_path, ("（东村）", "（西村）"), tallied=tallied, contest=" ")
    others = [(name, "") for name in (*NAMES, "赵立夏", "吴霜降", "许冬至", "梁寒露")]
    a_workbook(tmp_path / "roster.xlsx", {"名册": [("姓名", "区分"), *others, ("钱夏至", "东村"), ("钱夏至", "西村")]})
    count(tmp_path)
    assert tally("seal", cwd=tmp_path).status == 0
    rows = load_workbook(tmp_path / "out" / "proof.xlsx").worksheets[-1].values
    assert {str(cell)[-3:-1] for row in rows for cell in row if "钱夏至" in str(cell)} == {"东村", "西村"}


@pytest.mark.parametrize("tallied", [False, True])
@pytest.mark.parametrize(
    ("note", "asked"),
    [("西村", True), ("西村代表团", True), ("女", True), ("东村", False), ("男", False), ("财政所", False)],
)
def test_the_roster_has_him_elsewhere(tmp_path: Path, note: str, asked: bool, tallied: bool) -> None:
    two_teams(tmp_path, ("", f"（{note}）"), tallied=tallied)
    others = [(name, "西村代表团", "女") for name in (*NAMES, "赵立夏", "吴霜降", "许冬至", "梁寒露", "孙惊蛰")]
    a_workbook(
        tmp_path / "roster.xlsx", {"名册": [("姓名", "代表团", "性别"), *others, ("钱夏至", "东村代表团", "男")]}
    )
    assert ("名册上的这一位却是" in count(tmp_path)) == asked


@pytest.mark.parametrize(("other", "asked"), [("陈建国", True), ("钱夏至", False)])
def test_a_name_that_may_be_a_title(tmp_path: Path, other: str, asked: bool) -> None:
    ballots = [*[(*"○○××", "陈科", "○")] * 7, (*"○○××", other, "○"), "○○○×", "○○×○"]
    run = tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, ballots, contest='eligible = ["陈科"]'))
    assert (run.status, f"“陈科”与另一个姓名相近：{other}" in run.err) == (0, asked)
    assert re.search(r"陈\s*科 +7 +当选", run.out)
