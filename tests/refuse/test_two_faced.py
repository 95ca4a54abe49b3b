"""A workbook in which LibreOffice shows ○ where the fast readers find × is not read."""

from __future__ import annotations

import io
from pathlib import Path
from xml.etree.ElementTree import fromstring
from zipfile import ZipFile

import pytest

from building import a_whole_folder
from property.raw_sheets import package
from running import tally
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.markup.known_parts import strange_elements
from tally.sheets.markup.stored_results import formulas
from trust.frauds import in_parts

X = 'xmlns:x="urn:x"'
YES, NO = "<si><t>○</t></si>", "<si><t>×</t></si>"
SHARED = '<c r="A1" t="s"><v>1</v></c>'
LINKS = "xl/_rels/workbook.xml.rels"


def book(cell: str = SHARED, *texts: str) -> bytes:
    return package(f'<sheetData><row r="1">{cell}</row></sheetData>', texts or (NO, YES))


def codes(content: bytes) -> list[str]:
    return [problem.code for problem in Spreadsheet(content, "", "").problems]


@pytest.mark.parametrize(
    "texts",
    [
        (NO, f"<x:si {X}><t>×</t></x:si>", YES),
        (NO, f"<x:a {X}>{NO}</x:a>", YES),
        (NO, f"<extLst>{NO}</extLst>", YES),
        (NO, '<si><phoneticPr fontId="0"/><t>○</t></si>'),
        (NO, '<si><phoneticPr fontId="0"><t>○</t></phoneticPr></si>'),
        (NO, '<si><rPh sb="0" eb="1"><t>×</t></rPh><t>○</t></si>'),
        (NO, f"<si><x:t {X}>×</x:t><t>○</t></si>"),
        (f"<si><t><!--<si><t>--></t></si><si><x:t {X}>×</x:t><t>○</t></si>",),
    ],
)
def test_shared_texts(texts: tuple[str, ...]) -> None:
    assert codes(book(SHARED, *texts)) == ["T899"]


@pytest.mark.parametrize(
    "cell",
    [
        f'<c r="A1" t="inlineStr"><is><x:t {X}>×</x:t><t>○</t></is></c>',
        '<c r="A1" t="inlineStr"><v>×</v></c>',
        '<c r="A1" t="inlineStr"><is><phoneticPr fontId="0"/><t>○</t></is></c>',
        '<c r="A1" t="str"><v>×</v><f>"○"</f></c>',
        f"<x:a {X}>{SHARED}</x:a>",
        f'</row><row xmlns="urn:x" r="2">{SHARED}',
    ],
)
def test_cells(cell: str) -> None:
    assert codes(book(cell)) == ["T899"]


@pytest.mark.parametrize(("old", "new"), [("sharedStrings.xml", "other.xml"), ('Id="rId2"', 'Id="rId1"')])
def test_two_parts_for_one(old: str, new: str) -> None:
    with ZipFile(io.BytesIO(book())) as source, ZipFile(whole := io.BytesIO(), "w") as copy:
        parts = {name: source.read(name).decode() for name in source.namelist()}
        head, *links = parts[LINKS].removesuffix("</Relationships>").split("<Relationship ")
        listed = "<Relationship ".join([head, *reversed(links)]).replace(old, new) + "</Relationships>"
        for name, text in {**parts, LINKS: listed, "xl/other.xml": parts["xl/sharedStrings.xml"]}.items():
            copy.writestr(name, text)
    assert codes(whole.getvalue()) == ["T899"]


@pytest.mark.parametrize(
    "text",
    [
        NO,
        "<si/>",
        '<si><t>甲</t><phoneticPr fontId="1"/></si>',
        "<si><r><t>甲</t></r></si>",
        "<si><t><![CDATA[○]]></t></si>",
    ],
)
def test_what_all_read_alike(text: str) -> None:
    assert codes(book(SHARED, text, YES)) == []


def test_the_count_says_why(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path)
    in_parts("ballots.xlsx", "<is>", f"<is><x:t {X}>×</x:t>")(town)
    run = tally("count", "ballots.xlsx", cwd=town)
    assert (run.status, "看到的可能是○，程序读到的却是×" in run.err, (town / "out").exists()) == (1, True, False)


@pytest.mark.parametrize(("second", "odd"), [("2", False), ("1", True), ("01", True)])
def test_two_formulas_under_one_number(second: str, odd: bool) -> None:
    cells = (f'<c r="{at}1"><f t="shared" si="{si}" ref="{at}1">{si}+1</f></c>' for at, si in (("A", 1), ("B", second)))
    with ZipFile(io.BytesIO(book("".join(cells)))) as whole:
        sheet = whole.read("xl/worksheets/sheet1.xml")
    assert ("form:f.si" in strange_elements(fromstring(sheet), sheet)) is odd


def test_a_formula_that_fills_its_neighbour_is_another() -> None:
    plain, spread = (formulas(book(f'<c r="A1"><f{how}>1+1</f></c>')) for how in ("", ' t="array" ref="A1:B1"'))
    assert plain.keys() == spread.keys()
    assert plain != spread


@pytest.mark.parametrize("index", ["1_0", "+1", "-1", "&#49;", "&#x31;", " 1", "1.0", "１", "4294967297"])
def test_the_number_of_a_shared_text(index: str) -> None:
    assert codes(book(f'<c r="A1" t="s"><v>{index}</v></c>')) == ["T899"]


@pytest.mark.parametrize(
    ("cell", "alike"),
    [
        ("><v>1_0</v>", False),
        ("><v>0x1</v>", False),
        (' t="b"><v>2</v>', False),
        (' t="&#115;"><v>1</v>', False),
        (' s="0_1"><v>1</v>', False),
        ("><v>-1.5E-3</v>", True),
        (' t="b"><v>1</v>', True),
        (' t="e"><v>#N/A</v>', True),
        (' t="str"><f>"1_0"</f><v>1_0</v>', True),
        (' t="inlineStr"><is><r><t>&#9675;&#10;&#39;</t></r></is>', True),
    ],
)
def test_other_numbers_in_a_cell(cell: str, alike: bool) -> None:
    assert codes(book(f'<c r="A1"{cell}</c>')) == ([] if alike else ["T899"])


@pytest.mark.parametrize(
    "name",
    ["worksheets/../worksheets/sheet1", "worksheets//sheet1", "./worksheets/sheet1", "worksheets/sheet&#49;", "xl/a"],
)
def test_a_sheet_under_a_roundabout_name(name: str) -> None:
    with ZipFile(whole := io.BytesIO(book()), "a") as both:
        both.writestr(f"xl/{name}.xml", both.read("xl/worksheets/sheet1.xml"))
    assert codes(whole.getvalue()) == ["T899"]


@pytest.mark.parametrize("mark", ["○\u2003\u2003○", "○　　○", "○   ○", "\u2003\u2003\u2003○"])
def test_a_sign_that_may_show_in_the_next_cell(mark: str, tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path, [*["○○○×"] * 9, ("○", "○", mark, "")])
    assert "T805" in tally("count", "ballots.xlsx", cwd=town).err
