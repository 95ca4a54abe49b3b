"""A typist who gives up half-way is asked about where that decides a seat, and so is one order wrong in two entries."""

from __future__ import annotations

from collections.abc import Container, Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

WRITTEN_IN = ("票号", *NAMES, "另选他人1", "另选他人1符号")


def said(folder: Path, file: str = "ballots.xlsx") -> str:
    run = tally("count", file, cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize(
    ("named", "asked"),
    [
        ({at for at in range(30) if at % 4}, True),
        ({at for at in range(30, 60) if at % 4}, True),
        (range(22), False),  # laid together
        (range(0, 60, 3), False),
    ],
)
def test_a_name_written_in_on_one_half_of_a_pile(tmp_path: Path, named: Container[int], asked: bool) -> None:
    ballots = [("○", "○", "×", "×", *(("钱夏至", "○") if at in named else ())) for at in range(60)]
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": ballot_rows(ballots, WRITTEN_IN)})
    assert ("可能漏录了另选他人" in said(tmp_path)) == asked


@pytest.mark.parametrize(("marked", "blank", "asked"), [(22, 5, True), (22, 4, False), (32, 5, False)])
def test_blank_ballots_at_the_end(tmp_path: Path, marked: int, blank: int, asked: bool) -> None:
    ballots = [*["○○○×"] * marked, *["○○×○"] * 20, *[("", "", "", "", "空白票")] * blank]
    folder = a_folder(tmp_path, present=len(ballots))
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *NAMES, "备注"))})
    assert ("末尾一连都按空白票计" in said(folder)) == asked


@pytest.mark.parametrize(("second", "asked"), [((0, 1, 3, 2), True), ((0, 1, 2, 3), False)])
def test_an_agreed_entry_keeps_the_order_that_both_had(tmp_path: Path, second: Sequence[int], asked: bool) -> None:
    folder = a_whole_folder(tmp_path)
    for file, order in (("ballots.xlsx", (0, 1, 3, 2)), ("乙.xlsx", second)):
        ballots = [[signs[at] for at in order] for signs in TEN]
        a_workbook(folder / file, {file[0]: ballot_rows(ballots, ("票号", *(NAMES[at] for at in order)))})
    both = ("reconcile", "ballots.xlsx", "乙.xlsx")
    tally(*both, "--out", "核对单.xlsx", cwd=folder)
    assert tally(*both, "--apply", "核对单.xlsx", "--out", "录入表.xlsx", cwd=folder).status == 0
    assert ("T219" in said(folder, "录入表.xlsx")) == asked
