"""Beside the result stand the piles it was made of, and the names of empty sheets."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


def teams(folder: Path, names: Sequence[str]) -> str:
    for name in names:
        a_workbook(folder / f"{name}.xlsx", {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), name[::-1]: []})
    return tally("count", *(f"{name}.xlsx" for name in names), "--seats", 4, cwd=folder).out


def test_several_piles_are_named_with_their_ballots(tmp_path: Path) -> None:
    assert "计入2摞：随手 2张、一组 2张。" in teams(tmp_path, ["一组", "随手"])


def test_one_pile_is_not(tmp_path: Path) -> None:
    assert "计入" not in teams(tmp_path, ["一组"])


def test_of_many_piles_the_one_that_is_called_otherwise_is_named(tmp_path: Path) -> None:
    assert re.search("计入21摞：.*随手 2张.*…", teams(tmp_path, [*(f"{at}组" for at in range(1, 21)), "随手"]))


@pytest.mark.parametrize(("tab", "shown"), [("后三张是隔壁的", True), ("Sheet2", False), ("纪委委员", False)])
def test_the_name_of_an_empty_sheet(tab: str, shown: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(["○○○○×", "○○○×○"], HEADER), tab: []})
    assert (f"“{tab}”" in tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).account) == shown
