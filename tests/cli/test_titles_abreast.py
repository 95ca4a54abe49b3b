"""Tally sheets keep their teams: titled over whatever columns stand before the names, or named in a column."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import chain
from pathlib import Path

import pytest

from building import NAMES, a_workbook
from running import tally

pytestmark = pytest.mark.long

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
    a_workbook(tmp_path / "b.xlsx", {"党委委员": abreast(blocks)})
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


def abreast(blocks: Iterable[Sequence[Sequence[object]]]) -> list[list[object]]:
    return [[*chain(*parts)] for parts in zip(*blocks, strict=True)]


def trial(rows: Sequence[Sequence[object]], folder: Path) -> tuple[int, str]:
    a_workbook(folder / "b.xlsx", {"党委委员": rows})
    run = tally("count", "b.xlsx", "--seats", "3", cwd=folder)
    return run.status, run.out + run.err


@pytest.mark.parametrize("label", ["单位", "计票小组", ""], ids=["unit", "team", "in a column"])
@pytest.mark.parametrize(("third", "status", "said"), THIRD)
def test_a_name_behind_its_label(label: str, third: str, status: int, said: str, tmp_path: Path) -> None:
    blocks = [block(label, ("序号" if label else "组别",), votes, 20) for votes in VOTES]
    for lines, team in zip(blocks, ("一组", "二组", third), strict=True):
        for line in lines[:1] if label else lines[5:]:
            line[bool(label)] = team
    ended, shown = trial(abreast(blocks), tmp_path)
    assert (ended, said in shown) == (status, True), shown


@pytest.mark.parametrize("of_the_hall", [["党委委员选举计票汇总表"], ["收回选票", 60]])
def test_what_is_of_the_whole_sheet_is_not_the_first_teams(of_the_hall: list[object], tmp_path: Path) -> None:
    blocks = [block("", ("序号",), votes, 20)[1:] for votes in VOTES]
    for lines in blocks:
        lines[:3] = (["", *line[:-1]] for line in lines[:3])
    status, shown = trial([of_the_hall, *abreast(blocks)], tmp_path)
    assert (status, "选票60张" in shown) == (0, True), shown


@pytest.mark.parametrize(
    ("headings", "cells", "status"),
    [
        (("票箱", "组别"), ("1号 一组", "1号 二组", "1号 三组"), 0),
        (("票箱", "组别"), ("1号 一组", "2号 一组", "3号 一组"), 0),
        (("票箱", "组别"), ("1号 一组", "1号 二组", "1号 二组"), 1),
        (("票箱",), ("1号", "1号", "2号"), 0),
        (("票箱",), ("1号", "2号", "合计"), 1),
        (("组别",), ("党委", "党委", "党委"), 0),
    ],
)
def test_what_a_column_calls_no_team(
    headings: Sequence[str], cells: Sequence[str], status: int, tmp_path: Path
) -> None:
    rows: list[Sequence[object]] = []
    for words, votes in zip(cells, VOTES, strict=True):
        lines = block("", headings, votes, 20)
        rows += (*lines[1:5], *([*words.split(), *line[len(headings) :]] for line in lines[5:]), ())
    ended, shown = trial(rows, tmp_path)
    assert ended == status, shown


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


@pytest.mark.parametrize(("third", "status", "said"), THIRD)
def test_a_name_before_a_remark(third: str, status: int, said: str, tmp_path: Path) -> None:
    blocks = [block(team, ("序号",), votes, 20) for team, votes in zip(("一组", "二组", third), VOTES, strict=True)]
    for lines, room in zip(blocks, ("东厅", "西厅", "南厅"), strict=True):
        lines[0][2] = room
    ended, shown = trial(abreast(blocks), tmp_path)
    assert (ended, said in shown) == (status, True), shown


def test_the_candidates_own_groups_name_no_team(tmp_path: Path) -> None:
    rows: list[Sequence[object]] = []
    for votes in VOTES:
        lines = block("", ("组别",), votes, 20)
        rows += (*lines[1:5], *([f"{line[0]}组", *line[1:]] for line in lines[5:]), ())
    status, shown = trial(rows, tmp_path)
    assert (status, "选票60张" in shown) == (0, True), shown
