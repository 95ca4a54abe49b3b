"""A team that has typed nothing, or next to nothing, beside others: every question about piles must bear it."""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_workbook
from running import tally
from typists import VARIED

pytestmark = pytest.mark.long


def sheet(ballots: list[str], *, heaps: bool) -> list[tuple[object, ...]]:
    if heaps:
        return [(*NAMES, "张数"), *((*marks, times) for marks, times in Counter(ballots).items())]
    return [NAMES, *map(tuple, ballots)]


@pytest.mark.parametrize("last", [[], ["○○○×"], ["○○○○"] * 2])
@pytest.mark.parametrize("heaps", ["000", "001", "110", "111"])
def test_no_question_fails_on_it(heaps: str, last: list[str], tmp_path: Path) -> None:
    teams = [*(Random(at).choices(VARIED[:4], k=34) for at in (1, 2)), last]
    sheets = {f"{at}组": sheet(teams[at - 1], heaps=own == "1") for at, own in enumerate(heaps, start=1)}
    run = tally("count", a_workbook(tmp_path / "票.xlsx", sheets), "--seats", 3, cwd=tmp_path)
    assert (run.status in (0, 3), "T909" in run.err) == (True, False), run.err
