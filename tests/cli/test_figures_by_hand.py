"""Figures that people wrote round the ballots are held against them where others would be elected."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


@pytest.mark.parametrize(("noted", "told"), [(21, True), (20, False), (24, False)])
def test_more_present_on_the_cover_of_a_counting_place(noted: int, told: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, names=NAMES, seats=4, present=20), ("entitled = 20", "entitled = 24"))
    tally("template", "--out", "p.xlsx", cwd=tmp_path)
    book = load_workbook(tmp_path / "p.xlsx")
    label = next(cell for row in book["封面"] for cell in row if cell.value == "实到")
    book["封面"].cell(label.row + 1, label.column, noted)
    sheet = book["党委委员"]
    sheet.delete_rows(2, sheet.max_row)
    heads = [cell.value for cell in sheet[1]]
    for row, cells in enumerate(ballot_rows(["○○○○×", "○○○×○"], HEADER)[1:], 2):
        for heading, cell in zip(HEADER, cells, strict=True):
            sheet.cell(row, heads.index(heading) + 1, cell)
    book.save(tmp_path / "p.xlsx")
    run = tally("count", "p.xlsx", "--partial", "--place", "东片", cwd=tmp_path)
    assert (run.status, f"这里写实到{noted}名" in run.err) == (0, told), run.err


@pytest.mark.parametrize(
    ("line", "told"),
    [
        (("部分无效", 0, 0, 0, 3, 0), True),
        (("弃权", "", "", "", 3, ""), True),
        (("部分无效", 3, 0, 0, 0, 0), False),
        (("弃权", 0, 0, 0, 0, 0), False),
        (("弃权", 40, 40, 40, 40, 40), False),  # a formula that counts the empty rows too
    ],
)
def test_a_row_of_abstentions(line: tuple[object, ...], told: bool, tmp_path: Path) -> None:
    ballots = Random(1).sample(["○○○○×"] * 16 + ["○○○×○"] * 14 + ["×○○○○"] * 10, 40)
    rows = [*ballot_rows(ballots, HEADER), ("合计", 30, 40, 40, 26, 24), line]
    a_workbook(a_folder(tmp_path, names=NAMES, seats=4, present=40) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "T857" in run.err) == (0, told), run.err
