"""A candidate whose name is struck out or greyed is not elected in silence, in whatever layout the name stands."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import a_folder, a_workbook
from refuse.layouts import LAYOUTS, NAMES, matrix, three_columns
from running import tally

pytestmark = pytest.mark.long

ANSWERS = [f"{name}-{answer}" for name in NAMES for answer in ("赞成", "不赞成", "弃权")]
SHEETS = {layout: LAYOUTS[layout]() for layout in ("matrix", "transposed", "three-columns", "tally-sheet")} | {
    "three columns, turned": [*zip(*three_columns(), strict=True)],
    "name and answer": [["票号", *ANSWERS], *three_columns()[2:]],
    "form": [["票号", *(f"党委委员 [{name}]" for name in NAMES)], *matrix()[1:]],
}


@pytest.mark.parametrize("layout", SHEETS)
@pytest.mark.parametrize(
    ("font", "codes"), [({}, set()), ({"strike": True}, {"T801"}), ({"color": "999999"}, {"T882"})]
)
def test_it_is_said(layout: str, font: dict[str, object], codes: set[str], tmp_path: Path) -> None:
    book = load_workbook(path := a_workbook(a_folder(tmp_path, present=4) / "b.xlsx", {"党委委员": SHEETS[layout]}))
    for cell in (cell for row in book.worksheets[0] for cell in row if "乙二" in str(cell.value)):
        cell.font = Font(**font)
    book.save(path)
    assert tally("count", path, "--json").codes & {"T801", "T882"} == codes
