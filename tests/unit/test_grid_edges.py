"""A cell whose value is lost shows blank; the sheet reaches to it all the same, or nobody would ask about it."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from tally.sheets.workbook import open_workbook


@pytest.mark.parametrize("lost", ["=1+1", "#N/A"])
@pytest.mark.parametrize(("row", "column"), [(1, 2), (2, 1), (4, 5)], ids=["right", "below", "both"])
def test_a_lost_value_beyond_the_last_text_is_in_the_grid(lost: str, row: int, column: int, tmp_path: Path) -> None:
    rows: list[list[object]] = [["票号", "王小满"], [1, "○"], [], [], []]
    rows[row] += [None] * (column - len(rows[row])) + [lost]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    grid = open_workbook(tmp_path / "票.xlsx", "票.xlsx").grid("党委委员")
    assert (grid.rows, grid.columns, set(grid.flaws)) == (row + 1, column + 1, {(row, column)})
