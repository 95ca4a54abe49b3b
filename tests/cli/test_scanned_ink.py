"""Ink that the scanner's reader cannot place is shown to people: it is never taken for an empty box."""

from __future__ import annotations

import sys
from pathlib import Path

import numpy as np
import openpyxl
import pytest
from PIL import Image, ImageDraw

from building import a_folder, edit_settings
from drawn_ballots import MM, Blank, blank_ballots
from hands import FILE
from running import tally
from tally.folder.election import read_election
from tally.scanning.pages import PageAt
from tally.scanning.reading import read_page

SCRIPTS = Path(__file__).parents[2] / "scripts"


@pytest.mark.long
@pytest.mark.parametrize(
    ("seed", "number"),
    [(24, 2348), (26, 1384), (24, 2132)],
    ids=["a fold through all signs", "a fold that ties some to a large one", "a pale pen in a dim photograph"],
)
def test_no_sign_is_read_as_nothing(seed: int, number: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """These sheets were once read as ballots that choose hardly anybody."""
    monkeypatch.setattr(sys, "path", [*sys.path, str(SCRIPTS)])
    from measure_scans import sheet

    read = {(drawn, sign) for _, _, drawn, sign, _, _ in sheet((seed, number, FILE))}
    assert {drawn for drawn, sign in read if not sign} <= {""}
    assert {drawn for drawn, _ in read} >= {"○", "×"}


@pytest.mark.long
@pytest.mark.parametrize("down", [0.3, 0.7, 1.3, 1.6])
def test_a_fold_along_a_row_is_no_line_of_the_table(down: float, samples: Path) -> None:
    """Through the names it does not set the sheet aside; through the boxes it hides nothing that stands beyond it."""
    blank = blank_ballots(read_election(samples / "congress" / "election.toml"))[1]
    (box,) = blank.form.boxes["1"]
    page, high = blank.page.convert("L"), (box.bottom - box.top) * MM
    x, y = blank.origin[0] + (box.left + 8) * MM, blank.origin[1] + box.top * MM
    ImageDraw.Draw(page).circle((x, y + high * (0.12 if down < 0.5 else 0.88)), MM, outline=0, width=4)
    folded, at = np.asarray(page).astype(float), round(y + down * high)
    folded[at - 3 : at + 3] *= 0.72
    Image.fromarray(folded.astype(np.uint8)).save(samples / "folded.jpg")
    assert read_page(PageAt(samples / "folded.jpg", 1, ""), [blank.form]).signs.get("1") in ("○", "?")


@pytest.mark.long
@pytest.mark.parametrize(("legend", "read"), [("L1", ["○", "无法辨认"]), ("L2", ["无法辨认", "○"])])
def test_a_sign_is_plain_only_under_the_heading_that_it_means(legend: str, read: list[str], tmp_path: Path) -> None:
    """The first candidate has a ○ under 赞成, the second under 弃权."""
    town = a_folder(tmp_path / "town", present=1, extra='\n[papers]\nballot_layout = "B"\n')
    file = town / "election.toml"
    file.write_text(file.read_text("utf-8").replace("L1", legend), "utf-8")
    (blank,) = blank_ballots(read_election(file))
    page = blank.page.convert("L")
    for box in (blank.form.boxes["1"][0], blank.form.boxes["2"][2]):
        x, y = (box.left + box.right) / 2 * MM, (box.top + box.bottom) / 2 * MM
        ImageDraw.Draw(page).circle((blank.origin[0] + x, blank.origin[1] + y), 3 * MM, outline=40, width=4)
    page.save(town / "page.jpg")
    assert tally("scan", "page.jpg", cwd=town).status == 3
    assert [cell.value for cell in openpyxl.load_workbook(town / "scan" / "ballots.xlsx")["党委委员"][2][2:4]] == read


def a_town_of_five(tmp_path: Path) -> tuple[Path, Blank]:
    """Four stand for three seats, so the row of three places for other people has a cell to spare."""
    town = a_folder(tmp_path / "town", present=5)
    edit_settings(town, ("writein_boxes = 1", "writein_boxes = 3"))
    return town, blank_ballots(read_election(town / "election.toml"))[0]


@pytest.mark.long
@pytest.mark.parametrize("writers", [0, 1, 4])
def test_a_name_beside_the_last_place_for_other_people(writers: int, tmp_path: Path) -> None:
    """Most sheets may have it there: it did not come with the paper for that."""
    town, blank = a_town_of_five(tmp_path)
    *_, spare = blank.form.cells
    for at in range(5):
        page = blank.page.convert("L")
        x, y = blank.origin[0] + (spare.left + 4 + 2 * at) * MM, blank.origin[1] + (spare.top + 3) * MM
        strokes = [(x + step * MM, y + step % 2 * (5 + at) * MM) for step in range(15)]
        if at < writers:
            ImageDraw.Draw(page).line(strokes, fill=30, width=4)
        page.save(town / f"{at}.jpg")
    tally("scan", *(f"{at}.jpg" for at in range(5)), cwd=town)
    asked = [row[1:3] for row in openpyxl.load_workbook(town / "scan" / "ballots.xlsx")["裁定"].values if row[0]]
    assert asked[1:] == [(at + 1, f"另选他人3{what}") for at in range(writers) for what in ("", "符号")]


@pytest.mark.long
def test_a_ballot_has_no_more_empty_cells_than_boxes(tmp_path: Path) -> None:
    _, blank = a_town_of_five(tmp_path)
    assert all(cell.box or cell.printed for cell in blank.form.cells)


@pytest.mark.long
@pytest.mark.parametrize(("boxes", "said"), [(3, False), (2, True)])
def test_an_own_ballot_with_more_places_than_the_settings(boxes: int, said: bool, tmp_path: Path) -> None:
    town, blank = a_town_of_five(tmp_path)
    blank.page.convert("L").save(town / "blank.png")
    edit_settings(town, ("writein_boxes = 3", f"writein_boxes = {boxes}"))
    assert ("writein_boxes = 3" in tally("scan", "blank.png", "--blank", "blank.png", cwd=town).err) == said


@pytest.mark.long
@pytest.mark.parametrize(("answer", "asked"), [("", True), ("two", False), ("one", False)])
def test_a_sheet_scanned_twice_is_asked_about_until_somebody_answers(answer: str, asked: bool, tmp_path: Path) -> None:
    town, blank = a_town_of_five(tmp_path)
    for at, seed in enumerate((1, 2, 1, 3, 4)):
        page, random = blank.page.convert("L"), np.random.default_rng(seed)
        for (box,) in map(blank.form.boxes.get, "123"):
            x, y = (box.left + random.uniform(5, 12)) * MM, (box.top + random.uniform(5, 7)) * MM
            ImageDraw.Draw(page).circle((blank.origin[0] + x, blank.origin[1] + y), 3 * MM, outline=40, width=4)
        page.rotate(180 * (at == 2)).save(town / f"{at}.jpg")
    assert tally("scan", *(f"{at}.jpg" for at in range(5)), cwd=town).status == 3
    book = openpyxl.load_workbook(town / "scan" / "ballots.xlsx")
    if answer == "two":
        book["页"]["G2"] = book["页"]["G4"] = None
    if answer == "one":
        book["党委委员"]["B4"] = 6  # the sheet that was left out, typed in its place
    book.save(town / "scan" / "ballots.xlsx")
    run = tally("count", "scan/ballots.xlsx", cwd=town)
    assert (run.status, "票号1、3的笔迹几乎一样" in run.err) == (0, asked)


@pytest.mark.long
def test_a_name_written_into_the_last_row_of_candidates(tmp_path: Path) -> None:
    """So much ink at the right edge is no QR code there."""
    town = a_folder(tmp_path / "town", names=[f"王{given}明" for given in "一二三四五六七八九十百"], seats=9, present=1)
    (blank,) = blank_ballots(read_election(town / "election.toml"))
    (box,), page = blank.form.boxes["11"], blank.page.convert("L")
    x, y = blank.origin[0] + (box.right + 5) * MM, blank.origin[1] + (box.bottom + 3) * MM
    ImageDraw.Draw(page).line([(x + step * MM, y + step % 2 * 9 * MM) for step in range(12)], fill=30, width=4)
    page.save(town / "page.jpg")
    assert read_page(PageAt(town / "page.jpg", 1, ""), [blank.form]).of_strays.keys() == {"整票"}


@pytest.mark.long
def test_words_that_fill_up_a_row_are_no_names(tmp_path: Path) -> None:
    """Ballots that were printed without them are still the same ballots."""
    _, blank = a_town_of_five(tmp_path)
    assert blank.form.words is not None
    assert len(blank.form.words.cells) == len(blank.form.names) == 4
