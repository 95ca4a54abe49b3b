"""Teams are known by the titles of their tally sheets however these are worded, and their 票号 have no gaps."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_workbook
from running import tally

pytestmark = pytest.mark.long

FIGURES = ((27, 25, 21, 17), (22, 28, 16, 24), (29, 19, 27, 15), (28, 20, 25, 17))


def stacked(folder: Path, titles: Iterable[str]) -> str:
    rows = list[tuple[object, ...]]()
    for title, votes in zip(titles, FIGURES, strict=False):
        rows += [(title,), ("候选人姓名", "赞成", "不赞成", "弃权")]
        rows += ((name, got, 30 - got, 0) for name, got in zip(NAMES, votes, strict=True))
        rows += [("领回", 30), ("有效", 30), ("无效", 0), ()]
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    return tally("count", "ballots.xlsx", "--seats", 3, cwd=folder).err


@pytest.mark.parametrize("title", ["{}组计票单", "党委委员选举计票单（{}组）", "第{}组计票结果"])
@pytest.mark.parametrize(("teams", "said"), [("一二三四", set()), ("一二三三", {"T322"}), ("一二四", {"T872"})])
def test_tally_sheets_one_under_another(title: str, teams: str, said: set[str], tmp_path: Path) -> None:
    told = stacked(tmp_path, map(title.format, teams))
    assert {code for code in ("T322", "T872") if code in told} == said, told


def test_a_tally_sheet_that_is_called_a_recount(tmp_path: Path) -> None:
    assert "注意 T322" in stacked(tmp_path, ["一组计票单", "二组计票单", "三组计票单", "三组计票单（复核）"])


@pytest.mark.parametrize(("teams", "asked"), [("一二三", True), ("一二三四", False)])
def test_the_last_of_so_many_tally_sheets(teams: str, asked: bool, tmp_path: Path) -> None:
    assert ("只见到3组" in (said := stacked(tmp_path, map("{}组计票单（共4组）".format, teams)))) == asked
    assert said.count("T878") == asked


def typed(folder: Path, teams: Mapping[str, Iterable[int]]) -> list[str]:
    chance = Random(5)
    for team, numbers in teams.items():
        rows = [(number, *chance.sample("○○○×", 4)) for number in numbers]
        a_workbook(folder / f"{team}.xlsx", {"党委委员": [("票号", *NAMES), *rows]})
    return [f"{team}.xlsx" for team in teams]


@pytest.mark.parametrize(("first", "last"), [(15, 20), (11, 50), (21, 40)])
def test_a_gap_within_a_team_that_ends_on_a_round_number(first: int, last: int, tmp_path: Path) -> None:
    files = typed(tmp_path, {"一组": range(1, 61), "二组": [*range(1, first), *range(last + 1, 61)]})
    assert f"没有票号{first}–{last}" in tally("count", *files, "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize(("first", "asked"), [(11, True), (21, True), (31, True), (41, False), (101, False)])
def test_a_team_that_alone_does_not_begin_with_one(first: int, asked: bool, tmp_path: Path) -> None:
    files = typed(tmp_path, {"一组": range(1, 41), "二组": range(first, first + 10), "三组": range(1, 41)})
    assert (f"没有票号1–{first - 1}" in tally("count", *files, "--seats", 3, cwd=tmp_path).err) == asked


@pytest.mark.parametrize(("entitled", "asked"), [(120, True), (116, False)])
def test_a_gap_between_teams_whose_numbers_end_with_those_entitled(entitled: int, asked: bool, tmp_path: Path) -> None:
    files = typed(tmp_path, {"一组": range(1, 55), "二组": range(61, 121)})
    sources = (f"--from={file}" for file in files)
    tally("init", "柳溪镇", *sources, "--seats", 3, "--entitled", entitled, "--present", 114, cwd=tmp_path)
    for by_hand in ((), ("--collected", 114)):
        assert ("没有票号55–60" in tally("count", *files, *by_hand, cwd=tmp_path / "柳溪镇").err) == asked


@pytest.mark.parametrize(
    ("series", "numbers", "asked"), [("党委选票", "134", True), ("党委-", "123", False), ("Sheet", "134", False)]
)
def test_a_sheet_that_lacks_in_a_series(series: str, numbers: str, asked: bool, tmp_path: Path) -> None:
    chance = Random(5)
    sheets = {series + at: [NAMES, *(chance.sample("○○○×", 4) for _ in range(30))] for at in numbers}
    run = tally("count", a_workbook(tmp_path / "ballots.xlsx", sheets), "--seats", 3, cwd=tmp_path)
    assert (run.status in (0, 3), "找不到" in run.err) == (True, asked), run.err


@pytest.mark.parametrize("again", [(1, 27, 47, 58), (1, 2, 3, 47), (3, 5, 18, 24, 27)])
def test_some_ballots_typed_again_under_their_own_numbers(again: tuple[int, ...], tmp_path: Path) -> None:
    files = typed(tmp_path, {"一组": range(1, 61), "小王": again})
    said = tally("count", *files, "--seats", 3, cwd=tmp_path).err
    assert ("T355" in said, "没有票号" in said) == (True, False), said


def test_a_gap_that_begins_where_another_team_skipped_a_number(tmp_path: Path) -> None:
    files = typed(tmp_path, {"一组": [*range(1, 21), *range(41, 61)], "二组": [*range(1, 20), *range(21, 61)]})
    assert "21–40" in tally("count", *files, "--seats", 3, cwd=tmp_path).err


def in_their_folders(folder: Path) -> list[str]:
    for team in ("一组", "二组"):
        (folder / team).mkdir()
    return typed(folder, {"一组/票": range(1, 31), "二组/票": range(31, 61)})


def test_teams_that_call_their_files_alike_reach_the_count_by_the_lines_printed(tmp_path: Path) -> None:
    run = tally("count", *in_their_folders(tmp_path), "--seats", 3, cwd=tmp_path)
    for command in ("init", "count"):
        words = (run.out + run.err).rpartition(f"tally {command} ")[2].splitlines()[0].split()
        run = tally(command, *words, cwd=tmp_path)
    assert "计入2摞：一组/票 30张、二组/票 30张" in run.out, run


def test_rulings_that_stay_behind_are_named_once(tmp_path: Path) -> None:
    files = in_their_folders(tmp_path)
    for team, ballot in (("一组", 1), ("二组", 31)):
        ruling = f'contest = "committee"\nballot = "{ballot}"\ncolumn = ""\nread_as = "void"\nby = "甲"\nreason = "乙"'
        (tmp_path / team / "rulings.toml").write_text(f"[[ruling]]\n{ruling}", "utf-8")
    assert tally("init", "选举", "--from", *files, "--seats", 3, cwd=tmp_path).err.count("T511") == 1


@pytest.mark.parametrize(
    "titles",
    [
        ["第一代表团一组计票单", "第二代表团一组计票单", "第三代表团一组计票单"],
        ["一组计票单", "二组计票单", "一组计票单（流动票箱）"],
        ["机关一组计票单", "机关二组计票单", "企业一组计票单", "企业二组计票单"],
        ["一组计票单（第一摞）", "一组计票单（第二摞）"],
        ["一组计票单", "二、三组计票单", "四组计票单"],
        [f"计票单 2026.12.5 {team}组" for team in "123"],
        ["说明：计票员3人一组，计票结果当场签字"] * 3,
    ],
)
def test_titles_of_honest_teams(titles: list[str], tmp_path: Path) -> None:
    said = stacked(tmp_path, titles)
    assert ("T378" in said, "T322" in said, "T872" in said) == (True, False, False), said


def test_a_title_that_also_names_who_watched(tmp_path: Path) -> None:
    assert "T322" in stacked(tmp_path, ["第一组计票单（二组监票）", *["第二组计票单（三组监票）"] * 2])


@pytest.mark.parametrize(
    "teams",
    [
        {"一组": [*range(1, 31), *range(91, 99)], "二组": range(31, 61), "三组": range(61, 91)},
        {"一组": [*range(1, 31), *range(201, 206)], "二组": range(1, 31)},
    ],
)
def test_a_team_that_took_on_the_last_ballots(teams: dict[str, Iterable[int]], tmp_path: Path) -> None:
    assert not tally("count", *typed(tmp_path, teams), "--seats", 3, cwd=tmp_path).err
