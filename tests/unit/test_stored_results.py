"""Formulas come to what spreadsheet programs make of them, and another stored result is told."""

from __future__ import annotations

import io
import re
from zipfile import ZipFile

import openpyxl
import pytest

from tally.documents.packing import without_times
from tally.sheets.markup.stored_results import doubted_results, false_results

SHEET = "xl/worksheets/sheet1.xml"


def stored(formula: str, result: int) -> bytes:
    book = openpyxl.Workbook()
    for row in (["○", 1, formula], ["*", 5], [None, "x"]):
        book.worksheets[0].append(row)
    book.save(made := io.BytesIO())
    sheet = re.sub(b"</f>.*?</c>", b"</f><v>%d</v></c>" % result, ZipFile(made).read(SHEET))
    return without_times(made.getvalue(), {SHEET: sheet})


@pytest.mark.parametrize(
    ("formula", "result"),
    [
        ('=COUNTIF(A1:A3,"=~*")+COUNTBLANK($A$1:$A$3)', 2),
        ('=COUNTIF(B1:B3,">="&B1)-(B2>=B1)', 1),
        ('=COUNTIFS(A1:A3,"○",B1:B3,1)', 1),
        ('=SUMPRODUCT((B1:B3<=7)*((A1:A3="○")+(A1:A3="")))', 1),
        ('=IF(AND(TRUE(),OR(B3="X",A3<>"")),COUNT(B1:B3),0)', 2),
        ("=COUNTA('Sheet'!A1:B3)+SUM(Sheet!B1:B3)", 11),
    ],
)
def test_only_the_true_result_passes(formula: str, result: int) -> None:
    assert false_results(stored(formula, result)) == {}
    assert false_results(stored(formula, 77)) == {"Sheet!C1": "77"}


@pytest.mark.parametrize("formula", ["=TODAY()", "=C1", "=A1*9", "=-B1", '=COUNTIF(A1:A3,"*")', "=SUM(A1:ZZ99999)"])
def test_nothing_is_said_of_what_is_not_known(formula: str) -> None:
    assert false_results(stored(formula, 77)) == {}


@pytest.mark.parametrize(
    ("part", "old", "new"), [(SHEET, b"</f>", b"</f><!-- -->"), ("xl/styles.xml", b"<font>", b'<font new="0">')]
)
def test_no_spelling_hides_a_result(part: str, old: bytes, new: bytes) -> None:
    book = stored("=1+1", 77)
    other = without_times(book, {part: ZipFile(io.BytesIO(book)).read(part).replace(old, new)})
    assert false_results(other) == {"Sheet!C1": "77"}


@pytest.mark.parametrize(
    "formula", ['=COUNTIF(A1:A3,">a")', "=COUNTIF(B1:B3,A3)", '=COUNTIF(B1:B3,"ｘ")', "=MAX(B1:B2)"]
)
def test_where_programs_differ_the_result_is_named_and_not_called_false(formula: str) -> None:
    assert doubted_results(stored(formula, 77)) == ({}, {"Sheet!C1": "77"})
