"""Ballots in columns, and a vote that is void: the reader is sent to places and papers that are there."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import a_folder, a_whole_folder, a_workbook, edit_settings
from refuse.layouts import transposed
from running import tally

pytestmark = pytest.mark.long


def test_ballots_in_columns_are_found_by_their_letters(tmp_path: Path) -> None:
    rows, out = transposed(), tmp_path / "out"
    a_workbook(a_folder(tmp_path, present=4) / "ballots.xlsx", {"党委委员": rows})
    tally("count", "ballots.xlsx", cwd=tmp_path)
    assert tally("seal", cwd=tmp_path).status == 0
    places = [f"ballots.xlsx › 党委委员 {letter}列" for letter in "BCDE"]
    assert [line.split(",")[1] for line in (out / "ballots.csv").read_text("utf-8").splitlines()[1:]] == places
    assert [cell.value for cell in load_workbook(out / "proof.xlsx").worksheets[1]["B"][1:5]] == places

    rows[1][2] = "×"
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    (out / "counted.zip").unlink()
    assert "票号2 甲一" in tally("verify", cwd=tmp_path).err


@pytest.mark.parametrize("corrected", [False, True])
def test_a_void_vote_has_no_announcement_to_compare(tmp_path: Path, corrected: bool) -> None:
    a_whole_folder(tmp_path, contest="issued = 10\ncollected = 10")
    earlier = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["check_code"] if corrected else ""
    edit_settings(tmp_path, ("collected = 10", "collected = 11"))
    code = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["check_code"]
    assert tally("seal", cwd=tmp_path).status == 0
    run = tally("verify", code, cwd=tmp_path)
    assert "没有公布单：与签了字的清点选票报告单（D9）对照" in run.out
    assert (run.out.count("公布单"), f"此前的记录有 {earlier}" in run.out) == (1, corrected)
    assert "党委委员选举无效，这里没有重新投票的记录" in run.err
