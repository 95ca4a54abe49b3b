"""Somebody changes the ballots between entry and count, and leaves the true entries in the folder."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from calling import a_desk, type_in
from cli.test_reconcile import settled
from ruling import ruling
from running import tally
from tally.desk.ballots_file import write_ballots
from tally.folder.election import read_election
from trust.frauds import in_cell
from trust.test_entries_beside import run, sort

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


def verified(town: Path, command: str = "count ballots.xlsx") -> str:
    run(town, command, "seal")
    return tally("verify", "--verbose", cwd=town).err


def test_entries_that_were_taken_away_with_their_originals_are_missed(tmp_path: Path) -> None:
    town = agreed(tmp_path / "town", TEN, SLIP, ["甲"])
    (town / "甲.xlsx").unlink()
    (town / "out" / "compared.zip").unlink()
    without_fingerprint(other := shutil.copytree(town, tmp_path / "other"))
    assert "不能再核定一次：甲.xlsx 不在" in verified(town)
    assert "计票以前又保存过" in (said := verified(other))
    assert "核对过这份录入，它却不在" in said


@pytest.mark.parametrize("later", [TEN, FORGED])
def test_both_entries_changed_after_they_agreed(later: tuple[str, ...], tmp_path: Path) -> None:
    for ballots in (TEN, later):
        typed(a_folder(tmp_path) / "甲.xlsx", ballots)
        typed(tmp_path / "乙.xlsx", ballots, "committee")
        run(tmp_path, "reconcile 甲.xlsx 乙.xlsx")
    assert ("T615" in verified(tmp_path, "count 甲.xlsx --second 乙.xlsx")) is (later is FORGED)


def test_a_place_that_once_had_other_votes(tmp_path: Path) -> None:
    for ballots in (TEN, FORGED):
        typed(a_folder(tmp_path) / "a.xlsx", ballots)
        run(tmp_path, "count a.xlsx --partial --place a")
    assert "还计出过另一个结果" in verified(tmp_path, "merge out/a.partial.json")


def test_clear_marks_made_doubtful_and_ruled_on(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "ballots.xlsx", ("○○？×", *TEN[1:]))
    (tmp_path / "rulings.toml").write_text(ruling(1, "丙三", "oppose"), "utf-8")
    assert "裁定过的票号1，这一份录得与所计的不同" in verified(tmp_path)


def test_a_hand_count_that_was_sealed_along(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "ballots.xlsx", FORGED)
    a_workbook(tmp_path / "唱票.xlsx", {"一": [("姓名", "得票"), *zip(NAMES, (9, 10, 7, 3), strict=True)]})
    assert "这里丙三是7票，录入的是4票" in verified(tmp_path)


@pytest.mark.parametrize("forged", [False, True])
def test_what_two_typed_at_the_desk(forged: bool, tmp_path: Path) -> None:
    for name, ballots in (("scratch", FORGED), ("town", TEN)):
        desk = a_desk(tmp_path / name, names=NAMES, seats=3)
        for typist in "甲乙":
            type_in(desk, *ballots, typist=typist)
        write_ballots(desk, read_election(desk.folder / "election.toml"))
    if forged:
        shutil.copy(tmp_path / "scratch" / "town" / "ballots.xlsx", desk.folder)
    said = verified(desk.folder)
    assert (OTHERS in said, "T615" in said) == (forged, forged)


def test_entries_that_were_tidied_away_still_answer(tmp_path: Path) -> None:
    (agreed(tmp_path, TEN, SLIP, ["甲"]) / "录入").mkdir()
    for name in ("甲.xlsx", "乙.xlsx", "核对单.xlsx"):
        (tmp_path / name).rename(tmp_path / "录入" / name)
    assert "10。不同之处已经核定，所计的与 录入/核对单.xlsx 相符" in (said := verified(tmp_path))
    assert "注意" not in said


@pytest.mark.parametrize("mended", [TEN, FORGED])
def test_entries_mended_by_hand_are_held_against_the_settled_sheet(mended: tuple[str, ...], tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", FORGED)
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对单.xlsx", ["甲"] * 6)
    typed(tmp_path / "甲.xlsx", mended)
    typed(tmp_path / "乙.xlsx", mended, "committee")
    assert ("T511" in verified(tmp_path, "count 甲.xlsx --second 乙.xlsx")) is (mended is FORGED)


def test_converting_does_not_wash_a_total_away(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "甲.xlsx", {"党委委员": [*ballot_rows(FORGED), ("合计", 9, 10, 7, 3)]})
    run(tmp_path, "convert 甲.xlsx ballots.csv")
    assert "T857" in verified(tmp_path, "count ballots.csv")


@pytest.mark.parametrize("name", ["ballots.xlsx", "甲.xlsx"])
def test_a_reader_may_sort_any_of_the_entries(name: str, tmp_path: Path) -> None:
    run(agreed(tmp_path, TEN, FORGED, ["甲"] * 6), "count ballots.xlsx", "seal")
    sort(tmp_path / name)
    assert "所计的与 核对单.xlsx 相符" in (said := tally("verify", cwd=tmp_path).err)
    assert "注意 T615" not in said


def test_both_entries_in_one_workbook(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "录入.xlsx", {"甲": ballot_rows(TEN), "乙": ballot_rows(FORGED)})
    tally("reconcile", "录入.xlsx#甲", "录入.xlsx#乙", "--out", "核对单.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对单.xlsx", ["甲"] * 6)
    run(tmp_path, "reconcile 录入.xlsx#甲 录入.xlsx#乙 --apply 核对单.xlsx --out ballots.xlsx")
    assert "1—3。不同之处已经核定" in (said := verified(tmp_path))
    assert "注意" not in said


@pytest.mark.parametrize("word", ["甲", "乙"])
def test_the_entry_that_was_right_throughout_may_be_counted_as_it_is(word: str, tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", FORGED)
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对单.xlsx", [word] * 6)
    assert "1、2、3" in (said := verified(tmp_path, "count 甲.xlsx"))
    assert ("已经核定" in said, "注意 T873" in said) == (word == "甲", word == "乙")


def test_an_announced_correction_does_not_unsettle_the_entries(tmp_path: Path) -> None:
    run(agreed(tmp_path, TEN, FORGED, ["甲"] * 6), "count ballots.xlsx")
    in_cell("ballots.xlsx", 0, "B6", "×")(tmp_path)
    assert "更正以前计的与 核对单.xlsx 相符" in (said := verified(tmp_path))
    assert "T873" not in said


def test_a_true_record_and_a_written_hand_count_beside_the_false_one(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "ballots.xlsx", TEN)
    run(tmp_path, "count ballots.xlsx --out 初计", "count ballots.xlsx --partial --place a --out 各点")
    (tmp_path / "唱票.txt").write_text("丙三7票，丁四3票", "utf-8")
    said = verified(tmp_path, f"count {without_fingerprint(tmp_path)}")
    assert all(words in said for words in (OTHERS, "还计出过另一个结果", "T889"))


@pytest.mark.parametrize("kept", [False, True])
def test_entries_changed_and_settled_all_over(kept: bool, tmp_path: Path) -> None:
    agreed(tmp_path, TEN, SLIP, ["甲"])
    for name in ("ballots.xlsx", "核对单.xlsx"):
        (tmp_path / name).unlink()
    agreed(tmp_path, FORGED, (*FORGED[:9], SLIP[9]), ["甲"])
    if not kept:
        (tmp_path / "out" / "compared.zip").unlink()
    assert ("票号1：丙三 ○→×" if kept else "不止一次") in verified(tmp_path)


def test_the_settled_sheet_outlives_the_journal(tmp_path: Path) -> None:
    shutil.rmtree(agreed(tmp_path, TEN, SLIP, ["甲"]) / "out")
    for name in ("甲.xlsx", "乙.xlsx", "ballots.xlsx"):
        typed(tmp_path / name, FORGED)
    assert "这张核对单上的校验值" in verified(tmp_path)


def test_an_untouched_second_entry_answers_for_the_first_that_was_saved(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", TEN, "committee")
    run(tmp_path, "reconcile 甲.xlsx 乙.xlsx --out 核对单.xlsx")
    typed(tmp_path / "甲.xlsx", TEN, "Sheet1")
    assert "T615" not in verified(tmp_path, "count 甲.xlsx --second 乙.xlsx")
