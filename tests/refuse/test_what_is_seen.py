"""Cells that a person sees otherwise than they read: struck out, white on white, shown as another sign."""

from __future__ import annotations

import zipfile
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.comments import Comment
from openpyxl.formatting.rule import IconSetRule, Rule
from openpyxl.styles import Border, Font, PatternFill, Side
from openpyxl.styles.colors import Color
from openpyxl.styles.differential import DifferentialStyle
from openpyxl.worksheet.worksheet import Worksheet

from building import a_whole_folder, a_workbook
from running import Run, tally

SHEET = "党委委员"
Change = Callable[[Worksheet], object]


def counted(folder: Path, change: Change, file: str = "ballots.xlsx") -> Run:
    book = load_workbook(folder / file)
    change(book[SHEET])
    book.save(folder / file)
    return tally("count", folder / "ballots.xlsx", "--election", folder, "--json")


def styled(cell: str, **style: Any) -> Change:
    """Return what gives a cell another style."""

    def change(sheet: Worksheet) -> None:
        for name, value in style.items():
            setattr(sheet[cell], name, value)

    return change


def put(cell: str, value: object, **style: Any) -> Change:
    def change(sheet: Worksheet) -> None:
        sheet[cell] = value
        styled(cell, **style)(sheet)

    return change


STRUCK, WHITE = InlineFont(strike=True), InlineFont(color="FFFFFFFF")
LINE = Border(diagonal=Side("thin"), diagonalDown=True)
REFUSED: dict[str, tuple[Change, str, str]] = {
    "a mark struck out": (styled("C4", font=Font(strike=True)), "T801", "C4"),
    "a line through the cell": (styled("C4", border=LINE), "T801", "C4"),
    "a candidate struck out in the headings": (styled("C1", font=Font(strike=True)), "T801", "C1"),
    "one of two signs struck out": (put("C4", CellRichText(TextBlock(STRUCK, "○"), "×")), "T801", "C4"),
    "all parts struck out": (put("C4", CellRichText(TextBlock(STRUCK, "○"), TextBlock(STRUCK, " "))), "T801", "C4"),
    "white letters": (styled("C4", font=Font(color="FFFFFF")), "T802", "C4"),
    "letters in the theme's background": (styled("C4", font=Font(color=Color(theme=0))), "T802", "C4"),
    "nearly white letters": (styled("C4", font=Font(color=Color(theme=0, tint=-0.05))), "T802", "C4"),
    "black on black": (styled("C4", fill=PatternFill("solid", fgColor="000000")), "T802", "C4"),
    "letters of one point": (styled("C4", font=Font(size=1)), "T802", "C4"),
    "a format that shows nothing": (styled("C4", number_format=";;;"), "T802", "C4"),
    "a white part of a text": (put("C4", CellRichText(TextBlock(WHITE, "○"), "×")), "T802", "C4"),
}


def where(how: str, cells: str = "B2:E11", **look: Any) -> Change:
    """Return what adds a conditional format: `how` is the formula for the first of its cells, or what they equal."""
    look = {"font": Font(strike=True), **look}

    def change(sheet: Worksheet) -> None:
        kind = {"type": "expression"} if how[0].isalpha() or how[0] == "$" else {"type": "cellIs", "operator": "equal"}
        sheet.conditional_formatting.add(cells, Rule(**kind, formula=[how], dxf=DifferentialStyle(**look)))

    return change


REFUSED |= {
    "struck out where the 票号 is 4": (where("$A2=4", "C2:C11"), "T801", "C5"),
    "struck out where it is empty on the right": (where('E2=""', "D2:D11"), "T801", "D11"),
    "white where it is ×": (where('"×"', "B2:B11", font=Font(color="FFFFFF")), "T802", "B11"),
    "struck out where a word stands": (where("A5=4", "C5"), "T801", "C5"),
    "a comment that corrects": (
        lambda sheet: setattr(sheet["C4"], "comment", Comment("甲:\n应为×", "甲")),
        "T806",
        "C4",
    ),
}


