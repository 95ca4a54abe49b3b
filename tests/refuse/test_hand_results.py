"""Figures that people noted in a workbook are held against its ballots: 9, 10, 7 and 3 votes of ten."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from building import NAMES, TEN, a_contest, a_workbook, an_election, ballot_rows
from refuse.test_beside_the_marks import told
from tally.ballots.ballot_file import read_ballot_file
from tally.sheets.paths import SheetPath


def codes(folder: Path, sheets: dict[str, Any], ballots: Sequence[Any] = TEN) -> list[str]:
    path = a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots), **sheets})
    election = an_election(a_contest(3, NAMES, collected=10), present=10, folder=folder)
    return told(read_ballot_file(election, SheetPath.parse(str(path))))


@pytest.mark.parametrize(
    ("heading", "honest", "other"),
    [
        ("得票数", (9, 10, 7, 3), (9, 10, 3, 7)),
        ("赞成", (3, 2, 1, 3), (8, 9, 5, 3)),
        ("", (51, 38, 44, 47), (9, 10, 5, 3)),
        ("名次", (2, 1, 3, 4), (2, 1, 4, 3)),
        ("是否当选", "是是是否", "是是否是"),
    ],
)
def test_a_list_beside_the_ballots(tmp_path: Path, heading: str, honest: Any, other: Any) -> None:
    for column, said in ((honest, False), (other, True)):
        rows = [("姓名", heading), *zip(NAMES, column, strict=True)]
        assert ("T857" in codes(tmp_path, {"汇总": rows})) == said


def test_votes_that_rulings_will_give(tmp_path: Path) -> None:
    rows = [("姓名", "得票"), *zip(NAMES, (9, 10, 7, 3), strict=True)]
    assert "T857" not in codes(tmp_path, {"汇总": rows}, [*["○○？×"] * 2, *TEN[2:]])


@pytest.mark.parametrize(("again", "said"), [(7, []), (5, ["T857"])])
def test_a_tally_sheet_counted_again(tmp_path: Path, again: int, said: list[str]) -> None:
    people = zip(NAMES, (9, 10, 7, 3), (1, 0, 3, 7), (0,) * 4, (9, 10, again, 3), strict=True)
    rows = [("领回10张，有效10张，无效0张",), ("姓名", "赞成", "不赞成", "弃权", "复核"), *people]
    assert codes(tmp_path, {"党委委员": rows}) == said


@pytest.mark.parametrize(
    ("label", "honest", "other", "code"),
    [("实到", 11, 12, "T857"), ("无效", 1, 2, "T857"), ("有效", 9, 10, "T857"), ("应选", 3, 2, "T878")],
)
def test_the_cover(tmp_path: Path, label: str, honest: int, other: int, code: str) -> None:
    for number, said in ((honest, []), (other, [code])):
        assert codes(tmp_path, {"封面": [("选票类别", label), ("党委委员", number)]}, ["○○○○", *TEN[1:]]) == said


@pytest.mark.parametrize(("votes", "said"), [((9, 10, 7, 3), False), ((1, 2, 3, 4), False), ((9, 10, 5, 3), True)])
def test_totals_over_the_headings(tmp_path: Path, votes: tuple[int, ...], said: bool) -> None:
    assert ("T857" in codes(tmp_path, {"党委委员": [("得票", *votes), *ballot_rows(TEN)]})) == said
