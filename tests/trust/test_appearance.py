"""A workbook dressed to show something else is named; of one that was saved again people hear where the original is."""

from __future__ import annotations

import re
import shutil
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl.styles import Alignment, Border, Font, GradientFill, PatternFill, Side
from openpyxl.worksheet.worksheet import Worksheet

from building import a_whole_folder
from office import needs_office, saved_as
from running import tally
from tally.records.resaved.saved_again import shown_digest
from tally.sheets.shown.appearance import appearance, new_in
from trust.frauds import (
    DRESSED,
    LIST,
    a_font_of_signs,
    a_print_area,
    an_empty_sheet,
    in_book,
    in_cell,
    in_parts,
    in_word,
)
from trust.test_recount import recount

pytestmark = pytest.mark.long

BOOKS = ("ballots.xlsx", "ballots-second.xlsx", "out/proof.xlsx")
NAMED = ("MT Extra", "A1:C11", "丁四当选", "D ×200")


@pytest.fixture(scope="module")
def sealed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = a_whole_folder(tmp_path_factory.mktemp("sealed"))
    shutil.copy(folder / BOOKS[0], folder / BOOKS[1])
    for command in ("count ballots.xlsx", "report --only D12 --format docx", "export --format ballots", "seal"):
        assert tally(*command.split(), cwd=folder).status in (0, 3)
    return folder


@pytest.fixture
def town(sealed: Path, tmp_path: Path) -> Path:
    return shutil.copytree(sealed, tmp_path / "town")


def dress(folder: Path, name: str) -> None:
    for change in (a_font_of_signs, a_print_area, an_empty_sheet):
        in_book(name, change)(folder)
    in_cell(name, 0, "D1", " " * 200 + "丙三")(folder)


def test_what_is_new_since_sealing_is_named(town: Path) -> None:
    dress(town, BOOKS[0])
    for name in BOOKS[1:]:
        in_book(name, a_print_area)(town)
    for command in (("verify",), ("seal", "--check")):
        run = tally(*command, "--json", cwd=town)
        found = {one["place"]: one["found"] for one in run.json["problems"] if one["code"] == "T635"}
        assert run.status == 1
        assert all("A1:C11" in found[name] for name in BOOKS)
        assert all(words in found[BOOKS[0]] for words in NAMED)


def test_before_sealing_it_is_named_and_holds_nothing_up(town: Path) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    dress(town, BOOKS[0])
    in_word(LIST, "document", "<w:body>", "<w:body><w:proofErr/>")(town)
    assert tally("seal", cwd=town).status == 0
    run = tally("verify", cwd=town)
    assert run.status == 0
    assert all(words in run.err for words in (*NAMED, "counted.zip", "D12-当选名单.docx", "签了字的纸"))


def test_no_file_with_other_bytes_passes_without_a_word_of_the_original(town: Path) -> None:
    files = (*BOOKS, LIST, "out/D16-选票封存单.docx")
    for name in files:
        with ZipFile(town / name, "a") as package:
            package.comment = b"whatever nobody has thought of"
    listed = town / "out" / "ballots.csv"
    listed.write_text(listed.read_text("utf-8-sig"), "gb18030")
    for command in (("verify",), ("seal", "--check")):
        run = tally(*command, "--json", cwd=town)
        assert run.status == 0, run.out
        assert ["样子可能不同" in str(one) for one in run.json["problems"]] == [True] * (len(files) + 1)


def test_a_font_that_is_brought_along_is_named(town: Path) -> None:
    before = appearance(town / BOOKS[0])
    with ZipFile(town / BOOKS[0], "a") as package:
        package.writestr("Fonts/宋体.ttf", b"\0\1\0\0 other glyphs")
    assert len(new_in(town / BOOKS[0], before)) == 1


def test_forms_that_hide_a_mark_or_draw_one_are_named(town: Path) -> None:
    def change(sheet: Worksheet) -> None:
        sheet["B2"].fill, sheet["B3"].fill = GradientFill(stop=("000000", "000000")), PatternFill("darkGrid")
        sheet["F2"].border = Border(diagonal=Side("thin"), diagonalUp=True, diagonalDown=True)
        sheet["C2"].alignment = Alignment(horizontal="left", indent=9, textRotation=45)
        sheet.sheet_format.defaultRowHeight, sheet.sheet_format.customHeight = 1, True

    before = appearance(town / BOOKS[0])
    in_book(BOOKS[0], change)(town)
    assert len(new_in(town / BOOKS[0], before)) == 6


