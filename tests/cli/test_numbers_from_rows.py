"""A number collected that fits the rows ends no question: the files may tell of ballots that are not in them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path
from random import Random

import pytest

from building import HEADER, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

Rows = list[tuple[object, ...]]


def pile(numbers: Iterable[int], *foot: Sequence[object]) -> Rows:
    marked = ((number, *Random(number).sample("○○○×", 4)) for number in numbers)
    return [HEADER, *marked, *map(tuple, foot)]


def said(folder: Path, files: dict[str, Rows], present: int, contest: str = "", cover: Rows | None = None) -> list[str]:
    a_folder(folder, present=present, contest=f"issued = {present}\n{contest}")
    (folder / "ballots").mkdir()
    for name, rows in files.items():
        a_workbook(folder / f"ballots/{name}.xlsx", {**({"封面": cover} if cover else {}), "党委委员": rows})
    run = tally("count", "ballots", cwd=folder)
    assert run.status in (0, 3), run.err
    lines = run.err.splitlines()
    return [lines[at + 1].strip() for at, line in enumerate(lines) if line.startswith(("注意 T872", "注意 T857"))]


@pytest.mark.parametrize(
    ("teams", "clue"),
    [
        ({"甲": [*range(1, 11), *range(21, 51)]}, "没有票号11–20；"),
        ({"一组": range(1, 21), "三组": range(21, 41)}, "找不到“二组”；"),
        ({"甲": range(1, 41)}, ""),
        ({"一组": range(1, 21), "二组": range(101, 121)}, ""),
    ],
)
def test_fewer_collected_than_issued_where_numbers_or_a_team_lack(
    tmp_path: Path, teams: dict[str, Sequence[int]], clue: str
) -> None:
    told = said(tmp_path, {name: pile(numbers) for name, numbers in teams.items()}, 50, "collected = 40")
    (words,) = told
    assert (
        words == f"{clue}党委委员收回的又比发出的少10张（I1）" if clue else words.startswith("党委委员比该收回的少10张")
    )


@pytest.mark.parametrize(("lacking", "words"), [(3, "没有票号11、12、13，录入的张数却够了"), (4, "又比发出的少4张")])
def test_up_to_three_numbers_are_asked_about_one_by_one(tmp_path: Path, lacking: int, words: str) -> None:
    rows = pile([*range(1, 11), *range(11 + lacking, 41)])
    (told,) = said(tmp_path, {"甲": rows}, 40, f"collected = {40 - lacking}")
    assert words in told


@pytest.mark.parametrize(("resumed", "asked"), [(26, True), (31, False)])
def test_a_stretch_of_numbers_lacks_unless_a_team_begins_there(tmp_path: Path, resumed: int, asked: bool) -> None:
    told = said(tmp_path, {"甲": pile([*range(1, 22), *range(resumed, resumed + 19)])}, 40)
    assert told == (["党委委员没有票号22–25，录入的张数却够了（I1）"] if asked else [])


def test_a_workbook_that_nobody_typed_beside_those_that_suffice(tmp_path: Path) -> None:
    assert said(tmp_path, {"一组": pile(range(1, 41)), "二组": pile(())}, 40) == ["这份录入表里一张票也没有"]


@pytest.mark.parametrize(
    ("foot", "asked"), [("共38张", True), ("发出40张，收回38张", True), ("共40张", False), ("注：备用票，共5张", False)]
)
def test_a_number_under_the_ballots_that_is_a_few_off(tmp_path: Path, foot: str, asked: bool) -> None:
    told = said(tmp_path, {"甲": pile(range(1, 41), [], [foot])}, 40)
    assert [one.endswith("38张”，这张表录入的是40张") for one in told] == [True] * asked


@pytest.mark.parametrize(("first", "collected", "asked"), [(19, 20, True), (19, 40, False), (37, 40, False)])
def test_each_teams_cover_has_its_own_number_or_the_whole(
    tmp_path: Path, first: int, collected: int, asked: bool
) -> None:
    cover: Rows = [("选票类别", "收回"), ("党委委员", collected)]
    told = said(tmp_path, {"一组": pile(range(1, first)), "二组": pile(range(first, 41))}, 40, cover=cover)
    assert bool(told) == asked
    assert all("收回20" in one for one in told)


@pytest.mark.parametrize(("void", "asked"), [(0, True), (1, False)])
def test_fewer_void_ballots_noted_than_there_are(tmp_path: Path, void: int, asked: bool) -> None:
    rows = [*pile(range(1, 40)), (40, *"○○○○"), (), ("有效票", 40 - void), ("无效票", void)]
    assert said(tmp_path, {"甲": rows}, 40) == ["表里写着“无效票0张”，录入的票里有1张无效"] * asked


@pytest.mark.parametrize(("total", "asked"), [(40, False), (42, True), (3, True)])
def test_the_total_under_the_numbers_of_equal_ballots(tmp_path: Path, total: int, asked: bool) -> None:
    rows: Rows = [(*HEADER[:5], "张数"), (1, *"○○○×", 25), (2, *"○○×○", 10), ("小计", *[""] * 4, 35)]
    rows += [(3, *"×○○○", 5), ("小计", *[""] * 4, 5), ("合计", *[""] * 4, total)]
    assert said(tmp_path, {"甲": rows}, 40) == [f"表里写着“合计{total}张”，这张表录入的是40张"] * asked


def test_the_files_that_share_numbers_are_the_ones_named(tmp_path: Path) -> None:
    for name, numbers in {"一组": range(1, 11), "二组": range(11, 23), "三组": range(21, 31)}.items():
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": pile(numbers)})
    told = tally("count", "一组.xlsx", "二组.xlsx", "三组.xlsx", "--seats", "3", cwd=tmp_path).err
    assert "票号21、22在两个文件里都有，都已计入：三组.xlsx › 党委委员、二组.xlsx › 党委委员" in told


def test_only_the_yes_under_void_lacks_its_reason(tmp_path: Path) -> None:
    rows = [(number, *"○○○×", "", "", "是" if number == 2 else "否") for number in range(1, 11)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [HEADER, *rows]})
    told = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("“是”" in told, "“否”" in told) == (True, False)
