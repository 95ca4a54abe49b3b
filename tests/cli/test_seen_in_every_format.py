"""What is said of the looks of an .xlsx is said of the same workbook saved as .xls or .ods."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import CellIsRule, FormulaRule
from openpyxl.styles import Border, Font, PatternFill, Side
from openpyxl.worksheet.worksheet import Worksheet

from building import a_workbook
from cli.test_every_way_in import a_town
from cli.test_round_the_totals import BALLOTS, HEAD
from office import needs_office, saved_as
from running import tally

pytestmark = [pytest.mark.long, needs_office]

Edit = Callable[[Worksheet], None]
OF_LOOKS = {"T802", "T803", "T805", "T882"}


def a_cross_of_borders(sheet: Worksheet) -> None:
    sheet["C9"], sheet["C9"].border = None, Border(diagonal=Side("thin"), diagonalUp=True, diagonalDown=True)


def a_space_shown_as_a_cross(sheet: Worksheet) -> None:
    sheet["C9"], sheet["C9"].number_format = " ", ';;;"×"'


def crosses_on(colour: str) -> Edit:
    rule = FormulaRule(['C2="×"'], fill=PatternFill(bgColor=colour))
    return lambda sheet: sheet.conditional_formatting.add("C2:C61", rule)


def drowned_in(ground: str) -> Edit:
    """Blue marks, of which a format lays a colour behind some."""

    def edit(sheet: Worksheet) -> None:
        for cell in (cell for row in sheet for cell in row):
            cell.font = Font(color="FF0000FF")
        crosses_on(ground)(sheet)

    return edit


def red_behind_a_sign_that_nobody_typed(sheet: Worksheet) -> None:
    for cell in (cell for row in sheet for cell in row if cell.value == "×"):
        cell.font = Font(color="FFFF0000")
    sheet.conditional_formatting.add("B2:G61", CellIsRule("equal", ['"？"'], fill=PatternFill(bgColor="FFFF0000")))


def red_by_a_number_format(sheet: Worksheet) -> None:
    for cell in sheet[9]:
        cell.number_format = "[Red]0;[Red]0;[Red]0;[Red]@"


def red_beside_the_table(sheet: Worksheet) -> None:
    sheet.cell(9, sheet.max_column + 1).fill = PatternFill("solid", fgColor="FFFF0000")


def red_where(formula: str) -> Edit:
    rule = FormulaRule([formula], fill=PatternFill(bgColor="FFFF0000"))
    return lambda sheet: sheet.conditional_formatting.add("A2:G61", rule)


@pytest.mark.parametrize("kind", ["xlsx", "xls", "ods"])
@pytest.mark.parametrize(
    ("edit", "said"),
    [
        (a_cross_of_borders, True),
        (red_beside_the_table, True),
        (a_space_shown_as_a_cross, True),
        pytest.param(crosses_on("FF000000"), True, id="black"),
        pytest.param(crosses_on("FFFFFF00"), False, id="yellow"),
        pytest.param(drowned_in("FF0000FF"), True, id="blue on blue"),
        pytest.param(drowned_in("FFFFFF00"), False, id="blue on yellow"),
        (red_by_a_number_format, True),
        (red_behind_a_sign_that_nobody_typed, False),
        pytest.param(red_where("AND($A2>=10,$A2<13)"), True, id="a range of numbers"),
        pytest.param(red_where("AND(ROW()>20,ROW()<=22)"), True, id="a range of rows"),
        pytest.param(red_where("MOD(ROW(),2)=0"), False, id="stripes"),
    ],
)
def test_looks(edit: Edit, said: bool, kind: str, tmp_path: Path) -> None:
    book = load_workbook(file := a_workbook(tmp_path / "typed.xlsx", {"党委委员": [HEAD, *BALLOTS]}))
    edit(book.worksheets[0])
    book.save(file)
    run = tally("count", f"typed.{kind}", cwd=saved_as(kind, a_town(tmp_path / "town"), file))
    assert any(code in run.err for code in OF_LOOKS) == said, run.err
