"""What the count or the folder knows, `verify` says too; what an office program does in saving is no change."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font, PatternFill

from building import a_whole_folder, edit_settings
from office import needs_office, saved_as
from running import tally
from trust.test_answers import announce, said
from trust.test_later_votes import answer

pytestmark = pytest.mark.long


def test_a_method_that_was_changed_after_it_was_printed(tmp_path: Path) -> None:
    assert tally("report", "--only", "D4", "--format", "txt", cwd=a_whole_folder(tmp_path)).status == 0
    next(tmp_path.glob("out/D4-*")).unlink()
    edit_settings(tmp_path, ('"abstain"', '"approve"'))
    announce(tmp_path)
    for told in (tally("seal", cwd=tmp_path).err, said(tmp_path)):
        assert "打印以后改过 另选他人没有符号时（method.writein_unmarked）" in told


def test_ballots_that_are_gone_are_counted_from_their_original(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path))
    (tmp_path / "ballots.xlsx").unlink()
    assert answer(tmp_path, "verify") == (1, {"T606"})
    assert "票数和当选人重数以后没有出入" in said(tmp_path)


def as_xls(town: Path, font: Font | None = None) -> None:
    book = load_workbook(town / "ballots.xlsx")
    sheet = book.worksheets[0]
    sheet.conditional_formatting.add("B2:E11", FormulaRule(["$A2>20"], fill=PatternFill(bgColor="FFFF00"), font=font))
    book.save(town.parent / "ballots.xlsx")
    saved_as("xls", town, town.parent / "ballots.xlsx")


@needs_office
def test_an_xls_with_a_conditional_colour_that_was_only_saved(tmp_path: Path) -> None:
    as_xls(town := a_whole_folder(tmp_path / "town"))
    assert tally("count", "ballots.xls", cwd=town).status == 0
    shutil.copy(saved_as("xls", tmp_path / "again", town / "ballots.xls") / "ballots.xls", town)
    assert ("文件重新保存过，10张选票没有变化" in said(town), answer(town, "verify")[0]) == (True, 0)
    as_xls(town, Font(color="FFFFFF"))
    assert "T607" in answer(town, "verify")[1]
