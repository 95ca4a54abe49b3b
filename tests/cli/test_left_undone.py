"""Work that somebody left half done: a column, a line of the settings, a town that was never unpacked."""

from __future__ import annotations

import os
import shutil
from pathlib import Path
from random import Random

import pytest

from building import TEN, a_whole_folder
from cli.test_one_way_on import codes
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize("sign", ["_", "○"])
def test_a_column_has_only_its_crosses(sign: str, tmp_path: Path) -> None:
    five = [f"○○{sign}×", "○○×○", f"×○{sign}○", f"○×{sign}○", f"○○{sign}×"]
    a_whole_folder(tmp_path, Random(1).sample([*five * 10, *["_○×○", "○_×○", "○○×_"] * 4], 62))
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("已写入" in said, "个是对丙三的" in said) == (True, sign == "_")


def test_abstaining_in_words_where_empty_cells_approve(tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path, [(*"_______", "全部弃权"), *["___×"] * 9]) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("L1", "L3"), "utf-8")
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path)) == ["T338"]


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030", "utf-16"])
@pytest.mark.parametrize(
    "line",
    ["# collected =  # 收回的张数 {}", "issued = 10 # collected = {}", "# collected：{}", "issued = 10 # 改为{}"],
)
@pytest.mark.parametrize("number", [10, 12])
def test_a_number_behind_a_hash(line: str, number: int, encoding: str, tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path, contest=line.format(number)) / "election.toml"
    settings.write_text(settings.read_text("utf-8"), encoding)
    assert ("T885" in codes(tally("count", "ballots.xlsx", cwd=tmp_path))) is (number == 12)


@pytest.mark.parametrize(
    ("name", "corrected", "said"), [("柳溪镇", False, False), ("柳溪镇", True, True), ("青山镇", False, True)]
)
def test_an_archive_beside_the_towns(name: str, corrected: bool, said: bool, tmp_path: Path) -> None:
    for path in a_whole_folder(tmp_path / "县/柳溪镇").iterdir():
        os.utime(path, (1e9, 1e9))
    sent = a_whole_folder(tmp_path / "sent", ["○○×○", *TEN[1:]] if corrected else TEN)
    shutil.make_archive(str(tmp_path / "县" / name), "zip", sent)
    assert (f"{name}.zip" in tally("count", "--all", "县", cwd=tmp_path).err) is said


def test_a_town_whose_settings_came_under_another_name(tmp_path: Path) -> None:
    a_whole_folder(tmp_path / "柳溪镇")
    (a_whole_folder(tmp_path / "青山镇") / "election.toml").rename(tmp_path / "青山镇/election(1).toml")
    run = tally("count", "--all", ".", cwd=tmp_path)
    assert (run.status, "T127" in codes(run)) == (1, True)
