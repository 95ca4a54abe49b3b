"""A typist misses one key, and the rest of the row stands a column early: asked where that may elect another."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from cli.test_sorted_in_the_middle import PEOPLE, counted
from running import tally

pytestmark = pytest.mark.long

FOR_ONE, FOR_THE_OTHER = "○○○○○○○××", "○○○○○○×○×"
ASKED = "要是少按、多按了一键"
TEAMS, PER_FILE = ("一组", "二组", "三组"), '\n[input]\nnumbering = "per-file"\n'


def a_hall(lead: int, *odd: str) -> list[str]:
    """The seventh candidate leads the eighth by so many, before the `odd` ballots."""
    others = [f"{'○' * at}×{'○' * (7 - at)}×" for at in range(6)] * 4
    ballots = [*others, *[FOR_ONE] * (20 + lead), *[FOR_THE_OTHER] * 20, *odd]
    Random(1).shuffle(ballots)
    return ballots


@pytest.mark.parametrize(
    ("lead", "odd", "asked"),
    [
        (1, ["○○○○○○○×_"] * 2, True),
        (4, ["○○○○○×○×_"] * 5, True),
        (-1, ["_○○○○○○×○"] * 2, True),
        (3, ["○○○○○○○×_"] * 2, False),  # five ahead, and two rows are worth four
        (-4, ["○○○○○○○×_", "○_○○○○○××", "○○_○○○○××"] * 2, False),  # here cells are left empty
    ],
)
def test_rows_that_are_empty_at_one_end_alone(lead: int, odd: list[str], asked: bool, tmp_path: Path) -> None:
    said = counted(tmp_path, a_hall(lead, *odd)).err
    assert ("已写入" in said, ASKED in said) == (True, asked), said


def test_one_row_of_a_heap(tmp_path: Path) -> None:
    heaps = {FOR_ONE: 20, FOR_THE_OTHER: 8, "○○○○○○○×_": 15, "×○○○○○○○×": 10, "○×○○○○○○×": 7}
    rows = ballot_rows([(*marks, str(size)) for marks, size in heaps.items()], ("票号", *PEOPLE, "张数"))
    a_workbook(a_folder(tmp_path, names=PEOPLE, seats=7, present=60) / "ballots.xlsx", {"党委委员": rows})
    assert ASKED in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("at_places", [False, True])
@pytest.mark.parametrize(
    ("teams", "asked"),
    [
        ([["○○○○○○○×_"], ["○○○○○○○×_"], []], True),
        ([["○○○○○○○×_"] * 3, [], []], True),
        ([["○○○○○○○×_"], ["○○○○○○○×_"], ["○_○○○○○××", "○○_○○○○××"]], False),  # in this hall cells are left empty
    ],
)
def test_teams_too_small_to_show_a_habit_alone(
    teams: list[list[str]], asked: bool, at_places: bool, tmp_path: Path
) -> None:
    hall = a_hall(0)
    folder = a_folder(tmp_path, names=PEOPLE, seats=7, present=len(hall) + sum(map(len, teams)), extra=PER_FILE)
    for at, (team, odd) in enumerate(zip(TEAMS, teams, strict=True)):
        own = hall[at :: len(TEAMS)]
        a_workbook(folder / f"{team}.xlsx", {"党委委员": ballot_rows([*own[:9], *odd, *own[9:]], ("票号", *PEOPLE))})
        if at_places:
            tally("count", f"{team}.xlsx", "--partial", "--place", team, cwd=folder)
    command, file = ("merge", "out/{}.partial.json") if at_places else ("count", "{}.xlsx")
    said = tally(command, *map(file.format, TEAMS), cwd=folder).err
    assert ("已写入" in said, ASKED in said) == (True, asked), said


def test_a_hall_too_small_to_show_a_habit(tmp_path: Path) -> None:
    said = counted(tmp_path, [*[FOR_ONE, FOR_THE_OTHER] * 5, "○○○○○○○×_", *[FOR_THE_OTHER, FOR_ONE] * 5]).err
    assert ("已写入" in said, ASKED in said) == (True, False), said


@pytest.mark.parametrize(("full", "asked"), [(1, True), (0, False)])
def test_a_row_moved_to_the_right_that_lost_an_approval(full: int, asked: bool, tmp_path: Path) -> None:
    odd = ["_○○○○○○×○"] * full + ["_○○○○○○××"] * (3 - full)  # alone, these may have been passed over
    assert (ASKED in counted(tmp_path, a_hall(1, *odd)).err) == asked


@pytest.mark.parametrize(("places", "asked"), [((40, 41, 42), True), ((20, 41, 90), False)])
def test_short_rows_that_follow_one_another_where_cells_are_left_empty(
    places: tuple[int, ...], asked: bool, tmp_path: Path
) -> None:
    ballots = [*a_hall(0), *Random(2).sample(a_hall(-1), 63)]
    for at, gap in zip((5, 60, 75, 100), (1, 2, 3, 4), strict=True):
        ballots.insert(at, f"{'○' * gap}_{'○' * (7 - gap)}×")
    for at in places:
        ballots.insert(at, "○○○○○×○×_")
    assert (ASKED in counted(tmp_path, ballots).err) == asked
