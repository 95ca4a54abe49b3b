"""A pile's title or name says how many ballots it has, however many of them are lacking."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


def pile(size: int, seed: int = 1) -> list[tuple[object, ...]]:
    return [row[1:] for row in ballot_rows(Random(seed).choices(TEN, k=size))]


def tried(folder: Path) -> str:
    return tally("count", *sorted(path.name for path in folder.glob("*.xlsx")), "--seats", "3", cwd=folder).err


@pytest.mark.parametrize("typed", [40, 31, 20, 8])
@pytest.mark.parametrize(
    ("file", "title"), [("二组", "第二组（40张）"), ("二组", "二组 81-120号"), ("二组(40张)", ""), ("二组81-120", "")]
)
def test_a_team_s_pile_that_is_far_short(file: str, title: str, typed: int, tmp_path: Path) -> None:
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": pile(80, 2)})
    a_workbook(tmp_path / f"{file}.xlsx", {"党委委员": [*[(title,)] * bool(title), *pile(typed)]})
    assert (f"这张表录入的是{typed}张" in tried(tmp_path)) == (typed != 40)


@pytest.mark.parametrize(("title", "warned"), [("党委委员选票（120张）", True), ("党委委员选票（60张）", False)])
def test_half_of_the_hall(title: str, warned: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [(title,), *pile(60)]})
    assert ("T857" in tried(tmp_path)) == warned


@pytest.mark.parametrize(
    ("sheet", "below", "warned"),
    [("标准票×29", "", True), ("相同的29张", "", True), ("标准票", "共29张", True), ("补录", "", False)],
)
def test_a_heap_as_one_row_on_its_own_sheet(sheet: str, below: str, warned: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"其他": pile(60), sheet: [*pile(1), (), (below,)]})
    assert ("T857" in tried(tmp_path)) == warned


@pytest.mark.parametrize("void", [0, 2])
@pytest.mark.parametrize("name", ["一组(含废票2张)", "一组 2张无效"])
def test_void_ballots_in_the_name_of_a_file(name: str, void: int, tmp_path: Path) -> None:
    head, *rows = ballot_rows([[*ballot, "", "", "有记号" * (at < void)] for at, ballot in enumerate(TEN * 2)])
    a_workbook(a_folder(tmp_path, present=20) / f"{name}.xlsx", {"党委委员": [head, *rows[:12]]})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": [head, *rows[12:]]})
    assert ("至多0张无效" in tally("count", f"{name}.xlsx", "二组.xlsx", cwd=tmp_path).err) == (not void)


@pytest.mark.parametrize("last", [40, 35, 9])
def test_the_lines_under_blocks_add_up(last: int, tmp_path: Path) -> None:
    (head, *first), (_, *second) = pile(40, 2), pile(last)
    rows = [(number, *row) for number, row in enumerate([*first, *second], 1)]
    foot = ("小计40张",)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *head), *rows[:40], foot, *rows[40:], foot]})
    assert (f"这张表录入的是{40 + last}张" in tried(tmp_path)) == (last < 40)


@pytest.mark.parametrize(("collected", "warned"), [(10, False), (25, True), (30, False)], ids=["own", "more", "all"])
def test_the_number_on_a_team_s_cover(collected: int, warned: bool, tmp_path: Path) -> None:
    cover = [("选票", "收回"), ("党委委员", collected)]
    head, *rows = ballot_rows(Random(5).choices(TEN, k=30))
    a_workbook(a_folder(tmp_path, present=30) / "一组.xlsx", {"封面": cover, "党委委员": [head, *rows[:10]]})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": [head, *rows[10:]]})
    assert ("这张表录入的是10张" in tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err) == warned


@pytest.mark.parametrize("typed", [120, 112, 80])
@pytest.mark.parametrize(
    ("file", "title"),
    [
        ("票", "选票总数 120"),
        ("票", "投票人数：120"),
        ("票", "共120份"),
        ("党委选票120票", ""),
        ("党委选票1-120", ""),
        ("票", "选票录入表（第1-120张）"),
        ("票", "选票录入表（第3至122张）"),
    ],
)
def test_the_hall_in_other_words_is_one_message(file: str, title: str, typed: int, tmp_path: Path) -> None:
    a_workbook(tmp_path / f"{file}.xlsx", {"党委委员": [*[(title,)] * bool(title), *pile(typed)]})
    said = tried(tmp_path)
    assert said.count("注意 T857") + said.count("注意 T878") == (typed < 120), said


@pytest.mark.parametrize(
    ("file", "foot"),
    [
        ("第43-80张", ()),
        ("0110张丽", ()),
        ("票", ("合计（38张）", "sums")),
        ("票", ("小计（第1-38张）", "sums")),
        ("票", ("合计", "38张")),
        ("票", ("以下余白",)),
        ("票", ("录入地点：会议室201 张敏",)),
        ("票", ("空白选票60张已封存",)),
        ("票", ("监督人：罗白云",)),
        ("票", ("代表团团长：罗白云",)),
    ],
)
def test_a_whole_pile_is_left_in_peace(file: str, foot: tuple[str, ...], tmp_path: Path) -> None:
    ballots = Random(1).sample([*Random(1).choices(TEN[:9], k=37), TEN[9]], 38)  # 甲一 has all but one
    sums = [column.count("○") for column in zip(*ballots, strict=True)]
    last = (foot[0], *sums) if "sums" in foot else foot
    a_workbook(tmp_path / f"{file}.xlsx", {"党委委员": [*ballot_rows(ballots), last]})
    said = tried(tmp_path)
    assert ("注意" in said, "错误" in said) == (False, False), said
