"""Converting loses nothing in silence: other sheets are named, heaps are called rows, a turned sheet is counted."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

BALLOTS = [(number, *Random(number).sample("○○○×", 4)) for number in range(1, 31)]


@pytest.mark.parametrize(("sheets", "said"), [(("党委委员", "重录"), True), (("一组党委", "二组党委"), False)])
def test_converting_one_sheet_beside_a_few_that_were_retyped(sheets: Sequence[str], said: bool, tmp_path: Path) -> None:
    rows = [("票号", *NAMES), *BALLOTS]
    again = [rows[0], *((number, *"×○○○") for number in (3, 7, 12))]
    a_folder(tmp_path, present=30)
    a_workbook(tmp_path / "票.xlsx", dict(zip(sheets, (rows, again), strict=True)))
    assert ("T879" in tally("convert", f"票.xlsx#{sheets[0]}", "票.csv", cwd=tmp_path).err) == said


def test_converted_heaps_are_called_rows(tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "张数"), (1, *"○○○×", 6), (2, *"○○×○", 4)]
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": rows})
    assert "2行" in tally("convert", "票.xlsx", "票.parquet", cwd=tmp_path).err


def test_ballots_in_columns_are_counted_when_converted(tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "整票无效"), *((*row, "") for row in BALLOTS)]
    a_folder(tmp_path, present=30)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [*zip(*rows, strict=True)]})
    tally("convert", "票.xlsx", "票.parquet", cwd=tmp_path)
    assert "有效票30张" in tally("count", "票.parquet", cwd=tmp_path).out
