"""What saving does to numbers, times and titles accuses nobody; what only looks like it does."""

from __future__ import annotations

import io
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl.styles import Alignment

from building import TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.records.resaved.saved_again import changed_since, shown_digest
from tally.sheets.shown.ods_beside import told_in_opendocument
from trust.frauds import in_book, in_parts
from trust.test_shown_otherwise import BOOK, counted


@pytest.mark.parametrize(
    ("then", "now", "same"),
    [
        ("001,50%,2026-11-05 09:05:31", "1,50.00%,2026/11/5 9:05", True),
        ("10,50%", "1,50%", False),
        ("1,50%", "1,50", False),
        ("1,2026-11-05 09:05", "1,2026/11/5 9:06", False),
        ("1,110101199001011234", "1,110101199001011000", False),
    ],
)
def test_a_list_that_was_sealed_along(then: str, now: str, same: bool, tmp_path: Path) -> None:
    for name, text in (("then.csv", then), ("now.csv", now)):
        (tmp_path / name).write_text(f"{text}\n{text}\n", encoding="utf-8")
    assert (shown_digest(tmp_path / "then.csv") == shown_digest(tmp_path / "now.csv") != "") == same


@pytest.mark.parametrize(("saved", "same"), [("0.666666666666667", True), ("0.666666666666668", False)])
def test_a_share_keeps_fifteen_digits(saved: str, same: bool, tmp_path: Path) -> None:
    entry = counted(a_workbook(tmp_path / BOOK, {"甲": [("得票率", 2 / 3)]}))
    in_parts(BOOK, r"<v>0\.6+", f"<v>{saved}")(tmp_path)
    assert (changed_since(entry, tmp_path / BOOK, tmp_path) == ()) == same


@pytest.mark.parametrize(("merged", "same"), [("A1:C1", True), ("A1:D1", False)])
def test_a_title_centred_across_columns_is_saved_merged(merged: str, same: bool, tmp_path: Path) -> None:
    book, across = a_workbook(tmp_path / BOOK, {"甲": [("录入表",), (1, 2, 3)]}), Alignment("centerContinuous")
    in_book(BOOK, lambda sheet: [setattr(cell, "alignment", across) for cell in sheet[1]])(tmp_path)
    entry = counted(book)
    in_book(BOOK, lambda sheet: sheet.merge_cells(merged))(tmp_path)
    assert (changed_since(entry, book, tmp_path) == ()) == same


@pytest.mark.long
@pytest.mark.parametrize(("other", "status"), [(1, 0), (12, 1)])
def test_no_ballot_goes_below_its_total(other: int, status: int, tmp_path: Path) -> None:
    rows = [*ballot_rows(TEN), ("合计", *(f'=COUNTIF({one}2:{one}11,"○")' for one in "BCDE")), ("计票人：张三",)]
    a_workbook(a_whole_folder(tmp_path) / BOOK, {"党委委员": rows})
    assert tally("count", BOOK, cwd=tmp_path).status == 0
    rows[10], rows[other] = rows[other], rows[10]
    a_workbook(tmp_path / BOOK, {"党委委员": rows})
    assert (run := tally("verify", cwd=tmp_path)).status == status, run.err


@pytest.mark.long
def test_ballots_with_times_in_a_text_file(tmp_path: Path) -> None:
    def write(time: str) -> None:
        lines = (f"{at},{','.join(marks).strip('_')},{time.format(at + 10)}" for at, marks in enumerate(TEN, 1))
        (tmp_path / "b.csv").write_text("\n".join(["票号,甲一,乙二,丙三,丁四,提交时间", *lines]), encoding="utf-8")

    write("2026-11-20 09:{}:31")
    assert tally("count", "b.csv", cwd=a_folder(tmp_path)).status == 0
    write("2026/11/20 9:{}")
    run = tally("verify", cwd=tmp_path)
    assert (run.status, "10张选票没有变化" in run.err, "换了写法" in run.err) == (0, True, True), run.err


@pytest.mark.parametrize(("text", "told"), [("1", True), ("%", False)])
def test_digits_that_an_opendocument_format_adds(text: str, told: bool) -> None:
    with ZipFile(whole := io.BytesIO(), "w") as book:
        space = "urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0"
        book.writestr("content.xml", f'<number-style xmlns="{space}"><text>{text}</text><number/></number-style>')
    assert bool(told_in_opendocument(whole.getvalue())) == told
