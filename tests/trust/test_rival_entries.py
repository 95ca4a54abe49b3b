"""Somebody changes the ballots between entry and count, and leaves the true entries in the folder."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import TEN, a_folder, a_workbook, ballot_rows
from cli.test_reconcile import settled
from running import tally
from trust.test_entries_beside import run

pytestmark = pytest.mark.long

FORGED = ("○○×○",) * 3 + TEN[3:]
SLIP = (*TEN[:9], "○○○_")
OTHERS = "当选人不同：丁四、丙三"


def typed(path: Path, ballots: tuple[str, ...], sheet: str = "党委委员") -> None:
    a_workbook(path, {sheet: ballot_rows(ballots)})


def agreed(town: Path, first: tuple[str, ...], second: tuple[str, ...], answers: list[str]) -> Path:
    typed(a_folder(town) / "甲.xlsx", first)
    typed(town / "乙.xlsx", second)
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=town)
    settled(town / "核对单.xlsx", answers)
    run(town, "reconcile 甲.xlsx 乙.xlsx --apply 核对单.xlsx --out ballots.xlsx")
    return town


def pasted_fingerprint(town: Path) -> str:
    book = load_workbook(agreed(town.parent / "scratch", FORGED, (*FORGED[:9], SLIP[9]), ["甲"]) / "ballots.xlsx")
    for cell in load_workbook(town / "ballots.xlsx")["核对记录"]["C"][:4]:
        book["核对记录"][cell.coordinate] = cell.value
    book.save(town / "ballots.xlsx")
    return "ballots.xlsx"


def without_fingerprint(town: Path) -> str:
    typed(town / "ballots.xlsx", FORGED)
    return "ballots.xlsx"


def a_third_file(town: Path) -> str:
    typed(town / "终.xlsx", FORGED)
    return "终.xlsx"


def forged_twice(town: Path) -> str:
    typed(town / "丙.xlsx", FORGED, "committee")
    return f"{without_fingerprint(town)} --second 丙.xlsx"


def converted(town: Path) -> str:
    run(town, "convert 甲.xlsx 终.csv")
    text = (town / "终.csv").read_text("utf-8")
    (town / "终.csv").write_text(text.replace('"○","○","○","×"', '"○","○","×","○"', 3), "utf-8")
    return "终.csv"


@pytest.mark.parametrize("fraud", [pasted_fingerprint, without_fingerprint, a_third_file, forged_twice, converted])
def test_true_entries_speak_whatever_journal_and_clock_say(fraud: Callable[[Path], str], tmp_path: Path) -> None:
    town = agreed(tmp_path / "town", TEN, SLIP, ["甲"])
    os.utime(town / "甲.xlsx", (0, 0))
    for step in (f"count {fraud(town)}", "seal"):
        run(town, step)
        said = tally("verify", "--verbose", cwd=town).err
        assert OTHERS in said
        assert "注意 T873" in said
        assert ("再核定一次，得出的不是这一份" in said) is (fraud is pasted_fingerprint)


def test_whoever_counts_a_third_file_is_told_of_the_agreed_one(tmp_path: Path) -> None:
    town = agreed(tmp_path / "town", TEN, SLIP, ["甲"])
    assert OTHERS in tally("count", a_third_file(town), cwd=town).err


def test_the_other_entry_cannot_be_counted_against_the_sheet_that_was_signed(tmp_path: Path) -> None:
    town = agreed(tmp_path / "town", TEN, FORGED, ["甲"] * 6)
    shutil.copy(agreed(tmp_path / "scratch", TEN, FORGED, ["乙"] * 6) / "ballots.xlsx", town)
    run(town, "count ballots.xlsx", "seal")
    assert {"T615", "T873"} <= {*tally("verify", "--json", cwd=town).codes}


@pytest.mark.parametrize("saved", [False, True])
def test_an_entry_that_was_duly_settled_has_its_answer_and_its_hash(saved: bool, tmp_path: Path) -> None:
    town = agreed(tmp_path / "town", TEN, FORGED, ["甲"] * 6)
    on_the_sheet = str(load_workbook(town / "ballots.xlsx")["核对记录"]["C3"].value)
    if saved:
        typed(town / "乙.xlsx", FORGED, "committee")
    run(town, "count ballots.xlsx", "seal")
    done = tally("verify", on_the_sheet, cwd=town)
    assert done.status == 0
    assert f"{OTHERS}；与所计的不同的票号或组别：1、2、3。不同之处已经核定，所计的与 核对单.xlsx 相符" in done.err
    assert "注意" not in done.err
