"""A correction can be followed, also where more was changed than a mark, or something was taken away afterwards."""

from __future__ import annotations

import random
import re
import shutil
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally
from tally.records.comparing.plain_words import value_words
from tally.records.outdated import check_code_of
from tally.records.respelt import winners_respelt
from trust.frauds import in_cell
from trust.test_entries_beside import run

pytestmark = pytest.mark.long

ROWS = ballot_rows(TEN)


def announcement(town: Path) -> str:
    return tally("report", "--only", "D22", "--format", "txt", cwd=town).out


def a_team(name: str, *approvals: int) -> list[tuple[object, ...]]:
    people = ((who, votes, 5 - votes, 0) for who, votes in zip(NAMES, approvals, strict=True))
    return [("组别", name), ("领回", 5), ("有效", 5), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *people]


@pytest.fixture
def kept(tmp_path: Path) -> Path:
    """The folder of a record that was replaced."""
    run(a_whole_folder(tmp_path), "count ballots.xlsx")
    in_cell("ballots.xlsx", 0, "B2", "×")(tmp_path)
    run(tmp_path, "count ballots.xlsx")
    return next((tmp_path / "out" / "replaced").iterdir())


def test_deleting_the_journal_does_not_undo_it(kept: Path, tmp_path: Path) -> None:
    (tmp_path / "out" / "journal.jsonl").unlink()
    assert f"另有记录 {kept.name}" in announcement(tmp_path)
    run(tmp_path, "seal", "verify")


def test_old_originals_that_are_gone_are_named(kept: Path, tmp_path: Path) -> None:
    (kept / "counted.zip").unlink()
    assert "更正以前的原件不在" in tally("verify", cwd=tmp_path).err


def test_old_originals_may_be_packed_again(kept: Path, tmp_path: Path) -> None:
    run(tmp_path, "seal")
    with ZipFile(kept / "counted.zip") as archive:
        files = {name: archive.read(name) for name in archive.namelist()}
    with ZipFile(kept / "counted.zip", "w", ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    run(tmp_path, "verify")


def test_an_old_record_that_was_changed_is_not_taken_for_the_present_one(kept: Path, tmp_path: Path) -> None:
    (kept / "result.json").write_bytes((kept / "result.json").read_bytes().replace("甲一".encode(), "甲二".encode()))
    assert f"T604  replaced/{kept.name}/result.json" in tally("report", cwd=tmp_path).err


def test_verifying_a_damaged_journal_leaves_nothing_against_the_mended_one(tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path), "count ballots.xlsx", "seal")
    file = tmp_path / "out" / "journal.jsonl"
    file.write_bytes(file.read_bytes().replace(b'"counted"', b'"countet"'))
    assert tally("verify", cwd=tmp_path).status == 1
    file.write_bytes(file.read_bytes().replace(b'"countet"', b'"counted"'))
    run(tmp_path, "verify")


@pytest.mark.parametrize("brought", ["the places' folders", "results, then ballots"])
def test_ballots_of_counting_places_are_kept(brought: str, tmp_path: Path) -> None:
    town = a_folder(tmp_path / "town")
    for name, rows in (("a", ROWS[:6]), ("b", [ROWS[0], *ROWS[6:]])):
        a_workbook(a_folder(tmp_path / name) / f"{name}.xlsx", {"党委委员": rows})
    for _ in range(2):
        for name in "ab":
            run(tmp_path / name, f"count {name}.xlsx --partial --place {name}")
        if brought == "the places' folders":
            run(town, "merge ../a/out/a.partial.json ../b/out/b.partial.json")
        else:
            for name in "ab":
                shutil.copy(tmp_path / name / "out" / f"{name}.partial.json", town)
            run(town, "merge a.partial.json b.partial.json")
            for name in "ab":
                shutil.copy(tmp_path / name / f"{name}.xlsx", town)
        told = announcement(town)
        in_cell("a/a.xlsx", 0, "B2", "×")(tmp_path)
        (town / "a.xlsx").unlink(missing_ok=True)
    assert "票号1：甲一 ○→×；其余9张未改" in told


