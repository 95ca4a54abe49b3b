"""Figures, columns and names round what is counted: they are quoted or asked about, and never become candidates."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from running import Run, tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long

VOTES = (9, 10, 7, 3)
PLAIN = ballot_rows(TEN, ["票号", *NAMES])


def counted(folder: Path, sheets: dict[str, Rows], part: str = "") -> Run:
    a_workbook(a_folder(folder) / "ballots.xlsx", sheets)
    run = tally("count", f"ballots.xlsx{part}", cwd=folder)
    assert "已写入" in run.err
    return run


def figures(heading: str = "", cells: tuple[object, ...] = ("",) * 4) -> Rows:
    lines = ([who, got, 10 - got, 0, cell] for who, got, cell in zip(NAMES, VOTES, cells, strict=True))
    return [["姓名", "赞成", "不赞成", "弃权", heading], *lines, ["领回", 10], ["有效", 10], ["无效", 0]]


@pytest.mark.parametrize(
    ("heading", "cells", "shown"),
    [("第2页", (4, 5, 1, 5), True), ("合计", (10,) * 4, False), ("复核", VOTES, False), ("名次", (2, 1, 3, 4), False)],
)
def test_one_more_column_of_a_tally_sheet(heading: str, cells: tuple[int, ...], shown: bool, tmp_path: Path) -> None:
    assert (heading in counted(tmp_path, {"党委委员": figures(heading, cells)}).account) is shown


def test_a_team_without_names_below_a_tally_sheet(tmp_path: Path) -> None:
    assert "二组 4 5 1 5" in counted(tmp_path, {"党委委员": [*figures(), [], ["二组", 4, 5, 1, 5]]}).account


@pytest.mark.parametrize(("heading", "cell"), [("备注", "废票"), ("另选", "钱夏至"), ("备注", "已核")])
def test_beside_a_range(heading: str, cell: str, tmp_path: Path) -> None:
    rows: Rows = [[*PLAIN[0], heading], [*PLAIN[1], cell], *PLAIN[2:]]
    assert ("T879" in codes(counted(tmp_path, {"党委委员": rows}, "#党委委员!A1:E11"))) is (cell != "已核")


@pytest.mark.parametrize(("note", "shown"), [("不含流动票箱", True), ("应选6", True), ("第一组", False), ("2", False)])
def test_in_the_brackets_of_a_tab(note: str, shown: bool, tmp_path: Path) -> None:
    assert (f"（{note}）”" in counted(tmp_path, {f"党委委员（{note}）": PLAIN}).account) is shown


def test_beside_the_sheet_that_is_named(tmp_path: Path) -> None:
    assert "5 丙 ×" in counted(tmp_path, {"党委委员": PLAIN, "Sheet2": [[5, "丙", "×"]]}, "#党委委员").account


def test_votes_beside_lists_of_names_are_no_candidates(tmp_path: Path) -> None:
    lists = ("、".join(who for who, mark in zip(NAMES, marks, strict=True) if mark == "○") for marks in TEN)
    beside = dict(enumerate(zip(NAMES, VOTES, strict=True), 1))
    rows = ([at, names, "", *beside.get(at, ())] for at, names in enumerate(lists, 1))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [["票号", "赞成的候选人", "", "姓名", "赞成"], *rows]})
    assert "候选人4名" in tally("count", "ballots.xlsx", "--seats", "3", cwd=tmp_path).out
