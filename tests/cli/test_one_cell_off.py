"""Wherever ballots that were typed once are counted, those on which one slip would decide are named."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook
from cli.test_slips_and_their_twins import HALL, NAMES, rows
from running import tally


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize("slips", [1, 3])
def test_ballots_with_a_cross_too_many(tmp_path: Path, trial: bool, slips: int) -> None:
    """The last one elected leads by two."""
    slipped = [at for at, ballot in enumerate(HALL) if ballot[6:8] == "○○"][::7][:slips]
    typed = [f"{ballot[:6]}×{ballot[7:]}" if at in slipped else ballot for at, ballot in enumerate(HALL)]
    folder = tmp_path if trial else a_folder(tmp_path, names=NAMES, seats=7, present=120)
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows(typed)})
    shown = tally("count", "ballots.xlsx", *["--seats=7"] * trial, cwd=folder).out
    assert (f"票号{'、'.join(str(at + 1) for at in slipped)}，每格都有符号" in shown) == (slips == 3)
