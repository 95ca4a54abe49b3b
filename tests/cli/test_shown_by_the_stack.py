"""What only the whole stack shows: a small mark on a name, names that changed places, a sheet added again."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import numpy as np
import openpyxl
import pytest
from openpyxl.styles import Font
from PIL import Image, ImageDraw, ImageOps

from building import NAMES, a_folder, edit_settings
from drawn_ballots import MM, Blank, Voter, blank_ballots, fill_in, seal
from hands import hands
from running import Run, tally
from tally.folder.election import read_election
from tally.scanning.pages import PageAt
from tally.scanning.reading import read_page
from tally.scanning.stack import _with_one_list

pytestmark = pytest.mark.long

CROSS = (((-1.8, -1.8), (1.8, 1.8)), ((-1.8, 1.8), (1.8, -1.8)))
LEVEL = (((-5, 0), (5, 0)),)
SHEETS = 8


def middle(blank: Blank, box: str) -> np.ndarray:
    (cell,) = (cell for cell, own in blank.form.names.items() if own == box)
    return np.array((cell.left + cell.right, cell.top + cell.bottom)) / 2 * MM + blank.origin


def scanned(town: Path, pages: list[Image.Image], *options: str) -> Run:
    folder = town / f"pages{len(options)}"
    folder.mkdir()
    for number, page in enumerate(pages):
        page.convert("L").rotate(number / 4 - 1, Image.Resampling.BILINEAR, fillcolor=255).save(
            folder / f"{number}.jpg"
        )
    return tally("scan", folder, *options, cwd=town)


def doubted(town: Path, pages: list[Image.Image]) -> set[tuple[int, int]]:
    """Scan some sheets; return which boxes of which are left to people, both counted from one."""
    scanned(town, pages)
    rows = [*openpyxl.load_workbook(town / "scan" / "ballots.xlsx")["党委委员"].values][1:]
    assert [row[1] for row in rows[:SHEETS]] == [*range(1, SHEETS + 1)]  # the pages: none is set aside
    return {(at, box) for at, row in enumerate(rows, 1) for box, sign in enumerate(row[2:6], 1) if sign == "无法辨认"}


def filled(town: Path, names: Sequence[str] = NAMES, seats: int = 3) -> tuple[Blank, list[Image.Image]]:
    (blank,) = blank_ballots(read_election(a_folder(town, names=names, seats=seats, present=SHEETS) / "election.toml"))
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


@pytest.mark.parametrize("edited", [False, True])
def test_a_code_does_not_vouch_for_names_that_changed_places(edited: bool, tmp_path: Path) -> None:
    blank, pages = filled(tmp_path, ("马立春", "陈志强", "陈志刚", "白露"))
    one, other = (
        (x - 80, y - 40, x + 80, y + 40) for x, y in (middle(blank, box).astype(int).tolist() for box in "23")
    )
    for page in pages if edited else ():
        page.paste(blank.page.crop(one), other)
        page.paste(blank.page.crop(other), one)
    assert ("票号1—8上，陈志强、陈志刚像是互换了位置" in scanned(tmp_path, pages).err) == edited


@pytest.mark.parametrize(("added", "again"), [(3, True), (SHEETS - 1, False)])
def test_a_sheet_with_one_sign_that_is_added_again(added: int, again: bool, tmp_path: Path) -> None:
    """Between two people the boxes are so wide that a sign in the middle of one once left no trace."""
    blank, _ = filled(tmp_path, NAMES[:2], seats=1)
    edit_settings(tmp_path, ("writein_boxes = 1", f"writein_boxes = 1\ncollected = {SHEETS}"))
    voters = (Voter(np.random.default_rng(at), hands()) for at in range(SHEETS))
    pages = [fill_in(blank, {"12"[at % 2]: "○"}, voter) for at, voter in enumerate(voters)]
    first = scanned(tmp_path, pages[:-1])
    assert ("整摞重扫" in first.out + first.err, "T834" in first.err) == (True, False)
    assert ("T834" in scanned(tmp_path, [pages[added]], "--add").err) == again


def test_close_seats_are_named_after_a_scan(tmp_path: Path) -> None:
    blank, pages = filled(tmp_path)
    for at, page in enumerate(pages):
        for (box,) in (blank.form.boxes[column] for column in ("123", "124", "134", "234")[at % 2 + 2 * (at > 5)]):
            x, y = np.array((box.left + 5 + at, (box.top + box.bottom) / 2)) * MM + blank.origin
            ImageDraw.Draw(page).circle((x, y), 3 * MM, outline=(40,) * 3, width=4)
    scanned(tmp_path, pages)
    assert "差得很少" in tally("count", "scan/ballots.xlsx", cwd=tmp_path).out


@pytest.mark.parametrize(("grey", "shown"), [(190, {(3, 2)}), (70, set())])
def test_a_cross_that_was_rubbed_out_is_shown(grey: int, shown: set[tuple[int, int]], tmp_path: Path) -> None:
    blank, pages = filled(tmp_path)
    for column, ink in (("2", grey), ("4", 30)):
        (box,) = blank.form.boxes[column]
        at = np.array((box.left + box.right, box.top + box.bottom)) / 2 * MM + blank.origin
        for stroke in CROSS:
            ImageDraw.Draw(pages[2]).line([*map(tuple, 2 * np.array(stroke) * MM + at)], (ink,) * 3, width=6)
    assert doubted(tmp_path, pages) == shown


def test_a_name_with_the_strokes_of_all_others_is_no_other_name(tmp_path: Path) -> None:
    """Names written downwards are now and then unlike the empty ballot's. Here the third sheet only seems so; the
    sixth is."""
    blank, pages = filled(tmp_path)
    x, y = middle(blank, "2").astype(int).tolist()
    pages[5].paste(ImageOps.mirror(pages[5].crop(area := (x - 70, y - 40, x + 70, y + 40))), area)
    read = []
    for number, page in enumerate(pages):
        page.convert("L").save(path := tmp_path / f"{number}.png")
        one = read_page(PageAt(path, 1, path.name), [blank.form])
        read.append(replace(one, coded=None, names=(0.9, 0.2 if number in (2, 5) else 0.9, 0.9, 0.9)))
    assert [at for at, page in enumerate(_with_one_list(read)) if page.code] == [5]


def test_writing_across_the_printed_sentences_is_shown(tmp_path: Path) -> None:
    blank, pages = filled(tmp_path)
    end = max(cell.bottom for cell in blank.form.cells)
    for at, page in enumerate(pages):
        seal(page, np.random.default_rng(at))
    for stroke in CROSS:
        line = (np.array(stroke) * 8 + (40, end + 22)) * MM + blank.origin
        ImageDraw.Draw(pages[4]).line([*map(tuple, line)], (40,) * 3, width=6)
    scanned(tmp_path, pages)
    asked = [*openpyxl.load_workbook(tmp_path / "scan" / "ballots.xlsx")["裁定"].values][1:]
    assert [row[1:3] for row in asked] == [(5, "整票")]


def test_notes_in_the_list_of_pages_are_said(tmp_path: Path) -> None:
    scanned(tmp_path, filled(tmp_path)[1])
    assert "T885" not in tally("count", "scan/ballots.xlsx", cwd=tmp_path).err
    book = openpyxl.load_workbook(path := tmp_path / "scan" / "ballots.xlsx")
    pages = book["页"]
    pages["F2"], pages["J1"], pages["J4"], pages["J8"] = "票上写着作废", "复核", "无效", "已核"
    pages["A6"].font = Font(strike=True)
    book.save(path)
    said = tally("count", "scan/ballots.xlsx", cwd=tmp_path).err
    assert "票号1、3、5的一行另有记号或文字，计票时没有照它改：“票上写着作废”、“无效”、划了线" in said


def test_words_added_to_what_was_read_are_said(tmp_path: Path) -> None:
    scanned(tmp_path, filled(tmp_path)[1])
    book = openpyxl.load_workbook(path := tmp_path / "scan" / "ballots.xlsx")
    pages = book["页"]
    pages["E2"], pages["E4"], pages["E5"] = f"{pages['E2'].value} 作废", "撕毁了", f"{pages['E5'].value} 已核"
    book.save(path)
    said = tally("count", "scan/ballots.xlsx", cwd=tmp_path).err
    assert "票号1、3的一行另有记号或文字，计票时没有照它改：“作废”、“撕毁了”" in said
