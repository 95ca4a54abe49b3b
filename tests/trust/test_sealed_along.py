"""Whoever verifies is told of every file that nothing compares, and of all that may show otherwise tomorrow."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from refuse.sheets_of_other_formats import an_xls
from running import tally
from trust.test_answers import announce, said
from trust.test_corrections import A

pytestmark = pytest.mark.long

FILES = (
    "proof.xlsx",
    "result.json",
    "templates/D22-公布单.html",
    "公开/figures.csv",
    *(f"{at}.txt" for at in range(6)),
)


def lay(town: Path, names: tuple[str, ...]) -> None:
    for name in names:
        (town / name).parent.mkdir(exist_ok=True)
        (town / name).write_text("丁四", encoding="utf-8")


@pytest.mark.parametrize("before", [True, False])
def test_no_file_hides_behind_others(before: bool, tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path / "town"))
    lay(town, FILES if before else ())
    assert tally("seal", cwd=town).status == 0
    lay(town, () if before else FILES)
    for told in (said(town), tally("seal", "--check", cwd=town).err):
        assert [name for name in FILES if name not in told] == []
        assert "candidates.xlsx" not in told


def test_a_file_beside_a_later_vote(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town", ("○○○×",) * 4 + ("○○×○",) * 4 + ("○×○○",) * 2)
    tally("count", "ballots.xlsx", cwd=town)
    assert tally("next", cwd=town).status == 0
    revote = town / "next" / "revote"
    (revote / "党委委员.csv").write_text("票号,丙三,丁四\n" + "".join(f"{at},○,×\n" for at in range(1, 11)), "utf-8")
    assert tally("count", "党委委员.csv", cwd=revote).status == 0
    lay(revote, ("当选名单.html",))
    assert "当选名单.html" in said(town)


def a_total(book: Any) -> None:
    book.active.append(["合计", '=COUNTIF(B2:B11,"○")'])


def far_away(book: Any) -> None:
    book.active.insert_cols(book.active.max_column - 1, 20)


def frozen_away(book: Any) -> None:
    book.active.freeze_panes = "C1"
    book.active.sheet_view.topLeftCell = "B1"


def a_formula(book: Any) -> None:
    book.create_sheet("附").append(["=NOW()"])


def a_vast_sheet(book: Any) -> None:
    sheet, bold = book.create_sheet("附"), Font(bold=True)
    for row in sheet.iter_rows(max_row=4000, max_col=24):
        for cell in row:
            cell.font = bold


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (a_formula, "附!A1"),
        (far_away, "许多空列"),
        (frozen_away, "冻结窗格"),
        pytest.param(a_vast_sheet, "样子没有核对", marks=pytest.mark.long),
        (a_total, ""),
    ],
)
def test_what_was_done_before_the_count(change: Callable[[Any], None], words: str, tmp_path: Path) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "ballots.xlsx")
    change(book)
    book.save(tmp_path / "ballots.xlsx")
    announce(tmp_path)
    assert words in said(tmp_path) if words else "T697" not in said(tmp_path)


def test_the_look_of_an_old_format_is_not_vouched_for(tmp_path: Path) -> None:
    an_xls(a_folder(tmp_path) / "ballots.xls", ballot_rows(TEN))
    assert tally("count", "ballots.xls", cwd=tmp_path).status == 0
    assert "显示的样子没有核对" in tally("verify", cwd=tmp_path).err


def test_what_was_lost_before_sealing_is_there_again(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path))
    lost = {name: (tmp_path / "out" / name).read_bytes() for name in ("recount.py", "counted.zip")}
    for name in lost:
        (tmp_path / "out" / name).unlink()
    assert tally("seal", cwd=tmp_path).status == 0
    assert lost == {name: (tmp_path / "out" / name).read_bytes() for name in lost}


def test_the_hash_of_an_entry_that_was_sealed_along(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path))
    lay(tmp_path, ("乙.txt",))
    tally("seal", cwd=tmp_path)
    assert "不是计票所用的文件“乙.txt”的校验值" in said(tmp_path, sha256("丁四".encode()).hexdigest()[:16])


def test_the_list_of_the_team_need_not_be_published(tmp_path: Path) -> None:
    roster = a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"班子": [("姓名", "联系电话"), ("甲一", "1")]})
    announce(tmp_path)
    assert "roster.xlsx" in (tmp_path / "out" / "result.json").read_text(encoding="utf-8")
    roster.unlink()
    assert tally("verify", cwd=tmp_path).status == 0


def test_a_corrected_folder_copied_over_the_sealed_one(tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path / "town"))
    tally("seal", cwd=town)
    stick = shutil.copytree(town, tmp_path / "stick")
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    announce(town, A)
    shutil.copytree(town, stick, dirs_exist_ok=True)
    assert ("已经启封过" in (told := said(stick)), "内容没有变化" in told) == (True, False)


def test_an_empty_sheet_beside_the_team_is_no_roster(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"Sheet1": [], "班子": [("姓名",), ("甲一",)]})
    assert [tally(*line, cwd=tmp_path).status for line in (("count", "ballots.xlsx"), ("verify",))] == [0, 0]
