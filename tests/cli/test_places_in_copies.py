"""Counting places that work in copies of the folder, next to it."""

from __future__ import annotations

import shutil
from pathlib import Path

from building import TEN, a_folder, a_workbook, ballot_rows
from running import tally


def test_their_workbooks_are_named_only_once_they_were_changed(tmp_path: Path) -> None:
    home = a_folder(tmp_path / "示例镇", extra='[input]\nnumbering = "per-file"\n')
    for name, ballots in (("一号", TEN[:6]), ("二号", TEN[6:])):
        place = shutil.copytree(home, tmp_path / f"示例镇{name}")
        a_workbook(place / f"{name}.xlsx", {"党委委员": ballot_rows(ballots)})
        assert tally("count", f"{name}.xlsx", "--partial", "--place", name, cwd=place).status == 0
    assert "旁边这份选举目录" not in tally("merge", "../示例镇一号/out", "../示例镇二号/out", cwd=home).err
    a_workbook(tmp_path / "示例镇二号/二号.xlsx", {"党委委员": ballot_rows(TEN[:4])})
    assert "二号.xlsx" in tally("merge", "../示例镇一号/out", "../示例镇二号/out", cwd=home).err
