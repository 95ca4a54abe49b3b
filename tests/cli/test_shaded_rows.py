"""What is said of a colour that many ballots have: it may be a team's, or point at their marks."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font, PatternFill

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("lone", "said"), [((), "里 A22:E41 涂着"), ((1,), "里 A22:E41 涂着"), ((7,), "注意 T882  b.xlsx › 党委委员 › 7行")]
)
def test_single_rows_in_a_team_s_colour_and_marks_in_red(lone: tuple[int, ...], said: str, tmp_path: Path) -> None:
    file = a_workbook(a_folder(tmp_path, present=40) / "b.xlsx", {"党委委员": ballot_rows(TEN * 4, ("票号", *NAMES))})
    book = load_workbook(file)
    for row in book.worksheets[0].iter_rows():
        for cell in row:
            cell.font = Font(color="FF0000") if cell.value == "×" else Font()
            if cell.row > 21 or cell.row in lone:
                cell.fill = PatternFill("solid", fgColor="FFFF00")
    book.save(file)
    run = tally("count", file, cwd=tmp_path)
    assert said in run.err + run.account


@pytest.mark.parametrize(("columns", "warned"), [("DE", True), ("A", False)])
def test_yellow_cells_on_a_third_of_the_ballots(columns: str, warned: bool, tmp_path: Path) -> None:
    file = a_workbook(a_folder(tmp_path, present=30) / "b.xlsx", {"党委委员": ballot_rows(TEN * 3, ("票号", *NAMES))})
    book = load_workbook(file)
    for cell in (f"{column}{row}" for column in columns for row in range(22, 32)):
        book.worksheets[0][cell].fill = PatternFill("solid", fgColor="FFFF00")
    book.save(file)
    assert ("T882" in tally("count", file, cwd=tmp_path).err) == warned
