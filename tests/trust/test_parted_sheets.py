"""Ballots beyond a gap are counted or refused; a table of votes there is still left out."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from running import tally
from trust.parted_sheets import PEOPLE, verdict
from trust.same_traces import Rows

pytestmark = pytest.mark.long


def test_no_ballot_is_taken_for_a_line_of_votes(tmp_path: Path) -> None:
    verdicts = {verdict(tmp_path, seed): seed for seed in range(300)}
    assert verdicts.keys() == {"right", "refused"}, verdicts


@pytest.mark.parametrize("beside", [False, True])
@pytest.mark.parametrize(
    "table",
    [
        [[PEOPLE[0], 15], [PEOPLE[1], 10]],
        [[1, PEOPLE[0], 15], [2, PEOPLE[1], 10]],
        [["名次", "姓名"], [1, PEOPLE[0]], [2, PEOPLE[1]]],
        [["当选名单"], [1, PEOPLE[0]], [2, PEOPLE[1]]],
    ],
)
def test_no_line_of_votes_is_taken_for_a_ballot(table: Rows, beside: bool, tmp_path: Path) -> None:
    pairs = [(0, 1), (0, 2), (0, 1)] * 5
    rows: list[list[object]] = [[at, "、".join(PEOPLE[who] for who in pair)] for at, pair in enumerate(pairs, 1)]
    for row, line in zip(rows, table if beside else (), strict=False):
        row += ["", *line]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [["票号", "赞成的候选人"], *rows, *(() if beside else ([], *table))]})
    run = tally("count", "b.xlsx", "--seats=2", cwd=tmp_path)
    assert "选票15张" in run.out, run