@pytest.mark.parametrize("fraud", DRESSED)
def test_whatever_is_not_plain_is_new(fraud: str, town: Path) -> None:
    before = appearance(town / BOOKS[0])
    DRESSED[fraud](town)
    assert len(new_in(town / BOOKS[0], before)) == 1


def test_an_unknown_font_and_a_part_that_cannot_be_read_are_named_and_accuse_nobody(town: Path) -> None:
    in_parts(BOOKS[0], '<name val="', '<name val="Chess ')(town)
    in_word(LIST, "document", 'w:eastAsia="', 'w:eastAsia="Runes;')(town)
    with ZipFile(town / BOOKS[1], "a") as package:
        package.writestr("broken.xml", "<")
    run = tally("verify", cwd=town)
    assert (run.status, [words in run.err for words in ("Chess", "Runes", "样子没有核对")]) == (0, [True] * 3), run.err


def test_a_paper_dressed_before_sealing_is_not_sealed(town: Path) -> None:
    for command in ("seal --reopen --by 甲 --reason 乙", "report --only D22 --format xlsx"):
        assert tally(*command.split(), cwd=town).status == 0
    in_book("out/D22-公布单.xlsx", lambda sheet: setattr(sheet["A1"], "font", Font(name="Wingdings")))(town)
    run = tally("seal", cwd=town)
    assert (run.status, "T854" in run.err, "Wingdings" in run.err) == (1, True, True)


def test_fonts_that_programs_fall_back_on_accuse_nobody(town: Path) -> None:
    def change(sheet: Worksheet) -> None:
        for row, name in enumerate(("Segoe UI Symbol", "Noto Sans Symbols2", "Meiryo", "Unifont", "Verdana"), 2):
            sheet.cell(row, 2).font = Font(name=name, size=11)

    in_book(BOOKS[0], change)(town)
    in_word(LIST, "document", 'w:eastAsia="', 'w:eastAsia="Unifont;')(town)
    run = tally("verify", cwd=town)
    assert (run.status, "字体" in run.err) == (0, False), run.err
    in_word(LIST, "document", "Unifont", "Wingdings")(town)
    assert "T854" in tally("verify", cwd=town).err


def test_results_that_saving_adds_to_formulas_are_no_change(tmp_path: Path) -> None:
    def saved(formula: bytes) -> None:
        for name in (BOOKS[0], "entry/甲.xlsx"):
            with ZipFile(town / name) as package:
                parts = {part: package.read(part) for part in package.namelist()}
            with ZipFile(town / name, "w") as package:
                for part, content in parts.items():
                    package.writestr(part, re.sub(b"<f>.*?</c>", b"<f>%b</f><v>2</v></c>" % formula, content))

    town = a_whole_folder(tmp_path)
    in_book(BOOKS[0], lambda sheet: sheet.parent.create_sheet("封面").append(["说明", "=1+1"]))(town)
    (town / "entry").mkdir()
    shutil.copy(town / BOOKS[0], town / "entry/甲.xlsx")
    assert [tally(*words.split(), cwd=town).status for words in ("count ballots.xlsx", "seal")] == [0, 0]
    saved(b"1 + 1")
    assert (tally("verify", cwd=town).status, recount(town)[0]) == (0, 0)
    for name in (BOOKS[0], "entry/甲.xlsx"):
        in_parts(name, "</f><v>2", "</f><v>3")(town)
    wrong = [one["found"] for one in tally("verify", "--json", cwd=town).json["problems"] if one["severity"] == "error"]
    assert ["封面!B1 3" in found for found in wrong] == [True, True]
    saved(b"1+2")
    run = tally("verify", cwd=town)
    assert (run.status, "=1+1→=1+2" in run.err, "封存以后被改动过" in run.err) == (1, True, True)


@needs_office
def test_an_office_program_brings_nothing_new(town: Path, tmp_path: Path) -> None:
    dress(town, BOOKS[0])
    in_book(BOOKS[1], lambda sheet: setattr(sheet, "print_area", "A1:C1048576"))(town)
    files = [town / name for name in BOOKS]
    saved = saved_as("xlsx", tmp_path / "saved", *files)
    assert [new_in(saved / file.name, appearance(file)) for file in files] == [[], [], []]


