"""A mark on a printed name, no larger than its characters, is shown to people: the other sheets tell what is print."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import openpyxl
import pytest
from PIL import Image, ImageDraw, ImageOps

from building import a_folder
from drawn_ballots import MM, Blank, Voter, blank_ballots, fill_in
from hands import hands
from running import tally
from tally.folder.election import read_election

pytestmark = pytest.mark.long

CROSS = (((-1.8, -1.8), (1.8, 1.8)), ((-1.8, 1.8), (1.8, -1.8)))
LEVEL = (((-5, 0), (5, 0)),)
SHEETS = 8


def middle(blank: Blank, box: str) -> np.ndarray:
    (cell,) = (cell for cell, own in blank.form.names.items() if own == box)
    return np.array((cell.left + cell.right, cell.top + cell.bottom)) / 2 * MM + blank.origin


def doubted(town: Path, pages: list[Image.Image]) -> set[tuple[int, int]]:
    """Scan some sheets; return which boxes of which are left to people, both counted from one."""
    (town / "pages").mkdir()
    for number, page in enumerate(pages):
        page.convert("L").rotate(number / 4 - 1, Image.Resampling.BILINEAR, fillcolor=255).save(
            town / "pages" / f"{number}.jpg"
        )
    tally("scan", "pages", cwd=town)
    rows = [*openpyxl.load_workbook(town / "scan" / "ballots.xlsx")["党委委员"].values][1:]
    assert [row[1] for row in rows[:SHEETS]] == [*range(1, SHEETS + 1)]  # the pages: none is set aside
    return {(at, box) for at, row in enumerate(rows, 1) for box, sign in enumerate(row[2:6], 1) if sign == "无法辨认"}


def filled(town: Path) -> tuple[Blank, list[Image.Image]]:
    (blank,) = blank_ballots(read_election(a_folder(town, present=SHEETS) / "election.toml"))
    return blank, [fill_in(blank, {}, Voter(np.random.default_rng(at), hands())) for at in range(SHEETS)]


def test_small_marks_on_names_are_shown(tmp_path: Path) -> None:
    blank, pages = filled(tmp_path)
    for page, box, strokes in ((pages[1], "2", CROSS), (pages[4], "4", CROSS), (pages[6], "3", LEVEL)):
        for stroke in strokes:
            ImageDraw.Draw(page).line([*map(tuple, np.array(stroke) * MM + middle(blank, box))], (40,) * 3, width=5)
    assert doubted(tmp_path, pages) == {(2, 2), (5, 4), (7, 3)}


def test_another_face_of_type_is_no_mark(tmp_path: Path) -> None:
    blank, pages = filled(tmp_path)
    x, y = middle(blank, "2").astype(int).tolist()
    area = (x - 70, y - 40, x + 70, y + 40)
    pages[2].paste(ImageOps.mirror(pages[2].crop(area)), area)
    assert doubted(tmp_path, pages) == set()
