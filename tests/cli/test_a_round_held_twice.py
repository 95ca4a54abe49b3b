"""A third round that is prepared from the first one loses whoever the second elected, and people are told so."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from building import NAMES, a_whole_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

LOST = f"选出了{NAMES[1]}；"


def voted(folder: Path, ballots: list[str]) -> str:
    rows = [("票号", *NAMES[1:]), *((number, *ballot) for number, ballot in enumerate(ballots, 1))]
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.fixture
def first(tmp_path: Path) -> Path:
    """One of three seats is filled in the first round, and one in the second."""
    a_whole_folder(tmp_path, ["○○××"] * 4 + ["○×○×"] * 3 + ["○××○"] * 3)
    assert [tally(*command, cwd=tmp_path).status for command in (("count", "ballots.xlsx"), ("next",))] == [3, 0]
    assert "T689" not in voted(tmp_path / "next/further", ["○○×"] * 5 + ["○×○"] * 4 + ["○××"])
    return tmp_path


def test_nobody_is_told_to_move_a_counted_round(first: Path) -> None:
    assert "不要移走；还要再投一轮的" in tally("next", cwd=first).err
    assert "T689" not in tally("next", cwd=first / "next/further").err


@pytest.mark.parametrize("out", ["next", "next2", "../第三轮"])
def test_a_third_round_from_the_first(out: str, first: Path) -> None:
    if out == "next":
        (first / "next/further").rename(first / "next/第二轮")
    assert LOST in tally("next", "--out", out, cwd=first).err
    third = first / out / "further"
    assert LOST in voted(third, ["×○○"] * 7 + ["○○×"] * 3)
    assert LOST in tally("report", "--only", "D12", "--format", "txt", cwd=third).err


@pytest.mark.parametrize("record", [None, "{}", "[1"])
def test_a_copy_of_the_same_round(record: str | None, first: Path) -> None:
    copy = shutil.copytree(first / "next/further", first / "next/备份")
    if record:
        (copy / "out/result.json").write_text(record)
    run = tally("count", "ballots.xlsx", cwd=first / "next/further")
    assert (run.status, "T689" in run.err) == (3, False)
