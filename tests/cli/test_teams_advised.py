"""Where several teams type, a message blames the right cell, and offers no setting that would hide the slip."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_every_way_in import EAST, WEST, a_town
from cli.test_one_way_on import codes
from cli.test_round_the_totals import HEAD
from running import Run, tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long

BOTH = ("东.xlsx", "西.xlsx")


def teams(folder: Path, east: Rows = EAST, west: Rows = WEST, *options: str) -> Run:
    for name, rows in zip(BOTH, (east, west), strict=True):
        a_workbook(a_town(folder) / name, {"党委委员": [HEAD, *rows]})
    return tally("count", *BOTH, *options, cwd=folder)


def signs(rows: Rows, typed: dict[object, object]) -> Rows:
    return [[number, *(typed.get(cell, cell) for cell in cells[:6])] for number, *cells in rows]


def test_a_mistyped_number_has_both_cells_and_the_gap(tmp_path: Path) -> None:
    said = teams(tmp_path, [[45 if number == 5 else number, *cells] for number, *cells in EAST]).err
    assert [word in said for word in ("A6", "A16", "没有票号5；", "per-file")] == [True, True, True, False]


def test_only_teams_that_begin_anew_are_offered_the_setting(tmp_path: Path) -> None:
    assert "per-file" in teams(tmp_path, west=[[at, *row[1:]] for at, row in enumerate(WEST, 1)]).err
    assert "per-file" not in teams(tmp_path, west=[EAST[-1], *WEST[:-1]]).err


def test_one_numbered_form_for_all_teams(tmp_path: Path) -> None:
    run = teams(tmp_path, west=[*([number] for number in range(1, 31)), *WEST])
    assert (codes(run), "预先编好" in run.err, "per-file" in run.err) == (["T355"], True, False)


def test_blank_ballots_with_numbers_of_their_own_are_not_to_be_deleted(tmp_path: Path) -> None:
    a_workbook(
        tmp_path / "空.xlsx", {"党委委员": [[*HEAD[:7], "备注"], *([at, *[""] * 6, "空白票"] for at in range(1, 9))]}
    )
    said = teams(tmp_path, EAST, WEST[:-8], "空.xlsx").err
    assert ("per-file" in said, "预先编好" in said) == (True, False)


def test_a_stray_nought_is_not_covered_by_another_teams_line(tmp_path: Path) -> None:
    stray = [[1, 0, *EAST[0][2:]], *EAST[1:]]
    assert "照选票改正就行" in teams(tmp_path, stray).err
    problems = json.loads(teams(tmp_path, stray, signs(WEST, {"○": 1, "×": 0}), "--json").out)["problems"]
    offered = {(one["place"][0], "typed = " in one["remedy"]) for one in problems if one["code"] == "T339"}
    assert offered == {("东", False), ("西", True)}


def test_what_becomes_of_the_empty_cells_is_said_with_the_line(tmp_path: Path) -> None:
    assert "空格按弃权计" in teams(tmp_path, west=signs(WEST, {"○": 1, "×": ""})).err


def test_the_first_three_cells_do_not_hide_another_sign(tmp_path: Path) -> None:
    assert "其中还有：2" in tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, ["1112"] * 10)).err


def test_no_other_team_is_blamed_for_approvals_left_out(tmp_path: Path) -> None:
    said = codes(teams(tmp_path, west=signs(WEST, {"○": ""})))
    assert ("T875" in said, "T880" in said) == (True, False)


@pytest.mark.parametrize(("ahead", "decides"), [(11, True), (18, False)])
def test_an_untyped_row_that_decides_is_said_with_the_result(ahead: int, decides: bool, tmp_path: Path) -> None:
    rows = ballot_rows([*["○○○×"] * (ahead + 2), *["○○×○"] * (21 - ahead), *["○×○○"] * 3])
    a_workbook(a_folder(tmp_path, present=26) / "b.xlsx", {"党委委员": [*rows[:2], [2], [3], *rows[4:]]})
    assert ("T684 说的党委委员选票，关系到" in tally("count", "b.xlsx", cwd=tmp_path).out) is decides
    assert "计票时有过提醒" in tally("report", "--only=D12", "--format=txt", cwd=tmp_path).err


def test_all_open_workbooks_are_one_message(tmp_path: Path) -> None:
    for name in BOTH:
        (tmp_path / f"~${name}").touch()
    assert codes(teams(tmp_path)) == ["T924"]


def test_the_second_entries_of_several_teams(tmp_path: Path) -> None:
    for name, rows in zip(BOTH, (EAST, WEST), strict=True):
        a_workbook(tmp_path / f"乙{name}", {"党委委员": [HEAD, *rows[::-1]]})
    run = teams(tmp_path, EAST, WEST, "--second", "乙东.xlsx")
    assert (codes(run), "没有第二份录入" in run.err, "共1处" in run.err) == (["T357"], True, True)
    assert (
        json.loads(teams(tmp_path, EAST, WEST, "--second", "乙东.xlsx", "乙西.xlsx", "--json").out)["entry"] == "double"
    )


def test_nobody_counts_the_box_again_for_a_recount(tmp_path: Path) -> None:
    teams(tmp_path, EAST, WEST[:-1], "--collected=59")
    assert "--collected committee=59" in teams(tmp_path, EAST, WEST[:-1]).err
    assert tally("explain", "--ballot", "西：31", cwd=tmp_path).status == 0


def test_one_who_withdrew_needs_no_brackets(tmp_path: Path) -> None:
    listed, bare = (
        tally("verify-margin", cwd=a_folder(tmp_path, seats=2, contest=f"withdrawn = {names}"))
        for names in ('["丁四"]', '"丁四"')
    )
    assert (bare.status, bare.out) == (0, listed.out)
