"""What the former team typed far to the right stays in a file that is saved under the next team's name."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally
from tally.counting.twice.left_over import in_same_rows

pytestmark = pytest.mark.long

VOID, WRITTEN = ("", "", "有记号"), ("钱夏至", "○")


def said(folder: Path, cells: Sequence[str], rows: Sequence[Sequence[int]]) -> list[str]:
    """Count teams of forty ballots that have these cells in these rows."""
    a_folder(folder, present=40 * len(rows), extra='\n[input]\nnumbering = "per-file"\n')
    (folder / "ballots").mkdir()
    for team, own in enumerate(rows):
        marks = Random(team).choices(("○○××", "○×○×", "×○○×", "○××○", "×○×○", "××○○"), k=40)
        ballots = [(*ballot, *(cells if at in own else ())) for at, ballot in enumerate(marks, start=1)]
        a_workbook(folder / "ballots" / f"{team + 1}组.xlsx", {"党委委员": ballot_rows(ballots)})
    run = tally("count", "ballots", "--json", cwd=folder)
    assert run.json.get("contests"), run.out
    return [one["found"] for one in run.json["problems"] if one["code"] == "T883"]


@pytest.mark.parametrize(("cells", "heading"), [(VOID, "整票无效"), (WRITTEN, "另选他人")])
def test_the_same_rows_of_three_teams(cells: Sequence[str], heading: str, tmp_path: Path) -> None:
    [found] = said(tmp_path, cells, [(13, 17), (5, 13, 17), (13, 17, 30)])
    assert found.startswith(f"第13、17张票的“{heading}”")


def test_the_same_rows_of_two_teams(tmp_path: Path) -> None:
    assert said(tmp_path, WRITTEN, [(13, 17, 35), (), (13, 17, 35)])


@pytest.mark.parametrize(
    "rows", [[(38, 39, 40)] * 3, [(1, 2, 40)] * 3, [(13, 17), (13, 22), (4, 17)], [(20, 21, 22), (20, 21, 22), ()]]
)
def test_ballots_laid_at_an_end_or_together_or_anywhere(rows: Sequence[Sequence[int]], tmp_path: Path) -> None:
    assert not said(tmp_path, VOID, rows)


def test_honest_teams_are_asked_less_than_once_in_a_thousand_counts() -> None:
    dice = Random(1)
    counts = (
        [(40, frozenset((row, "1") for row in dice.sample(range(40), dice.randrange(7)))) for _ in range(teams)]
        for teams in (2, 3, 4, 8) * 2000
    )
    assert sum(in_same_rows(piles, 1) is not None for piles in counts) < 8
