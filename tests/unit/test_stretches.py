"""A long sheet is read stretch by stretch: the same grid, or none, and no reader sees what the scan would refuse."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from property.raw_sheets import RawSheet, address, package
from sheet_ways import read_by
from tally.domain.problem import Problems
from tally.sheets.formats import stretches as room
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.grid import Grid, strings_of_sheet
from tally.sheets.markup.package import Package

ROWS = st.dictionaries(
    st.integers(0, 60), st.dictionaries(st.integers(0, 5), st.sampled_from(["○", "×", "7", "张三"])), max_size=30
)


def rows_of(cells: dict[int, dict[int, str]], sheet: RawSheet, form: str = "inline") -> str:
    return "".join(
        f'<row r="{row + 1}">'
        + "".join(sheet.cell(text, form, f' r="{address(row, at)}"') for at, text in sorted(found.items()))
        + "</row>"
        for row, found in sorted(cells.items())
    )


def a_book(cells: dict[int, dict[int, str]], form: str = "inline", prefix: str = "") -> bytes:
    sheet = RawSheet()
    return package(f"<sheetData>{rows_of(cells, sheet, form)}</sheetData>", sheet.shared, prefix)


def pile(first: int, end: int) -> dict[int, dict[int, str]]:
    return {row: {0: str(row), 1: "○"} for row in range(first, end)}


def by_stretches_alone(data: bytes, chunk: int = 400) -> Grid | None:
    opened = Package(data, "a.xlsx")
    with read_by("stretches", chunk), room.stretches(opened, opened.sheets[0]) as read:
        return read.grid(opened.scan(opened.sheets[0], read.add))


def cells_of(grid: Grid) -> dict[tuple[int, int], str]:
    return {(row, at): text for row in range(grid.rows) for at, text in enumerate(grid.row_texts(row)) if text}


@pytest.fixture
def given_to_readers(monkeypatch: pytest.MonkeyPatch) -> list[bytes]:
    workbooks: list[bytes] = []

    def read(data: bytes, sheet: str, *, from_the_top: bool) -> Any:
        workbooks.append(data)
        return strings_of_sheet(data, sheet, from_the_top=from_the_top)

    monkeypatch.setattr(room, "strings_of_sheet", read)
    return workbooks


@settings(deadline=None, max_examples=60)
@given(ROWS, st.sampled_from(["inline", "shared"]), st.sampled_from(["", "x"]), st.integers(200, 900))
def test_every_cell_stays_where_it_stood(cells: dict[int, dict[int, str]], form: str, prefix: str, chunk: int) -> None:
    wanted = {(row, at): text for row, found in cells.items() for at, text in found.items()}
    grid = by_stretches_alone(a_book(cells, form, prefix), chunk)
    assert (cells_of(grid) if grid else {}) == wanted
    assert grid is None or len(set(grid.texts)) == len(grid.texts)


def test_a_pile_is_read_in_many_stretches(given_to_readers: list[bytes]) -> None:
    grid = by_stretches_alone(a_book(pile(0, 40)))
    assert grid is not None
    assert (grid.rows, grid.row_texts(39)) == (40, ("39", "○"))
    assert len(given_to_readers) > 10


@pytest.mark.parametrize("text", ["arrow>", "</sheetData>"])
def test_a_text_that_looks_like_the_end_of_something_loses_no_row(text: str) -> None:
    sheet = RawSheet()
    rows = rows_of(pile(0, 30) | {9: {0: "odd"}}, sheet).replace("odd", text.replace("<", "&lt;"))
    data = package(f"<sheetData>{rows}</sheetData>", sheet.shared, "")
    for chunk in range(200, 400, 7):
        with read_by("stretches", chunk):
            grid = Spreadsheet(data, "a.xlsx", "").grid("Sheet")
        assert (len(cells_of(grid)), grid.text(9, 0)) == (59, text)


def test_rows_behind_the_end_of_the_sheet_are_refused_wherever_a_stretch_ends() -> None:
    sheet = RawSheet()
    empty = [rows_of({row: {} for row in rows}, sheet) for rows in (range(10, 60), range(60, 99))]
    first, second = rows_of(pile(0, 10), sheet) + empty[0], empty[1] + rows_of(pile(100, 110), sheet)
    data = package(f"<sheetData>{first}</sheetData><sheetData>{second}</sheetData>", sheet.shared, "")
    for chunk in range(200, 400, 7):
        with read_by("stretches", chunk), pytest.raises(Problems, match="T311"):
            Spreadsheet(data, "a.xlsx", "").grid("Sheet")


def test_a_cell_that_claims_a_row_of_an_earlier_stretch_gives_no_grid() -> None:
    sheet = RawSheet()
    rows = rows_of(pile(0, 30), sheet).replace('r="B25"', 'r="C2"')
    assert by_stretches_alone(package(f"<sheetData>{rows}</sheetData>", sheet.shared, "")) is None


def test_no_reader_sees_a_cell_in_a_far_corner(given_to_readers: list[bytes]) -> None:
    sheet = RawSheet()
    far = '<row r="1000000">' + sheet.cell("远", "inline", ' r="XFD1000000"') + "</row>"
    data = package(f"<sheetData>{rows_of(pile(0, 20), sheet)}{far}</sheetData>", sheet.shared, "")
    with read_by("stretches"), pytest.raises(Problems, match="T310"):
        Spreadsheet(data, "a.xlsx", "").grid("Sheet")
    assert given_to_readers
    assert not any(b"XFD" in workbook for workbook in given_to_readers)


def test_no_reader_sees_cells_that_may_share_a_long_text(
    given_to_readers: list[bytes], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(room, "MOST_TEXT", 1000)
    assert by_stretches_alone(a_book({row: {0: "长" * 400} for row in range(20)}, "shared")) is None
    assert not given_to_readers
