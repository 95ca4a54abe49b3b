"""What people grey out, or leave out of a later list, they take for gone: where it still counts, that is said."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font, PatternFill

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from refuse.layouts import matrix, transposed
from refuse.test_beside_the_marks import read, told
from refuse.test_set_apart import RULINGS, VOIDED
from running import tally

GREY, RED, YELLOW = (PatternFill("solid", fgColor=colour) for colour in ("808080", "FF0000", "FFFF00"))
PALE = Font(color="A6A6A6")


def dress(sheet: Any, area: str, style: Font | PatternFill) -> None:
    for row in sheet[area]:
        for cell in row:
            setattr(cell, "font" if isinstance(style, Font) else "fill", style)


@pytest.mark.parametrize(
    ("area", "style", "said"),
    [
        ("C1:C5", GREY, True),
        ("C2:C5", PALE, True),
        ("C1:C5", RED, True),
        ("C1:C1", PALE, True),
        ("C1:C5", YELLOW, False),
        ("A1:E1", GREY, False),
        ("A1:A5", GREY, False),
        ("B1:E5", PALE, False),
    ],
)
def test_the_column_of_a_candidate(area: str, style: Font | PatternFill, said: bool, tmp_path: Path) -> None:
    assert told(read(tmp_path, matrix(), lambda sheet: dress(sheet, area, style))) == ["T882"] * said


@pytest.mark.parametrize("withdrawn", [(), ("乙二",)])
def test_the_row_of_a_candidate_until_the_settings_know(withdrawn: tuple[str, ...], tmp_path: Path) -> None:
    file = read(tmp_path, transposed(), lambda sheet: dress(sheet, "A3:E3", GREY), withdrawn=withdrawn)
    assert told(file) == ([] if withdrawn else ["T882"])


@pytest.mark.parametrize(("style", "said"), [(PALE, True), (GREY, True), (YELLOW, False)])
def test_a_ruling(style: Font | PatternFill, said: bool, tmp_path: Path) -> None:
    sheets = {"党委委员": ballot_rows(TEN), "裁定": [RULINGS, VOIDED]}
    book = load_workbook(path := a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", sheets))
    dress(book["裁定"], "A2:F2", style)
    book.save(path)
    assert ("T882" in tally("count", path).err) == said


@pytest.mark.parametrize(
    ("sheet", "names", "said"),
    [("最终", NAMES[1:], True), ("最终", NAMES[:3], False), ("上届委员", NAMES[1:], False), ("书记", NAMES[:2], False)],
)
def test_another_list_of_the_candidates(sheet: str, names: tuple[str, ...], said: bool, tmp_path: Path) -> None:
    lists = {title: [["姓名"], *([name] for name in some)] for title, some in (("党委委员", NAMES), (sheet, names))}
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", lists)
    assert ("T885" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


@pytest.mark.parametrize(
    ("areas", "said"),
    [
        ({"A2:E9": RED}, True),
        ({"A2:E20": GREY}, True),
        ({"A18:E25": PALE}, True),
        ({"A2:E25": PALE}, False),
        ({"A2:E9": YELLOW}, False),
        ({"A2:E9": PatternFill("solid", fgColor="D9D9D9")}, False),
        ({"A2:E13": GREY, "A14:E25": YELLOW}, False),
        ({"A2:E5": GREY, "A10:E13": GREY, "A18:E21": GREY}, False),
    ],
)
def test_many_ballots(areas: dict[str, Font | PatternFill], said: bool, tmp_path: Path) -> None:
    rows = ballot_rows([*TEN, *TEN[::-1], *TEN[4:8]], ("票号", *NAMES))
    file = read(tmp_path, rows, lambda sheet: [dress(sheet, area, style) for area, style in areas.items()])
    assert ("T882" in told(file)) == said
