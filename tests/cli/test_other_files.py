"""Files in the folder that no count reads are named beside the result; one that was saved too early is warned of."""

from __future__ import annotations

import re
from datetime import date, timedelta
from pathlib import Path
from zipfile import ZipFile

import pytest

from building import a_whole_folder
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize("command", [("count", "镇/ballots.xlsx", "--election", "镇"), ("count", "--all", ".")])
def test_a_photograph_is_named_and_a_short_text_quoted(command: tuple[str, ...], tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "镇")
    for name in ("更正单.jpg", "会议议程.pdf"):
        (folder / name).write_bytes(b"\xff\xd8")
    (folder / "注意.txt").write_text("一组的表是旧的\n电话13800000000", encoding="utf-8")
    run = tally(*command, cwd=tmp_path)
    assert "计票没有照它们：更正单.jpg、注意.txt“一组的表是旧的 电话***”\n" in run.account


def test_the_programs_own_files_are_not(tmp_path: Path) -> None:
    a_whole_folder(tmp_path)
    for command in (("count", "ballots.xlsx"), ("report",), ("seal",), ("count", "ballots.xlsx")):
        run = tally(*command, cwd=tmp_path)
    assert "这些文件" not in run.account


@pytest.mark.parametrize(("saved", "held", "told"), [(7, 0, True), (0, 0, False), (14, 7, False)])
def test_the_only_entry_was_saved_before_the_vote_that_is_today(
    saved: int, held: int, told: bool, tmp_path: Path
) -> None:
    file, settings = a_whole_folder(tmp_path) / "ballots.xlsx", tmp_path / "election.toml"
    written, voted = (date.today() - timedelta(days) for days in (saved, held))
    settings.write_text(re.sub(r"\d{4}-\d\d-\d\d", str(voted), settings.read_text("utf-8")), "utf-8")
    with ZipFile(file) as book:
        parts = {name: book.read(name) for name in book.namelist()}
    parts["docProps/core.xml"] = re.sub(rb"\d{4}-\d\d-\d\d", str(written).encode(), parts["docProps/core.xml"])
    with ZipFile(file, "w") as book:
        for name, part in parts.items():
            book.writestr(name, part)
    assert ("那时还没有投票" in tally("count", file, cwd=tmp_path).err) == told
