"""Slips that no single check would speak of: several that decide together, a safe candidate's column, a copy."""

from __future__ import annotations

import random
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from cli.test_fewer_ballots import KINDS, NAMES, Rows, but, counted, told, tried
from running import tally
from voting import laid_out

pytestmark = pytest.mark.long

A, B = "○○○×", "○○×○"


def ballots(*rows: Sequence[str], first: int = 1) -> Rows:
    return [("票号", *NAMES, "整票无效"), *((at, *map(str.strip, row)) for at, row in enumerate(rows, first))]


@pytest.mark.parametrize(("voided", "untyped", "asked"), [(2, 0, 0), (0, 2, 0), (2, 2, 2)])
def test_two_kinds_that_decide_only_together(voided: int, untyped: int, asked: int, tmp_path: Path) -> None:
    rows = [*[A, B, B, A] * 5, *[B] * 3, *[(*A, "超选")] * voided, *["   ×"] * untyped, *["○×○○"] * 9]
    assert counted(tmp_path, ballots(*rows), len(rows)).err.count("T888") == asked


@pytest.mark.parametrize(("before", "asked"), [(10, True), (20, False)], ids=["in the midst", "typed last"])
def test_a_reason_dragged_down(before: int, asked: bool, tmp_path: Path) -> None:
    rows = [*[A, B, B, "○×○○"] * 5]
    rows[before:before] = [(*A, "有记号")] * 6  # type: ignore[list-item]
    assert ("可能是拖下来的" in counted(tmp_path, ballots(*rows), len(rows)).err) == asked


@pytest.mark.parametrize(("void", "asked"), [(8, True), (4, False)])
def test_a_reason_dragged_from_the_first_ballot(void: int, asked: bool, tmp_path: Path) -> None:
    rows = [*[(*A, "破损")] * void, *random.Random(3).sample([A, B, "×○○○", "○×○○"] * 20, 80), B, B]
    assert ("可能是拖下来的" in counted(tmp_path, ballots(*rows), len(rows)).err) == asked


@pytest.mark.parametrize("remark", ["找不到", "缺号"])
def test_a_void_row_that_stands_in_for_a_missing_ballot(remark: str, tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "整票无效", "备注"), (1, *A), (2, *B), (3, "", "", "", "", "其他", remark)]
    assert "T885" in counted(tmp_path, rows, 3).codes


@pytest.mark.parametrize(("collected", "codes"), [("40", set()), ("41", {"T506"}), ("党委委员=39", {"T506"})])
def test_a_trial_heeds_the_number_collected(collected: str, codes: set[str], tmp_path: Path) -> None:
    assert tried(tmp_path, {"党委委员": but(40)}, "--collected", collected).codes & {"T506"} == codes


def test_the_number_for_one_contest_goes_before_that_for_all(tmp_path: Path) -> None:
    statuses = [
        tried(tmp_path, {"党委委员": but(40)}, "--collected", one, "--collected", other).status == 2
        for one, other in (("党委委员=40", "39"), ("40", "39"))
    ]
    assert statuses == [False, True]
    assert "T506" not in tried(tmp_path, {"党委委员": but(40)}, "--collected", "党委委员=40", "--collected", "39").codes


def test_namesakes_on_trial_are_two(tmp_path: Path) -> None:
    cells = ["王小满、李明（大）", "周谷雨、李明（大）", "王小满、李明（小）"]
    (contest,) = tried(tmp_path, {"党委委员": [("票号", "赞成的候选人"), *enumerate(cells, 1)]}).json["contests"]
    assert {who["name"]: who["approve"] for who in contest["candidates"] if "明" in who["name"]} == {
        "李明（大）": 2,
        "李明（小）": 1,
    }


@pytest.mark.parametrize(("last", "asked"), [(3, True), (20, False)])
def test_a_row_again_with_its_time_of_entry(last: int, asked: bool, tmp_path: Path) -> None:
    times = [f"9:10:{second:02}" for second in (*range(20), last)]
    rows = [("票号", *NAMES, "录入时间"), *((at, *A, time) for at, time in enumerate(times, 1))]
    assert bool(told(tried(tmp_path, {"党委委员": rows}), "T886")) == asked


@pytest.mark.parametrize(
    ("typists", "entry"), [(("张敏", "张敏"), "single"), (("张敏", "刘洋"), "double"), (("", ""), "double")]
)
def test_two_entries_of_one_typist(typists: tuple[str, str], entry: str, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES)
    for file, typist in zip("ab", typists, strict=True):
        cover = [(f"录入人：{typist}", "", "", "复核人："), (file,)]
        a_workbook(tmp_path / f"{file}.xlsx", {"封面": cover, "党委委员": but(10)})
    assert tally("count", "a.xlsx", "--second", "b.xlsx", "--json", cwd=tmp_path).json["entry"] == entry


def test_a_safe_candidate_s_column_exchanged_in_one_team(tmp_path: Path) -> None:
    """The other teams alone elect the same people: only undoing the exchange shows that it decides."""
    names = (*NAMES, "白露", "李清明", "何秋分", "陈大雪", "郑小暑")
    teams = [
        (35, 37, 35, 36, 34, 35, 15, 24, 4),
        (36, 37, 36, 37, 34, 34, 17, 18, 7),
        (36, 36, 36, 36, 34, 29, 24, 20, 6),
        (15, 37, 36, 34, 34, 35, 23, 36, 2),  # the first and the last but one
    ]
    a_folder(tmp_path, names=names, seats=7, present=148)
    for at, votes in enumerate(teams):
        columns = laid_out(votes, 37, 7)
        rows = [["○" if ballot in column else "×" for column in columns] for ballot in range(37)]
        random.Random(at).shuffle(rows)
        numbered = [(37 * at + number, *row) for number, row in enumerate(rows, 1)]
        a_workbook(tmp_path / f"{at}.xlsx", {"党委委员": [("票号", *names), *numbered]})
    said = tally("count", *sorted(tmp_path.glob("?.xlsx")), cwd=tmp_path).err
    assert "王小满在这一摞37张里得15票，在其余111张里得107票，不像巧合；这关系到何秋分、陈大雪是否当选" in said


@pytest.mark.parametrize(("named", "status"), [("一组 二组", 1), ("四组", 0), ("一组", 0)])
def test_two_piles_called_two_excuse_no_third(named: str, status: int, tmp_path: Path) -> None:
    distinct = [f"{team}.xlsx" for team in named.split()]
    a_folder(tmp_path, names=NAMES, present=120, extra=f'\n[input]\nnumbering = "per-file"\ndistinct = {distinct}\n')
    kinds = random.Random(1).choices(KINDS, k=80)
    teams = {"一组": kinds[:40], "二组": kinds[40:], "四组": [*kinds[:39], "×××○"]}
    files = [a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": ballots(*rows)}) for team, rows in teams.items()]
    assert ("T322" in tally("count", *files, cwd=tmp_path).err) == status
