"""Piles whose names, numbers, sizes or times show that the box was not cut just once."""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

BOX = Random(4).sample(["○○○×"] * 45 + ["○○×○"] * 42 + ["×○○○"] * 17 + ["○×○○"] * 16, 120)
PILES = BOX[:40], BOX[40:80], BOX[80:]
Rows = list[tuple[object, ...]]


def figures(pile: list[str]) -> Rows:
    lines = [(who, signs.count("○"), signs.count("×")) for who, *signs in zip(NAMES, *pile, strict=True)]
    return [("领回", len(pile)), ("有效", len(pile)), ("无效", 0), ("姓名", "赞成", "不赞成"), *lines]


def on_trial(folder: Path, sheets: dict[str, Rows]) -> str:
    run = tally("count", a_workbook(folder / "b.xlsx", sheets).name, "--seats", 3, cwd=folder)
    assert run.status != 1, run.err
    return run.err


@pytest.mark.parametrize(
    ("names", "said"),
    [
        (("1-40", "41-80", "81-120"), ""),
        (("张1-40", "李1-40", "王1-40"), ""),
        (("101-140", "201-240", "301-340"), ""),
        (("1-40", "41至80号", "61—100"), "票号61—80在"),
        (("1-40", "81-120", "121-160"), "没有票号41—80"),
    ],
)
def test_ranges_in_names(names: tuple[str, ...], said: str, tmp_path: Path) -> None:
    told = on_trial(tmp_path, dict(zip(names, map(figures, PILES), strict=True)))
    assert f"按名称，{said}" in told if said else "按名称" not in told


@pytest.mark.parametrize("running", [True, False])
def test_running_totals(running: bool, tmp_path: Path) -> None:
    piles = (BOX[:40], BOX[:80], BOX) if running else (BOX[:34], BOX[34:74], BOX[74:])
    assert ("累计数" in on_trial(tmp_path, {f"{at}组": figures(one) for at, one in enumerate(piles, 1)})) == running


def test_a_subtotal_beside_typed_piles(tmp_path: Path) -> None:
    sheets = {f"{at}组": ballot_rows(one) for at, one in enumerate(PILES, 1)}
    assert "像是它们的合计" in on_trial(tmp_path, sheets | {"Sheet4": figures(BOX[40:])})


@pytest.mark.parametrize("numbers", [(1, 2, 3, 4), (1, 2, 4, 5)])
def test_a_heap_whose_row_was_deleted(numbers: tuple[int, ...], tmp_path: Path) -> None:
    heaps = [(at, *one, times) for at, (one, times) in zip(numbers, Counter(BOX).items(), strict=True)]
    assert ("编号里没有3" in on_trial(tmp_path, {"党委委员": [("序号", *NAMES, "张数"), *heaps]})) == (5 in numbers)


@pytest.mark.parametrize(
    ("places", "asked"), [("第3组 二组 三组", True), ("东片 西片 东片2", True), ("东片1 西片 东片2", False)]
)
def test_places_that_are_called_alike(places: str, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=120)
    for file, place, pile in zip("张李王", places.split(), PILES, strict=True):
        a_workbook(tmp_path / f"{file}.xlsx", {"党委委员": figures(pile)})
        tally("count", f"{file}.xlsx", "--partial", "--place", place, cwd=tmp_path)
    run = tally("merge", *(f"out/{place}.partial.json" for place in places.split()), cwd=tmp_path)
    assert (run.status, "像是同一摞票" in run.err) == (0, asked)


@pytest.mark.parametrize(("shared", "asked"), [(1, False), (4, True)])
def test_rows_that_bring_their_times_into_another_sheet(shared: int, asked: bool, tmp_path: Path) -> None:
    rows = [(*one, f"2026-11-20 10:{at // 8:02}:{at % 8 * 7 + 1:02}") for at, one in enumerate(BOX)]
    rows[70 : 70 + shared] = rows[10 : 10 + shared]
    head = (*NAMES, "录入时间")
    assert ("连时间都相同" in on_trial(tmp_path, {"一组": [head, *rows[:60]], "二组": [head, *rows[60:]]})) == asked


def test_typists_are_compared_as_teams_are(tmp_path: Path) -> None:
    typed = zip(("张三", "李四", "王五"), (PILES[0], PILES[1], ["○○×○"] * 40), strict=True)
    rows = sorted((*one, who) for who, pile in typed for one in pile)
    assert "党委委员 › 王五" in on_trial(tmp_path, {"党委委员": [(*NAMES, "录入人"), *rows]})


def test_a_season_names_the_ballots_to_look_at(tmp_path: Path) -> None:
    ballots = [*BOX]
    for at in [at for at, one in enumerate(BOX) if one == "○○○×"][::12]:
        ballots[at] = "○○○○"
    a_whole_folder(tmp_path / "甲镇", ballots)
    assert "先看这几张" in tally("count", "--all", ".", cwd=tmp_path).err


def test_the_refusal_names_a_team_that_is_called_by_a_letter(tmp_path: Path) -> None:
    sheets = {f"{team}组": figures(pile) for team, pile in zip("甲乙丁", PILES, strict=True)}
    a_workbook(a_folder(tmp_path, present=160) / "b.xlsx", sheets)
    assert "找不到“丙组”" in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("dragged", [False, True])
def test_a_dissenter_filled_to_the_bottom_of_a_hall_of_one_mind(dragged: bool, tmp_path: Path) -> None:
    ballots = Random(1).sample(["○○○×"] * 112 + ["○○×○"] * 4 + ["×○○○"] * 4, 120)
    ballots[22:] = ["○○×○"] * 98 if dragged else ballots[22:]
    run = tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, ballots))
    assert ("第23张起一连98张票" in run.err, "先分类" in run.out) == (
        dragged,
        False,
    )  # warned of, and so not asked again
