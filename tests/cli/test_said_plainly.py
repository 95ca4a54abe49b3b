"""On the ordinary ways to a count each cause is said once, truly, and at once: 丙 has 20 votes, 丁 has 16."""

from __future__ import annotations

from pathlib import Path

import openpyxl
import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_figures_of_teams import TEAMS, marked
from running import tally
from tally.domain.problem import Problems
from tally.sheets.workbook import open_workbook

pytestmark = pytest.mark.long
HEAD = ("票号", *NAMES)


@pytest.mark.parametrize(("bare", "said"), [(4, True), (1, False)])
def test_names_without_a_sign_on_full_ballots(tmp_path: Path, bare: int, said: bool) -> None:
    ballots = [*["○○○×"] * 9, *["○○×○"] * 6, *["×○○○"] * 5]
    head, *rows = ballot_rows(ballots, HEAD)
    named = [(*row, "戊五" * (at < bare)) for at, row in enumerate(rows)]
    a_workbook(a_folder(tmp_path, present=20) / "b.xlsx", {"党委委员": [(*head, "另选他人1", "另选他人1符号"), *named]})
    assert ("画了符号的就是超选" in tally("count", "b.xlsx", cwd=tmp_path).err) is said


@pytest.mark.parametrize("remark", ["原判无效，改判有效", "丁四一格无效，其余有效", "部分无效"])
def test_a_void_ballot_that_is_called_valid_after_all(tmp_path: Path, remark: str) -> None:
    head, *rows = ballot_rows(("○○○○", *TEN[1:]), HEAD)
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [(*head, "备注"), (*rows[0], remark), *rows[1:]]})
    assert "T885" in tally("count", "b.xlsx", cwd=tmp_path).err


def test_the_signs_of_a_comment_are_not_blamed(tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("present = 10", "present = 10人  # 实到：清点以后，照填"))
    assert "present = 10人 按 present = 10 读" in tally("count", "ballots.xlsx", cwd=tmp_path).err


def test_a_trial_with_ticks_and_rings_names_the_other_legend(tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(["√√√×"] * 6 + ["√√○√"] * 4, HEAD)})
    assert "tally count b.xlsx --seats 3 --legend L2" in tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path).err


def test_many_sheets_of_other_names_are_one_cause(tmp_path: Path) -> None:
    sheets = {team: marked(votes, 10 * at + 1) for at, (team, votes) in enumerate(TEAMS.items())}
    a_workbook(a_folder(tmp_path, present=30) / "b.xlsx", {"党委委员": sheets.pop("一组"), **sheets})
    assert tally("count", "b.xlsx", cwd=tmp_path).err.count("T321") == 1


@pytest.mark.parametrize("teams", [2, 3])
def test_a_team_that_is_not_copied_into_the_new_folder(tmp_path: Path, teams: int) -> None:
    for at, (team, votes) in enumerate(TEAMS.items()):
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": marked(votes, 10 * at + 1)})
    given = [f"--from={team}.xlsx" for team in TEAMS][:teams]
    run = tally("init", "选举", *given, "--seats", 3, cwd=tmp_path)
    assert (run.status, "T873  三组.xlsx" in run.err) == (0, teams == 2)


def test_a_space_in_the_last_column(tmp_path: Path) -> None:
    book = openpyxl.load_workbook(a_whole_folder(tmp_path, TEN * 2) / "ballots.xlsx")
    book["党委委员"]["XFD1"] = " "
    book.save(tmp_path / "ballots.xlsx")
    assert tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes == {"T310"}


def test_the_emptiness_of_many_sheets_adds_up(tmp_path: Path) -> None:
    book = openpyxl.Workbook()
    for name in "甲乙丙":
        book.create_sheet(name).cell(3000, 600, 1)
    book.active["A1"] = 1
    book.save(tmp_path / "b.xlsx")
    opened = open_workbook(tmp_path / "b.xlsx", "b.xlsx")
    assert [opened.grid(name).rows for name in "甲甲乙"] == [3000] * 3
    with pytest.raises(Problems, match="T310"):
        opened.grid("丙")
    assert opened.grid("Sheet").rows == 1


def test_a_further_sheet_that_reaches_too_far_is_not_passed_over(tmp_path: Path) -> None:
    book = openpyxl.load_workbook(a_whole_folder(tmp_path) / "ballots.xlsx")
    further = book.copy_worksheet(book["党委委员"])
    further.title, further["XFD30"] = "流动票箱", " "
    book.save(tmp_path / "ballots.xlsx")
    assert "注意 T310  ballots.xlsx › 流动票箱" in tally("count", "ballots.xlsx", cwd=tmp_path).err
