"""A correction that was saved a step away from the count is named; teams' sheets are read beside a whole one."""

from __future__ import annotations

import os
import shutil
import zipfile
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally
from tally.sheets.small_files import MOST_BYTES, is_small
from voting import NAMES as NINE
from voting import an_election_folder, vote

pytestmark = pytest.mark.long

MENDED = ("○○×○",) * 6 + TEN[6:]


def later(path: Path) -> None:
    os.utime(path, (path.stat().st_mtime + 60,) * 2)


@pytest.mark.parametrize(("name", "said"), [("样板镇更正", True), ("样板镇选票录入", True), ("别的镇更正", False)])
def test_a_workbook_called_after_the_folder(name: str, said: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path / "样板镇")
    later(a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows(MENDED)}))
    assert (f"{name}.xlsx" in tally("count", "样板镇/ballots.xlsx", cwd=tmp_path).err) == said


def test_a_photograph_that_init_leaves_behind(tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(TEN[:9])})
    for name in ("录入更正单.png", "会场.png"):
        (tmp_path / name).write_bytes(b"\x89PNG")
    said = tally("init", "镇", "--from", "b.xlsx", "--seats", "3", "--present", "9", cwd=tmp_path).err
    assert ("T873  录入更正单.png" in said, "会场.png" in said) == (True, False)


def test_a_note_on_the_revote_in_the_first_vote_s_folder(tmp_path: Path) -> None:
    first = an_election_folder(tmp_path, 1, NINE[:3], "entitled = 20\npresent = 20")
    (old := first / "更正说明.txt").write_text("已照此改好", encoding="utf-8")
    os.utime(old, (1e9, 1e9))
    vote(first, {"党委委员": dict(zip(NINE, (8, 7, 5), strict=False))}, 20, seats=1)
    assert tally("next", cwd=first).status == 0
    (note := first / "更正.txt").write_text("1、2号票录反了", encoding="utf-8")
    later(note)
    further = first / "next" / "further"
    vote(further, {"党委委员": {NINE[0]: 11, NINE[1]: 9, NINE[2]: 0}}, 20, seats=1)
    run = tally("count", "ballots.xlsx", cwd=further)
    assert ("录反了" in run.account, "更正说明" in run.account) == (True, False), run.err


@pytest.mark.parametrize("teams", [("党委委员一组", "党委委员二组"), ("一组党委", "二组党委")])
def test_one_committee_by_teams_and_the_other_whole(teams: tuple[str, str], tmp_path: Path) -> None:
    second = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "others.xlsx"\n'
    a_workbook(a_folder(tmp_path, extra=second) / "others.xlsx", {"纪委委员": [("姓名",), *zip(NINE[:3])]})
    head, *rows = ballot_rows(TEN, ("票号", *NAMES))
    sheets = {teams[0]: [head, *rows[:4]], teams[1]: [head, *rows[4:]]}
    a_workbook(tmp_path / "b.xlsx", sheets | {"纪委委员": ballot_rows(["○○×"] * 10, ("票号", *NINE[:3]))})
    run = tally("count", "b.xlsx", "--json", cwd=tmp_path)
    assert [who["approve"] for who in run.json["contests"][0]["candidates"]] == [9, 10, 7, 3]


def with_a_photograph(path: Path) -> None:
    with zipfile.ZipFile(path, "a") as package:
        package.writestr("xl/media/image1.jpeg", Random(1).randbytes(600_000))


@pytest.mark.parametrize("in_a_folder", [False, True])
def test_a_photograph_pasted_into_the_corrected_copy(in_a_folder: bool, tmp_path: Path) -> None:
    if in_a_folder:
        a_folder(tmp_path)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(TEN)})
    with_a_photograph(mended := a_workbook(tmp_path / "选票录入最终.xlsx", {"党委委员": ballot_rows(MENDED)}))
    later(mended)
    said = tally("count", "b.xlsx", *(() if in_a_folder else ("--seats", "3")), cwd=tmp_path).err
    assert "选票录入最终.xlsx" in said.partition("T873")[2]


