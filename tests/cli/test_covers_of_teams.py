"""What a team writes on its workbook's cover, or over its ballots, is held against them: 丙 has 20 votes, 丁 has 16."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

import openpyxl
import pytest
from openpyxl.styles import Font

from building import NAMES, a_folder, a_workbook
from cli.test_figures_of_teams import TEAMS, marked
from running import tally

pytestmark = pytest.mark.long
FILES = [f"{team}.xlsx" for team in TEAMS]


def typed_into_the_template(folder: Path, cover: Mapping[str, object], struck: str = "") -> str:
    """Count three teams' entry workbooks, the first of which has these cells on its cover."""
    assert tally("template", "--out", "empty.xlsx", cwd=a_folder(folder, present=30)).status == 0
    for at, (team, votes) in enumerate(TEAMS.items()):
        book = openpyxl.load_workbook(folder / "empty.xlsx")
        for row, cells in enumerate(marked(votes, 10 * at + 1)[1:], 2):
            for column, text in enumerate(cells[:5], 2):
                book["党委委员"].cell(row, column, text)
        for cell, value in cover.items() if not at else ():
            book["封面"][cell] = value
        if struck and not at:
            book["党委委员"][struck].font = Font(strike=True)
        book.save(folder / f"{team}.xlsx")
    (folder / "empty.xlsx").unlink()
    return tally("count", *FILES, cwd=folder).err


@pytest.mark.parametrize(
    ("cover", "place"),
    [
        ({}, ""),
        ({"G7": 10, "I7": 10, "J7": 0}, ""),
        ({"I7": 30, "J7": 0}, ""),
        ({"E7": 31}, ""),
        ({"G7": 10, "I7": 8, "J7": 2}, "I7"),
        ({"J7": 2}, "J7"),
        ({"I7": 27, "J7": 3}, "I7"),
        ({"E7": 40}, "E7"),
        ({"A21": NAMES[2], "B21": 8, "A22": NAMES[3], "B22": 2}, ""),
        ({"A21": NAMES[2], "B21": 7, "A22": NAMES[3], "B22": 3}, "B21"),
    ],
)
def test_a_teams_cover(tmp_path: Path, cover: Mapping[str, object], place: str) -> None:
    told = [line for line in typed_into_the_template(tmp_path, cover).splitlines() if "T857" in line]
    assert told == ([f"注意 T857  一组.xlsx › 封面 › {place}"] if place else [])


def test_blank_ballots_do_not_stand_in_for_the_void_ones_on_a_cover(tmp_path: Path) -> None:
    assert "T857" not in typed_into_the_template(tmp_path, {})
    book = openpyxl.load_workbook(tmp_path / FILES[0])
    for cell in (cell for row in book["党委委员"]["C2:F3"] for cell in row):
        cell.value = None
    book["封面"]["J7"] = 2
    book.save(tmp_path / FILES[0])
    assert "“无效2”，录入的票里有0张无效" in tally("count", *FILES, cwd=tmp_path).err


@pytest.mark.parametrize(("numbers", "said"), [((6, 4), True), ((1, 1), False), (("甲", 4), False)])
def test_an_unknown_column_of_numbers_is_not_simply_to_be_deleted(
    tmp_path: Path, numbers: tuple[object, ...], said: bool
) -> None:
    rows = [(*NAMES, "重复"), *((*marks, times) for marks, times in zip(("○○○×", "○○×○"), numbers, strict=True))]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "表头改为“张数”，不要删去" in run.err) == (1, said)


def test_a_row_whose_running_number_is_struck_out(tmp_path: Path) -> None:
    assert "错误 T801  一组.xlsx › 党委委员 › A3" in typed_into_the_template(tmp_path, {}, "A3")


@pytest.mark.parametrize(
    ("note", "said"),
    [("本组10张，其中无效票3张", True), ("无效3张", True), ("本组无效票0张", False), ("共30张，无效3张", False)],
)
def test_a_teams_note_on_void_ballots(tmp_path: Path, note: str, said: bool) -> None:
    for at, (team, votes) in enumerate(TEAMS.items()):
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [*marked(votes, 10 * at + 1), (note,) * (at == 1)]})
    run = tally("count", *FILES, cwd=a_folder(tmp_path, present=30))
    assert (run.status, "至多0张无效" in run.err) == (0, said)


def test_a_teams_headings_in_another_order_on_trial(tmp_path: Path) -> None:
    for at, (team, votes) in enumerate(TEAMS.items()):
        head, *rows = marked(votes, 10 * at + 1)
        turned = (*head[:3], head[4], head[3], *head[5:]) if team == "一组" else head
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [turned, *rows]})
    assert "T219" in tally("count", *FILES[::-1], "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize("heading", [[], [("票号", 1, 2, 3, 4)]], ids=["none", "numbers"])
def test_the_team_without_names_is_the_one_refused_on_trial(heading: list[tuple[object, ...]], tmp_path: Path) -> None:
    for at, (team, votes) in enumerate(TEAMS.items()):
        names, *rows = (row[:5] for row in marked(votes, 10 * at + 1))
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [*(heading if at == 2 else [names]), *rows]})
    run = tally("count", *FILES, "--seats", "3", "--json", cwd=tmp_path)
    assert [(one["code"], one["place"].split()[0]) for one in run.json["problems"]] == [("T330", FILES[2])]
