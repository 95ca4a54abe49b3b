"""The last line of a check, and what the announcement says of a correction, are true."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_totals_far_off import BALLOTS
from running import tally

pytestmark = pytest.mark.long
SWAPPING = """title = "录入表"
form = "columns"
heading = ["票号"]
number = ["票号"]
marks = { approve = ["○"], oppose = ["×", ""] }
aliases = { "丙三" = "丁四", "丁四" = "丙三" }
"""


def test_no_profile_gives_one_candidate_anothers_votes(tmp_path: Path) -> None:
    (a_folder(tmp_path, extra='[input]\nprofile = "own.toml"') / "own.toml").write_text(SWAPPING, "utf-8")
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN, ("票号", *NAMES))})
    assert "丙三" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]["outcome"]["elected"]
    tally("report", "--only", "D22", "--format", "txt", cwd=tmp_path)
    assert "own.toml" in (tmp_path / "out/D22-公布单.txt").read_text("utf-8")


def test_a_correction_that_was_counted_elsewhere_is_not_sealed(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    tally("count", "ballots.xlsx", cwd=town)
    tally("count", "ballots.xlsx", "--out", tmp_path / "aside", cwd=a_whole_folder(town, ["○○×○"] * 10))
    for name in ("result.json", "counted.zip"):
        shutil.copy(tmp_path / "aside" / name, town / "out")
    assert ("T632" in tally("seal", cwd=town).err, (town / "out/seal.json").exists()) == (True, False)


def test_a_corrected_row_without_a_number_is_found_after_sorting(tmp_path: Path) -> None:
    mended = sorted([BALLOTS[0].replace("○", "_", 1), *BALLOTS[1:]])
    for ballots in (BALLOTS, mended):
        rows = [row[1:] for row in ballot_rows(ballots, ("票号", *NAMES))]
        a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": rows})
        tally("count", "ballots.xlsx", cwd=tmp_path)
    assert "（现在是2行；没有票号，也可能是画法相同的另一行）：甲一 ○→空" in tally("diff", cwd=tmp_path).out