def test_cells_make_a_workbook_large_whatever_they_are_called(tmp_path: Path) -> None:
    path = a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(TEN)})
    with zipfile.ZipFile(path, "a") as package:
        package.writestr("xl/media/sheet2.xml", Random(1).randbytes(600_000))
    (other := tmp_path / "b.xls").write_bytes(bytes(600_000))
    assert (is_small(path), is_small(other)) == (False, False)


def test_init_knows_the_committees_by_their_full_names(tmp_path: Path) -> None:
    ours = [("中共样板镇第五届委员会委员选票",), *ballot_rows(TEN[:9], ("票号", *NAMES))]
    theirs = [("中国共产党样板镇纪律检查委员会委员选票",), *ballot_rows(["○○×"] * 9, ("票号", *NINE[:3]))]
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": theirs, "Sheet2": ours})
    tally("init", "镇", "--from", "b.xlsx", "--seats", "2,3", "--present", "9", cwd=tmp_path)
    contests = tally("count", "b.xlsx", "--json", cwd=tmp_path / "镇").json["contests"]
    assert [(one["office"], one["kind"]) for one in contests] == [("纪委委员", "JW"), ("党委委员", "DW")]


@pytest.mark.parametrize("where", ["样板镇/二号电脑", "样板镇/优盘/样板镇", "样板镇 - 副本"])
@pytest.mark.parametrize("counted", [False, True])
def test_rulings_made_in_a_second_laptop_s_folder(where: str, counted: bool, tmp_path: Path) -> None:
    own, theirs = a_whole_folder(tmp_path / "样板镇"), a_whole_folder(tmp_path / where)
    void = 'contest = "committee"\ncolumn = ""\nread_as = "void"\nreason = "有记号"\nby = "罗白云"\n'
    rulings = (f"[[ruling]]\nballot = {at}\n{void}" for at in (1, 2))
    (theirs / "rulings.toml").write_text("".join(rulings), encoding="utf-8")
    if counted:
        assert tally("count", "ballots.xlsx", cwd=theirs).status == 3
    later(own / "ballots.xlsx")
    assert where.removeprefix("样板镇/") in tally("count", "ballots.xlsx", cwd=own).err.partition("T873")[2]


def test_a_backup_from_before_a_correction_is_no_other_count(tmp_path: Path) -> None:
    own = a_whole_folder(tmp_path / "样板镇")
    tally("count", "ballots.xlsx", cwd=own)
    shutil.copytree(own, tmp_path / "备份").rename(own / "备份")
    later(a_workbook(own / "ballots.xlsx", {"党委委员": ballot_rows(MENDED)}))
    assert "T873  备份\n" not in tally("count", "ballots.xlsx", cwd=own).err


@pytest.mark.parametrize("saved_as", ["out/audit-sample.xlsx", "抽样-已填.xlsx"])
def test_a_sample_that_was_filled_in_and_never_compared(saved_as: str, tmp_path: Path) -> None:
    def said() -> bool:
        return "还没有与录入的核对" in tally("count", "ballots.xlsx", cwd=tmp_path).err

    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, ["○○○×"] * 100))
    tally("audit", "--seed", "31415926535", cwd=tmp_path)
    empty, book = said(), load_workbook(tmp_path / "out" / "audit-sample.xlsx")
    for row in book["党委委员"].iter_rows(min_row=3):
        for cell, sign in zip(row[1:], "○○○×", strict=False):
            cell.value = sign
    book.save(sample := tmp_path / saved_as)
    filled = said()
    tally("audit", "--seed", "31415926535", "--check", sample, cwd=tmp_path)
    assert (empty, filled, said()) == (False, True, False)


