"""Files that hold the same words and show others, beside those that only went through another program."""

from __future__ import annotations

import io
from collections.abc import Callable
from hashlib import sha256
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import docx
import openpyxl
import pytest
from openpyxl.chart import BarChart
from openpyxl.formatting.rule import ColorScaleRule, FormulaRule
from openpyxl.styles import Border, Font, PatternFill, Side
from openpyxl.worksheet.table import Table

from refuse.sheets_of_other_formats import Formula, an_ods
from tally.documents.reprinted.own_claims import false_claims
from tally.records.left_by_programs import is_left_by_a_program
from tally.records.published import recount
from tally.records.resaved.saved_again import changed_since
from tally.sheets.shown.appearance import appearance, in_words, misleads, new_in
from tally.sheets.shown.word_seen import seen
from trust.frauds import in_book, in_parts
from trust.test_what_papers_show import rewritten

pytestmark = pytest.mark.long

BOOK = "ballots.xlsx"
CROSS = Border(diagonal=Side("thin"), diagonalDown=True)
Change = Callable[[Path], None]


@pytest.fixture
def book(tmp_path: Path) -> Path:
    """A sheet as clerks dress theirs: a line through its corner, a red cell, today's date, noughts not shown."""
    made = openpyxl.Workbook()
    sheet = made.worksheets[0]
    for row in (["票号", "甲一", "乙二"], [1, "不赞成", "赞成"], [2, None, "赞成"], ["合计", "=TODAY()", True]):
        sheet.append(row)
    sheet["A1"].border, sheet["C2"].fill = CROSS, PatternFill("solid", fgColor="FF4040")
    sheet["A4"].number_format = "0;;"
    made.save(tmp_path / BOOK)
    in_parts(BOOK, "</f>.*?</c>", "</f><v>45000</v></c>")(tmp_path)
    return tmp_path / BOOK


def styled(cell: str, **form: object) -> Change:
    return in_book(BOOK, lambda sheet: [setattr(sheet[cell], *one) for one in form.items()])


def ruled(rule: Any) -> Change:
    return in_book(BOOK, lambda sheet: sheet.conditional_formatting.add("A2:C2", rule))


def wide(letters: float, column: str = "B") -> Change:
    return in_book(BOOK, lambda sheet: setattr(sheet.column_dimensions[column], "width", letters))


a_table = in_book(BOOK, lambda sheet: sheet.add_table(Table(displayName="T", ref="A1:C3")))


@pytest.mark.parametrize(
    ("changes", "named", "accused"),
    [
        ([styled("B3", border=CROSS)], "Sheet!B", True),
        ([styled("A2", number_format="d")], "Sheet!A", True),
        ([styled("B2", font=Font(color="FFFF99"))], "Sheet!B", True),
        ([wide(4)], "装不下", True),
        ([ruled(FormulaRule(formula=["TRUE"], font=Font(color="FF4040")))], "Sheet!C", True),
        ([ruled(ColorScaleRule("min", None, "000000", end_type="max", end_color="000000"))], "色阶", True),
        ([a_table, in_parts(BOOK, 'id="2" name="[^"]*"', 'id="2" name="丁四"')], "丁四", True),
        ([in_parts(BOOK, '<c r="C3"', '<c r="C3"><v>7</v></c><c r="C3"')], BOOK, True),
        ([in_parts(BOOK, "<v>2", "<v>2<!---->")], BOOK, True),
        ([in_parts(BOOK, "</worksheet>", "<scenarios/></worksheet>")], "scenarios", True),
        ([in_parts(BOOK, 'Target="styles', 'Target="other')], "other", True),
        ([in_parts(BOOK, "<font>", '<font xmlns="urn:x">')], "fonts/font", True),
        ([a_table], "表格", False),
        ([styled("B2", fill=PatternFill("solid", fgColor="FFFF00"))], "颜色", False),
        ([wide(2.5, "A")], "装不下", False),
        ([wide(1.5, "A")], "装不下", True),
        ([wide(5.5)], "", False),
        ([in_parts(BOOK, "</fonts>", '<font><sz val="48"/></font></fonts>')], "", False),
    ],
)
def test_what_is_new_in_a_workbook(changes: list[Change], named: str, accused: bool, book: Path) -> None:
    before = appearance(book)
    for change in changes:
        change(book.parent)
    new = new_in(book, before)
    assert (named in "".join(map(str, in_words(new))), misleads(new)) == (True, accused), new