@pytest.mark.parametrize("kind", REFUSED)
def test_what_is_not_there_for_a_person_is_refused(kind: str, tmp_path: Path) -> None:
    change, code, cell = REFUSED[kind]
    run = counted(a_whole_folder(tmp_path / "town"), change)
    assert run.status == 1
    refusing = [problem for problem in run.json["problems"] if problem["severity"] == "error"]
    assert [(problem["code"], problem["place"].split(" › ")[-1]) for problem in refusing] == [(code, cell)]


def test_a_row_struck_out_is_one_problem(tmp_path: Path) -> None:
    def change(sheet: Worksheet) -> None:
        for cell in sheet[5]:
            cell.font = Font(strike=True)

    run = counted(a_whole_folder(tmp_path / "town"), change)
    assert [(problem["code"], problem["place"].split(" › ")[-1]) for problem in run.json["problems"]] == [
        ("T801", "5行")
    ]


READ: dict[str, tuple[Change, str]] = {  # how candidate 甲一 is marked on the first ballot
    "a format over a figure": (put("B2", 1, number_format='"×"'), "×"),
    "formats by figure": (put("B2", 2, number_format='[=1]"○";[=2]"×";'), "×"),
    "a format that shows one sign for any text": (put("B2", "×", number_format=';;;"○"'), "○"),
    "a letter in a font of signs": (put("B2", "O", font=Font(name="Wingdings 2")), "×"),
    "an inserted sign": (put("B2", CellRichText(TextBlock(InlineFont(rFont="Wingdings"), "\uf0fb"))), "×"),
}


@pytest.mark.parametrize("kind", READ)
def test_a_sign_is_read_as_it_is_shown(kind: str, tmp_path: Path) -> None:
    change, sign = READ[kind]
    plain = counted(a_whole_folder(tmp_path / "plain"), put("B2", sign))
    shown = counted(a_whole_folder(tmp_path / "shown"), change)
    assert shown.status == 0, shown.err
    assert shown.json["contests"] == plain.json["contests"]
    assert [problem["code"] for problem in shown.json["problems"] if problem["severity"] == "warning"] == ["T803"]


def test_a_heading_that_shows_another_name_than_it_holds_is_said(tmp_path: Path) -> None:
    def masked(sheet: Worksheet) -> None:
        put("C1", "某某", number_format=f';;;"{sheet["C1"].value}"')(sheet)

    shown = counted(a_whole_folder(tmp_path), masked)
    assert [problem["code"] for problem in shown.json["problems"] if problem["severity"] == "warning"] == ["T803"]


@pytest.mark.parametrize(
    ("title", "said"), [("发出选票11张", ["T878"]), ("实发：11张", ["T878"]), ("发出选票10张", [])]
)
def test_a_title_with_more_ballots_issued_is_said(title: str, said: list[str], tmp_path: Path) -> None:
    def titled(sheet: Worksheet) -> None:
        sheet.insert_rows(1)
        sheet["A1"] = title

    shown = counted(a_whole_folder(tmp_path), titled)
    assert [problem["code"] for problem in shown.json["problems"] if problem["severity"] == "warning"] == said


def plainly_dressed(sheet: Worksheet) -> None:
    """Dress a sheet as people do: nothing of this changes what is seen."""
    for row in sheet.iter_rows():
        for cell in row:
            head = cell.row == 1
            cell.font = Font(color="FFFFFF" if head else "1F1F1F", bold=head, strike=False, name="宋体", size=12)
            cell.fill = PatternFill("solid", fgColor="4472C4") if head else PatternFill()
            cell.border = LINE if cell.coordinate == "A1" else Border()
            cell.number_format = '_ * #,##0_ ;_ * -#,##0_ ;_ * "-"_ ;_ @_ '
    sheet["B3"] = CellRichText(TextBlock(InlineFont(b=True, rFont="黑体", sz=16), "○"))
    sheet["K2"].font = Font(strike=True)  # nothing stands there
    where('$B2="×"', font=Font(color="9C0006", bold=True), fill=PatternFill(bgColor="FFC7CE"))(sheet)
    sheet.conditional_formatting.add("B2:E11", IconSetRule("3TrafficLights1", "percent", [0, 33, 67]))