def test_another_formula_behind_the_same_result_is_a_change(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path)
    in_book(BOOKS[0], lambda sheet: sheet.parent.create_sheet("封面").append(["说明", "=1+1"]))(town)
    in_parts(BOOKS[0], "</f><v>", "</f><v>2")(town)
    assert tally("count", "ballots.xlsx", cwd=town).status == 0
    in_parts(BOOKS[0], "<f>1", "<f>MAX(8)")(town)
    assert "=1+1→=MAX(8)+1" in tally("verify", cwd=town).err


def test_a_proof_that_cannot_be_read_is_named(town: Path) -> None:
    in_parts(BOOKS[2], "<calcPr ", '<calcPr new="0" ')(town)
    assert "错误 T635  out/proof.xlsx" in tally("verify", cwd=town).err


def test_a_formula_without_a_result_cannot_be_made_to_show_another(town: Path) -> None:
    def change(sheet: Worksheet) -> None:
        sheet["B5"].number_format, sheet["D6"].font = "d", Font(color="FFFFFF")
        sheet.column_dimensions["H"].number_format = "d"
        sheet["C5"].number_format = "0_);[Red](0)"

    before = appearance(town / BOOKS[2])
    in_book(BOOKS[2], change)(town)
    assert new_in(town / BOOKS[2], before) == ["masked: 核对!B ×1", "masked: 核对!D ×1", "masked: 核对!H ×5"]


def test_a_space_in_what_a_formula_counts_is_a_change(town: Path) -> None:
    in_book(BOOKS[2], lambda sheet: sheet.cell(6, 2, sheet["B6"].value.replace("有效", "有效 ")))(town)
    assert "核对!B6" in tally("verify", cwd=town).err


def test_what_looking_leaves_behind_accuses_nobody(town: Path) -> None:
    """Scrolled under a frozen heading, styles for tables, a filter's empty drawing, the originals unpacked."""

    def scrolled(sheet: Worksheet) -> None:
        sheet.freeze_panes, sheet.sheet_view.topLeftCell = "A2", "D1"

    in_book(BOOKS[0], scrolled)(town)
    in_parts(BOOKS[1], "</cellStyles>", '</cellStyles><dxfs><dxf><font><color theme="0"/></font></dxf></dxfs>')(town)
    with ZipFile(town / BOOKS[2], "a") as package:
        package.writestr("xl/drawings/drawing1.xml", '<?xml version="1.0"?><xdr:wsDr xmlns:xdr="x"></xdr:wsDr>')
    shutil.unpack_archive(town / "out" / "counted.zip", town / "out")
    in_parts(BOOKS[2], "</worksheet>", '<extLst><ext uri="x"/></extLst></worksheet>')(town)
    run = tally("verify", cwd=town)
    assert (run.status, "Warning" in run.err) == (0, False), run.err
    in_parts(BOOKS[0], 'topLeftCell="D1"', 'topLeftCell="A3"')(town)
    assert "冻结" in tally("verify", cwd=town).err


def test_a_link_is_the_same_however_a_program_stores_it(town: Path) -> None:
    in_book(BOOKS[1], lambda sheet: setattr(sheet["A1"], "hyperlink", "http://a.example/"))(town)
    before = shown_digest(town / BOOKS[1])
    in_parts(BOOKS[1], "<hyperlink ", '<hyperlink display="a" ')(town)
    assert shown_digest(town / BOOKS[1]) == before


def test_a_proof_that_cannot_be_compared_is_not_called_changed(town: Path) -> None:
    in_cell(BOOKS[0], 0, "A13", "合计")(town)
    in_parts(BOOKS[2], "<sheets>", "<sheets> ")(town)
    (town / "out/counted.zip").unlink()
    assert "保存过或改动过" in tally("verify", cwd=town).err


@pytest.mark.parametrize(
    ("value", "code", "named"),
    [
        (46346.4, "yyyy/m/d h:mm", False),
        (46346, 'yyyy"年"m"月"d"日"', False),
        (0.4, "h:mm:ss", False),
        (46346, "d", True),
        (82, "m/d", True),
        (46346, 'm/d"废票"', True),
    ],
)
def test_a_day_in_the_format_of_a_day_is_not_masked(value: float, code: str, named: bool, tmp_path: Path) -> None:
    def change(sheet: Worksheet) -> None:
        sheet["J2"], sheet["J2"].number_format = value, code

    in_book(BOOKS[0], change)(a_whole_folder(tmp_path))
    assert any("masked" in trait for trait in new_in(tmp_path / BOOKS[0], ())) == named
