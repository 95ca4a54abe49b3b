"""A pile within another, a heap within its team, rows one column off: each beside its honest twin."""

from __future__ import annotations

from itertools import product
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from running import Run, tally
from tally.counting.twice.contained_copy import once_in
from trust import contained_piles
from trust.thinned_piles import chances

pytestmark = pytest.mark.long

NINE = ("王小满", "周谷雨", "马立春", "孙惊蛰", "白露", "李清明", "何秋分", "陈大雪", "郑小暑")
THREE = ("赵大寒", "钱夏至", "吴芒种")


def box(ballots: int, seed: int, people: int = 9, crosses: int = 2) -> list[str]:
    random = Random(seed)
    crossed = (random.sample(range(people), crosses) for _ in range(ballots))
    return ["".join("○×"[at in out] for at in range(people)) for out in crossed]


def counted(folder: Path, piles: dict[str, list[str]], extra: str = "", *, merged: bool = False) -> Run:
    present = sum(map(len, piles.values()))
    a_folder(folder, names=NINE, seats=7, present=present, extra=f'[input]\nnumbering = "per-file"\n{extra}')
    for name, marks in piles.items():
        a_workbook(folder / f"{name}.xlsx", {"党委委员": ballot_rows(marks, ("票号", *NINE))})
    if not merged:
        return tally("count", *(f"{name}.xlsx" for name in piles), cwd=folder)
    for name in piles:
        tally("count", f"{name}.xlsx", "--partial", "--place", name, cwd=folder)
    return tally("merge", *sorted(folder.glob("out/*.partial.json")), cwd=folder)


@pytest.mark.parametrize("merged", [False, True])
def test_a_team_that_typed_on_in_anothers_file_and_sorted(merged: bool, tmp_path: Path) -> None:
    first, own = box(80, 1, crosses=3), box(60, 2, crosses=3)
    run = counted(tmp_path / "copy", {"一组": first, "二组": sorted(first + own)}, merged=merged)
    assert (run.status, codes(run), "的80张票，这里也都有" in run.err) == (1, ["T322"], True)
    honest = counted(tmp_path / "honest", {"一组": first, "二组": sorted(box(80, 3, crosses=3) + own)}, merged=merged)
    assert "T322" not in codes(honest)


def test_the_same_in_one_sheet_with_a_column_for_the_team(tmp_path: Path) -> None:
    first = box(80, 1, crosses=3)
    teams = {"一组": first, "二组": sorted(first + box(60, 2, crosses=3))}
    rows = [(team, *marks) for team, own in teams.items() for marks in own]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [("组别", *NINE), *rows]})
    run = tally("count", "票.xlsx", cwd=a_folder(tmp_path, names=NINE, seats=7, present=220))
    assert (run.status, "的80张票，这里也都有" in run.err) == (1, True)
    line = run.err[run.err.index("distinct = ") :].partition("\n")[0]
    a_folder(tmp_path, names=NINE, seats=7, present=220, extra=f"[input]\n{line}")
    assert "T322" not in codes(tally("count", "票.xlsx", cwd=tmp_path))


def test_heaps_that_were_each_halved_are_not_refused(tmp_path: Path) -> None:
    first = box(80, 1, crosses=3)
    piles = {"一组": sorted(first), "二组": sorted(first + box(60, 2, crosses=3))}
    run = counted(tmp_path, piles)
    assert (run.status, "T322" in codes(run)) == (3, True)


def test_all_ballots_once_more_in_another_order(tmp_path: Path) -> None:
    piles = {"一组": box(40, 1), "二组": box(40, 2), "全部": Random(1).sample(box(40, 1) + box(40, 2), 80)}
    run = counted(tmp_path / "a", piles)
    assert (run.status, "一组.xlsx、二组.xlsx 的80张票" in run.err) == (1, True)
    assert 'distinct = ["全部.xlsx"]' in run.err
    assert counted(tmp_path / "b", piles, 'distinct = ["全部.xlsx"]').status != 1


@pytest.mark.parametrize(("dealt", "changed"), [(3, 0), (4, 0), (4, 1), (5, 2)])
def test_the_chance_is_that_of_all_deals_written_out(dealt: int, changed: int) -> None:
    kinds = "aabbccddeefg"
    deals = [taken for taken in product((0, 1), repeat=len(kinds)) if sum(taken) == dealt]

    def unlike(taken: tuple[int, ...]) -> int:
        over = (sum(2 * one - 1 for one, own in zip(taken, kinds, strict=True) if own == kind) for kind in {*kinds})
        return sum(max(one, 0) for one in over)

    expected = len(deals) // sum(unlike(taken) <= changed for taken in deals)
    assert once_in(map(kinds.count, {*kinds}), dealt, changed) == expected


def test_honest_piles_are_never_refused() -> None:
    verdicts = [honest(chance) for honest in contained_piles.HONEST for chance in chances(500)]
    assert ("refused" in verdicts, verdicts.count("said") <= 2) == (False, True)


@pytest.mark.parametrize("left", [True, False])
@pytest.mark.parametrize(
    ("slid", "asked"), [((20, 21, 22, 23), True), ((3, 20, 31, 52), False), ((56, 57, 58, 59), False)]
)
def test_rows_of_both_committees_one_column_off(left: bool, slid: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    marks = [one + other for one, other in zip(box(60, 1), box(60, 2, 3, 1), strict=True)]
    typed = [(f"{one[1:]}_" if left else f"_{one[:-1]}") if at in slid else one for at, one in enumerate(marks)]
    offices = ("", *["党委委员"] * 9, *["纪委委员"] * 3)
    a_workbook(tmp_path / "票.xlsx", {"选票": [offices, *ballot_rows(typed, ("票号", *NINE, *THREE))]})
    run = tally("count", "票.xlsx", "--seats", "7,2", cwd=tmp_path)
    assert (run.status != 1, "一连在这一格没有符号" in run.err) == (True, asked)


@pytest.mark.parametrize(("again", "asked"), [(8, True), (3, False)])
def test_a_heap_twice_within_one_team(again: int, asked: bool, tmp_path: Path) -> None:
    kinds = {"一组": (8, 7, 6, 5, 4, 3), "二组": (8, again, 7, 6, 5, 4)}
    rows = [
        [team, *("○×"[at in (0, out)] for at in range(9)), size + len(own) * (team == "二组")]
        for team, own in kinds.items()
        for out, size in zip(own, (14, 11, 5, 3, 2, 2), strict=True)
    ]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [["组别", *NINE, "张数"], *rows]})
    assert ("与第8行（20张）的符号相同" in tally("count", "票.xlsx", "--seats", 7, cwd=tmp_path).err) == asked


@pytest.mark.parametrize("exchanged", [True, False])
def test_a_line_reversed_on_a_sheet_where_nobody_has_every_vote(exchanged: bool, tmp_path: Path) -> None:
    """No blank ballot explains the votes that lack: the first candidate has no abstention."""
    sheets = {}
    for team, (first, last) in enumerate(((31, 29), (30, 29), (31, 28)), 1):
        votes = [(46, 4, 0), (47, 3, 0), (46, 3, 1), (first, 50 - first, 0), (last, 50 - last, 0)]
        votes[3] = (19, 31, 0) if exchanged and team == 3 else votes[3]
        lines = ((name, *own) for name, own in zip(NINE, votes, strict=False))
        sheets[f"{team}组"] = [("领回50张，有效50张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
    run = tally("count", a_workbook(tmp_path / "票.xlsx", sheets).name, "--seats", 4, cwd=tmp_path)
    assert ("两个数可能写反了" in run.err) == exchanged, run.err
