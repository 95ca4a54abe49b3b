"""The usual explanations and colours of a workbook are not asked about; what only resembles them is."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from openpyxl.styles import Font, PatternFill

from building import NAMES, TEN, ballot_rows
from refuse.test_beside_the_marks import told
from refuse.test_hand_results import codes
from refuse.test_put_out_of_use import read


@pytest.mark.parametrize(
    ("note", "said"),
    [
        ("所选人数等于或少于应选人数为有效票，多于应选人数为无效票。", []),
        ("选票发放登记表", []),
        ("最后两张多于应选人数为无效票", ["T885"]),
    ],
)
def test_the_usual_explanations(tmp_path: Path, note: str, said: list[str]) -> None:
    assert codes(tmp_path, {"说明": [(note,)]}) == said


@pytest.mark.parametrize(("struck", "said"), [(0, []), (3, ["T882"])])
def test_red_crosses_on_banded_rows(tmp_path: Path, struck: int, said: list[str]) -> None:
    def dress(sheet: Any) -> None:
        for cell in (cell for row in sheet.iter_rows(min_row=2) for cell in row):
            if cell.value == "×" or cell.row == struck:
                cell.font = Font(color="FF0000")
            if cell.row % 5 == 0:
                cell.fill = PatternFill("solid", fgColor="DDEBF7")

    assert told(read(tmp_path, ballot_rows([*TEN, *TEN[::-1]], ("票号", *NAMES)), dress)) == said


@pytest.mark.parametrize(
    ("yellow", "said"),
    [
        ([*range(2, 17)], []),
        ([*range(2, 17), 23, 31, 32], ["T882"]),
        ([*range(2, 12), *range(22, 32)], []),
        ([*range(2, 21), 40, 41], []),
    ],
    ids=["checked so far", "and three far from them", "every second team", "the last band short"],
)
def test_the_colour_of_a_block_on_single_ballots(tmp_path: Path, yellow: list[int], said: list[str]) -> None:
    def dress(sheet: Any) -> None:
        for cell in (cell for row in yellow for cell in sheet[row]):
            cell.fill = PatternFill("solid", fgColor="FFFF00")

    assert told(read(tmp_path, ballot_rows(["○○○×"] * 40, ("票号", *NAMES)), dress)) == said
