"""A Word or Excel file that shows something else than was printed or counted is told, whatever part of it does so."""

from __future__ import annotations

import io
import re
import shutil
from collections.abc import Callable, Mapping
from pathlib import Path
from zipfile import ZipFile

import openpyxl
import PIL.Image
import pytest
from openpyxl.chart import BarChart
from openpyxl.drawing.image import Image
from openpyxl.styles import Alignment, Color, Font
from openpyxl.workbook.defined_name import DefinedName
from openpyxl.worksheet.datavalidation import DataValidation

from office import needs_office, saved_as
from running import tally
from tally.documents.read_alike import Alike, read_alike
from tally.records.resaved.saved_again import changed_since
from tally.records.store import read_record
from tally.sheets.shown.ods_beside import told_in_opendocument

pytestmark = pytest.mark.long

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"
W = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'
ANOTHER = "<w:r><w:t>陈大雪</w:t></w:r>"
BODY, STYLES, FOOT = "word/document.xml", "word/styles.xml", "word/footer1.xml"
LINES = '<w:rsid w:val="00FC693F"/><w:pPr>'  # of the usual style
LETTERS = f'{LINES}<w:spacing w:after="0"/></w:pPr><w:rPr>'
TABLES = '<w:name w:val="Normal Table"/>'
NAME = "<w:t>王小满（女）</w:t>"
STYLED = f"</w:rPr>{NAME}"
IN_LISTS = '<w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr>'
HIDING = '<w:style w:type="character" w:styleId="X"><w:rPr><w:vanish/></w:rPr></w:style></w:styles>'
Changes = Mapping[str, tuple[str, str]]
IN_LOOK: Mapping[str, Changes] = {
    "the usual style is white": {STYLES: (LETTERS, f'{LETTERS}<w:color w:val="FFFFFF"/>')},
    "white by the theme": {STYLES: (LETTERS, f'{LETTERS}<w:color w:themeColor="background1"/>')},
    "tables are hidden": {STYLES: (TABLES, f"{TABLES}<w:rPr><w:vanish/></w:rPr>")},
    "letters without width": {STYLES: ("<w:rPrDefault><w:rPr>", '<w:rPrDefault><w:rPr><w:w w:val="1"/>')},
    "paragraphs are numbered": {STYLES: (LINES, LINES + IN_LISTS)},
    "a character style hides": {
        STYLES: ("</w:styles>", HIDING),
        BODY: (STYLED, f'<w:rStyle w:val="X"/>{STYLED}'),
    },
    "black on black": {BODY: (STYLED, f'<w:shd w:val="clear" w:fill="000000"/>{STYLED}')},
    "a line of one point": {BODY: ('w:line="460"', 'w:line="20"')},
    "a sign that is no letter": {BODY: (NAME, f'{NAME}<w:sym w:font="SimSun" w:char="9648"/>')},
    "a table laid over another": {BODY: ("<w:tblPr>", '<w:tblPr><w:tblpPr w:tblpX="1" w:tblpY="1"/>')},
    "a picture behind the text": {BODY: ("<w:body>", "<w:background/><w:body>")},
    "a title in the folder's list": {"docProps/core.xml": ("<dc:title>", "<dc:title>当选：陈大雪")},
    "pushed away by spaces": {BODY: (NAME, f"<w:t>{'　' * 300}</w:t>{NAME}")},
    "a text box": {BODY: (NAME, f"{NAME}<w:pict><w:txbxContent><w:p>{ANOTHER}</w:p></w:txbxContent></w:pict>")},
}
IN_WORDS: Mapping[str, Changes] = {
    "another name": {BODY: (NAME, "<w:t>陈大雪</w:t>")},
    "another foot": {FOOT: ("</w:ftr>", f"<w:p>{ANOTHER}</w:p></w:ftr>")},
    "a field that writes a name": {FOOT: ("PAGE", 'QUOTE "陈大雪"')},
    "names in other cells": {BODY: ("</w:t></w:r></w:p></w:tc>", "</w:t></w:r></w:p><w:p/></w:tc>")},
}
WPS = (
    '<w:kinsoku/><w:overflowPunct/><w:bidi w:val="0"/><w:adjustRightInd/><w:snapToGrid/><w:ind w:leftChars="0"/>'
    '<w:textAlignment w:val="auto"/>'
)
SAVED: Changes = {  # what Word and WPS add when they save what they were given
    BODY: (
        STYLED,
        '<w:lang w:eastAsia="zh-CN"/></w:rPr><w:t>王小</w:t></w:r><w:proofErr '
        'w:type="spellEnd"/><w:bookmarkStart w:id="0" w:name="_GoBack"/><w:r w:rsidR="00A1"><w:rPr><w:rFonts '
        'w:hint="eastAsia" w:ascii="仿宋_GB2312" w:hAnsi="仿宋_GB2312"/><w:sz w:val="27"/></w:rPr><w:t>满（女）</w:t>',
    ),
    FOOT: (
        "<w:instrText>PAGE</w:instrText>",
        '<w:instrText xml:space="preserve"> PAGE </w:instrText><w:fldChar w:fldCharType="separate"/><w:t>1</w:t>',
    ),
}


