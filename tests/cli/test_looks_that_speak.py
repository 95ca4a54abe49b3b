"""Lines and colours that say something else than the cells hold."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import CellIsRule
from openpyxl.styles import Border, Font, PatternFill, Side

from building import a_folder, a_workbook, ballot_rows
from cli.test_look_first import in_three_columns
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


def test_empty_cells_that_show_a_cross(tmp_path: Path) -> None:
    rows = ballot_rows(Random(2).choices(["○○○○×", "○○○_○"], k=20), HEADER)
    first, second = [at for at, row in enumerate(rows, 1) if not row[4]][:2]
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}))
    book.worksheets[0].cell(first, 5).border = Border(diagonal=Side("thin"), diagonalUp=True, diagonalDown=True)
    book.worksheets[0].cell(second, 5, " ").number_format = ';;;"×"'
    book.save(file)
    said = tally("count", file, "--seats", 4, cwd=tmp_path).err
    assert re.findall(r"(T8\d\d) .* › E(\d+)", said) == [("T803", str(second)), ("T882", str(first))]


@pytest.mark.parametrize(("cells", "told"), [("A2:A21", True), ("G2:G21", False)])
def test_numbers_highlighted_by_a_rule(cells: str, told: bool, tmp_path: Path) -> None:
    head, *rows = ballot_rows(Random(2).choices(["○○○○×", "○○○×○"], k=20), HEADER)
    sheets = {"党委委员": [(*head, "已选"), *((*row, 4) for row in rows)]}
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", sheets))
    red = PatternFill(bgColor="FF0000", fill_type="solid")
    book.worksheets[0].conditional_formatting.add(cells, CellIsRule("between", ["3", "5"], fill=red))
    book.save(file)
    assert ("T882" in tally("count", file, "--seats", 4, cwd=tmp_path).err) == told


@pytest.mark.parametrize(("rows", "told"), [((4, 10, 17), True), (range(2, 22), False), (range(2, 22, 2), False)])
def test_a_colour_on_running_numbers_that_are_not_read(rows: Sequence[int], told: bool, tmp_path: Path) -> None:
    head, *typed = ballot_rows(Random(2).choices(["○○○○×", "○○○×○"], k=20), HEADER)
    sheets = {"党委委员": [("行", *head), *((row[0], *row) for row in typed)]}
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", sheets))
    for row in rows:
        book.worksheets[0].cell(row, 1).fill = PatternFill("solid", fgColor="FF0000")
    book.save(file)
    assert ("T882" in tally("count", file, "--seats", 4, cwd=tmp_path).err) == told


@pytest.mark.parametrize(("cells", "told"), [(["K1"], True), (["B1", "E1", "H1", "K1", "N1"], False)])
def test_a_greyed_name_over_three_columns(cells: Sequence[str], told: bool, tmp_path: Path) -> None:
    sheets = {"党委委员": in_three_columns(["○○○○×", "○○○×○", "○○○○×"])}
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", sheets))
    for cell in cells:
        book.worksheets[0][cell].font = Font(color="A6A6A6")
    book.save(file)
    assert ("何秋分涂成了灰色" in tally("count", file, "--seats", 4, cwd=tmp_path).err) == told


def dressed(folder: Path, cells: Sequence[str], **style: object) -> str:
    """Count twenty ballots, the third and ninth of which are void, with some cells in a style."""
    typed = Random(2).choices(["○○○○×", "○○○×○"], k=20)
    rows = ballot_rows([(*one, "有记号" * (at in (3, 9))) for at, one in enumerate(typed, 1)], (*HEADER, "整票无效"))
    book = load_workbook(file := a_workbook(folder / "b.xlsx", {"党委委员": rows}))
    for cell in (cell for area in cells for row in book.worksheets[0][area] for cell in row):
        for name, value in style.items():
            setattr(cell, name, value)
    book.save(file)
    return tally("count", file, "--seats", 4, cwd=folder).err


@pytest.mark.parametrize(
    "style",
    [
        *({"font": font} for font in (Font(bold=True), Font(italic=True), Font(underline="double"))),
        *({"font": Font(size=size)} for size in (8, 16)),
        {"border": Border(top=Side("thick"), bottom=Side("thick"))},
    ],
)
@pytest.mark.parametrize(
    ("cells", "told"), [(["A6:F6", "A13:F13"], True), (["A1:G1"], False), (["A1:A21"], False), (["A1:G21"], False)]
)
def test_ballots_in_other_type(style: dict[str, object], cells: Sequence[str], told: bool, tmp_path: Path) -> None:
    assert ("T882" in dressed(tmp_path, cells, **style)) == told


@pytest.mark.parametrize(
    ("style", "told"),
    [
        ({"number_format": "[Red]@"}, True),
        ({"number_format": "0;[Red]-0"}, False),
        ({"font": Font(size=14)}, False),
        ({"border": Border(bottom=Side("thick"))}, False),
    ],
)
def test_what_sets_two_rows_off_and_what_comes_with_pasting(
    style: dict[str, object], told: bool, tmp_path: Path
) -> None:
    assert ("T882" in dressed(tmp_path, ["A6:F6", "A13:F13"], **style)) == told


@pytest.mark.parametrize(("ink", "told"), [("A6A6A6", True), ("FF0000", False)])
def test_every_reason_for_being_void_in_one_colour(ink: str, told: bool, tmp_path: Path) -> None:
    assert ("G4、G10" in dressed(tmp_path, ["G4:G4", "G10:G10"], font=Font(color=ink))) == told


@pytest.mark.parametrize(("cells", "told"), [("I6:I7", True), ("I2:I11", False)])
def test_an_empty_cell_in_red_beside_the_table(cells: str, told: bool, tmp_path: Path) -> None:
    assert ("I6、I7" in dressed(tmp_path, [cells], fill=PatternFill("solid", fgColor="FF0000"))) == told


def test_the_few_ballots_that_a_checker_has_left_without_colour(tmp_path: Path) -> None:
    green = PatternFill("solid", fgColor="92D050")
    assert "没有读入：6行、15行" in dressed(tmp_path, ["A2:G5", "A7:G14", "A16:G21"], fill=green)


def test_a_pile_all_in_red_is_said_and_no_candidate_for_it(tmp_path: Path) -> None:
    said = dressed(tmp_path, ["A2:G21"], fill=PatternFill("solid", fgColor="FF0000"))
    assert ("这一摞的票都涂成了" in said, "仍算候选人" in said) == (True, False)


def test_red_among_the_grey_running_numbers_of_the_entry_workbook(tmp_path: Path) -> None:
    tally("template", cwd=a_folder(tmp_path, names=NAMES, seats=4, present=20))
    sheet = (book := load_workbook(tmp_path / "ballots.xlsx"))["党委委员"]
    heads = [cell.value for cell in sheet[1]]
    for row, cells in enumerate(ballot_rows(Random(2).choices(["○○○○×", "○○○×○"], k=20), HEADER)[1:], 2):
        for heading, cell in zip(HEADER, cells, strict=True):
            sheet.cell(row, heads.index(heading) + 1, cell)
    sheet["A9"].fill = PatternFill("solid", fgColor="FF0000")
    book.save(tmp_path / "ballots.xlsx")
    assert "没有读入：A9\n" in tally("count", "ballots.xlsx", cwd=tmp_path).err


def test_nearly_all_ballots_in_red_are_the_odd_ones_still(tmp_path: Path) -> None:
    red = PatternFill("solid", fgColor="FF0000")
    assert "有19处的颜色" in dressed(tmp_path, ["A2:G20"], fill=red)
