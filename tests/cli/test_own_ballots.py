"""A town's own ballot (`--blank`): each sign goes to the person and the answer that are meant, or none is read."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path

import numpy as np
import openpyxl
import pypdfium2
import pytest
import typst
from PIL import Image, ImageDraw

from building import a_folder
from running import Run, tally
from scanning import as_pdf
from tally.documents import fonts
from tally.scanning.form import BallotForm, cells_on
from tally.scanning.registration import register
from tally.scanning.table_cells import find_cells

pytestmark = pytest.mark.long

FOUR = ("王小满", "李立春", "张谷雨", "赵白露")
MM, LEFT, TOP, WIDE, HIGH = 8, 25, 50, 26, 15  # pixels; millimetres
Rows = Sequence[Sequence[str]]
Cells = Iterable[tuple[int, int]]


def printed(path: Path, rows: Rows) -> Image.Image:
    """Write a ballot whose cells are all of one size, as Word makes them, and return its picture."""
    cells = ", ".join(f"[{text}]" for row in rows for text in row)
    table = f"table(columns: {len(rows[0])} * ({WIDE}mm,), rows: {HIGH}mm, align: center + horizon, {cells})"
    source = f'#set page("a4", margin: 0mm)\n#set text(size: 14pt)\n#place(dx: {LEFT}mm, dy: {TOP}mm, {table})'
    path.write_bytes(typst.compile(source.encode(), font_paths=[str(fonts.FOLDER)], ignore_system_fonts=True))
    picture: Image.Image = pypdfium2.PdfDocument(path)[0].render(scale=MM * 25.4 / 72).to_pil().convert("L")
    return picture


def scan(folder: Path, rows: Rows, circles: Cells, *, turn: int = 0, blank_turn: int | None = None) -> Run:
    """Scan one sheet; the empty one is given as a picture where it has a `blank_turn`."""
    town = a_folder(folder, names=FOUR, present=1)
    page, blank = printed(town / "own.pdf", rows), "own.pdf" if blank_turn is None else "own.png"
    page.rotate(blank_turn or 0, expand=True).save(town / "own.png")
    for row, column in circles:
        middle = ((LEFT + (column + 0.5) * WIDE) * MM, (TOP + (row + 0.5) * HIGH) * MM)
        ImageDraw.Draw(page).circle(middle, 3 * MM, outline=40, width=4)
    return tally("scan", as_pdf([page.rotate(turn)], town / "a.pdf"), "--blank", blank, "--json", cwd=town)


def read(town: Path) -> str:
    """Return the signs of the first ballot: the candidates', then name and sign of the other person."""
    row = openpyxl.load_workbook(town / "scan/ballots.xlsx")["党委委员"]["C2:H2"][0]
    return "".join({None: "_", "无法辨认": "?"}.get(cell.value, str(cell.value)) for cell in row)


def down(headings: Sequence[str], names: Sequence[str] = FOUR) -> Rows:
    filled = {"序号": "1", "性别": "男"}
    return [headings, *([name if one == "姓名" else filled.get(one, "") for one in headings] for name in names)]


EMPTY, THREE = [""] * 4, down(["姓名", "赞成", "不赞成", "弃权"])
ACROSS = [["符号", *[""] * 5], ["姓名", *FOUR, ""]]


