"""Ballots in some layout, typed into an election folder and counted: their figures, or what is wrong with them."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from building import a_folder, a_workbook
from refuse.layouts import (
    NAMES,
)
from running import Run, count_by_hand

SHEET = "党委委员"


def typed(folder: Path, rows: Sequence[Sequence[object]], sheet: str = SHEET, **fields: str) -> Path:
    a_folder(folder, names=NAMES, present=20, **fields)
    a_workbook(folder / "ballots.xlsx", {sheet: rows})
    return folder


def run(folder: Path, file: str = "ballots.xlsx") -> Run:
    return count_by_hand(folder / file, "--election", folder)


def figures(folder: Path, file: str = "ballots.xlsx") -> dict[str, tuple[int, int, int]]:
    return figures_of(run(folder, file))


def figures_of(done: Run) -> dict[str, tuple[int, int, int]]:
    assert done.status in (0, 3), done.err
    return {
        candidate["name"]: (candidate["approve"], candidate["oppose"], candidate["abstain"])
        for candidate in done.json["contests"][0]["candidates"]
    }


def problems(folder: Path, file: str = "ballots.xlsx") -> dict[str, str]:
    done = run(folder, file)
    assert done.status == 1, done.out
    return {problem["code"]: problem["place"] for problem in done.json["problems"] if problem["severity"] == "error"}
