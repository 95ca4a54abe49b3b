"""Whoever prints, or prepares the next vote, is told what a count would say of all that was noted since."""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import PatternFill

from building import TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


@pytest.fixture
def counted(tmp_path: Path) -> Path:
    (a_folder(tmp_path) / "票").mkdir()
    a_workbook(tmp_path / "票/一组.xlsx", {"党委委员": ballot_rows(TEN)})
    assert tally("count", "票", cwd=tmp_path).status == 0
    return tmp_path


def on_printing(folder: Path) -> list[str]:
    return re.findall(r"T\d{3}", tally("report", "--only", "D11", "--format", "txt", cwd=folder).err)


@pytest.mark.parametrize(
    ("file", "text", "said"),
    [
        ("票/更正说明.txt", "1号、4号票作废", ["T889"]),
        ("复点.txt", "复点：丙三5票，丁四7票", ["T889"]),
        ("票/监票人说明.txt", "经复核，1号票有效，原裁定撤销", ["T889"]),
        ("用餐安排.txt", "十二点在食堂", []),
    ],
)
def test_a_text(file: str, text: str, said: list[str], counted: Path) -> None:
    (counted / file).write_text(text, "utf-8")
    assert on_printing(counted) == said
    os.utime(counted / file, (0, 0))  # then the count has seen it
    assert on_printing(counted) == []


def test_the_screen_kept_in_a_file(counted: Path) -> None:
    (counted / "计票结果.txt").write_text(tally("count", "票", cwd=counted).out, "utf-8")
    assert on_printing(counted) == []


def test_a_paper_under_another_name(counted: Path) -> None:
    tally("report", "--only", "D11", "--format", "docx", cwd=counted)
    (counted / "选举结果报告单.docx").write_bytes(next(counted.glob("out/D11*.docx")).read_bytes())
    assert on_printing(counted) == []


def test_a_sheet_that_was_not_counted_is_not_said_to_be(tmp_path: Path) -> None:
    sheets = {"正式": ballot_rows(TEN), "演练": ballot_rows(TEN)}
    book = load_workbook(a_workbook(a_folder(tmp_path) / "票.xlsx", sheets))
    tally("count", "票.xlsx#正式", cwd=tmp_path)
    book.worksheets[0].sheet_view.zoomScale = 120
    book.save(tmp_path / "票.xlsx")
    assert "T877" not in on_printing(tmp_path)


@pytest.mark.parametrize(("file", "code"), [("票/一组.xlsx", "T882"), ("candidates.xlsx", "T279")])
def test_a_row_painted_red(file: str, code: str, counted: Path) -> None:
    book = load_workbook(counted / file)
    book.save(counted / file)
    assert on_printing(counted) == []
    for cell in book.worksheets[0][3]:
        cell.fill = PatternFill("solid", fgColor="FF0000")
    book.save(counted / file)
    assert on_printing(counted) == [code]
    tally("count", "票", cwd=counted)
    book.worksheets[0].sheet_view.zoomScale = 120
    book.save(counted / file)
    assert on_printing(counted) == []


@pytest.mark.parametrize(("name", "said"), [("一组（作废）.xlsx", ["T877"]), ("第一组.xlsx", [])])
def test_a_file_renamed(name: str, said: list[str], counted: Path) -> None:
    (counted / "票/一组.xlsx").rename(counted / "票" / name)
    assert on_printing(counted) == said


def test_one_teams_file_taken_away(tmp_path: Path) -> None:
    (a_folder(tmp_path) / "票").mkdir()
    head, *rows = ballot_rows(TEN)
    a_workbook(tmp_path / "票/一组.xlsx", {"党委委员": [head, *rows[:5]]})
    a_workbook(tmp_path / "票/二组.xlsx", {"党委委员": [head, *rows[5:]]})
    tally("count", "票", cwd=tmp_path)
    (tmp_path / "票/二组.xlsx").rename(tmp_path / "票/第二组.xlsx")
    assert on_printing(tmp_path) == []
    (tmp_path / "票/第二组.xlsx").unlink()
    assert on_printing(tmp_path) == ["T698"]
    (tmp_path / "票/一组.xlsx").unlink()  # the record may be printed where the ballots never were
    assert on_printing(tmp_path) == []


@pytest.mark.parametrize("command", ["verify", "seal"])
def test_whoever_verifies_or_seals_is_told_too(command: str, counted: Path) -> None:
    (counted / "票/监票人说明.txt").write_text("经复核，1号票有效，原裁定撤销", "utf-8")
    assert tally(command, cwd=counted).err.count("T889") == 1


def test_a_places_file_that_never_was_here(tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN)
    for place, own in (("一点", rows[:5]), ("二点", rows[5:])):
        a_workbook(a_folder(tmp_path / place) / f"{place}.xlsx", {"党委委员": [head, *own]})
        tally("count", f"{place}.xlsx", "--partial", "--place", place, cwd=tmp_path / place)
    (hall := a_folder(tmp_path / "会场") / "一点.xlsx").write_bytes((tmp_path / "一点/一点.xlsx").read_bytes())
    assert tally("merge", *sorted(tmp_path.glob("*/out/*.partial.json")), cwd=hall.parent).status == 0
    assert "T698" not in on_printing(hall.parent)