SAID: dict[str, tuple[Change, str]] = {
    "a format that holds nobody knows when": (where("AND($A2=4,LEN(C2)>0)"), "T805"),
    "a comment": (lambda sheet: setattr(sheet["C4"], "comment", Comment("看了两遍", "甲")), "T807"),
    "columns without width": (lambda sheet: setattr(sheet.column_dimensions["C"], "width", 0.1), "T348"),
    "rows without height": (lambda sheet: setattr(sheet.row_dimensions[4], "height", 0.1), "T348"),
}


@pytest.mark.parametrize("kind", SAID)
def test_what_cannot_be_told_is_said(kind: str, tmp_path: Path) -> None:
    change, code = SAID[kind]
    run = counted(a_whole_folder(tmp_path / "town"), change)
    assert run.status == 0, run.err
    assert [problem["code"] for problem in run.json["problems"] if problem["severity"] == "warning"] == [code]
    assert code in run.err


YELLOW, GREEN = (PatternFill("solid", fgColor=colour) for colour in ("FFFF00", "92D050"))


def painted(rows: Sequence[int], **style: Any) -> Change:
    """Return what gives whole rows a colour."""

    def change(sheet: Worksheet) -> None:
        for row in rows:
            for cell in sheet[row]:
                styled(cell.coordinate, **style)(sheet)

    return change


def in_colours(sheet: Worksheet) -> None:
    """Mark by colour alone, as on a wall chart."""
    for at, cell in enumerate(cell for row in sheet["B2:E11"] for cell in row):
        cell.fill = (YELLOW, GREEN)[at * at % 7 % 2]


SINGLED_OUT: dict[str, tuple[Change, list[str]]] = {
    "a yellow ballot": (painted([4], fill=YELLOW), ["4行"]),
    "a ballot in red": (painted([4, 9], font=Font(color="FF0000")), ["4行", "9行"]),
    "a ballot greyed out": (painted([4], font=Font(color="A6A6A6")), ["4行"]),
    "all ballots": (painted(range(2, 12), fill=GREEN), []),
    "every second row, whose empty cells the file omits": (
        lambda sheet: [
            styled(cell.coordinate, fill=GREEN)(sheet) for row in range(3, 12, 2) for cell in sheet[row] if cell.value
        ],
        [],
    ),
    "a yellow mark": (styled("C4", fill=YELLOW), ["C4"]),
    "a yellow 票号": (styled("A4", fill=YELLOW), ["A4"]),
    "every second row": (painted(range(2, 12, 2), fill=YELLOW), []),
    "every third row": (painted(range(3, 12, 3), fill=YELLOW), []),
    "headings": (painted([1], fill=GREEN), []),
    "a ballot on every second row's colour": (
        lambda sheet: [painted(range(2, 12, 2), fill=YELLOW)(sheet), painted([5], fill=GREEN)(sheet)],
        ["5行"],
    ),
    "a column": (lambda sheet: [styled(f"C{row}", fill=YELLOW)(sheet) for row in range(1, 12)], []),
    "each × in red": (
        lambda sheet: [
            styled(cell.coordinate, font=Font(color="FF0000"))(sheet)
            for row in sheet["B2:E11"]
            for cell in row
            if cell.value == "×"
        ],
        [],
    ),
}


@pytest.mark.parametrize("kind", SINGLED_OUT)
def test_a_colour_that_singles_out_a_ballot_is_asked_about(kind: str, tmp_path: Path) -> None:
    change, places = SINGLED_OUT[kind]
    run = counted(a_whole_folder(tmp_path / "town"), change)
    told = [problem["found"].split("：")[1].split("、") for problem in run.json["problems"]]
    assert (run.status, told) == (0, [places] if places else []), run.err


