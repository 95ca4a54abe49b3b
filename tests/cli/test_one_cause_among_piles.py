"""One habit of one typist gets one message, and the piles beside it are not blamed for it."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from running import Run, tally

pytestmark = pytest.mark.long

SIX = ("王小满", "周谷雨", "马立春", "孙惊蛰", "李清明", "何秋分")
HEAD = ("票号", *SIX)


def ballots(number: int, seed: int = 1) -> list[str]:
    """Five of six, where the last two are mostly the ones left out."""
    opposed = Random(seed).choices(range(6), (1, 1, 1, 1, 12, 14), k=number)
    return ["".join("×" if at == out else "○" for at in range(6)) for out in opposed]


def counted(folder: Path, *piles: list[str]) -> Run:
    a_folder(folder, names=SIX, seats=5, present=sum(map(len, piles)), extra='[input]\nnumbering = "per-file"')
    sheets = {f"第{at}组": ballot_rows(pile, HEAD) for at, pile in enumerate(piles, 1)}
    return tally("count", a_workbook(folder / "票.xlsx", sheets).name, cwd=folder)


def only_crosses(pile: list[str]) -> list[str]:
    return [ballot.replace("○", "_") for ballot in pile]


def test_teams_that_type_only_crosses(tmp_path: Path) -> None:
    run = counted(tmp_path, ballots(20), only_crosses(ballots(20, 2)), only_crosses(ballots(20, 3)))
    assert (codes(run), "下面 T875 说的党委委员选票，关系到" in run.out) == (["T875"], True)


def test_a_typist_who_takes_over_and_types_only_crosses(tmp_path: Path) -> None:
    assert codes(counted(tmp_path, [*ballots(30), *only_crosses(ballots(30, 2))])) == ["T875"]


def test_a_pile_given_to_ten_teams(tmp_path: Path) -> None:
    run = counted(tmp_path, *[ballots(40)] * 10)
    assert (run.status, codes(run), "共9处" in run.err) == (1, ["T322"], True)


@pytest.mark.parametrize(("bare", "code"), [(7, "T888"), (1, "T683")])
def test_names_without_a_sign_that_decide_or_do_not(bare: int, code: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, [(*"○○××", "钱夏至")] * bare + ["○×○○"] * (10 - bare))
    assert codes(tally("count", "ballots.xlsx", cwd=folder)) == [code]


def test_marks_too_small_to_be_seen(tmp_path: Path) -> None:
    book = load_workbook(file := a_whole_folder(tmp_path, TEN * 3) / "ballots.xlsx")
    for cell in ("B3", "C9", "B17"):
        book.worksheets[0][cell].font = Font(size=1)
    book.save(file)
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path)) == ["T802"]