@pytest.mark.parametrize(
    ("formula", "accused"),
    [('=COUNTIF(A1:A2,"不赞成")', False), ('=1*(A1="不赞成")', False), ('=IF(A1,"不赞成")', True)],
)
def test_words_that_a_formula_only_looks_for_need_no_room(formula: str, accused: bool, book: Path) -> None:
    in_book(BOOK, lambda sheet: [sheet.cell(1, 8, formula), sheet.cell(1, 9, 1)])(book.parent)
    before = appearance(book)
    wide(4, "H")(book.parent)
    assert misleads(new_in(book, before)) == accused


def counted(book: Path) -> dict[str, str]:
    with ZipFile(book.with_name("counted.zip"), "w") as kept:
        kept.write(book, BOOK)
    return {"path": BOOK, "role": "ballots", "sha256": sha256(book.read_bytes()).hexdigest()}


def test_what_follows_from_the_date_changes_with_it_and_nothing_else(book: Path) -> None:
    cells = '<c r="C4"><f>D4+1</f><v>45001</v></c><c r="D4"><f>Sheet!$B$4</f><v>45000</v></c>'
    in_parts(BOOK, '<c r="C4".*?</c>', cells + '<c r="E4"><f>A2+76</f><v>77</v></c>')(book.parent)
    entry, lines = counted(book), recount.lines_of(book)
    for _ in "BCD":
        in_parts(BOOK, "<v>45", "<v>46")(book.parent)
    assert (changed_since(entry, book, book.parent), recount.lines_of(book)) == ((), lines)
    in_parts(BOOK, "<v>77", "<v>78")(book.parent)
    assert changed_since(entry, book, book.parent)
    assert recount.lines_of(book) != lines


def test_a_chart_sheet_may_become_a_worksheet_and_spaces_be_kept(tmp_path: Path) -> None:
    """As LibreOffice saves them."""
    book, first, second = tmp_path / BOOK, openpyxl.Workbook(), openpyxl.Workbook()
    first.worksheets[0]["A1"] = second.worksheets[0]["A1"] = " ○"
    first.create_chartsheet("图").add_chart(BarChart())
    second.create_sheet("图").add_chart(BarChart())
    first.save(book)
    in_parts(BOOK, ' xml:space="preserve"', "")(tmp_path)
    entry, before = counted(book), appearance(book)
    assert before
    second.save(book)
    assert (changed_since(entry, book, tmp_path), new_in(book, before)) == ((), [])


def test_what_changes_by_saving_is_no_change(book: Path) -> None:
    entry, lines = counted(book), recount.lines_of(book)
    for old, new in (("45000", "46001"), ('t="b">', 't="b"><f>TRUE()</f>'), ('"0;;"', '"0;;;"')):
        in_parts(BOOK, old, new)(book.parent)
    assert (changed_since(entry, book, book.parent), recount.lines_of(book)) == ((), lines)
    in_parts(BOOK, '<c r="B4".*?</c>', '<c r="B4" t="str"><f>TODAY()</f><v>丁四当选</v></c>')(book.parent)
    assert changed_since(entry, book, book.parent)


def test_a_formula_that_was_filled_along_may_be_spelled_out(book: Path) -> None:
    formula = 'IF(1,"比这一格长得多的一句话")'
    cells = f'<c r="A3"><f t="shared" si="0" ref="A3:B3">{formula}</f></c><c r="B3"><f t="shared" si="0"/></c>'
    in_parts(BOOK, '<c r="A3".*?</c>', cells)(book.parent)
    before = appearance(book)
    in_parts(BOOK, '<f t="shared" si="0"/>', f"<f>{formula}</f>")(book.parent)
    assert before
    assert new_in(book, before) == []


def test_the_script_reads_no_text_that_office_programs_skip(book: Path) -> None:
    in_parts(BOOK, "<t>", '<t xmlns="urn:x">')(book.parent)
    with pytest.raises(ValueError, match=BOOK):
        recount.sheets_of(book)


