"""What people ask of a sealed folder with a signed paper in their hands gets a true answer."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.domain.check_code import figure_code

pytestmark = pytest.mark.long


def counted(town: Path, ballots: Sequence[str]) -> str:
    """Count these ballots; return the figure code."""
    a_workbook(town / "ballots.xlsx", {"党委委员": ballot_rows(ballots)})
    return figure_code(tally("count", "ballots.xlsx", "--json", cwd=town).json["contests"][0])


def reopen(town: Path, by: str) -> None:
    assert tally("seal", cwd=town).status == 0
    assert tally("seal", "--reopen", "--by", by, "--reason", f"{by}查出录错", cwd=town).status == 0


@pytest.fixture
def town(tmp_path: Path) -> Path:
    return a_whole_folder(tmp_path)


def test_two_counts_under_one_reopening_have_its_reason(town: Path) -> None:
    first = counted(town, TEN)
    reopen(town, "主席团")
    counted(town, ("○×○×", *TEN[1:]))
    last = counted(town, ("○×○×", "×○○×", *TEN[2:]))
    for codes in ((), (first, last.lower())):
        assert "决定更正的是：主席团\n" in tally("diff", *codes, cwd=town).out


def test_a_correction_made_again_has_the_last_reason(town: Path) -> None:
    counted(town, TEN)
    for by, ballots in (("主席团", ("○×○×", *TEN[1:])), ("监票人", TEN), ("组织部", ("○×○×", *TEN[1:]))):
        reopen(town, by)
        counted(town, ballots)
    assert "决定更正的是：组织部\n" in tally("diff", cwd=town).out


def test_one_more_copy_needs_no_reopening(town: Path) -> None:
    counted(town, TEN)
    assert tally("seal", cwd=town).status == 0
    assert "tally report --out" in tally("report", "--only", "D22", "--format", "txt", cwd=town).err
    assert tally("report", "--only", "D22", "--format", "txt", "--out", "重印", cwd=town).status == 0
    assert tally("export", "--format", "csv", "--out", "公开", cwd=town).status == 0
    assert re.findall("[a-z_]+：", tally("journal", cwd=town).out) == []


def test_a_hash_with_a_digit_dropped_is_mistyped_as_a_whole(town: Path) -> None:
    counted(town, TEN)
    whole = tally("journal", "--json", cwd=town).json[-1]["hash"]
    run = tally("verify", whole[:16], whole[16:31], whole[32:], cwd=town)
    assert f"T861  {whole[:16]} {whole[16:31]} {whole[32:]}" in run.err


def test_the_script_knows_a_list_of_ballots_that_was_cut_short(town: Path) -> None:
    counted(town, TEN)
    assert tally("export", "--format", "ballots", cwd=town).status == 0
    listed = town / "out/ballots.csv"
    listed.write_bytes(b"".join(listed.read_bytes().splitlines(keepends=True)[:-2]))
    run = subprocess.run([sys.executable, "-Xutf8", town / "out/recount.py"], capture_output=True, check=False)
    assert (run.returncode, "少了票是没有拷完" in run.stdout.decode()) == (1, True)
