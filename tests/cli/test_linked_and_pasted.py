"""Cells that came by 粘贴链接, where an empty one gives 0, and rows that were pasted into other columns."""

from __future__ import annotations

import re
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook, edit_settings
from running import tally

pytestmark = pytest.mark.long

BALLOTS = ["○○○×", "○○×○", "○○○_", "○×○○", "○○○×", "×○○○", "○○_○", "○○○×", "○○○×", "○○×○"]


def linked(folder: Path, ballots: list[str], *, reckoned: bool = True) -> None:
    """Write every mark as a formula with its stored result."""
    rows = [(at, *(f'="{mark}"' for mark in marks)) for at, marks in enumerate(ballots, start=1)]
    path = a_workbook(folder / "ballots.xlsx", {"党委委员": [("票号", *NAMES), *rows]})

    def stored(cell: re.Match[str]) -> str:
        sign = cell[1] != "_" and reckoned
        return f' t="str"><f>Z1</f><v>{cell[1]}</v></c>' if sign else "><f>Z1</f><v>0</v></c>"

    with ZipFile(path) as book:
        parts = {name: book.read(name).decode() for name in book.namelist()}
    with ZipFile(path, "w") as book:
        for name, text in parts.items():
            book.writestr(name, re.sub('><f>"(.*?)"</f>.*?</c>', stored, text))


@pytest.mark.parametrize("reckoned", [True, False])
def test_nought_is_what_a_link_to_an_empty_cell_gives(tmp_path: Path, reckoned: bool) -> None:
    edit_settings(a_folder(tmp_path), ('"L1"', '"L3"'))
    linked(tmp_path, [marks.replace("_", "×").replace("○", "_") for marks in BALLOTS], reckoned=reckoned)
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, 'typed = { "0" = "" }' in run.err, "没有算过" in run.err) == (1, reckoned, not reckoned)


@pytest.mark.parametrize("links", [True, False])
def test_only_a_typed_nought_may_be_a_circle(tmp_path: Path, links: bool) -> None:
    a_folder(tmp_path, extra='[input]\ntyped = { "0" = "" }\n')
    rows = [(at, *(0 if mark == "_" else mark for mark in marks)) for at, marks in enumerate(BALLOTS, start=1)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES), *rows]})
    if links:
        linked(tmp_path, BALLOTS)
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "多半是打错的 ○" in run.err) == (0, not links)


@pytest.mark.parametrize(("shift", "refused"), [(3, True), (5, True), (0, False)])
def test_a_row_for_each_mark_goes_on_in_other_columns(tmp_path: Path, shift: int, refused: bool) -> None:
    rows = [(at, name, mark) for at, marks in enumerate(BALLOTS, 1) for name, mark in zip(NAMES, marks, strict=True)]
    rows = [row for row in rows if row[2] != "_"]
    moved = [(*[""] * shift * (at > 8), at, *rest) for at, *rest in rows]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", "候选人", "符号"), *moved]})
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert (run.status, "另有8行像是选票" in run.err) == (refused, refused)


@pytest.mark.parametrize(("legend", "shown", "said"), [("L3", False, True), ("L3", True, False), ("L1", False, False)])
def test_noughts_that_are_not_shown(tmp_path: Path, legend: str, shown: bool, said: bool) -> None:
    edit_settings(a_folder(tmp_path, extra='[input]\ntyped = { "0" = "×" }\n'), ('"L1"', f'"{legend}"'))
    approves = "" if legend == "L3" else "○"
    rows = [(at, *(approves if mark == "○" else 0 for mark in marks)) for at, marks in enumerate(BALLOTS, start=1)]
    book = load_workbook(path := a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES), *rows]}))
    book.worksheets[0].sheet_view.showZeros = shown
    book.save(path)
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, run.err.count("不显示零值")) == (0, said)


def test_ranks_and_votes_below_and_aside_are_no_ballots(tmp_path: Path) -> None:
    rows = [(at, name, mark) for at, marks in enumerate(BALLOTS, 1) for name, mark in zip(NAMES, marks, strict=True)]
    votes = [
        ("", "", "", "", at, name, f"{got}票")
        for at, (name, got) in enumerate(zip(NAMES, (9, 9, 7, 5), strict=True), 1)
    ]
    a_workbook(
        tmp_path / "票.xlsx",
        {"党委委员": [("票号", "候选人", "符号"), *(row for row in rows if row[2] != "_"), *votes]},
    )
    assert "行像是选票" not in tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).err
