"""What a sort, a deleted column or a team's shortcut leaves behind is said."""

from __future__ import annotations

from pathlib import Path
from random import Random
from shutil import copytree

import numpy as np
import pytest
from openpyxl import load_workbook
from openpyxl.worksheet.filters import SortState
from openpyxl.worksheet.table import Table

from building import NAMES, a_folder, a_workbook, edit_settings
from running import tally
from tally.counting.slips.change_point import change_point

pytestmark = pytest.mark.long

Rows = list[tuple[object, ...]]


def ballots(number: int, first: int = 1) -> Rows:
    chance = Random(first)
    return [(at, *chance.sample("○○○×", 4)) for at in range(first, first + number)]


@pytest.mark.parametrize("form", ["table", "sorted table", "filter"])
@pytest.mark.parametrize(("last", "shuffled"), [("E", True), ("E", False), ("F", True)])
def test_a_column_outside_what_is_sorted(form: str, last: str, shuffled: bool, tmp_path: Path) -> None:
    marks = Random(1).sample(ballots(20), 20) if shuffled else ballots(20)
    rows = [(*row, "有记号" if at in (4, 11) else None) for at, row in enumerate(marks)]
    book = load_workbook(a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *NAMES, "整票无效"), *rows]}))
    if form == "filter":
        book["党委委员"].auto_filter.ref = f"A1:{last}21"
    else:
        state = SortState(ref=f"A2:{last}21") if form == "sorted table" else None
        book["党委委员"].add_table(Table(displayName="Ballots", ref=f"A1:{last}21", sortState=state))
    book.save(tmp_path / "票.xlsx")
    said = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).err
    assert said.count("T219  票.xlsx › 党委委员 › F2") == (last == "E" and (shuffled or form == "sorted table")), said


@pytest.mark.parametrize("buttons", ["A1:A21", "C1:C21", "B1:E21"])
def test_a_filter_that_cannot_have_moved_ballots_with_their_numbers(buttons: str, tmp_path: Path) -> None:
    book = load_workbook(
        a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *NAMES), *ballots(10, 11), *ballots(10)]})
    )
    book["党委委员"].auto_filter.ref = buttons
    book.save(tmp_path / "票.xlsx")
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert ("选票20张" in run.out, "T219" in run.err) == (True, False), run


@pytest.mark.parametrize("boxes", [0, 1])
@pytest.mark.parametrize(("deleted", "asked"), [(None, False), (5, False), (0, True)])
def test_the_column_of_somebody_who_would_be_elected(
    deleted: int | None, asked: bool, boxes: int, tmp_path: Path
) -> None:
    chance, names = Random(2), ("王小满", "周谷雨", "马立春", "陈大雪", "何秋分", "孙惊蛰")
    rows = [[*names], *([*chance.sample("○○○×", 4), "×", "×"] for _ in range(60))]
    rows[1:25] = ([*"○○××", *chance.sample("○×", 2)] for _ in range(24))
    rows[1:] = chance.sample(rows[1:], 60)
    kept = [[cell for at, cell in enumerate(row) if at != deleted] for row in rows]
    edit_settings(a_folder(tmp_path, names=kept[0], present=60), ("writein_boxes = 1", f"writein_boxes = {boxes}"))
    run = tally("count", a_workbook(tmp_path / "票.xlsx", {"党委委员": kept}), cwd=tmp_path)
    assert ("核验码" in run.out, "一名候选人" in run.out) == (True, asked), run


@pytest.mark.parametrize(
    ("others", "named"),
    [
        (["企业.xlsx.lnk"], True),
        (["4.jpg"], True),
        (["大会议程.pdf"], False),
        (["机关.pdf"], False),
        (["a.lnk", "b.lnk", "c.lnk"], False),
    ],
)
def test_what_came_of_a_team_in_place_of_its_sheet(others: list[str], named: bool, tmp_path: Path) -> None:
    (tmp_path / "票").mkdir()
    for team, first in (("东村", 1), ("机关", 21)):
        a_workbook(tmp_path / "票" / f"{team}.xlsx", {"党委委员": [("票号", *NAMES), *ballots(20, first)]})
    for other in others:
        (tmp_path / "票" / other).write_bytes(b"\0")
    assert (f"旁边的 票/{others[0]}" in tally("count", "票", "--seats", 3, cwd=tmp_path).out) == named


def test_two_columns_exchanged_from_the_middle_on() -> None:
    shares, found = np.array([0.95, 0.95, 0.9, 0.9, 0.88, 0.92, 0.3, 0.45, 0.5])[:, None], 0
    for seed in range(200):
        marks = np.where(np.random.default_rng(seed).random((9, 120)) < shares, 1, 2).astype(np.uint8)
        assert change_point(marks) is None
        marks[[5, 6], 60:] = marks[[6, 5], 60:]
        found += change_point(marks) is not None
    assert found >= 198


def test_a_ruling_that_did_not_reach_the_place_of_its_ballot(tmp_path: Path) -> None:
    here = a_folder(tmp_path / "会场", present=40)
    there = copytree(here, tmp_path / "分会场")
    ruling = 'contest = "committee"\nballot = "33"\ncolumn = ""\nread_as = "void"\nby = "监票人"\nreason = "有记号"'
    (here / "rulings.toml").write_text(f"[[ruling]]\n{ruling}", "utf-8")
    for folder, first in ((here, 1), (there, 21)):
        a_workbook(folder / f"{first}.xlsx", {"党委委员": [("票号", *NAMES), *ballots(20, first)]})
        tally("count", f"{first}.xlsx", "--partial", "--place", folder.name, cwd=folder)
    run = tally("merge", *tmp_path.glob("*/out/*.partial.json"), "--json", cwd=here)
    assert run.codes == {"T629"}, run


def test_a_column_of_y_and_a_number_of_people_below(tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "是否有效"), *((*row, "Y") for row in ballots(20)), (), ("人数", 20)]
    a_workbook(a_folder(tmp_path, present=20) / "票.xlsx", {"党委委员": rows})
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert ("收回选票20张" in run.out, "T857" in run.err) == (True, False), run
