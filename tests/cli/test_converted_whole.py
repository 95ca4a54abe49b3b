"""Converting loses nothing in silence: other sheets are named, heaps are called rows, a turned sheet is counted."""

from __future__ import annotations

import re
import shutil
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


@pytest.mark.parametrize("second", ["二组.xlsx", "一组.xlsx#二组党委"])
def test_one_team_is_not_converted_over_another(second: str, tmp_path: Path) -> None:
    one, other = [("票号", *NAMES), *BALLOTS[:15]], [("票号", *NAMES), *BALLOTS[15:]]
    a_workbook(a_folder(tmp_path, present=30) / "一组.xlsx", {"一组党委": one, "二组党委": other})
    a_workbook(tmp_path / "二组.xlsx", {"一组党委": other})
    for _ in range(2):
        assert "T650" not in tally("convert", "一组.xlsx#一组党委", "票/", cwd=tmp_path).err
    before = (tmp_path / "票/committee.parquet").read_bytes()
    assert "T650" in tally("convert", second, "票/", cwd=tmp_path).err
    assert (tmp_path / "票/committee.parquet").read_bytes() == before
    assert "已写入" in tally("convert", second, "票/committee.parquet", cwd=tmp_path).err


def test_an_original_corrected_after_two_conversions(tmp_path: Path) -> None:
    (folder := tmp_path / "选举").mkdir()
    a_folder(folder, present=30)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *NAMES), *BALLOTS]})
    tally("convert", "../票.xlsx", "中间.csv", cwd=folder)
    tally("convert", "中间.csv", "票.parquet", cwd=folder)
    (folder / "中间.csv").unlink()
    assert "T873" not in tally("count", "票.parquet", cwd=folder).err
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *NAMES), (1, *"××××"), *BALLOTS[1:]]})
    assert "照 ../票.xlsx 做的" in tally("count", "票.parquet", cwd=folder).err


@pytest.mark.parametrize("file", ["票.csv", "票.parquet", "票.arrow"])
def test_teams_are_compared_in_any_format(file: str, tmp_path: Path) -> None:
    teams = {"一组": [3] * 13 + [0, 1] * 3, "二组": [2] * 18 + [0, 1] * 2, "三组": [2] + [3] * 14 + [0, 1] * 2}
    struck = [(team, who) for team, own in teams.items() for who in Random(1).sample(own, len(own))]
    rows = [(at, *("○×"[one == who] for one in range(4)), team) for at, (team, who) in enumerate(struck, 1)]
    a_workbook(a_folder(tmp_path, present=60) / "票.xlsx", {"党委委员": [("票号", *NAMES, "组别"), *rows]})
    said = re.findall(r"注意 (T\d{3})", tally("count", "票.xlsx", cwd=tmp_path).err)
    shutil.rmtree(tmp_path / "out")
    tally("convert", "票.xlsx", file, cwd=tmp_path)
    assert "T880" in said
    assert re.findall(r"注意 (T\d{3})", tally("count", file, cwd=tmp_path).err) == said
    assert "错误" not in tally("verify", cwd=tmp_path).err