@pytest.fixture(scope="module")
def town(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("printed") / "congress"
    shutil.copytree(SAMPLE, folder, ignore=shutil.ignore_patterns("out"))
    assert tally("count", "ballots.xlsx", "--quiet", cwd=folder).status == 0
    assert tally("report", "--only", "D12,D11", "--format", "docx,xlsx", "--quiet", cwd=folder).status == 0
    return folder


def rewritten(content: bytes, changes: Changes, **added: str) -> bytes:
    """Return a Word file with one text of some parts put in place of another, and parts added."""
    made = io.BytesIO()
    links = "".join(
        f'<Relationship Id="{name}" Type="http://x/{name.rstrip("1")}" Target="{name}.xml"/>' for name in added
    )
    with ZipFile(io.BytesIO(content)) as old, ZipFile(made, "w") as new:
        for name in old.namelist():
            part = old.read(name)
            if name in changes:
                before, after = (text.encode() for text in changes[name])
                assert before in part, (name, before)
                part = part.replace(before, after, 1)
            if name == "word/_rels/document.xml.rels":
                part = part.replace(b"</Relationships>", links.encode() + b"</Relationships>")
            new.writestr(name, part)
        for name, text in added.items():
            new.writestr(f"word/{name}.xml", text)
    return made.getvalue()


def the_list(town: Path) -> bytes:
    return (town / "out" / "D12-当选名单.docx").read_bytes()


@pytest.mark.parametrize("what", IN_LOOK)
def test_a_look_that_hides_or_shows_words_is_no_print_of_ours(what: str, town: Path) -> None:
    printed = the_list(town)
    assert read_alike(".docx", rewritten(printed, IN_LOOK[what]), printed) is Alike.IN_WORDS


@pytest.mark.parametrize("what", IN_WORDS)
def test_other_words_anywhere_are_told(what: str, town: Path) -> None:
    printed = the_list(town)
    assert read_alike(".docx", rewritten(printed, IN_WORDS[what]), printed) is Alike.NOT


def test_what_programs_add_by_saving_changes_nothing(town: Path) -> None:
    printed = the_list(town)
    by_wps = {
        BODY: ("<w:pPr><w:keepNext/>", f"<w:pPr><w:keepNext/>{WPS}"),
        STYLES: (LINES, LINES + WPS),
    }
    assert read_alike(".docx", rewritten(printed, by_wps), printed) is Alike.WHOLLY
    notes = f"<w:footnotes {W}><w:footnote><w:p><w:r><w:separator/></w:r></w:p></w:footnote></w:footnotes>"
    assert read_alike(".docx", rewritten(printed, SAVED, footnotes=notes), printed) is Alike.WHOLLY
    assert read_alike(".docx", rewritten(printed, {}, stylesWithEffects=f"<w:styles {W}/>"), printed) is Alike.IN_WORDS
    assert read_alike(".docx", rewritten(printed, {}, font1="other glyphs"), printed) is Alike.IN_WORDS
    header = f"<w:hdr {W}><w:p>{ANOTHER}</w:p></w:hdr>"
    assert read_alike(".docx", rewritten(printed, {}, header1=header), printed) is Alike.NOT


def test_the_text_that_word_opens_is_read_and_no_other(town: Path) -> None:
    printed = the_list(town)
    moved = rewritten(printed, {"_rels/.rels": ('Target="word/document.xml"', 'Target="word/another.xml"')})
    text = ZipFile(io.BytesIO(printed)).read(BODY).decode().replace("王小满", "陈大雪")
    assert read_alike(".docx", rewritten(moved, {}, another=text), printed) is Alike.NOT


def test_a_file_made_to_harm_is_no_paper(town: Path) -> None:
    printed = the_list(town)
    deep = f"<w:hdr {W}>" + "<w:p>" * 9000 + "</w:p>" * 9000 + "</w:hdr>"
    for content in (
        b"",
        printed[:500],
        rewritten(printed, {}, header1=deep),
        rewritten(printed, {}, header1=" " * (65 << 20)),
    ):
        assert read_alike(".docx", content, printed) is Alike.NOT


def test_a_paper_in_another_look_is_not_sealed(town: Path, tmp_path: Path) -> None:
    folder = shutil.copytree(town, tmp_path / "town")
    paper = folder / "out" / "D12-当选名单.docx"
    paper.write_bytes(rewritten(paper.read_bytes(), IN_LOOK["the usual style is white"]))
    run = tally("seal", "--json", cwd=folder)
    assert (run.status, run.codes) == (1, {"T854"})


def a_header(book: openpyxl.Workbook) -> None:
    book.worksheets[0].oddHeader.center.text = "当选：陈大雪"


def a_hint(book: openpyxl.Workbook) -> None:
    hint = DataValidation(showInputMessage=True, promptTitle="更正", prompt="当选：陈大雪")
    hint.add("B2")
    book.worksheets[0].add_data_validation(hint)


def a_name(book: openpyxl.Workbook) -> None:
    book.defined_names["当选"] = DefinedName("当选", attr_text='"陈大雪"')


def white_by_theme(book: openpyxl.Workbook) -> None:
    book.worksheets[0]["A1"].font = Font(color=Color(theme=0))


def a_pale_theme(book: openpyxl.Workbook) -> None:
    """Make all text white that has no colour of its own."""
    white = b'<a:dk1><a:srgbClr val="FFFFFF"/></a:dk1>'
    book.loaded_theme = re.sub(rb"<a:dk1>.*?</a:dk1>", white, book.loaded_theme, flags=re.DOTALL)


def a_flat_row(book: openpyxl.Workbook) -> None:
    book.worksheets[0].row_dimensions[2].height = 1.5


def narrow_unless_said(book: openpyxl.Workbook) -> None:
    book.worksheets[0].sheet_format.defaultColWidth = 0.1


def far_to_the_right(book: openpyxl.Workbook) -> None:
    book.worksheets[0]["A1"].alignment = Alignment(horizontal="left", indent=200)


def a_hidden_sheet(book: openpyxl.Workbook) -> None:
    book.worksheets[1].sheet_state = "hidden"


def a_chart(book: openpyxl.Workbook) -> None:
    drawn = BarChart()
    drawn.title = "陈大雪得票最多"
    book.worksheets[0].add_chart(drawn, "C3")


def a_picture(book: openpyxl.Workbook) -> None:
    """Cover a cell with an image of another sign."""
    dot = io.BytesIO()
    PIL.Image.new("1", (1, 1)).save(dot, "png")
    book.worksheets[0].add_image(Image(dot), "C3")


def a_formula(book: openpyxl.Workbook) -> None:
    book.worksheets[0]["B2"] = f'="{book.worksheets[0]["B2"].value}"'


BESIDE = (a_header, a_hint, a_name, white_by_theme, a_flat_row, far_to_the_right, a_chart, a_hidden_sheet, a_picture,
          narrow_unless_said, a_pale_theme)  # fmt: skip


@pytest.mark.parametrize("change", BESIDE)
def test_what_a_workbook_tells_beside_its_cells_is_compared(
    change: Callable[[openpyxl.Workbook], None], town: Path
) -> None:
    paper = next((town / "out").glob("D11*.xlsx"))
    printed, made = paper.read_bytes(), io.BytesIO()
    book = openpyxl.load_workbook(paper)
    book.save(made)
    assert read_alike(".xlsx", made.getvalue(), printed) is Alike.WHOLLY
    change(book)
    book.save(made := io.BytesIO())
    assert read_alike(".xlsx", made.getvalue(), printed) is Alike.NOT


@pytest.mark.parametrize("change", [*BESIDE, a_formula])
def test_ballots_that_tell_something_else_are_told(
    change: Callable[[openpyxl.Workbook], None], town: Path, tmp_path: Path
) -> None:
    folder = shutil.copytree(town, tmp_path / "town")
    book = openpyxl.load_workbook(folder / "ballots.xlsx")
    change(book)
    book.save(folder / "ballots.xlsx")
    entry = next(one for one in read_record(folder / "out" / "result.json")["inputs"] if one["role"] == "ballots")
    assert changed_since(entry, folder / "ballots.xlsx", folder / "out")


@needs_office
def test_an_opendocument_sheet_is_compared_beside_its_cells_too(town: Path, tmp_path: Path) -> None:
    (tmp_path / "with").mkdir()
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    book.save(tmp_path / "ballots.xlsx")
    a_header(book)
    a_hint(book)
    book.save(tmp_path / "with" / "ballots.xlsx")
    plain, told = (saved_as("ods", folder / "ods", folder / "ballots.xlsx") for folder in (tmp_path, tmp_path / "with"))
    assert told_in_opendocument((plain / "ballots.ods").read_bytes()) == {}
    assert len(told_in_opendocument((told / "ballots.ods").read_bytes())) == 2
