"""Sheets that people bring are counted on trial without a folder, or refused with the way out."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

BOTH = [["票号", "王小满", "周谷雨", "马立春", "周谷雨", "李清明"], [1, *"○○×○×"], [2, *"○×○○×"]]
SHEETS = {
    "side by side": [["", "党委委员", "", "", "纪委委员"], *BOTH],
    "stacked": [["党委委员"], *(row[:4] for row in BOTH), ["纪委委员"], *([row[0], *row[4:]] for row in BOTH)],
    "form": [
        ["序号", "提交时间", "1、请选出党委委员", "2、请选出纪委委员"],
        [1, "9:01", "王小满┋周谷雨", "周谷雨"],
        [2, "9:02", "王小满┋马立春", "周谷雨"],
        [3, "9:03", "(跳过)", "周谷雨┋李清明"],
    ],
}


def tried(folder: Path, rows: Sequence[Sequence[object]], seats: str = "2,1") -> Run:
    return tally("count", a_workbook(folder / "a.xlsx", {"Sheet1": rows}), "--seats", seats, "--json", cwd=folder)


@pytest.mark.parametrize("kind", SHEETS)
def test_both_committees_on_one_sheet(kind: str, tmp_path: Path) -> None:
    contests = tried(tmp_path, SHEETS[kind]).json["contests"]
    assert {one["office"]: {who["name"]: who["approve"] for who in one["candidates"]} for one in contests} == {
        "党委委员": {"王小满": 2, "周谷雨": 1, "马立春": 1},
        "纪委委员": {"周谷雨": 2, "李清明": 0},
    }


def test_without_the_offices_the_way_out_is_named(tmp_path: Path) -> None:
    (problem,) = tried(tmp_path, [[*row[:4], row[5]] for row in BOTH]).json["problems"]
    assert "加一行" in problem["remedy"]


def test_a_column_of_ticks_that_is_nobody(tmp_path: Path) -> None:
    assert "T281" in tried(tmp_path, [[*BOTH[0][:4], "已核"], *(row[:5] for row in BOTH[1:])], "3").codes


def test_more_headings_than_any_ballot_has_names(tmp_path: Path) -> None:
    names = [f"王{chr(0x5E00 + at)}" for at in range(1100)]
    assert tried(tmp_path, [names, ["○"] * len(names)]).codes == {"T310"}


def of_teams(folder: Path, *sheets: str, seats: str = "2") -> Run:
    """Count a workbook with a sheet for each team, every one numbered from 1."""
    of = {False: [row[:4] for row in BOTH], True: [[row[0], *row[4:]] for row in BOTH]}
    book = a_workbook(folder / "a.xlsx", {sheet: of["纪委" in sheet] for sheet in sheets})
    return tally("count", book, "--seats", seats, "--json", cwd=folder)


@pytest.mark.parametrize(
    ("sheets", "seats", "offices"),
    [
        (("一组", "二组"), "2", ["委员"]),
        (("1号票箱", "2号票箱"), "2", ["委员"]),
        (("一组党委", "一组纪委", "二组党委", "二组纪委"), "2,1", ["党委委员", "纪委委员"]),
    ],
)
def test_a_sheet_for_each_team(sheets: Sequence[str], seats: str, offices: list[str], tmp_path: Path) -> None:
    run = of_teams(tmp_path, *sheets, seats=seats)
    assert [one["office"] for one in run.json["contests"]] == offices
    assert run.json["contests"][0]["candidates"][0]["approve"] == 4
    assert "T872" not in run.codes


def test_a_team_without_a_sheet_is_asked_for(tmp_path: Path) -> None:
    (asked,) = (one for one in of_teams(tmp_path, "一组", "三组").json["problems"] if one["code"] == "T872")
    assert "找不到“二组”" in asked["found"]


def test_a_leading_column_of_teams_does_not_turn_the_table(tmp_path: Path) -> None:
    rows = [["组别", *BOTH[0][1:4]], *([team, *row[1:4]] for team in ("一组", "二组") for row in BOTH[1:] * 2)]
    (contest,) = tried(tmp_path, rows, "2").json["contests"]
    assert [who["approve"] for who in contest["candidates"]] == [8, 4, 4]


def test_a_team_that_is_named_in_its_first_row_alone_is_no_candidate(tmp_path: Path) -> None:
    rows = [["组别", *BOTH[0][:4]], *(["" if at else "一组", at + 1, *BOTH[1 + at % 2][1:4]] for at in range(6))]
    (contest,) = tried(tmp_path, rows, "2").json["contests"]
    assert [who["approve"] for who in contest["candidates"]] == [6, 3, 3]


def ballots(*marks: str, names: Sequence[str] = ("王小满", "周谷雨", "马立春")) -> list[list[object]]:
    return [["票号", *names], *([at, *signs] for at, signs in enumerate(marks, start=1))]


def approvals(folder: Path, sheets: dict[str, list[list[object]]], seats: str = "2") -> list[dict[str, int]]:
    run = tally("count", a_workbook(folder / "a.xlsx", sheets), "--seats", seats, "--json", cwd=folder)
    return [{who["name"]: who["approve"] for who in one["candidates"]} for one in run.json["contests"]]


@pytest.mark.parametrize("teams", [("A组", "B组"), ("张三", "李四"), ("东片", "西片")])
def test_sheets_with_the_same_people_are_one_vote(teams: tuple[str, str], tmp_path: Path) -> None:
    sheets = {teams[0]: ballots("○○×", "○×○"), teams[1]: ballots("○×○", "×○○", "○××")}
    assert approvals(tmp_path, sheets) == [{"王小满": 4, "周谷雨": 2, "马立春": 3}]


@pytest.mark.parametrize("votes", [("第一轮", "第二轮"), ("党委", "纪委")])
def test_unless_they_are_called_two(votes: tuple[str, str], tmp_path: Path) -> None:
    assert len(approvals(tmp_path, {votes[0]: ballots("○○×"), votes[1]: ballots("○×○", "×○○")}, "2,2")) == 2


def test_numbers_before_names_and_ranks_under_totals_are_nobody(tmp_path: Path) -> None:
    rows = ballots("○○×", "○×○", "○○×", names=("1.王小满", "2、周谷雨", "3.马立春"))
    rows += [["合计", 3, 2, 1], ["名次", 1, 2, 3], ["是否当选", "是", "是", "否"]]
    assert approvals(tmp_path, {"党委委员": rows}) == [{"王小满": 3, "周谷雨": 2, "马立春": 1}]


@pytest.mark.parametrize(("votes", "said"), [((3, 2, 1), False), ((3, 1, 2), True)])
def test_bare_votes_beside_the_ballots_are_compared(votes: Sequence[int], said: bool, tmp_path: Path) -> None:
    names = ("王小满", "周谷雨", "马立春")
    sheets = {"Sheet1": ballots("○○×", "○×○", "○○×"), "汇总": [["姓名", "得票"], *zip(names, votes, strict=True)]}
    a_workbook(a_folder(tmp_path, names=names, seats=2, present=3) / "a.xlsx", sheets)
    run = tally("count", "a.xlsx", cwd=tmp_path)
    assert (run.status, "T857" in run.err) == (0, said)
