"""Ordinary words in and under a table of ballots: totals with their kind, 无 for no reason, teams called 甲, 乙, 丙."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import Run, tally
from tally.records.published.recount import read_sheet

Rows = Sequence[Sequence[object]]


def count(folder: Path, rows: Rows) -> Run:
    a_workbook(a_whole_folder(folder) / "ballots.xlsx", {"党委委员": rows})
    return tally("count", "ballots.xlsx", cwd=folder)


def trial(folder: Path, rows: Rows) -> Run:
    return tally("count", a_workbook(folder / "b.xlsx", {"党委委员": rows}), "--seats", 3, cwd=folder)


@pytest.mark.parametrize("label", ["合计（赞成）", "得票数（张）", "合计(○)"])
@pytest.mark.parametrize("third", [7, 5])
def test_totals_with_their_kind_in_brackets(label: str, third: int, tmp_path: Path) -> None:
    totals = [(label, 9, 10, third, 3), ("合计（不赞成）", 1, 0, 3, 6), ("合计（弃权）", 0, 0, 0, 1)]
    run = count(tmp_path, [*ballot_rows(TEN), *totals])
    assert (run.status, "T857" in run.err) == (0, third == 5)


def test_none_throughout_under_void(tmp_path: Path) -> None:
    rows = ballot_rows([[*marks, "", "", "无"] for marks in TEN[:-1]] + [[*TEN[-1], "", "", "破损"]])
    assert "有效票9张" in count(tmp_path, rows).out
    record = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json
    ballots = read_sheet([[*map(str, row)] for row in rows], record["contests"][0], record["method"], "")
    assert [bool(one.void) for one in ballots] == [False] * 9 + [True]


@pytest.mark.parametrize(
    ("form", "teams", "lacking"),
    [("{}{}", "甲乙丁", "丙"), ("第{}组{}号", "124", "3"), ("{}箱-{}", "ABD", "C"), ("{}{}", "甲乙丙", "")],
)
def test_a_team_that_lacks_among_the_numbers(form: str, teams: str, lacking: str, tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN[1:])
    run = trial(tmp_path, [head, *((form.format(teams[at % 3], at // 3 + 1), *row[1:]) for at, row in enumerate(rows))])
    assert f"找不到“{lacking}" in run.err if lacking else "T872" not in run.err