@pytest.mark.parametrize(("second", "warned"), [(TEN[4:], False), (TEN[4:9], True), ((*TEN[4:9], "○○○×"), True)])
def test_teams_sheets_that_add_up_to_the_merged_one(second: tuple[str, ...], warned: bool, tmp_path: Path) -> None:
    sheets = {"一组": ballot_rows(TEN[:4]), "二组": ballot_rows(second), "汇总": ballot_rows(TEN)}
    a_workbook(a_folder(tmp_path) / "b.xlsx", sheets)
    run = tally("count", "b.xlsx#汇总", cwd=tmp_path)
    assert (run.status, "也写在 tally count 后面" in run.err, "不用改：" in run.err) == (0, warned, not warned), run.err


def test_a_failed_sample_outlives_a_correction_of_the_settings(tmp_path: Path) -> None:
    def said() -> bool:
        return "T648" in tally("count", "ballots.xlsx", cwd=tmp_path).err

    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, ["○○○×"] * 100))
    tally("audit", "--seed", "31415926535", cwd=tmp_path)
    book = load_workbook(sample := tmp_path / "out" / "audit-sample.xlsx")
    for row in book["党委委员"].iter_rows(min_row=3):
        for cell, sign in zip(row[1:], "○○×○", strict=False):
            cell.value = sign
    book.save(sample)
    tally("audit", "--seed", "31415926535", "--check", sample, cwd=tmp_path)
    edit_settings(tmp_path, ("第五次", "第六次"))
    unchanged = said(), said()
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(["○○×○"] * 100)})
    assert (*unchanged, said()) == (True, True, False)


def test_counting_places_that_are_kept_inside_the_folder(tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN)
    for name, own in (("一号", rows[:4]), ("二号", rows[4:])):
        a_workbook(a_folder(tmp_path / name) / f"{name}.xlsx", {"党委委员": [head, *own]})
        tally("count", f"{name}.xlsx", "--partial", "--place", name, cwd=tmp_path / name)
    said = tally("merge", *sorted(tmp_path.glob("*/out/*.partial.json")), cwd=a_folder(tmp_path)).err
    assert ("T606  一号/一号.xlsx、二号/二号.xlsx" in said, "没有读入" in said) == (True, False), said
    for entry in sorted(tmp_path.glob("*号/*号.xlsx")):
        entry.rename(tmp_path / entry.name)
    assert [tally(command, cwd=tmp_path).status for command in ("seal", "verify")] == [0, 0]


@pytest.mark.parametrize("more", [0, 1])
def test_the_last_size_that_is_small(more: int, tmp_path: Path) -> None:
    (path := tmp_path / "b.csv").write_bytes(bytes(MOST_BYTES + more))
    assert is_small(path) == (not more)


@pytest.mark.parametrize("changed", [False, True])
@pytest.mark.parametrize("out", ["../点", "out"])
def test_places_entries_beside_the_folder_are_found_again(out: str, changed: bool, tmp_path: Path) -> None:
    folder, (head, *rows) = a_folder(tmp_path / "镇"), ballot_rows(TEN)
    for name, own in (("一号", rows[:4]), ("二号", rows[4:])):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [head, *own]})
        tally("count", f"../{name}.xlsx", "--partial", "--place", name, "--out", out, cwd=folder)
    assert tally("merge", out, cwd=folder).status == 0
    if changed:
        a_workbook(tmp_path / "二号.xlsx", {"党委委员": [head, *rows[:6]]})
    runs = [tally(*words, cwd=folder) for words in (("doubtful",), ("explain", "--ballot", 7), ("verify",), ("seal",))]
    assert [run.status for run in runs] == [int(changed)] * 3 + [1], runs
    assert ("T606  ../一号.xlsx、../二号.xlsx" in runs[-1].err) != changed  # the folder would travel without them
    for entry in tmp_path.glob("*号.xlsx"):
        entry.rename(folder / entry.name)
    assert tally("seal", cwd=folder).status == changed
