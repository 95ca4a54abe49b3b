"""Wherever ballots that were typed once are counted, those on which one slip would decide are named."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook
from cli.test_slips_and_their_twins import HALL, NAMES, rows, said
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize("slips", [1, 3])
def test_ballots_with_a_cross_too_many(tmp_path: Path, trial: bool, slips: int) -> None:
    """The last one elected leads by two."""
    slipped = [at for at, ballot in enumerate(HALL) if ballot[6:8] == "○○"][::7][:slips]
    typed = [f"{ballot[:6]}×{ballot[7:]}" if at in slipped else ballot for at, ballot in enumerate(HALL)]
    folder = tmp_path if trial else a_folder(tmp_path, names=NAMES, seats=7, present=120)
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows(typed)})
    shown = tally("count", "ballots.xlsx", *["--seats=7"] * trial, cwd=folder).out
    assert (f"票号{'、'.join(str(at + 1) for at in slipped)}，没有一格弃权" in shown) == (slips == 3)


@pytest.mark.parametrize(("doubled", "asked"), [(5, True), (7, True), (4, False)])
def test_two_signs_in_one_cell_and_none_in_the_next(tmp_path: Path, doubled: int, asked: bool) -> None:
    typed = [[*ballot] for ballot in HALL]
    for ballot in typed[::5]:  # in this hall people do abstain
        ballot[ballot.index("×")] = ""
    for ballot in [one for one in typed if one[4:8] == ["○"] * 4][:3]:
        ballot[6], ballot[doubled] = "", "○○"
    assert ("可能是漏录的" in said(tmp_path, rows(typed))) == asked


@pytest.mark.parametrize(("times", "step", "asked"), [(4, 1, True), (3, 1, False), (4, 2, False)])
def test_a_void_reason_dragged_over_a_few_ballots(tmp_path: Path, times: int, step: int, asked: bool) -> None:
    typed = [[*ballot] for ballot in HALL]
    deciding = [at for at, ballot in enumerate(HALL) if ballot[6:8] == "○×"][:times]
    for at, to in zip(deciding, range(60, 120, step), strict=False):
        typed[at], typed[to] = typed[to], [*typed[at], "有记号"]
    assert ("都因同一个原因无效" in said(tmp_path, rows(typed))) == asked
