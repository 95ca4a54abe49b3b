"""Two kinds of slip, neither of which turns a seat by itself: the ballots are named all the same."""

from __future__ import annotations

import re
from itertools import combinations
from pathlib import Path
from random import Random

import pytest

from building import a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
MEANT = "○○○○×"
SLIPS = {  # what is typed for it, and under 整票无效
    "called void": (MEANT, "超选"),
    "called marked": (MEANT, "有记号"),
    "cell skipped": ("○○○ ×", ""),
    "one too many": ("○○○○○", ""),
    "one cross more": ("○○○××", ""),
    "reversed": ("××××○", ""),
    "doubtful": ("○○○?×", ""),
}


def counted(folder: Path, slips: tuple[str, ...], lead: int) -> Run:
    """Count where 何秋分 has `lead` votes more than 陈大雪 on paper; ballots 11, 31, 51 and 71 are mistyped."""
    ballots = [MEANT] * (31 + lead) + ["○○○×○"] * 35 + ["×○○○○", "○×○○○", "○○×○○"] * 10
    typed = [(one, "") for one in Random(1).sample(ballots, len(ballots))]
    for at, slip in zip((10, 30, 50, 70), slips * 2, strict=True):
        typed.insert(at, SLIPS[slip])
    rows = [(at, *map(str.strip, marks), void) for at, (marks, void) in enumerate(typed, start=1)]
    a_workbook(folder / "b.xlsx", {"党委委员": [("票号", *NAMES, "整票无效"), *rows]})
    return tally("count", "b.xlsx", "--seats", 4, "--present", len(rows), cwd=folder)


@pytest.mark.parametrize("slips", [*combinations(SLIPS, 2)], ids=" and ".join)
def test_the_ballots_of_two_slips_are_named(slips: tuple[str, str], tmp_path: Path) -> None:
    run = counted(tmp_path, slips, lead=1)
    assert re.search(r"陈大雪 .*\d  当选", run.out)
    named = re.findall(r"票号([\d、]+).*关系到何秋分、陈大雪是否当选", run.out + run.err)
    assert {"11", "51"} <= {*"、".join(named).split("、")} or {"31", "71"} <= {*"、".join(named).split("、")}, run.out


@pytest.mark.parametrize("slips", [("called void", "one too many"), ("reversed", "doubtful")], ids=" and ".join)
def test_they_are_not_where_nobody_depends_on_them(slips: tuple[str, str], tmp_path: Path) -> None:
    run = counted(tmp_path, slips, lead=-9)
    assert "是否当选" not in run.out + run.err
