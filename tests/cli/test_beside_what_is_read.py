"""Lines, comments, pictures and shorthand right beside the cells that are read, each with its honest twin."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import Workbook, load_workbook
from openpyxl.comments import Comment
from openpyxl.drawing.image import Image
from openpyxl.styles import Font
from PIL.Image import new

from building import NAMES, TEN, a_whole_folder
from running import tally

pytestmark = pytest.mark.long


def said(folder: Path, change: Callable[[Workbook], object]) -> str:
    book = load_workbook(path := a_whole_folder(folder) / "ballots.xlsx")
    change(book)
    book.save(path)
    return tally("count", "ballots.xlsx", cwd=folder).err


@pytest.mark.parametrize(
    ("font", "code"),
    [(Font(strike=True), "T801"), (Font(color="FF0000"), "T882"), (Font(b=True), "T882"), (Font(size=12), "")],
)
def test_the_time_of_an_answer_put_out(tmp_path: Path, font: Font, code: str) -> None:
    def as_a_form(book: Workbook) -> None:
        book.remove(book["党委委员"])
        sheet = book.create_sheet("党委委员")
        sheet.append(["提交时间（自动）", "请选择赞成的候选人"])
        for at, ballot in enumerate(TEN):
            sheet.append([f"10:0{at}", "┋".join(name for name, sign in zip(NAMES, ballot, strict=True) if sign == "○")])
        sheet["A4"].font = font

    told = said(tmp_path, as_a_form)
    assert "".join(one for one in ("T801", "T882") if one in told) == code


@pytest.mark.parametrize(
    ("words", "asked"),
    [
        ("5、9号票作废", True),
        ("还有3张在流动票箱", True),
        ("用正楷填写", False),
        ("实际到会13人", True),
        ("两列录反了", True),
        ("有效票+无效票=收回票", False),
    ],
)
def test_a_comment_on_the_cover(tmp_path: Path, words: str, asked: bool) -> None:
    def comment(book: Workbook) -> None:
        book.create_sheet("封面").cell(1, 1, "录入表").comment = Comment(words, "")

    assert ("T807" in said(tmp_path, comment)) == asked


@pytest.mark.parametrize(
    ("sheet", "asked"),
    [("裁定", True), ("废票", True), ("二组", True), ("票样", False), ("封面", False), ("监票人签字", False)],
)
def test_a_sheet_that_is_a_photograph(tmp_path: Path, sheet: str, asked: bool) -> None:
    new("RGB", (40, 40)).save(picture := BytesIO(), "PNG")
    assert ("T808" in said(tmp_path, lambda book: book.create_sheet(sheet).add_image(Image(picture), "A1"))) == asked


@pytest.mark.parametrize(("cells", "asked"), [(("1、4", "3", "2、3"), True), (("剪角",) * 3, False)])
def test_ballots_that_go_on_in_shorthand(tmp_path: Path, cells: tuple[str, ...], asked: bool) -> None:
    def go_on(book: Workbook) -> None:
        sheet = book.create_sheet("续")
        for row in [("票号", "情况"), *enumerate(cells, 11)]:
            sheet.append(row)

    assert ("T879" in said(tmp_path, go_on)) == asked


@pytest.mark.parametrize(("heading", "asked"), [("复核（√为废票）", True), ("复核（无误的打√）", False)])
def test_brackets_that_change_a_heading(tmp_path: Path, heading: str, asked: bool) -> None:
    def tick(book: Workbook) -> None:
        sheet = book["党委委员"]
        sheet.cell(2, sheet.cell(1, sheet.max_column + 1, heading).column, "√")

    assert ("括号里的话没有读" in said(tmp_path, tick)) == asked


@pytest.mark.parametrize("number", ["'3", "票3", "票号：3"])
def test_a_number_twice_in_another_spelling(tmp_path: Path, number: str) -> None:
    assert "T344" in said(tmp_path, lambda book: book["党委委员"].cell(11, 1, number))
