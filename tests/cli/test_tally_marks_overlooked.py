"""A 正 that one team overlooked, on a sheet that adds up because the votes against were found by subtraction."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

TEAMS = {"一组": (38, 37, 24, 21), "二组": (36, 39, 22, 23), "三组": (37, 36, 25, 22)}


def said(folder: Path, lacking: Sequence[int], who: int = 2, blank: int = 0) -> str:
    """Count three sheets of forty that lack so many approvals, the first those of `who`; it has `blank` more."""
    sheets = {}
    for (team, votes), fewer, empty in zip(TEAMS.items(), lacking, (blank, 0, 0), strict=True):
        got = [one - fewer * (at == (who if team == "一组" else 1)) for at, one in enumerate(votes)]
        lines = [(name, one, 40 - one, empty) for name, one in zip(NAMES, got, strict=True)]
        sheets[team] = [
            ("收回", 40 + empty),
            ("有效", 40 + empty),
            ("无效", 0),
            ("姓名", "赞成", "不赞成", "弃权"),
            *lines,
        ]
    a_folder(folder, present=120 + blank, contest=f"issued = {120 + blank}")
    run = tally("count", a_workbook(folder / "ballots.xlsx", sheets), cwd=folder)
    assert run.status != 1, run.err
    return run.out


@pytest.mark.parametrize(
    ("lacking", "asked"),
    [
        ((0, 0, 0), False),
        ((2, 0, 0), False),
        ((3, 0, 0), True),
        ((5, 1, 1), True),
        ((3, 1, 1), False),
        ((10, 6, 6), False),
    ],
)
def test_a_sheet_short_of_the_others(lacking: Sequence[int], asked: bool, tmp_path: Path) -> None:
    words = f"一组 的赞成票比选满少{lacking[0]}票，其余80张票共少{sum(lacking[1:])}票"
    assert (words in (out := said(tmp_path, lacking)), "再数一遍" in out) == (asked, asked), out


def test_too_few_to_turn_a_seat(tmp_path: Path) -> None:
    assert "再数一遍" not in said(tmp_path, (4, 0, 0), who=0)


def test_blank_ballots_account_for_what_they_lack(tmp_path: Path) -> None:
    assert "再数一遍" not in said(tmp_path, (0, 0, 0), blank=2)


def test_a_handful_of_ballots_lets_nothing_be_expected(tmp_path: Path) -> None:
    def sheet(ballots: int, votes: Sequence[int]) -> list[Sequence[object]]:
        lines = [(name, one, ballots - one, 0) for name, one in zip(NAMES, votes, strict=True)]
        return [("收回", ballots), ("有效", ballots), ("无效", 0), ("姓名", "赞成", "不赞成", "弃权"), *lines]

    sheets = {"一组": sheet(100, (95, 92, 55, 53)), "二组": sheet(6, (6, 6, 3, 3))}
    a_folder(tmp_path, present=106, contest="issued = 106")
    run = tally("count", a_workbook(tmp_path / "ballots.xlsx", sheets), cwd=tmp_path)
    assert (run.status, "再数一遍" in run.out) == (0, False)
