"""What stands in a sheet beside the marks, in colours or in words, is read or said: in every layout."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font, PatternFill

from building import a_contest, a_workbook, an_election
from refuse.layouts import BALLOTS, LAYOUTS, NAMES, matrix, names
from tally.ballots.ballot_file import BallotFile, read_ballot_file
from tally.domain.problem import Severity
from tally.sheets.paths import SheetPath

Rows = Sequence[Sequence[object]]


def read(folder: Path, rows: Rows, change: Callable[[Any], object] | None = None, **fields: Any) -> BallotFile:
    path = a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    if change is not None:
        workbook = load_workbook(path)
        change(workbook.worksheets[0])
        workbook.save(path)
    return read_ballot_file(an_election(a_contest(3, NAMES, **fields), folder=folder), SheetPath.parse(str(path)))


def told(file: BallotFile) -> list[str]:
    return [one.code for one in file.problems if one.severity is not Severity.INFO and one.code != "T378"]


@pytest.mark.parametrize(
    ("area", "formula", "codes"),
    [
        ("A2:E5", "$A2=2", ["T882"]),
        ("A2:E5", "OR(ROW()=3, ROW()=9)", ["T882"]),
        ("A3:E3", "TRUE", ["T882"]),
        ("A2:E5", "TRUE", []),
        ("A2:E5", "MOD(ROW(),2)=0", []),
        ("A2:E5", '$B2="×"', []),
    ],
)
def test_a_row_picked_by_a_conditional_colour(area: str, formula: str, codes: list[str], tmp_path: Path) -> None:
    rule = FormulaRule(formula=[formula], fill=PatternFill(bgColor="FF0000"))
    assert told(read(tmp_path, matrix(), lambda sheet: sheet.conditional_formatting.add(area, rule))) == codes


def test_a_hatched_cell(tmp_path: Path) -> None:
    hatched = PatternFill("darkTrellis")
    assert told(read(tmp_path, matrix(), lambda sheet: setattr(sheet["B3"], "fill", hatched))) == ["T882"]


def test_a_conditional_line_through_a_cell_with_a_look_of_its_own(tmp_path: Path) -> None:
    def change(sheet: Any) -> None:
        sheet["B3"].font = Font(name="Wingdings 2")
        sheet.conditional_formatting.add("B3", FormulaRule(formula=["$A3=2"], font=Font(strike=True)))

    assert told(read(tmp_path, matrix(), change)) == ["T801"]


def form() -> Rows:
    return [["序号", "提交时间", "请选出党委委员"], *([row[0], f"9:0{row[0]}", row[1]] for row in names()[1:])]


def ticks() -> Rows:
    answers = ([at, f"9:0{at}", *(int(sign == "○") for sign in ballot)] for at, ballot in enumerate(BALLOTS, 1))
    return [["序号", "提交时间", *(f"请选出党委委员[{name}]" for name in NAMES)], *answers]


EVERY = {**LAYOUTS, "form": form, "ticks": ticks}


@pytest.mark.parametrize("layout", EVERY)
def test_notes_below_empty_rows(layout: str, tmp_path: Path) -> None:
    file = read(
        tmp_path, [*EVERY[layout](), [], ["", "说明：2026年11月20日录入"], [], ["计票人：张三", "监票人：李四"]]
    )
    assert (told(file), [pile.ballots for pile in file.piles]) == ([], [4])


@pytest.mark.parametrize("layout", ["matrix", "three-columns", "long", "names", "form", "ticks"])
def test_words_with_a_figure_are_no_untyped_ballot(layout: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [*EVERY[layout](), [], ["1. 本表一式2份"]])) == ["T343"]
