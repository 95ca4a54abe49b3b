"""What lies beside the ballots is spoken of on every way to a count: typed twice, at a place, in a season."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

ROWS = [("票号", *NAMES), *((at, *(mark.strip("_") for mark in marks)) for at, marks in enumerate(TEN, 1))]


@pytest.fixture
def town(tmp_path: Path) -> Path:
    return a_folder(tmp_path / "柳溪镇")


@pytest.mark.parametrize("how", [("--second", "second.xlsx"), ("--partial", "--place", "一号")])
def test_a_list_of_void_ballots(town: Path, how: tuple[str, ...]) -> None:
    a_workbook(town / "无效票登记.xlsx", {"Sheet1": [("票号", "原因"), (1, "有记号"), (2, "有记号")]})
    a_workbook(town / "ballots.xlsx", {"党委委员": ROWS[: 6 if "--partial" in how else None]})
    if "--second" in how:
        a_workbook(town / "second.xlsx", {"党委委员": [ROWS[0], *reversed(ROWS[1:])]})
    assert "T511  无效票登记.xlsx" in tally("count", "ballots.xlsx", *how, cwd=town).err


def test_corrections_of_the_first_ballots(town: Path) -> None:
    a_workbook(town / "ballots.xlsx", {"党委委员": ROWS})
    later = next(at for at in range(2, 10) if [row[1:] for row in ROWS[at : at + 2]] != [row[1:] for row in ROWS[1:3]])
    a_workbook(town / "更正.xlsx", {"党委委员": [ROWS[0], (1, *ROWS[later][1:]), (2, *ROWS[later + 1][1:])]})
    assert "T873  更正.xlsx" in tally("count", "ballots.xlsx", cwd=town).err


@pytest.mark.parametrize(("name", "said"), [("柳溪镇（更正）.zip", True), ("柳溪镇.zip", False)])
def test_an_archive_beside_the_folders_of_a_season(town: Path, name: str, said: bool) -> None:
    a_workbook(town / "ballots.xlsx", {"党委委员": ROWS})
    (town.parent / name).write_bytes(b"PK")
    assert (name in tally("count", "--all", town.parent, cwd=town.parent).err) is said


def test_a_name_that_many_misspelt_alike(tmp_path: Path) -> None:
    chosen = ["王小满、何秋分"] * 9 + ["王小满、何秋芬"] * 4 + ["王小满、陈大雪"] * 7
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", "赞成"), *enumerate(chosen, 1)]})
    assert "“何秋芬”与另一个姓名相近" in tally("count", "ballots.xlsx", "--seats", 2, cwd=tmp_path).err
