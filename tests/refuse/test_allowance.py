"""Sheets that are modest one by one do not add up to minutes of work."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.domain.problem import Problems
from tally.sheets.extent import Allowance


def test_nearly_empty_sheets_count_together_and_each_once() -> None:
    allowance = Allowance("ballots.xlsx", 0)
    for sheet in [*range(50), 0, 49]:
        allowance.take_area(str(sheet), 2_000, 50, 2)
    allowance.take_area("封面", 40, 10, 1)
    allowance.take_area("党委委员", 2_000, 50, 20_000)
    with pytest.raises(Problems):
        allowance.take_area("50", 2_000, 50, 2)


@pytest.mark.parametrize(("sheets", "said"), [(1, False), (3, True)])
def test_long_texts_count_together(sheets: int, said: bool, tmp_path: Path) -> None:
    prose = {f"附{at}": [(f"{row}{'一' * 30_000}",) for row in range(4)] for at in range(sheets)}
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), **prose})
    assert ("T310" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes) == said


def test_a_million_empty_rows_weigh_however_narrow_they_are() -> None:
    allowance = Allowance("candidates.xlsx", 0)
    allowance.take_area("一", 1_000_000, 1, 2)
    with pytest.raises(Problems):
        allowance.take_area("二", 1_000_000, 1, 2)
