"""Honest sheets, lists and folders as an office makes them: read rightly, or refused with a way out that works."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from cli.test_lists_as_people_make_them import NINE
from cli.test_remedies_followed import FIGURES, count, figures
from running import tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

ROWS = [[at, *marks.replace("_", " ")] for at, marks in enumerate(TEN, 1)]
HEADINGS = ["票号", *NAMES, "另选他人1", "另选他人1符号", "整票无效"]


def entered(folder: Path, rows: Rows) -> Path:
    return a_workbook(a_folder(folder) / "ballots.xlsx", {"党委委员": rows})


@pytest.mark.parametrize("tiers", [2, 3, 4])
def test_the_heading_of_the_numbers_reaches_down(tiers: int, tmp_path: Path) -> None:
    above = [["票号", "候选人"], *[["", 1, 2, 3, 4], []][: tiers - 2]]
    book = load_workbook(path := entered(tmp_path, [*above, ["", *NAMES], *ROWS]))
    book["党委委员"].merge_cells(f"A1:A{tiers}")
    book.save(path)
    assert figures(tmp_path) == FIGURES


def test_one_stroke_through_a_name_and_its_sign_is_no_typists_sign(tmp_path: Path) -> None:
    entered(tmp_path, [HEADINGS, *([*row, "/", "/"] for row in ROWS[:2]), *ROWS[2:]])
    assert warned(count(tmp_path)) == ["T342"]


@pytest.mark.parametrize(
    ("last", "codes"),
    [
        ([[9, NINE[-1]]], []),
        ([["", NINE[-1]]], ["T281"]),
        ([[], ["", NINE[-1]]], ["T278"]),
        ([[], [1, NINE[-1]]], ["T278"]),
        ([["团长", NINE[-1]]], ["T278"]),
    ],
)
def test_who_stands_below_the_numbered_candidates(last: Rows, codes: list[str], tmp_path: Path) -> None:
    rows = [["序号", "姓名"], *map(list, enumerate(NINE[:-1], 1)), *last]
    a_workbook(a_folder(tmp_path, seats=7) / "candidates.xlsx", {"党委委员": rows})
    assert warned(tally("verify-margin", cwd=tmp_path)) == codes


@pytest.mark.parametrize("who", ["甲一", "戊五"])
@pytest.mark.parametrize("written", ["江月明 {}", "{}和江月明", "江月明/{}", "{}同志"])
def test_a_candidate_among_the_scrutineers(written: str, who: str, tmp_path: Path) -> None:
    a_folder(tmp_path, extra=f'[officers]\nscrutineers = ["{written.format(who)}"]')
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    assert ("T406" in warned(count(tmp_path))) == (who in NAMES)


def test_each_team_has_a_folder(tmp_path: Path) -> None:
    for team, rows in (("一 组", ROWS[:4]), ("二组", ROWS[4:])):
        (home := a_folder(tmp_path) / "ballots" / team).mkdir(parents=True)
        a_workbook(home / "录入.xlsx", {"党委委员": [HEADINGS, *rows]})
    folders = tally("count", "ballots", cwd=tmp_path).err.partition("都写上：")[2].splitlines()[0]
    assert figures(tmp_path, *shlex.split(folders)) == FIGURES


def test_a_trial_of_crosses_alone_names_the_legend(tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows([marks.replace("○", "_") for marks in TEN])})
    line = tally("count", "票.xlsx", "--seats=3", cwd=tmp_path).err.partition("输入：tally count ")[2].splitlines()[0]
    assert [votes for votes, *_ in figures(tmp_path, *line.split())] == [9, 10, 7, 4]
