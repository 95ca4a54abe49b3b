"""Ink that the scanner's reader cannot place is shown to people: it is never taken for an empty box."""

from __future__ import annotations

import sys
from pathlib import Path

import numpy as np
import pytest
from PIL import Image, ImageDraw

from drawn_ballots import MM, blank_ballots
from hands import FILE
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
