"""A team that the numbers were made to do without, and one that kept something of the file it was saved from."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
WAYS = ("○○○○×", "○○○×○", "×○○○○", "○×○○○", "○○×○○", "○○○××", "××○○○")


@pytest.mark.parametrize(
    ("teams", "entitled", "asked"), [("一二四", 72, True), ("一二三", 72, False), ("一二四", 62, False)]
)
def test_numbers_that_were_taken_from_the_rows(teams: str, entitled: int, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=60, entitled=entitled, contest="issued = 60\ncollected = 60")
    for at, team in enumerate(teams):
        ballots = Random(at).choices(WAYS, k=20)
        rows = [("票号", *NAMES), *((20 * at + nth, *one) for nth, one in enumerate(ballots, 1))]
        a_workbook(tmp_path / f"{team}组.xlsx", {"党委委员": rows})
    run = tally("count", *(f"{team}组.xlsx" for team in teams), cwd=tmp_path)
    assert (run.status != 1, "找不到“三组”" in run.err) == (True, asked), run.err


@pytest.mark.parametrize(
    ("mine", "theirs", "asked"),
    [
        ((8, 11, 1, 5, 2, 1, 3), (8, 11, 1, 5, 2, 1, 3), True),
        ((8, 11, 1, 5, 2, 1, 3), (9, 10, 1, 5, 2, 1, 3), False),
        ((14, 9, 4, 1, 1, 1, 1), (14, 9, 4, 1, 1, 1, 1), False),  # what sorted teams of one size often have
    ],
)
def test_heaps_that_kept_their_sizes(mine: Sequence[int], theirs: Sequence[int], asked: bool, tmp_path: Path) -> None:
    other = (WAYS[1], WAYS[0], *WAYS[:1:-1])
    for team, ways, sizes in (("一组", WAYS, mine), ("二组", other, theirs)):
        rows = [(*NAMES, "张数"), *((*one, size) for one, size in zip(ways, sizes, strict=True))]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
    run = tally("count", "一组.xlsx", "二组.xlsx", "--seats", 4, cwd=tmp_path)
    assert (run.status != 1, "没有改张数" in run.err) == (True, asked), run.err


def counted(folder: Path, rows: Sequence[Sequence[object]], **sheets: Sequence[Sequence[object]]) -> str:
    return tally("count", a_workbook(folder / "b.xlsx", {"党委委员": rows, **sheets}), cwd=folder).err


def test_a_column_for_each_teams_heaps_is_not_simply_to_be_deleted(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=10)
    rows = [(*NAMES, "一组张数", "二组张数"), (*WAYS[0], 5, 0), (*WAYS[1], 0, 5)]
    assert "表头改为“张数”，不要删去" in counted(tmp_path, rows)


@pytest.mark.parametrize("end", ["...", "…"])
def test_a_list_of_names_that_was_cut_short(end: str, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=2)
    rows = [("票号", "赞成的候选人"), (1, "、".join(NAMES[:4])), (2, "、".join(NAMES[:2]) + end)]
    assert "错误" in (err := counted(tmp_path, rows))
    assert "B3" in err


def test_the_approvals_of_somebody_withdrawn_are_named_as_a_cause_of_overvotes(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=3, present=10, contest='withdrawn = ["陈大雪"]')
    assert "陈大雪已经退出，那一列" in counted(tmp_path, ballot_rows(["○○○×○", "○○×○○"] * 5, ("票号", *NAMES)))


@pytest.mark.parametrize(("beside", "said"), [("柳青青", False), ("第3张错了", True), ("录反了", True)])
def test_a_typists_name_beside_its_label(beside: str, said: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=7)
    assert ("T885" in counted(tmp_path, ballot_rows(WAYS, ("票号", *NAMES)), 封面=[("录入人：", beside)])) == said


def test_a_line_that_is_refused_is_not_also_said_to_be_read(tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, names=NAMES, seats=4, present=7), ("present = 7", "present = 9（含列席2人）"))
    err = counted(tmp_path, ballot_rows(WAYS, ("票号", *NAMES)))
    assert ("T105" in err, "T129" in err) == (True, False), err


@pytest.mark.parametrize(
    ("second", "asked"), [("aaaaaabaacaccc", True), ("aaaaabaaacaccc", False), ("aaaaaaaaaaaaaa", False)]
)
def test_a_small_pile_that_is_wholly_another(second: str, asked: bool, tmp_path: Path) -> None:
    ways, first = dict(zip("acb", WAYS, strict=False)), second if len({*second}) == 1 else "aaaaaabaacaccc"
    for team, pile in zip(
        "一二三四五", (first, second, "aaaacaccccaccc", "caacccacccaacc", "cacacacaacaccc"), strict=True
    ):
        a_workbook(
            tmp_path / f"{team}组.xlsx",
            {"党委委员": [(f"{team}组",), *ballot_rows([ways[one] for one in pile], ("票号", *NAMES))]},
        )
    run = tally("count", *(f"{team}组.xlsx" for team in "一二三四五"), "--seats", 4, cwd=tmp_path)
    assert ("完全相同。可能是巧合" in run.out) == asked, run.out + run.err


@pytest.mark.parametrize(("third", "asked"), [(10, True), (30, False)])
def test_two_tally_sheets_with_one_contested_seat(third: int, asked: bool, tmp_path: Path) -> None:
    for team, votes, ballots in (("一组", 11, 18), ("二组", 11, 18), ("三组", third, 30)):
        lines = [(name, got, ballots - got, 0) for name, got in zip(NAMES[3:], (votes, ballots - votes), strict=True)]
        rows = [(team,), (f"领回{ballots}张，有效{ballots}张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
    run = tally("count", "一组.xlsx", "二组.xlsx", "三组.xlsx", "--seats", 1, cwd=tmp_path)
    assert ("完全相同。可能是巧合" in run.out) == asked, run.out + run.err


def test_a_summary_of_approvals_with_its_outcome_is_refused_once(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=60)
    lines = [(at, name, 31 - at, 30 - at, 61 - 2 * at, at, "是否"[at > 4]) for at, name in enumerate(NAMES, 1)]
    err = counted(tmp_path, [("序号", "姓名", "一组", "二组", "合计", "名次", "是否当选"), *lines])
    assert re.findall(r"T\d{3}", err) == ["T319"]


def test_a_roster_in_two_blocks_is_not_to_lose_one(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=4)
    a_workbook(tmp_path / "roster.xlsx", {"名册": [("姓名", "姓名"), NAMES[:2], NAMES[2:4]]})
    err = counted(tmp_path, ballot_rows(WAYS[:4], ("票号", *NAMES)))
    assert (re.findall(r"T\d{3}", err), "剪切到左边" in err) == (["T252"], True)
