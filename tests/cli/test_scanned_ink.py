"""Ink that the scanner's reader cannot place is shown to people: it is never taken for an empty box."""

from __future__ import annotations

import sys
from pathlib import Path

import numpy as np
import openpyxl
import pytest
from PIL import Image, ImageDraw

from building import a_folder
from drawn_ballots import MM, blank_ballots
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
