"""Slips in a few cells or rows of one sheet are asked about where they decide a seat; honest sheets are not."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "孙惊蛰", "赵立夏", "李清明", "何秋分", "陈大雪", "郑小暑")
DIGITS = '"1" = "○", "2" = "×", "3" = ""'
NOUGHTS = '"1" = "○", "0" = "×"'
Rows = Sequence[Sequence[object]]


def a_hall(*, abstaining: bool = True) -> list[str]:
    """Return 148 mixed ballots: 何秋分 has the last seat with 79 against 77, the last five being hers."""
    ballots = ["○○○○○○○××"] * 42 + ["○○○○○○×○×"] * 45 + ["○○○○○○××○"] * 14
    for out in range(6):
        ballots += ["○" * out + "×" + "○" * (5 - out) + "○○×"] * 5
    ballots += ["○○○○○○" + ("_○×" if abstaining else "×○×")] * 2
    ballots += ["○○○○○○" + ("×_○" if abstaining else "××○")] * 8 + ["○○○○○○○××"] * 2
    Random(1).shuffle(ballots)
    return [*ballots, "○○○○○○○××", "×○○○○○○×○", "○○○○○○○××", "○○×○○○○×○", "○○○○○×○×○"]


def said(folder: Path, rows: Rows, typed: str = "") -> str:
    a_folder(folder, names=NAMES, seats=7, present=148)
    if typed:
        with (folder / "election.toml").open("a", encoding="utf-8") as file:
            file.write(f"\n[input]\ntyped = {{ {typed} }}\n")
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


def matrix(ballots: Sequence[str], signs: Mapping[str, str] | None = None) -> Rows:
    """Return a row for each ballot; `_` is an abstention, `.` a cell that was passed over."""
    written = {"_": "", ".": "", **(signs or {})}
    return [("票号", *NAMES), *((at, *(written.get(one, one) for one in row)) for at, row in enumerate(ballots, 1))]


def three_columns(ballots: Sequence[str]) -> Rows:
    head = [("票号", *(cell for name in NAMES for cell in (name, "", ""))), ("", *("赞成", "不赞成", "弃权") * 9)]
    ticks = [["√" if one == sign else "" for one in row for sign in "○×_"] for row in ballots]
    return [*head, *((at, *row) for at, row in enumerate(ticks, 1))]


def passed_over(ballots: Sequence[str], who: int) -> list[str]:
    some = [at for at, row in enumerate(ballots) if row[6:] == "○××"][::7][:5]
    return [row[:who] + "." + row[who + 1 :] if at in some else row for at, row in enumerate(ballots)]


@pytest.mark.parametrize(
    ("signs", "typed", "abstaining"),
    [
        ({"_": "弃权"}, "", True),
        ({"○": "1", "×": "2", "_": "3"}, DIGITS, True),
        ({"○": "1", "×": "0"}, NOUGHTS, False),
        (None, "", True),
        (None, "", False),
    ],
)
@pytest.mark.parametrize("who", [6, 0, None])
def test_cells_passed_over(
    tmp_path: Path, signs: Mapping[str, str] | None, typed: str, abstaining: bool, who: int | None
) -> None:
    ballots = a_hall(abstaining=abstaining)
    ballots = ballots if who is None else passed_over(ballots, who)
    told = said(tmp_path, matrix(ballots, signs) if signs else three_columns(ballots), typed)
    assert ("却有空着的格" in told and "何秋分" in told) if who == 6 else "T888" not in told


@pytest.mark.parametrize(("signs", "typed"), [({}, ""), ({"○": "1", "×": "0"}, NOUGHTS)])
def test_abstentions_that_are_always_left_empty(tmp_path: Path, signs: Mapping[str, str], typed: str) -> None:
    assert "T888" not in said(tmp_path, matrix(passed_over(a_hall(), 6), signs), typed)


SLIPS: Mapping[str, Callable[[str], str]] = {
    "reversed": lambda row: row.translate(str.maketrans("○×", "×○")),
    "only those struck out": lambda row: row.translate(str.maketrans("○×", "_○")),
    "moved left": lambda row: row[1:] + "_",
}


@pytest.mark.parametrize("slip", SLIPS)
def test_the_last_rows_misread(tmp_path: Path, slip: str) -> None:
    ballots = a_hall()
    told = said(tmp_path, matrix([*ballots[:-5], *map(SLIPS[slip], ballots[-5:])]))
    assert "票号144—148：这几行与其余的票大不相同" in told


def test_contrary_ballots_here_and_there(tmp_path: Path) -> None:
    ballots = a_hall()
    ballots[-5:] = map(SLIPS["reversed"], ballots[-5:])
    Random(2).shuffle(ballots)
    assert "T888" not in said(tmp_path, matrix(ballots))


@pytest.mark.parametrize("who", [6, 1])
def test_the_last_cells_of_a_column(tmp_path: Path, who: int) -> None:
    ballots = a_hall()
    ballots[-5:] = (row[:who] + "." + row[who + 1 :] for row in ballots[-5:])
    assert ("票号144—148：同一人一连" in said(tmp_path, matrix(ballots))) == (who == 6)


@pytest.mark.parametrize(
    ("last", "asked"), [({"○": "0"}, True), ({"○": "1"}, False), ({"○": "1", "×": "0"}, False), ({}, False)]
)
def test_noughts_for_circles_in_a_sheet_of_digits(tmp_path: Path, last: Mapping[str, str], asked: bool) -> None:
    rows = [*matrix(a_hall(), {"○": "1", "×": "0"})[:-5], *matrix(a_hall(), last)[-5:]]
    assert ("有5张票只有 0 和 ×" in said(tmp_path, rows, NOUGHTS)) == asked


def test_rows_with_only_those_struck_out_are_not_taken_for_moved(tmp_path: Path) -> None:
    ballots = a_hall()
    ballots[-5:] = map(SLIPS["only those struck out"], ["○○○○○○○××"] * 3 + ["○○×○○○○××"] * 2)
    assert "票号144—148：这几行与其余的票大不相同" in said(tmp_path, matrix(ballots))
