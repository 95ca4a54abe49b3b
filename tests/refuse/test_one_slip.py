"""One slip in a sheet is one message, whatever the steps of the reader each make of it; two slips are two."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook

import tally as library
from building import a_folder, a_workbook
from refuse.layouts import LAYOUTS, Rows
from running import tally
from tally.domain.problem import Problems, Severity, causes, leading

Slip = Callable[[Any], object]


def put(**cells: object) -> Slip:
    return lambda sheet: [sheet.__setitem__(*cell) for cell in cells.items()]


def merge(area: str) -> Slip:
    return lambda sheet: sheet.merge_cells(area)


def right(area: str) -> Slip:
    return lambda sheet: sheet.move_range(area, cols=1)


def new_row(sheet: Any) -> None:
    sheet.insert_rows(4)


def said(folder: Path, rows: Rows, *slips: Slip) -> list[str]:
    """Return the messages with which a sheet is refused."""
    book = load_workbook(path := a_workbook(a_folder(folder, present=4) / "ballots.xlsx", {"党委委员": rows}))
    for slip in slips:
        slip(book.active)
    book.save(path)
    try:
        library.count(library.load(folder), [path])
    except Problems as refused:
        firsts = (cause.first for cause in causes(leading(refused.problems)))
        return [f"{one.code} {one.place} {one.found} {one.remedy}" for one in firsts if one.severity != Severity.INFO]
    return []


@pytest.mark.parametrize(
    ("layout", "slips", "messages"),
    [
        ("matrix", [put(C1="乙贰")], ["T331.*C1.*少了乙二"]),
        ("matrix", [put(C1="甲一")], ["T332.*C1.*少了乙二"]),
        ("matrix", [merge("C1:D1")], ["T334.*少了丙三"]),
        ("matrix", [right("A1:E1")], ["T330.*B1.*表头像是向右错了一列"]),
        ("matrix", [right("A2:E2")], ["T339.*B2.*向右错了一列"]),
        ("matrix", [right("A5:E5")], ["T339.*B5.*票号4"]),
        ("matrix", [merge("A3:A4")], ["T347"]),
        ("matrix", [merge("B4:E5")], ["T347"]),
        ("matrix", [put(B3="废票"), merge("B3:E3")], ["T339.*取消合并.*整票无效"]),
        ("matrix", [new_row, put(A4="第二组"), merge("A4:E4")], ["T343"]),
        ("matrix", [put(B30="小李录的")], ["T337.*A30"]),
        ("matrix", [put(A2="2张", A3="2张")], ["T385"]),
        ("matrix", [put(E4=1)], ["T339.*读不懂"]),
        ("names", [new_row], ["T336.*4行"]),
        ("names", [merge("B3:C4")], ["T347"]),
        ("names", [put(B30="○")], ["T367.*B30"]),
        ("three-columns", [put(F2=None)], ["T360.*赞成4栏，不赞成3栏"]),
        ("tally-sheet", [put(A6="乙贰")], ["T377.*少了乙二"]),
        ("matrix", [put(A3="#REF!", A4=None)], ["T345.*A3", "T337.*A4"]),
        ("matrix", [put(B3="#REF!", C3="某")], ["T345.*B3", "T339.*C3"]),
        ("matrix", [merge("B2:B3"), put(A4=None)], ["T347", "T337.*A4"]),
        ("matrix", [put(C1="乙贰", F1="某某")], ["T331", "T333"]),
        ("matrix", [new_row, put(B30="○")], ["T336.*4行", "T337.*A30"]),
    ],
)
def test_as_many_messages_as_slips(layout: str, slips: list[Slip], messages: list[str], tmp_path: Path) -> None:
    found = said(tmp_path, LAYOUTS[layout](), *slips)
    assert len(found) == len(messages), found
    assert all(map(re.match, messages, found)), found


@pytest.mark.long
@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("wrong", ["", "#REF!", "=Z9", "某某某"])
def test_any_one_cell(layout: str, wrong: str, tmp_path: Path) -> None:
    rows = LAYOUTS[layout]()
    for row in range(len(rows)):
        for column in range(len(rows[row])):
            changed = LAYOUTS[layout]()
            changed[row][column] = wrong
            assert len(said(tmp_path, changed)) <= 1, (row, column)


def test_who_asks_is_told_what_follows_too(tmp_path: Path) -> None:
    said(tmp_path, LAYOUTS["matrix"](), merge("A3:A4"))
    short, whole = (tally("count", "ballots.xlsx", option, cwd=tmp_path) for option in ("--json", "--verbose"))
    assert ("没有票号" in short.err, "T337" in short.codes, "没有票号" in whole.err) == (False, True, True)
    assert "共1处错误，没有写入任何文件。\n连带的问题（T337）" in short.err
