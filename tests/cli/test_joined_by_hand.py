"""Sheets as offices keep them: joined from the teams' files, closed as lists are, and filled in as forms are."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import Run, tally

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


@pytest.mark.parametrize("nobody", [("无", ""), ("没有", "无"), ("（无）", "")])
@pytest.mark.parametrize("turned", [False, True])
def test_nobody_written_in(nobody: tuple[str, str], turned: bool, tmp_path: Path) -> None:
    rows = ballot_rows([*((*ballot, *nobody) for ballot in TEN[:9]), (*"×○○_", "钱夏至", "○")])
    run = counted(a_folder(tmp_path), [*zip(*rows, strict=True)] if turned else rows)
    assert (votes(run), [one["name"] for one in run.json["contests"][0]["write_ins"]]) == (VOTES, ["钱夏至"])


def test_nobody_filled_down_makes_no_ballot_of_an_untyped_row(tmp_path: Path) -> None:
    rows = ballot_rows([(*ballot, "无") for ballot in (*TEN[:9], "____")])
    assert "T338" in said(counted(a_folder(tmp_path), rows))


def test_nobody_with_a_sign_or_as_a_mark(tmp_path: Path) -> None:
    assert "T341" in said(counted(a_folder(tmp_path), ballot_rows([*TEN[:9], (*"×○○_", "无", "○")])))
    assert "T339" in said(counted(a_folder(tmp_path), ballot_rows([*TEN[:9], "×○○无"])))
    own = a_folder(tmp_path, extra='[input]\ntyped = { "无" = "" }\n')
    assert "T342" in said(counted(own, ballot_rows([*TEN[:9], "_×○○无"], HEADER[:6])))
