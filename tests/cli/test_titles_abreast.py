"""Tally sheets keep their teams: titled over whatever columns stand before the names, or named in a column."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_workbook
from running import tally

VOTES = ((19, 17, 15, 9), (18, 20, 9, 13), (17, 16, 20, 7))
THIRD = (("三组", 0, "三组 20张"), ("二组", 1, "T322"), ("四组", 0, "找不到“三组”"), ("合计", 1, "T328"))


def block(title: str, before: Sequence[str], votes: Sequence[int], ballots: int) -> list[list[object]]:
    lead = len(before)
    rows: list[list[object]] = [[title], ["领回", ballots], ["有效", ballots], ["无效", 0]]
    rows.append([*before, "姓名", "赞成", "不赞成", "弃权"])
    rows += ([*[at + 1] * lead, NAMES[at], got, ballots - got, 0] for at, got in enumerate(votes))
    return [[*row, *[""] * (lead + 5 - len(row))] for row in rows]


@pytest.mark.parametrize("before", [(), ("序号",), ("编号",)])
@pytest.mark.parametrize(("third", "status", "said"), THIRD)
def test_what_the_third_is_called(before: Sequence[str], third: str, status: int, said: str, tmp_path: Path) -> None:
    blocks = (block(title, before, votes, 20) for title, votes in zip(("一组", "二组", third), VOTES, strict=True))
    a_workbook(
        tmp_path / "b.xlsx", {"党委委员": [[*one, *two, *three] for one, two, three in zip(*blocks, strict=True)]}
    )
    run = tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path)
    assert (run.status, said in run.out + run.err) == (status, True), run.out + run.err


@pytest.mark.parametrize(("third", "status", "said"), THIRD)
def test_teams_named_in_a_column(third: str, status: int, said: str, tmp_path: Path) -> None:
    rows: list[Sequence[object]] = []
    for team, votes in zip(("一组", "二组", third), VOTES, strict=True):
        lines = block("", ("组别",), votes, 20)
        rows += (*lines[1:5], *([team, *line[1:]] for line in lines[5:]), ())
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    run = tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path)
    assert (run.status, said in run.out + run.err) == (status, True), run.out + run.err


def test_the_numbers_of_ballots_in_a_sentence_over_each(tmp_path: Path) -> None:
    blocks = [block(team, ("序号",), votes, size) for team, votes, size in zip("甲乙", VOTES, (20, 21), strict=False)]
    for lines, size in zip(blocks, (20, 21), strict=True):
        lines[1:4] = [[f"领回{size}张，有效{size}张，无效0张", *[""] * 5]]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [[*one, *two] for one, two in zip(*blocks, strict=True)]})
    assert "选票41张" in tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).out


@pytest.mark.parametrize(("ballots", "asked"), [(40, True), (43, False)])
def test_a_sum_with_a_slip_in_a_file_of_its_own(ballots: int, asked: bool, tmp_path: Path) -> None:
    piles = [*zip(("一组", "二组", "三组"), VOTES, (20, 20, 20), strict=True), ("合计", (27, 37, 24, 22), ballots)]
    for at, (title, votes, size) in enumerate(piles):
        a_workbook(tmp_path / f"{'abcd'[at]}.xlsx", {"党委委员": block(title, (), votes, size)})
    run = tally("count", ".", "--seats", "3", cwd=tmp_path)
    assert ("正好是别的几摞之和" in run.err) == asked, run.err
