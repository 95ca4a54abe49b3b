"""Whichever cell of a counted sheet is struck out or lost, in whichever layout: the count does not pass over it."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import NAMES, a_folder, a_workbook, edit_settings
from tally.ballots.ballot_file import BallotFile, read_ballot_file
from tally.domain.problem import Severity
from tally.folder.election import read_election
from tally.sheets.paths import SheetPath
from trust.same_traces import Rows

pytestmark = pytest.mark.long

BALLOTS = [*enumerate(("○○○×", "○○×○", "×○○○"), 1)]
MATRIX: Rows = [["票号", *NAMES], *([at, *marks] for at, marks in BALLOTS)]
CHOSEN = [(at, "、".join(who for who, mark in zip(NAMES, marks, strict=True) if mark == "○")) for at, marks in BALLOTS]
LAYOUTS: dict[str, Rows] = {
    "matrix": [["第一组"], ["组别", *MATRIX[0], "录入人"], *(["一组", *row, "江月明"] for row in MATRIX[1:])],
    "transposed": [["第一组"], *zip(*MATRIX, strict=True)],
    "names": [["票号", "赞成的候选人"], *CHOSEN],
    "form": [["序号", "提交时间", "党委委员"], *([at, f"2026-11-20 10:0{at}:11", names] for at, names in CHOSEN)],
    "long": [
        ["票号", "候选人", "符号"],
        *([at, *pair] for at, marks in BALLOTS for pair in zip(NAMES, marks, strict=True)),
    ],
    "exceptions": [MATRIX[0], [1, "×"], [2, "", "×"], ["其余全部赞成", 6]],
    "tally-sheet": [
        ["第一组"],
        ["领回", 9],
        ["有效", 8],
        ["无效", 1],
        ["姓名", "赞成", "不赞成", "弃权"],
        *([who, got, 8 - got, 0] for who, got in zip(NAMES, (7, 6, 2, 1), strict=True)),
        ["另选他人"],
        ["钱夏至", 5],
    ],
}


def said(read: BallotFile) -> set[str]:
    return {one.code for one in read.problems if one.severity is not Severity.INFO}


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("flaw", ["struck", "#REF!", "=A99"])
def test_each_cell_in_turn(layout: str, flaw: str, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ("L1", "L3" if layout == "exceptions" else "L1"))
    election, rows = read_election(tmp_path / "election.toml"), LAYOUTS[layout]
    path = a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    plain, silent = read_ballot_file(election, SheetPath(path)), []
    assert plain.piles
    for cell in (cell for row in load_workbook(path).worksheets[0] for cell in row if cell.value is not None):
        book = load_workbook(path)
        if flaw == "struck":
            book.worksheets[0][cell.coordinate].font = Font(strike=True)
        elif isinstance(cell.value, int) or any(word in str(cell.value) for word in (*"○×", *NAMES, "钱夏至")):
            book.worksheets[0][cell.coordinate] = flaw
        else:
            continue  # no figure depends on a title or a time
        book.save(changed := tmp_path / f"{cell.coordinate}.xlsx")
        silent += [] if said(read_ballot_file(election, SheetPath(changed))) - said(plain) else [cell.coordinate]
    assert silent == []