def test_a_team_that_was_renamed_is_compared_with_itself(tmp_path: Path) -> None:
    for team in (a_team("第二组", 4, 5, 2, 3), a_team("二组", 4, 5, 3, 3)):
        a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*a_team("一组", 5, 5, 5, 0), *team]})
        run(tmp_path, "count ballots.xlsx")
    assert "组别 第二组→二组、丙三　赞成 2→3" in announcement(tmp_path)


def test_one_team_typed_another_way_does_not_hide_the_others_ballots(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "a.xlsx", {"党委委员": ROWS[:6]})
    for rows in (a_team("二组", 3, 5, 2, 3), [ROWS[0], *ROWS[6:]]):
        a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
        run(tmp_path, "count a.xlsx b.xlsx")
        in_cell("a.xlsx", 0, "C2", "×")(tmp_path)
    told = announcement(tmp_path)
    assert "票号1：乙二 ○→×；b.xlsx：换了录法" in told
    assert "甲一 8→9" in told


def test_namesakes_told_apart_in_other_words_have_not_changed_seats() -> None:
    old, new = (
        {"candidates": [{"name": east, "approve": 6}, {"name": west, "approve": 4}], "outcome": {"elected": [east]}}
        for east, west in (("李明（东村）", "李明（西村）"), ("李明（东村村委）", "李明（西村村委）"))
    )
    assert winners_respelt(old, new) == {"李明（东村）": "李明（东村村委）"}


def test_settings_and_rulings_are_told_in_words_and_void_no_election(tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path), "report --only D4 --format txt", "count ballots.xlsx")
    shown = "".join(tally("journal", cwd=tmp_path).out.split())
    assert "规定以外的符号怎样算（该部分无效）" in shown
    assert "超过实到人数1/2" in shown
    assert not re.search(r"method\.|committee\.|选举无效", shown)
    edit_settings(tmp_path, ("[method]", '[method]\nunclear = "abstain"'))
    assert "打印以后改过 无法辨认的符号怎样算" in tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert [str(value_words(one, ("rulings", "3", "read_as"))) for one in ("void", "drop")] == ["无效", "不计入"]


@pytest.mark.parametrize("seed", range(6))
def test_rows_without_numbers_may_be_sorted_to_find_the_one_to_mend(seed: int, tmp_path: Path) -> None:
    ballots = random.Random(seed).choices(["○○○×", "○○×○", "○×○○", "×○○○"], [9, 6, 2, 1], k=59)
    for rows in (["○○○×", *ballots], sorted(["○○××", *ballots], key=lambda ballot: ballot[2])):
        a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": [NAMES, *rows]})
        tally("count", "ballots.xlsx", cwd=tmp_path)
    assert "丙三 ○→×；其余59张未改" in tally("diff", cwd=tmp_path).out


def test_a_name_mended_together_with_a_mark(tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path), "count ballots.xlsx")
    for file, cell, text in (("candidates", "A2", "甲依"), ("ballots", "B1", "甲依"), ("ballots", "B2", "×")):
        in_cell(f"{file}.xlsx", 0, cell, text)(tmp_path)
    run(tmp_path, "count ballots.xlsx")
    assert "甲一与甲依可能是同一个人" in announcement(tmp_path)


def test_places_whose_ballots_were_pasted_into_one_sheet_have_the_same_votes(tmp_path: Path) -> None:
    for name, rows in (("a", ROWS[:6]), ("b", [ROWS[0], *ROWS[6:]])):
        a_workbook(a_whole_folder(tmp_path) / f"{name}.xlsx", {"党委委员": rows})
        run(tmp_path, f"count {name}.xlsx --partial --place {name}")
    run(tmp_path, "count ballots.xlsx", "seal")
    done = tally("verify", check_code_of(tmp_path / "out" / "a.partial.json"), cwd=tmp_path)
    assert (done.status, "T873" in done.err) == (0, False)
