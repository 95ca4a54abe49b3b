"""The desk writes into files that people edit too: what it does not show, it neither drops nor gives to another."""

from __future__ import annotations

import io
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest
from openpyxl import load_workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.comments import Comment
from openpyxl.drawing.image import Image as Drawn
from PIL import Image

from at_the_desk import Started, press
from building import NAMES, TEN, a_workbook, edit_settings
from calling import a_desk
from running import tally
from tally.desk.people_form import sheet_of, write_people
from tally.desk.rulings_file import rulings_in

pytestmark = pytest.mark.long

Start = Callable[..., Started]
LIST = {"candidates": "c.xlsx#S"}
VOIDED = '[[ruling]]\ncontest="committee"\nballot=1\ncolumn=""\nread_as="void"\nby="监票人"\nreason="有记号"\n'
MARKS: dict[str, tuple[Callable[[Any, int], object], Callable[[Any, int], object]]] = {
    "hidden": (
        lambda sheet, row: setattr(sheet.row_dimensions[row], "hidden", True),
        lambda sheet, row: sheet.row_dimensions[row].hidden,
    ),
    "a comment": (
        lambda sheet, row: setattr(sheet.cell(row, 1), "comment", Comment("已退出", "组织委员")),
        lambda sheet, row: sheet.cell(row, 1).comment,
    ),
    "without a heading": (lambda sheet, row: sheet.cell(row, 5, "已退出"), lambda sheet, row: sheet.cell(row, 5).value),
    "characters struck out": (
        lambda sheet, row: sheet.cell(row, 1, CellRichText(TextBlock(InlineFont(strike=True), NAMES[row - 2]))),
        lambda sheet, row: isinstance(sheet.cell(row, 1).value, CellRichText),
    ),
}


def a_list(folder: Path, change: Callable[[Any], object]) -> None:
    book = load_workbook(a_workbook(folder / "c.xlsx", {"S": [("姓名", "性别"), *zip(NAMES)]}))
    change(book["S"])
    book.save(folder / "c.xlsx")


def saved(folder: Path, rows: Sequence[Sequence[str]]) -> Any:
    write_people(folder, [LIST], {f"0.{row}.{at}": text for row, own in enumerate(rows) for at, text in enumerate(own)})
    return load_workbook(folder / "c.xlsx", rich_text=True)["S"]


@pytest.mark.parametrize("mark", MARKS)
@pytest.mark.parametrize("whose", [2, 3])
@pytest.mark.parametrize("order", [(0, 1, 2, 3), (None, 1, 2, 3), (3, 2, 1, 0), (0, None, 2, 3, 4), (0, 1, None, None)])
def test_a_mark_stays_with_its_person(mark: str, whose: int, order: Sequence[int | None], tmp_path: Path) -> None:
    put, has = MARKS[mark]
    a_list(tmp_path, lambda sheet: put(sheet, whose + 2))
    sheet = saved(tmp_path, [("", "") if at is None else ((*NAMES, "钱夏至")[at], "女") for at in order])
    marked = [str(sheet.cell(row, 1).value) for row in range(2, 8) if has(sheet, row)]
    assert marked == [NAMES[whose]] * (whose in order)


def test_spaces_in_a_font_of_their_own_are_no_run_of_their_own(tmp_path: Path) -> None:
    struck = InlineFont(strike=True)
    spaced = CellRichText(TextBlock(struck, "白"), TextBlock(InlineFont(rFont="Times"), "  "), TextBlock(struck, "露"))
    a_list(tmp_path, lambda sheet: sheet.cell(2, 1, spaced))
    runs = saved(tmp_path, [(name, "女") for name in ("白  露", *NAMES[1:])])["A2"].value
    assert [(run.text, run.font.strike) for run in runs] == [("白  ", True), ("露", True)]


def test_a_name_that_is_put_right_keeps_its_mark(tmp_path: Path) -> None:
    a_list(tmp_path, lambda sheet: sheet.cell(3, 5, "已退出"))
    sheet = saved(tmp_path, [(name, "") for name in (NAMES[0], "乙贰", *NAMES[2:])])
    assert (sheet["A3"].value, sheet["E3"].value) == ("乙贰", "已退出")


def test_nobody_is_put_beside_a_note_that_the_page_does_not_show(tmp_path: Path) -> None:
    a_list(tmp_path, lambda sheet: sheet.cell(6, 5, "已退出"))
    sheet = saved(tmp_path, [(name, "") for name in (*NAMES, "钱夏至")])
    assert [sheet[cell].value for cell in ("A6", "E6", "A7")] == [None, "已退出", "钱夏至"]


def test_a_list_that_is_drawn_on_is_left_to_a_spreadsheet(tmp_path: Path) -> None:
    Image.new("L", (9, 9)).save(picture := io.BytesIO(), "PNG")
    a_list(tmp_path, lambda sheet: sheet.add_image(Drawn(picture), "C3"))
    before = (tmp_path / "c.xlsx").read_bytes()
    saved(tmp_path, [(name, "女") for name in NAMES])
    assert (sheet_of(tmp_path, LIST).file, (tmp_path / "c.xlsx").read_bytes()) == ("c.xlsx", before)


def test_a_ruling_by_hand_is_not_taken_back_by_a_stray_key(page: Any, start: Start, tmp_path: Path) -> None:
    folder = a_desk(tmp_path, *TEN, names=NAMES, seats=3).folder
    (folder / "rulings.toml").write_text(VOIDED, "utf-8")
    page.goto(start(folder).addresses["rulings"])
    asked: list[str] = []
    page.once("dialog", lambda dialog: (asked.append(dialog.message), dialog.dismiss()))
    press(page, "Backspace")
    page.reload()
    assert not asked
    page.get_by_role("button", name="收回").click()
    page.reload()
    assert (len(rulings_in(folder)), "确定收回" in asked[0]) == (1, True)
    page.once("dialog", lambda dialog: dialog.accept())
    with page.expect_navigation():
        page.get_by_role("button", name="收回").click()
    with (folder / "rulings.toml").open("a", encoding="utf-8") as file:
        file.write(VOIDED)
    assert len(rulings_in(folder)) == 1


@pytest.mark.parametrize("both", [False, True])
def test_a_withdrawal_is_not_lost_to_an_older_page(both: bool, page: Any, start: Start, tmp_path: Path) -> None:
    folder = a_desk(tmp_path, names=NAMES, seats=2).folder
    page.goto(start(folder).addresses["desk"])
    page.goto(urljoin(page.url, "/host/settings"))
    edit_settings(folder, ("[[contest]]", f'[[contest]]\nwithdrawn = ["{NAMES[0]}"]'))
    page.get_by_label("退出的候选人").fill("、".join(NAMES[not both : 2]))
    with page.expect_navigation():
        page.get_by_role("button", name="存好").click()
    assert (f"在别处加了{NAMES[0]}" in page.inner_text("main")) is not both
    assert NAMES[0] in (folder / "election.toml").read_text("utf-8")


def test_the_page_doubts_a_margin_that_the_command_doubts(page: Any, start: Start, tmp_path: Path) -> None:
    folder = a_desk(tmp_path, names=NAMES, seats=3).folder
    book = load_workbook(folder / "candidates.xlsx")
    book.create_sheet("说明")["A1"] = f"{NAMES[3]}已退出"
    book.save(folder / "candidates.xlsx")
    page.goto(start(folder).addresses["desk"])
    page.goto(urljoin(page.url, "/host/people"))
    said = tally("verify-margin", cwd=folder).err, page.inner_text("#problems")
    assert ["说的是丁四" in one for one in said] == [True, True]
