"""Sheets as offices keep them: joined from the teams' files, closed as lists are, and filled in as forms are."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

HEAD, *ROWS = ballot_rows(TEN)
VOTES = [9, 10, 7, 3]
FEET = (
    *("平均", "最大值：", "候选人总数", "应到人数", "全镇", "后附", "下转第2页", "打印"),
    *("打印人：柳青青", "整理人：柳青青", "监票 罗白云", "审核　罗白云", "主要领导签字", "2026年11月"),
)


def counted(folder: Path, rows: Sequence[Sequence[object]]) -> Run:
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    return tally("count", "ballots.xlsx", "--json", cwd=folder)


def votes(run: Run) -> list[int]:
    return [one["approve"] for one in run.json["contests"][0]["candidates"]]


def said(run: Run) -> set[str]:
    return {one["code"] for one in run.json["problems"] if one["severity"] != "info"}


@pytest.mark.parametrize("line", FEET)
def test_what_is_nobody_in_a_list_is_no_ballot(line: str, tmp_path: Path) -> None:
    folder = a_folder(tmp_path, names=(*NAMES, line))
    run = counted(folder, [HEAD, *ROWS[:5], (line,), *ROWS[5:], (line,)])
    assert (votes(run), said(run)) == (VOTES, set())


@pytest.mark.parametrize("row", [("11 复核",), ("复核 11",), ("纪委委员候选人",), ("第三组",), ("二组（作废）",)])
def test_a_last_line_that_may_stand_for_ballots(row: tuple[str], tmp_path: Path) -> None:
    assert {"T338", "T343"} & said(counted(a_folder(tmp_path), [HEAD, *ROWS, row]))


def test_means_below_the_ballots(tmp_path: Path) -> None:
    assert votes(counted(a_folder(tmp_path), [HEAD, *ROWS, ("平均", 0.9, 1, 0.7, 0.3)])) == VOTES


@pytest.mark.parametrize(("last", "missed"), [("三", False), ("四", True)])
@pytest.mark.parametrize("heading", ["Source.Name", "来源文件"])
def test_a_team_that_was_not_joined_in(heading: str, last: str, missed: bool, tmp_path: Path) -> None:
    teams = {"一组": ROWS[:3], "二组": ROWS[3:6], f"{last}组": ROWS[6:]}
    column = [(f"{team}.xlsx", *row) for team, rows in teams.items() for row in rows]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [(heading, *HEAD), *column]})
    run = tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path)
    assert ("选票10张" in run.out, "T872" in run.err) == (True, missed)


@pytest.mark.parametrize("nobody", [("无", ""), ("无", "无"), ("（无）", "")])
@pytest.mark.parametrize("turned", [False, True])
def test_nobody_written_in(nobody: tuple[str, str], turned: bool, tmp_path: Path) -> None:
    rows = ballot_rows([*((*ballot, *nobody) for ballot in TEN[:9]), (*"×○○_", "钱夏至", "○")])
    run = counted(a_folder(tmp_path), [*zip(*rows, strict=True)] if turned else rows)
    assert (votes(run), [one["name"] for one in run.json["contests"][0]["write_ins"]]) == (VOTES, ["钱夏至"])


def test_nobody_is_nobody_to_the_script_that_counts_again(tmp_path: Path) -> None:
    counted(a_folder(tmp_path), ballot_rows([(*ballot, "无") for ballot in TEN]))
    assert subprocess.run([sys.executable, tmp_path / "out" / "recount.py"], check=False).returncode == 0


def test_nobody_under_a_candidate_of_the_next_table(tmp_path: Path) -> None:
    other = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 1\ncandidates = "纪委.xlsx#S"\n'
    a_workbook(a_folder(tmp_path, extra=other) / "纪委.xlsx", {"S": [("姓名",), ("戊五",), ("己六",)]})
    upper = ballot_rows(["○×"] * 10, ("票号", "戊五", "己六", "另选他人"))
    a_workbook(tmp_path / "b.xlsx", {"S": [*upper, (), *ballot_rows([*TEN[:9], "×○无○"])]})
    assert "T339" in tally("count", "b.xlsx", "--json", cwd=tmp_path).codes


@pytest.mark.parametrize("line", ["制表 2027年1月4日", "审核 柳青青2027.1.4", "第1组 录入"])
def test_a_signature_with_a_figure(line: str, tmp_path: Path) -> None:
    assert tally("verify-margin", "--json", cwd=a_folder(tmp_path, names=(*NAMES, line))).json[0]["candidates"] == 4


def test_running_totals_are_not_added_up(tmp_path: Path) -> None:
    thirds = (("○○×○",) * 4 + ("○○○×",) * 4, ("○○×○",) * 5 + ("○○○×",) * 3, ("○○×○",) + ("○○○×",) * 7)
    ballots = [ballot for third in thirds for ballot in (*third, "×○○○", "○×○○")]
    head, *rows = ballot_rows(ballots)
    for end in (30, 20, 10):
        rows.insert(end, ("累计", *(sum(one[at] == "○" for one in ballots[:end]) for at in range(4))))
    assert said(counted(a_folder(tmp_path, present=30), [head, *rows])) == set()


def test_a_title_over_a_table_to_the_right_is_no_candidate(tmp_path: Path) -> None:
    table = [("得票统计",), ("姓名", "得票"), *zip(NAMES, VOTES, strict=True), *[()] * 5]
    rows = [(*row[:5], "", *beside) for row, beside in zip((HEAD, *ROWS), table, strict=True)]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    assert votes(tally("count", "b.xlsx", "--seats=3", "--json", cwd=tmp_path)) == VOTES


def test_nobody_filled_down_makes_no_ballot_of_an_untyped_row(tmp_path: Path) -> None:
    rows = ballot_rows([(*ballot, "无") for ballot in (*TEN[:9], "____")])
    assert "T338" in said(counted(a_folder(tmp_path), rows))


def test_nobody_with_a_sign_or_as_a_mark(tmp_path: Path) -> None:
    assert "T341" in said(counted(a_folder(tmp_path), ballot_rows([*TEN[:9], (*"×○○_", "无", "○")])))
    assert "T339" in said(counted(a_folder(tmp_path), ballot_rows([*TEN[:9], "×○○无"])))
    own = a_folder(tmp_path, extra='[input]\ntyped = { "无" = "" }\n')
    assert "T342" in said(counted(own, ballot_rows([*TEN[:9], "_×○○无"], HEADER[:6])))