def test_a_colour_is_asked_about_in_another_layout(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    rows = [("票号", "赞成的候选人"), *((number, "甲一、乙二、丙三") for number in range(1, 11))]
    a_workbook(folder / "ballots.xlsx", {SHEET: rows})
    assert "T882" in counted(folder, painted([4], fill=YELLOW)).codes


def test_colours_for_signs_are_asked_about(tmp_path: Path) -> None:
    run = counted(a_whole_folder(tmp_path / "town"), in_colours)
    assert "T882" in [problem["code"] for problem in run.json["problems"]]


DRAWN = """<xdr:wsDr xmlns:xdr="http://schemas.openxmlformats.org/drawingml/2006/spreadsheetDrawing"
xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main">
<xdr:twoCellAnchor><xdr:from><xdr:col>2</xdr:col><xdr:row>3</xdr:row></xdr:from><xdr:cxnSp/></xdr:twoCellAnchor>
<xdr:twoCellAnchor><xdr:from><xdr:col>9</xdr:col><xdr:row>3</xdr:row></xdr:from><xdr:graphicFrame/></xdr:twoCellAnchor>
</xdr:wsDr>"""


@pytest.mark.parametrize("words", ["", "3号作废"])
def test_a_shape_drawn_over_a_ballot_is_said_with_its_words(words: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    kind = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/drawing"
    listed = f'<Relationships><Relationship Id="rId1" Type="{kind}" Target="../drawings/drawing1.xml"/></Relationships>'
    with zipfile.ZipFile(folder / "ballots.xlsx", "a") as package:
        package.writestr("xl/drawings/drawing1.xml", DRAWN.replace("</xdr:from>", f"</xdr:from><t>{words}</t>", 1))
        package.writestr("xl/worksheets/_rels/sheet1.xml.rels", listed)
    [problem] = tally("count", folder / "ballots.xlsx", "--election", folder, "--json").json["problems"]
    assert (problem["code"], problem["place"].split(" › ")[-1]) == ("T808", "C4")
    assert problem["found"].endswith(f"C4“{words}”" if words else "C4")


def test_dress_alone_is_nothing(tmp_path: Path) -> None:
    plain = counted(a_whole_folder(tmp_path / "plain"), lambda _: None)
    dressed = counted(a_whole_folder(tmp_path / "dressed"), plainly_dressed)
    assert dressed.status == 0, dressed.err
    assert (dressed.json["contests"], dressed.json["problems"]) == (plain.json["contests"], [])


SHARED = (
    '<sst xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><si><t>○</t></si><si/>'
    "<si><r><rPr><sz val='11'/><rFont val='宋体'/></rPr><t>×</t></r></si>"
    "<si><r><rPr><strike/><sz val='11'/></rPr><t>○</t></r><r><t>×</t></r></si></sst>"
)


@pytest.mark.parametrize(("text", "codes"), [(0, []), (2, []), (3, [("T801", "B11")])])
def test_a_text_that_cells_share(text: int, codes: list[tuple[str, str]], tmp_path: Path) -> None:
    """Excel keeps all texts in a part of their own, those with fonts of their own among them."""
    folder = a_whole_folder(tmp_path / "town")
    path = folder / "ballots.xlsx"
    with zipfile.ZipFile(path) as package:
        parts = {name: package.read(name).decode() for name in package.namelist()}
    start = parts["xl/worksheets/sheet1.xml"].index('<c r="B11"')
    head, cell = parts["xl/worksheets/sheet1.xml"][:start], parts["xl/worksheets/sheet1.xml"][start:]
    parts["xl/worksheets/sheet1.xml"] = f'{head}<c r="B11" t="s"><v>{text}</v>{cell[cell.index("</c>") :]}'
    parts["xl/sharedStrings.xml"] = SHARED
    kind = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/sharedStrings"
    own = f'<Relationship Id="rId99" Type="{kind}" Target="sharedStrings.xml"/></Relationships>'
    relations = "xl/_rels/workbook.xml.rels"
    parts[relations] = parts[relations].replace("</Relationships>", own)
    with zipfile.ZipFile(path, "w") as package:
        for name, data in parts.items():
            package.writestr(name, data)
    run = tally("count", path, "--election", folder, "--json")
    assert [(problem["code"], problem["place"].split(" › ")[-1]) for problem in run.json["problems"]] == codes


@pytest.mark.parametrize(("style", "code"), [({"font": Font(strike=True)}, "T801"), ({"number_format": ";;;"}, "T802")])
def test_a_candidate_whom_nobody_sees_in_the_list(style: dict[str, Any], code: str, tmp_path: Path) -> None:
    run = counted(a_whole_folder(tmp_path / "town"), styled("A3", **style), "candidates.xlsx")
    assert run.status == 1
    assert [(problem["code"], problem["place"].split(" › ")[-1]) for problem in run.json["problems"]] == [(code, "A3")]