@pytest.mark.parametrize(
    ("rows", "circles", "signs"),
    [
        (down(["姓名", "赞成", "不赞成"]), [(1, 1), (2, 1), (3, 2)], "○○?___"),
        (down(["姓名", "不赞成", "赞成", "弃权"]), [(1, 2), (2, 1)], "○?____"),
        (down(["序号", "姓名", "性别", "符号"], FOUR[::-1]), [(1, 3)], "___○__"),
        (down(["姓名", "备注", "符号"]), [(2, 2)], "_○____"),
        (down(["序号", "符号", "姓名"]), [(2, 1)], "_○____"),
        (down(["姓名", "赞成符号", "不赞成符号", "弃权符号"]), [(1, 1), (2, 2)], "○?____"),
        (down(["姓名", "赞成", "不赞成", "弃权", "其他意见"]), [(1, 1)], "○_____"),
        (down(["姓名", "选择", "另选人姓名", "符号"]), [(1, 1)], "○_____"),
        (down(["姓名", "是否同意", "意见"]), [(1, 1)], "○_____"),
        (ACROSS[::-1], [(1, 1), (1, 5)], "○___?○"),
        ([*down(["序号", "符号", "姓名"]), ["另选他人", "", ""]], [(5, 1)], "____?○"),
        (down(["姓名", "符号", "另选人姓名", "符号"]), [(1, 1), (1, 3)], "○___?○"),
        ([*down(["姓名", "符号"]), ["", ""], ["", ""]], [(5, 1)], "____?○"),
        ([["符号", *EMPTY], ["候选人", *FOUR[::-1]], ["符号", *EMPTY], ["另选人", *EMPTY]], [(0, 1), (2, 1)], "___○?○"),
        ([["", *EMPTY], ["候选人", *FOUR], ["符号", *EMPTY], ["另选人", *EMPTY]], [(0, 1)], "○_____"),
        ([["姓名", *FOUR], ["符号", *EMPTY], ["符号", *EMPTY], ["另选人姓名", *EMPTY]], [(2, 1)], "____?○"),
        ([["符号", *EMPTY], ["姓名", *FOUR], ["另选人姓名", *EMPTY], ["符号", *EMPTY]], [(3, 1)], "____?○"),
        ([THREE[0], ["样例", "○", "×", "△"], *THREE[1:]], [(2, 1), (3, 2)], "○?____"),
        (down(["姓名", "符号"], ["#box(width: 24mm)[王#h(1fr)小#h(1fr)满]", *FOUR[1:]]), [(1, 1)], "○_____"),
        (down(["姓名", "选择", "理由"]), [(1, 1)], "○_____"),
        (down(["姓名", "赞同", "不赞同"]), [(1, 1), (2, 2)], "○?____"),
    ],
)
def test_boxes_by_their_headings(rows: Rows, circles: Cells, signs: str, tmp_path: Path) -> None:
    scan(tmp_path, rows, circles)
    assert read(tmp_path) == signs


@pytest.mark.parametrize(("turn", "blank_turn"), [(0, None), (180, None), (0, 180), (180, 90)])
def test_either_way_up(turn: int, blank_turn: int | None, tmp_path: Path) -> None:
    scan(tmp_path, ACROSS, [(0, 1), (0, 2)], turn=turn, blank_turn=blank_turn)
    assert read(tmp_path) == "○○____"


@pytest.mark.parametrize(
    ("rows", "blank_turn"),
    [
        (down(["姓名", "不赞成"]), None),
        (down(["姓名", "赞成", "不赞成"]), 0),
        (down(["姓名", "是", "否"]), None),
        ([["姓名", *FOUR], ["赞成", *EMPTY], ["不赞成", *EMPTY]], 0),
        ([["", *EMPTY], ["候选人", *FOUR]], 0),
        ([["姓名", *FOUR], *([answer, "", "", "", ""] for answer in ("赞成", "不赞成", "弃权"))], 0),
    ],
)
def test_boxes_that_could_only_be_guessed(rows: Rows, blank_turn: int | None, tmp_path: Path) -> None:
    assert scan(tmp_path, rows, [], blank_turn=blank_turn).codes == {"T831"}


def test_a_place_for_other_people_that_is_not_found_is_said(tmp_path: Path) -> None:
    (said,) = scan(tmp_path, [*down(["姓名", "符号"]), ["另选他人", ""]], [(1, 1)]).json["problems"]
    assert "只找到0个另选他人栏" in said["found"]


def test_the_empty_ballot_is_laid_upright_whichever_way_is_tried_first(tmp_path: Path) -> None:
    """Else its words would be learnt upside down, and every sheet read so."""
    page = printed(tmp_path / "own.pdf", ACROSS)
    laid = register(np.roll(find_cells(page), 2, axis=1), BallotForm("committee", (*cells_on(page),)))
    assert laid
    assert laid.to_page[0, 0] > 0
