"""Tally sheets of two candidates that are another vote's, or the other committee's: so few figures prove little."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long
TEAMS = ("一组", "二组", "三组")
FIRST = ((38, 37, 24, 21), (36, 39, 17, 23), (40, 38, 21, 18))  # a tie at 62


def sheet(names: Sequence[str], votes: Sequence[int]) -> list[Sequence[object]]:
    lines = [(name, one, 40 - one, 0) for name, one in zip(names, votes, strict=True)]
    return [("收回", 40), ("有效", 40), ("无效", 0), ("姓名", "赞成", "不赞成", "弃权"), *lines]


@pytest.mark.parametrize(
    ("votes", "asked"),
    [
        (((22, 18), (19, 20), (21, 18)), True),
        (((22, 18), (19, 20), (21, 19)), False),
        (((21, 18), (19, 20), (23, 17)), False),  # those of another team
        (((33, 7), (30, 9), (21, 18)), False),
    ],
)
def test_one_team_s_sheet_of_the_first_vote(votes: Sequence[Sequence[int]], asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=120, contest="issued = 120")
    sheets = {team: sheet(NAMES, own) for team, own in zip(TEAMS, FIRST, strict=True)}
    tally("count", a_workbook(tmp_path / "ballots.xlsx", sheets), cwd=tmp_path)
    tally("next", cwd=tmp_path)
    sheets = {team: sheet(NAMES[2:], own) for team, own in zip(TEAMS, votes, strict=True)}
    run = tally("count", a_workbook(tmp_path / "next/revote/ballots.xlsx", sheets), cwd=tmp_path / "next/revote")
    assert (run.status, "T877" in run.err, "上一次投票的 ballots.xlsx › 三组 相同" in run.err) == (0, asked, asked), (
        run.err
    )


@pytest.mark.parametrize(
    ("party", "discipline", "asked"),
    [
        ((24, 19, 22), (24, 19, 22), True),
        ((24, 19, 22), (24, 19, 23), False),
        ((24, 19, 36), (24, 19, 36), False),
        ((24, 19), (24, 19), False),
    ],
)
def test_every_sheet_with_the_other_committee_s_figures(
    party: Sequence[int], discipline: Sequence[int], asked: bool, tmp_path: Path
) -> None:
    people = {"党委委员": NAMES[:2], "纪委委员": NAMES[2:]}
    second = (
        '[[contest]]\nid = "jw"\noffice = "纪委委员"\nkind = "JW"\nseats = 1\ncandidates = "candidates.xlsx#纪委委员"\n'
    )
    a_folder(tmp_path, seats=1, present=40 * len(party), extra=second)
    a_workbook(tmp_path / "candidates.xlsx", {office: [("姓名",), *zip(own)] for office, own in people.items()})
    for team, *votes in zip(TEAMS, party, discipline, strict=False):
        sheets = {office: sheet(people[office], (one, 40 - one)) for office, one in zip(people, votes, strict=True)}
        a_workbook(tmp_path / f"{team}.xlsx", sheets)
    run = tally("count", *(f"{team}.xlsx" for team in TEAMS[: len(party)]), cwd=tmp_path)
    assert (run.status != 1, run.err.count("一行一行都相同")) == (True, 3 * asked), run.err
