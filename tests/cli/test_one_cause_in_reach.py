"""A message names the cells that a person comes upon first, and its advice holds for every sheet it speaks of."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize(("legend", "sign", "code"), [("L1", "√", "T681"), ("L1", "1", "T339"), ("L2", "○", "T510")])
def test_the_first_cells_are_those_of_the_sheet(legend: str, sign: str, code: str, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ('"L1"', f'"{legend}"'))
    rows = ballot_rows([[sign, sign, sign, "×"], ["×", sign, sign, sign]] * 5, ("票号", *NAMES[::-1]))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    assert "B2、C2、D2" in tally("count", "ballots.xlsx", cwd=tmp_path).err.partition(code)[2]


def test_a_nought_that_is_a_circle_in_one_file_and_a_cross_in_another(tmp_path: Path) -> None:
    a_folder(tmp_path, present=16, extra='[input]\nnumbering = "per-file"\n')
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": ballot_rows(["1110", "1101", "101_", "0111"] * 2)})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": ballot_rows(["000×", "00×0", "0×0_", "000×"] * 2)})
    first, _, second = tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err.partition("T339  二组.xlsx")
    assert 'typed = { "1" = "○", "0" = "×" }' in first
    assert '"0" = "○"' not in first + second
    assert "把这些 0 改成票上画的符号" in second


@pytest.mark.parametrize("merged", [False, True])
def test_a_run_in_a_pile_with_untyped_rows_is_said_below_them(merged: bool, tmp_path: Path) -> None:
    chance = Random(16)
    ballots = chance.choices(["○○○×", "○○×○", "○×○○", "×○○○"], [4, 4, 3, 3], k=100)
    ballots[40:55] = ["○○×○"] * 7 + ["____"] * 8
    a_workbook(a_folder(tmp_path, present=100) / "ballots.xlsx", {"党委委员": ballot_rows(ballots)})
    run = tally("count", "ballots.xlsx", *["--partial", "--place", "一"] * merged, cwd=tmp_path)
    said = (tally("merge", "out", cwd=tmp_path) if merged else run).err
    assert "注意 T684" in said
    assert "可能由此而来，也请注意 T888" in said
    assert "\n注意 T888" not in said
