"""What a person sees otherwise than it reads, in .ods, .xls and .xlsb."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from struct import pack

import pytest
import xlwt
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook, ballot_rows, edit_settings
from office import needs_office, saved_as
from refuse.sheets_of_other_formats import NAMESPACES, an_xls, ods_content, ods_row, write_ods
from refuse.xlsb import Styled, an_xlsb, record, sheet_of, write_xlsb
from running import Run, tally
from tally.sheets.formats import xls
from tally.sheets.formats.xls_looks import condition_of
from tally.sheets.formats.xlsb_looks import condition_of as condition_of_xlsb

FOUR = ("○○○×", "○○×○", "×○○_", "○_××")
STYLES = """<office:automatic-styles>
<style:style style:name="struck" style:family="table-cell" style:parent-style-name="x">
<style:text-properties style:text-line-through-style="solid"/></style:style>
<style:style style:name="white" style:family="table-cell"><style:text-properties fo:color="#ffffff"/></style:style>
<n:number-style xmlns:n="urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0" style:name="N1">
<style:text-properties fo:color="#ff0000"/></n:number-style>
<n:text-style xmlns:n="urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0" style:name="N2">
<style:text-properties fo:color="#ffffff"/></n:text-style>
<style:style style:name="whitened" style:family="table-cell" style:data-style-name="N2"/>
<style:style style:name="red" style:family="table-cell"><style:text-properties fo:color="#ff0000"/></style:style>
<style:style style:name="sign" style:family="table-cell" style:data-style-name="N144"/>
<style:style style:name="flat"><style:table-row-properties style:row-height="0.035cm"/></style:style>
<style:style style:name="span" style:family="text"><style:text-properties style:text-line-through-type="single"/>
</style:style></office:automatic-styles>"""
FO = 'xmlns:fo="urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0"'


def counted(path: Path) -> Run:
    return tally("count", path, "--election", path.parent, "--json")


def found(run: Run) -> list[tuple[str, str]]:
    kept = [problem for problem in run.json["problems"] if problem["severity"] != "info"]
    return [(problem["code"], problem["place"].rpartition(" › ")[2]) for problem in kept]


def an_ods(folder: Path, cell: str, after: str = "", row_style: str = "") -> Path:
    """Write the four ballots with another cell C4."""
    rows = [ods_row(row) for row in ballot_rows(FOUR)]
    plain = '<table:table-cell office:value-type="string"><text:p>○</text:p></table:table-cell>'
    first, second, rest = rows[3].split(plain, 2)
    rows[3] = f"{first}{cell}{second}{plain}{rest}" if cell else rows[3]
    rows[3] = rows[3].replace("<table:table-row ", f'<table:table-row table:style-name="{row_style}"')
    content = ods_content("".join(rows) + after).replace("<office:body>", f"{STYLES}<office:body>")
    return write_ods(a_folder(folder, present=4) / "ballots.ods", content.replace(NAMESPACES, f"{NAMESPACES} {FO}"))


TEXT = '<table:table-cell table:style-name="{}" office:value-type="string"><text:p>{}</text:p></table:table-cell>'
FIGURE = '<table:table-cell office:value-type="float" office:value="1"><text:p>{}</text:p></table:table-cell>'
COMMENT = "<office:annotation><text:p>应为×</text:p></office:annotation><text:p>○</text:p>"
IN_SPANS = COMMENT.replace("应为×", "<text:span>应为</text:span><text:span>×</text:span>")


@pytest.mark.parametrize(
    ("cell", "code"),
    [
        (TEXT.format("struck", "○"), "T801"),
        (TEXT.format("whitened", "○"), "T802"),
        (TEXT.format("x", '<text:span text:style-name="span">○</text:span>×'), "T801"),
        (TEXT.format("white", "○"), "T802"),
        (FIGURE.format(""), "T802"),
        (TEXT.format("x", "○").replace("<text:p>○</text:p>", COMMENT), "T806"),
        (TEXT.format("x", "○").replace("<text:p>○</text:p>", IN_SPANS), "T806"),
    ],
)
def test_an_ods_that_reads_otherwise_than_it_is_seen(cell: str, code: str, tmp_path: Path) -> None:
    run = counted(an_ods(tmp_path / "town", cell))
    assert run.status == 1
    assert (code, "C4") in found(run)


def test_a_figure_of_an_ods_that_is_shown_as_a_sign(tmp_path: Path) -> None:
    plain, shown = counted(an_ods(tmp_path / "a", "")), counted(an_ods(tmp_path / "b", FIGURE.format("○")))
    assert shown.json["contests"] == plain.json["contests"]
    assert ("T803", "C4") in found(shown)


def test_a_colour_of_an_ods(tmp_path: Path) -> None:
    assert ("T882", "C4") in found(counted(an_ods(tmp_path / "town", TEXT.format("red", "○"))))


def test_a_squeezed_row_of_an_ods(tmp_path: Path) -> None:
    assert ("T348", "4行") in found(counted(an_ods(tmp_path / "town", "", row_style="flat")))


@pytest.mark.parametrize(
    ("style", "rule", "code"),
    [("struck", "=&quot;×&quot;", "T801"), ("sign", "=&quot;×&quot;", "T805"), ("red", "formula-is([.$A2]=3)", "T882")],
)
def test_a_conditional_format_of_an_ods(style: str, rule: str, code: str, tmp_path: Path) -> None:
    condition = f'<calcext:condition calcext:apply-style-name="{style}" calcext:value="{rule}"/>'
    ranges = 'calcext:target-range-address="党委委员.B2:党委委员.B5"'
    formats = f"<calcext:conditional-formats><calcext:conditional-format {ranges}>{condition}"
    after = f"{formats}</calcext:conditional-format></calcext:conditional-formats>"
    assert (code, "B4") in found(counted(an_ods(tmp_path / "town", "", after)))


def test_a_squeezed_column_of_an_xls(tmp_path: Path) -> None:
    path = an_xls(a_folder(tmp_path, present=4) / "a.xls", ballot_rows(FOUR), lambda sheet: sheet.col(2).set_width(25))
    assert ("T348", "C1") in found(counted(path))


STRUCK, WHITE = xlwt.easyxf("font: struck_out on"), xlwt.easyxf("font: colour white")
CHANGES: dict[str, tuple[Callable[[xlwt.Worksheet], object], str]] = {
    "struck out": (lambda sheet: sheet.write(3, 2, "○", STRUCK), "T801"),
    "white": (lambda sheet: sheet.write(3, 2, "○", WHITE), "T802"),
    "red": (lambda sheet: sheet.write(3, 2, "○", xlwt.easyxf("font: colour red")), "T882"),
    "a part struck out": (lambda sheet: sheet.write_rich_text(3, 2, [("○", STRUCK.font), "×"]), "T801"),
    "a red part": (lambda sheet: sheet.write_rich_text(3, 2, [("○", xlwt.easyfont("colour red")), " "]), "T882"),
    "a number format": (lambda sheet: sheet.write(3, 2, 1, xlwt.easyxf(num_format_str='"○"')), "T803"),
}


@pytest.mark.parametrize("kind", CHANGES)
def test_an_xls_that_reads_otherwise_than_it_is_seen(kind: str, tmp_path: Path) -> None:
    change, code = CHANGES[kind]
    run = counted(an_xls(a_folder(tmp_path / "town", present=4) / "ballots.xls", ballot_rows(FOUR), change))
    assert (code, "C4") in found(run)


@pytest.mark.parametrize(("style", "code"), [(1, "T801"), (2, "T802"), (3, "T882")])
def test_an_xlsb_that_reads_otherwise_than_it_is_seen(style: int, code: str, tmp_path: Path) -> None:
    rows = [[*row] for row in ballot_rows(FOUR)]
    rows[3][2] = Styled(rows[3][2], style)
    run = counted(an_xlsb(a_folder(tmp_path / "town", present=4) / "ballots.xlsb", rows))
    assert (code, "C4") in found(run)


def test_conditional_formats_of_binary_workbooks_are_said_where_they_may_matter() -> None:
    where = pack("<2H4H", 1, 0, 1, 4, 2, 2)
    assert [one.areas[0].first_column for one in condition_of(where, pack("<BBHHI", 1, 3, 0, 0, 0x04000000))] == [2]
    assert [*condition_of(where, pack("<BBHHI", 1, 3, 0, 0, 0x20000000))] == []  # only another colour behind
    assert [one.areas[0].last_row for one in condition_of_xlsb(pack("<7I", 1, 0, 1, 1, 4, 2, 2))] == [4]
    assert record(461)[:2] == bytes([0xCD, 0x03])


@pytest.mark.parametrize(("kind", "shapes"), [(0x01, {(19, 2): ""}), (0x06, {(19, 2): ""}), (0x19, {}), (0x14, {})])
def test_a_line_or_a_box_drawn_in_an_xls_and_no_comment_or_arrow(kind: int, shapes: dict[object, str]) -> None:
    anchor = pack("<HHI9H", 0, 0xF010, 18, 0, 2, 7, 19, 9, 5, 0, 20, 0)
    records = [(0x0809, b""), (0x00EC, anchor), (0x005D, pack("<3H", 0x15, 18, kind)), (0x000A, b"")]
    sheet = b"".join(pack("<HH", code, len(body)) + body for code, body in records)
    assert xls._worksheet(sheet, 0).shapes == shapes


def noughts_against(folder: Path) -> list[tuple[object, ...]]:
    """Make a folder in which an empty cell approves and 0 opposes; return its ballots."""
    edit_settings(a_folder(folder, present=4, extra='[input]\ntyped = { "0" = "×" }\n'), ('"L1"', '"L3"'))
    marks = [["" if mark == "○" else 0 for mark in ballot] for ballot in FOUR]
    return [("票号", *NAMES), *((at, *row) for at, row in enumerate(marks, start=1))]


@pytest.mark.parametrize(("flags", "said"), [(0x3DC, 0), (0x3CC, 1)])
def test_noughts_that_an_xlsb_does_not_show(flags: int, said: int, tmp_path: Path) -> None:
    texts: list[str] = []
    view = record(133) + record(137, pack("<H28x", flags)) + record(138) + record(134)
    sheet = sheet_of(noughts_against(tmp_path), texts).replace(record(145), view + record(145), 1)
    run = tally("count", write_xlsb(tmp_path / "ballots.xlsb", sheet, texts))
    assert ("已写入" in run.err, run.err.count("不显示零值")) == (True, said), run.err


@needs_office
@pytest.mark.long
@pytest.mark.parametrize("shown", [True, False])
def test_noughts_that_an_ods_does_not_show(shown: bool, tmp_path: Path) -> None:
    rows = noughts_against(folder := tmp_path / "town")
    book = load_workbook(path := a_workbook(tmp_path / "typed.xlsx", {"党委委员": rows}))
    book.worksheets[0].sheet_view.showZeros = shown
    book.save(path)
    run = tally("count", saved_as("ods", folder, path) / "typed.ods")
    assert ("已写入" in run.err, run.err.count("不显示零值")) == (True, not shown), run.err
