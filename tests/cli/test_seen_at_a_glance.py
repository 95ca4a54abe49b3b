"""What anybody sees who opens the sheet, and no single cell holds: two colours that meet, numbers out of line."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import CellIsRule
from openpyxl.styles import Font, PatternFill

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

BLUE = {"font": Font(color="0000FF"), "fill": PatternFill("solid", fgColor="0000FF", bgColor="0000FF")}


def said_of(rows: Rows, folder: Path) -> list[str]:
    a_workbook(a_folder(folder) / "ballots.xlsx", {"党委委员": rows})
    return warned(tally("count", "ballots.xlsx", cwd=folder))


@pytest.mark.parametrize(("own", "laid"), [("font", "fill"), ("fill", "font")])
@pytest.mark.parametrize(("cell", "sign", "unseen"), [("C2", "○", True), ("C2", "×", False), ("B2", "○", False)])
def test_a_format_gives_one_colour_and_the_cell_the_other(
    own: str, laid: str, cell: str, sign: str, unseen: bool, tmp_path: Path
) -> None:
    book = load_workbook(path := a_whole_folder(tmp_path) / "ballots.xlsx")
    setattr(book["党委委员"][cell], own, BLUE[own])
    book["党委委员"].conditional_formatting.add("C2:C11", CellIsRule("equal", [f'"{sign}"'], **{laid: BLUE[laid]}))
    book.save(path)
    assert ("T802" in warned(tally("count", path, cwd=tmp_path))) == unseen


@pytest.mark.parametrize(("hashed", "codes"), [(1, ["T885"]), (10, [])])
def test_a_row_behind_a_hash(hashed: int, codes: list[str], tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN)
    rows[:hashed] = [(f"#{number}", *rest) for number, *rest in rows[:hashed]]
    assert said_of([head, *rows], tmp_path) == codes


@pytest.mark.parametrize(("last", "codes"), [(("4.丙三", "3.丁四"), ["T219"]), (("3.丙三", "4.丁四"), [])])
def test_some_headings_are_numbered(last: tuple[str, str], codes: list[str], tmp_path: Path) -> None:
    assert said_of([["票号", *NAMES[:2], *last], *ballot_rows(TEN)[1:]], tmp_path) == codes


@pytest.mark.parametrize(("different", "codes"), [(9, ["T886"]), (10, [])])
def test_an_answer_with_the_number_of_another(different: int, codes: list[str], tmp_path: Path) -> None:
    rows = [
        [at + 1, f"2026-11-20 10:0{at}:07", 7000 + at % different, *marks.strip("_")] for at, marks in enumerate(TEN)
    ]
    assert said_of([["序号", "提交时间", "答卷编号", *NAMES], *rows], tmp_path) == codes