VOTES = "<w:t>82</w:t>"
BEGIN, SEPARATE, END = (f'<w:fldChar w:fldCharType="{kind}"/>' for kind in ("begin", "separate", "end"))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (VOTES, f"{BEGIN}{SEPARATE}<w:t>1</w:t>{END}{VOTES}"),
        (VOTES, f"{BEGIN}{VOTES}{END}"),
        (VOTES, "<w:instrText>82</w:instrText>"),
        (VOTES, '<t xmlns="urn:x">82</t>'),
        (VOTES, "<w:br/>" * 40 + VOTES),
        ("</w:tc><w:tc>", "</w:tc></w:tr><w:tr><w:tc>"),
        ("</w:tcPr><w:p><w:r>", '<w:gridSpan w:val="2"/></w:tcPr><w:p><w:r>'),
        ("</w:tcPr>", '<w:tcBorders><w:tl2br w:val="single"/></w:tcBorders></w:tcPr>'),
        ('w:w="12240"', 'w:w="4000"'),
        ("</w:sectPr>", "<w:titlePg/></w:sectPr>"),
    ],
)
def test_a_word_file_that_shows_other_figures(old: str, new: str) -> None:
    paper = docx.Document()
    name, votes = paper.add_table(2, 2).rows[0].cells
    name.text, votes.text = "丁四", "82"
    paper.save(whole := io.BytesIO())
    assert seen(rewritten(whole.getvalue(), {"word/document.xml": (old, new)})) != seen(whole.getvalue())


@pytest.mark.parametrize(
    ("name", "content", "left"),
    [
        ("~$名单.doc", "当选：丁四".encode(), False),
        ("~$名单.xls", "当选：丁四".encode("utf-16"), False),
        ("~$名单.pdf", b"\x05\0%PDF", False),
        ("._名单.html", b"\x00\x05\x16\x07<p>", False),
        (".~lock.名单.docx#", b",li,pc,20.11.2026 10:00,file:///a;", True),
        ("~$名单.xlsx", b"\x02li".ljust(165), True),
    ],
)
def test_a_lock_is_known_by_what_it_holds(name: str, content: bytes, left: bool, tmp_path: Path) -> None:
    (tmp_path / name).write_bytes(content)
    assert is_left_by_a_program(tmp_path / name, tmp_path) is left


def test_an_own_template_may_word_the_result_and_not_change_it() -> None:
    people = [{"name": "丙三", "approve": 32, "oppose": 28}, {"name": "丁四", "approve": 30, "oppose": 29}]
    contest = {"candidates": people, "write_ins": [], "outcome": {"elected": ["丙三"]}, "majority": {"need": 31}}
    true = [
        "丙三32票当选，丁四30票未当选。",
        "1｜丙　三｜45｜32｜当选",
        "丁四｜30｜未当选",
        "当选需31票：丙三、丁四",
        "收回60张",
    ]
    true += ["丁四离当选还差1票", "得31票以上的当选，得票如下：丙三32票、丁四30票", "未当选的不列，名单：丙三"]
    false = ["丁四３３票", "丙三28票", "丙三｜30｜28", "丁四｜30｜当选", "当选：丙三、丁四", "丙三没有当选", "收回66张"]
    true += ["实到代表60人，应选1名", "收回的多于发出的，选举无效。", "选举有效□　选举无效□", "第1名当选", "第二次当选"]
    false += ["实到代表58人", "应选名额：2名", "本次选举无效。", "以上结果作废", "第一名不当选", "序号2当选"]
    contest |= {"seats": 1, "outcome": {"elected": ["丙三"], "status": "complete"}}
    record = {"contests": [contest], "attendance": {"present": 60}}
    assert list(false_claims([*true, *false], ["丙三｜32｜28", "丁四｜30｜29"], record)) == false


def test_a_formula_put_into_an_opendocument_sheet_is_a_change(tmp_path: Path) -> None:
    book = an_ods(tmp_path / "b.ods", [("票号", "甲一"), (1, "○")])
    entry = counted(book)
    an_ods(book, [("票号", Formula("甲一")), (1, "○")])
    assert [str(one.place) for one in changed_since(entry, book, tmp_path) or ()] == ["公式"]
