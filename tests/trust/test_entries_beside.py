"""The two entries that an agreed one was made from lie in the folder too, and people look through them."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from cli.test_reconcile import settled
from running import tally
from tally.records import journal
from trust.frauds import in_cell
from trust.test_later_votes import code

pytestmark = pytest.mark.long

AGREED = "agreed.xlsx"


def run(town: Path, *commands: str) -> None:
    for command in commands:
        assert (done := tally(*command.split(), cwd=town)).status == 0, done.err


@pytest.fixture(scope="module")
def reconciled(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, str]:
    """One entry was counted and sealed; then a second came, and the agreed one was counted. With the first code."""
    town = a_whole_folder(tmp_path_factory.mktemp("reconciled") / "town")
    run(town, "count ballots.xlsx", "seal", "seal --reopen --by 甲 --reason 补录")
    signed = code(town)
    a_workbook(town / "second.xlsx", {"党委委员": ballot_rows(["○○×○", *TEN[1:]])})
    a_workbook(town / "名单.xlsx", {"一": [("当选",), ("甲一",), ("落选",), ("丁四",)]})
    assert tally("reconcile", "ballots.xlsx", "second.xlsx", "--out", "sheet.xlsx", cwd=town).status == 1
    settled(town / "sheet.xlsx", ["甲", "甲"])
    run(town, f"reconcile ballots.xlsx second.xlsx --apply sheet.xlsx --out {AGREED}", f"count {AGREED}")
    run(town, "report --only D22 --format txt", "seal")
    return town, signed


@pytest.fixture
def town(reconciled: tuple[Path, str], tmp_path: Path) -> Path:
    return shutil.copytree(reconciled[0], tmp_path / "town")


def sort(path: Path, *hidden: int) -> None:
    book = load_workbook(path)
    sheet = book.worksheets[0]
    for at, row in enumerate(reversed([*sheet.iter_rows(min_row=2, values_only=True)]), 2):
        for column, value in enumerate(row, 1):
            sheet.cell(at, column).value = value
    for at in hidden:
        sheet.row_dimensions[at].hidden = True
    book.save(path)


@pytest.mark.parametrize("hidden", [(), (3, 4)])
def test_an_entry_that_was_sealed_along_may_be_sorted(hidden: tuple[int, ...], town: Path) -> None:
    on_the_sheet = journal.sha256(town / "second.xlsx")[:12]
    sort(town / "second.xlsx", *hidden)
    for words in (("verify", on_the_sheet), ("seal", "--check")):
        done = tally(*words, cwd=town)
        assert (done.status, "内容没有变化" in done.err, "第3–4行" in done.err) == (0, True, bool(hidden))
    seal = journal.sha256(town / "out/seal.json")
    run(town, "seal --reopen --by 甲 --reason 乙", f"verify {seal}")


def test_but_not_changed_and_no_other_list_may(town: Path) -> None:
    sort(town / "second.xlsx")
    in_cell("second.xlsx", 0, "B2", "○")(town)
    sort(town / "名单.xlsx")
    problems = tally("verify", "--json", cwd=town).json["problems"]
    assert {one["place"] for one in problems if one["severity"] == "error"} == {"second.xlsx", "名单.xlsx"}


def test_the_code_from_before_the_reconciliation_stands(reconciled: tuple[Path, str], town: Path) -> None:
    done = tally("verify", reconciled[1], cwd=town)
    assert (done.status, "签了字的得票和当选人仍然算数" in done.err) == (0, True)


def test_a_file_that_is_no_longer_counted_is_not_called_changed(reconciled: tuple[Path, str], town: Path) -> None:
    paper = (town / "out/D22-公布单.txt").read_text("utf-8")
    for told in (paper, tally("diff", cwd=town).out, tally("verify", reconciled[1], cwd=town).err):
        text = "".join(told.split()).replace("：", "")
        assert ("不再用的文件ballots.xlsx" in text, f"新用的文件{AGREED}" in text) == (True, True)
        assert ("改动的文件" in text, "改动过的文件ballots" in text) == (False, False)


def test_it_does_not_for_an_agreed_entry_that_was_written_into(reconciled: tuple[Path, str], town: Path) -> None:
    run(town, "seal --reopen --by 甲 --reason 乙")
    in_cell(AGREED, 0, "I2", "看过")(town)
    run(town, f"count {AGREED}")
    assert tally("verify", reconciled[1], cwd=town).status == 1
