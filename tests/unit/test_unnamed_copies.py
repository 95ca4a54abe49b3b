"""Bundles that stand twice in another order, and rows unlike all others: found, and honest piles left in peace."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

import numpy as np
import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally
from tally.counting.patterns import Order, patterns_of
from tally.counting.slips.unlike_rows import askew, left_as_filled
from tally.counting.twice.copies import find_copies
from tally.counting.twice.sorted_stretch import sorted_anew
from tally.counting.twice.unnamed_copies import each_twice, in_pairs, repeated, turned_over
from trust.copied_piles import Ballots, a_batch, honest_teams, in_heaps

SHARES = np.array([0.98, 0.97, 0.95, 0.93, 0.9, 0.8, 0.55, 0.5, 0.25])
SEEDS = pytest.mark.parametrize("seed", range(5))


def drawn(seed: int, ballots: int) -> Ballots:
    return np.where(np.random.default_rng(seed).random((9, ballots)) < SHARES[:, None], 1, 2).astype(np.uint8)


def two_rivals(seed: int, ballots: int) -> Ballots:
    first = np.random.default_rng(seed).integers(1, 3, ballots)
    return np.array([first, 3 - first], dtype=np.uint8)


def order(*piles: Ballots) -> Order:
    return patterns_of(a_batch("", np.hstack(piles))).order


@SEEDS
def test_a_bundle_typed_again_from_below(seed: int) -> None:
    one, other = drawn(seed, 40), drawn(seed + 9, 60)
    found = turned_over(order(other[:, :7], one, other[:, 7:], one[:, ::-1]))
    assert found is not None
    assert (found.first, found.second + found.length) == (7, 140)
    assert turned_over(order(one, other)) is None


@SEEDS
def test_a_bundle_pasted_and_sorted(seed: int) -> None:
    one, other = drawn(seed, 50), drawn(seed + 9, 48)
    heaps = in_heaps(one, np.random.default_rng(0))
    for piles in ([order(one, heaps, other)], [order(one, other), order(heaps)]):
        found = sorted_anew(piles)
        assert found is not None
        assert (found.first, found.second, found.length) == (0, 50 if len(piles) == 1 else 98, 50)
    assert sorted_anew([order(one, other)]) is None


def of_few_minds(seed: int, ballots: int) -> Ballots:
    """Return ballots that each strike out two of the nine, mostly the same ones: few patterns, often met."""
    chance, marks = np.random.default_rng(seed), np.ones((9, ballots), dtype=np.uint8)
    weights = np.array([1, 1, 2, 3, 4, 6, 36, 36, 120])
    for ballot in range(ballots):
        marks[chance.choice(9, 2, replace=False, p=weights / weights.sum()), ballot] = 2
    return marks


@pytest.mark.parametrize("first", [0, 23, 61])
def test_a_sorted_copy_of_some_rows_of_a_longer_pile(first: int) -> None:
    box, chance = of_few_minds(4, 161), np.random.default_rng(0)
    box[(box == 2) & (chance.random(box.shape) < 0.1)] = 0
    pile, copy, own = box[:, :111], in_heaps(box[:, first : first + 50], chance), in_heaps(box[:, 111:], chance)
    for piles in ([order(pile), order(copy)], [order(pile, copy)]):
        found = sorted_anew(piles)
        assert found is not None
        assert found.first <= first + 5 < 111 - 5 <= found.second
    assert sorted_anew([order(pile), order(own)]) is None


@SEEDS
@pytest.mark.parametrize("first", [0, 41])
def test_some_rows_each_written_twice(seed: int, first: int) -> None:
    box = of_few_minds(seed, 128)
    found = in_pairs(order(box[:, :first], box[:, first : first + 20].repeat(2, axis=1), box[:, first + 20 :]))
    assert found is not None
    assert found.first <= first < first + 40 <= found.first + found.length
    assert in_pairs(order(box)) is None
    assert in_pairs(order(in_heaps(drawn(seed, 148), np.random.default_rng(0)))) is None


@SEEDS
def test_two_entries_shuffled_into_each_other(seed: int) -> None:
    assert each_twice(order(drawn(seed, 74).repeat(2, axis=1)))
    assert not each_twice(order(drawn(seed, 148)))


@SEEDS
@pytest.mark.parametrize("rows", [6, 10])
def test_a_block_pasted_over_a_larger_selection(seed: int, rows: int) -> None:
    block = drawn(seed + 9, rows)
    assert repeated(order(drawn(seed, 100), np.tile(block, 36 // rows))) is not None


@SEEDS
def test_a_copy_in_a_vote_between_two(seed: int) -> None:
    one, other = two_rivals(seed, 50), two_rivals(seed + 9, 50)
    piles = [{"": patterns_of(a_batch("", pile))} for pile in (one, other, one)]
    assert [(copy.first, copy.second, copy.certain) for copy in find_copies(piles)] == [(0, 2, True)]
    assert repeated(order(one, other, one[:, 5:42])) is not None
    assert repeated(order(one, other)) is None


@SEEDS
@pytest.mark.parametrize("slip", [lambda rows: rows[[8, 1, 6, 3, 4, 5, 2, 7, 0]], lambda rows: 3 - rows])
@pytest.mark.parametrize("start", [0, 50, 98])
def test_rows_pasted_askew(seed: int, slip: Callable[[Ballots], Ballots], start: int) -> None:
    marks = drawn(seed, 148)
    assert askew(marks) is None
    marks[:, start : start + 50] = slip(marks[:, start : start + 50])
    found = askew(marks)
    assert found is not None
    assert 0 in found[2]
    assert any(abs(end - (start or 50)) < 8 for end in found[:2])


def test_two_heaps_and_the_odd_ballots_behind_them_are_not_askew() -> None:
    heaps = {"11211": 32, "21111": 18, "11121": 3, "11112": 2, "21211": 2, "12111": 1, "11011": 1, "01211": 1}
    marks = np.array([[*map(int, one)] for one, times in heaps.items() for _ in range(times)], dtype=np.uint8).T
    assert askew(marks) is None
    marks[:, [10, 40, 54, 57]] = marks[:, [54, 57, 10, 40]]  # nobody has sorted these
    assert askew(marks) is not None


@SEEDS
def test_ballots_sorted_by_two_rivals_are_not_askew(seed: int) -> None:
    marks = drawn(seed, 148)
    marks[7] = 3 - marks[6]
    assert askew(marks[:, np.argsort(marks[6], kind="stable")]) is None


@SEEDS
@pytest.mark.parametrize("typed", [0, 15])
def test_a_workbook_left_as_it_was_filled(seed: int, typed: int) -> None:
    piles = [drawn(seed + team, 50) for team in range(3)]
    assert not [*left_as_filled([*map(order, piles)])]
    piles[1][:, typed:] = np.array([1] * 7 + [2] * 2)[:, None]
    assert [at for at, _ in left_as_filled([*map(order, piles)])] == [1]


@pytest.mark.long
def test_honest_counts_are_left_in_peace() -> None:
    told = honest_teams(300)
    assert told["askew"] + told["askew, one pile"] + told["left as filled"] + told["a bundle twice"] <= 1


@pytest.mark.parametrize(
    ("second", "code"),
    [
        (lambda one, other: other, None),
        (lambda one, other: one[:, ::-1], "T322"),
        (lambda one, other: np.hstack([other[:, :20].repeat(2, axis=1), other[:, 40:]]), "T322"),
        (lambda one, other: other[::-1], "T880"),
    ],
)
def test_the_count_says_it(second: Callable[[Ballots, Ballots], Ballots], code: str | None, tmp_path: Path) -> None:
    names = ["甲一", "乙二", "丙三", "丁四", "王小满", "周谷雨", "马立春", "孙惊蛰", "李清明"]
    marks = np.hstack([drawn(1, 60), second(drawn(1, 60), drawn(2, 60))])
    rows = ballot_rows([["_○×"[mark] for mark in ballot] for ballot in marks.T], ("票号", *names))
    a_workbook(a_folder(tmp_path, names=names, seats=7, present=120) / "ballots.xlsx", {"党委委员": rows})
    said = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes
    assert said & {"T322", "T880"} == {code} - {None}


NINE = ["甲一", "乙二", "丙三", "丁四", "王小满", "周谷雨", "马立春", "孙惊蛰", "李清明"]


def as_rows(marks: Ballots) -> list[tuple[object, ...]]:
    return ballot_rows([["_○×"[mark] for mark in ballot] for ballot in marks.T], ("票号", *NINE))


def two_files(folder: Path, marks: Ballots, second: Sequence[Sequence[object]], ballots: int) -> None:
    a_folder(folder, names=NINE, seats=7, present=marks.shape[1] + ballots)
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write('\n[input]\nnumbering = "per-file"\n')
    a_workbook(folder / "a.xlsx", {"党委委员": as_rows(marks)})
    a_workbook(folder / "b.xlsx", {"党委委员": second})


@pytest.mark.parametrize("merged", [False, True])
@pytest.mark.parametrize("first", [0, 111])
def test_a_copy_sorted_together_with_its_numbers(tmp_path: Path, first: int, merged: bool) -> None:
    box = of_few_minds(1, 148)
    head, *rows = as_rows(box[:, first : first + 37])
    two_files(tmp_path, box[:, :111], [head, *sorted(rows, key=lambda row: str(row[1:]))], 37)
    for place in "ab" if merged else ():
        assert not tally("count", f"{place}.xlsx", "--partial", f"--place={place}", cwd=tmp_path).status
    command = ("merge", "out/a.partial.json", "out/b.partial.json") if merged else ("count", "a.xlsx", "b.xlsx")
    told = tally(*command, cwd=tmp_path).err
    assert "T322" not in told if first else "不会是巧合：这是同一摞票" in told


@pytest.mark.parametrize("first", [0, 50, 100])
def test_a_tally_sheet_of_rows_that_are_typed(tmp_path: Path, first: int) -> None:
    box = of_few_minds(2, 150)
    votes = (box[:, first : first + 50] == 1).sum(axis=1).tolist()
    lines = [(name, approve, 50 - approve, 0) for name, approve in zip(NINE, votes, strict=True)]
    sheet = [("候选人姓名", "赞成", "不赞成", "弃权"), *lines, ("收回选票", 50), ("有效票", 50), ("无效票", 0)]
    two_files(tmp_path, box[:, :100], sheet, 50)
    told = tally("count", "a.xlsx", "b.xlsx", cwd=tmp_path).err
    assert f"第{first + 1}张起的50张票相同" in told if first < 100 else "T322" not in told


def test_a_quarter_of_the_hall_with_few_patterns_sorted_anew() -> None:
    random = np.random.default_rng(0)
    one, others = np.repeat(range(9), [7, 6, 1, 1, 1, 1, 1, 1, 1]), [0, 1] * 12 + [*range(9, 25)]
    hall = np.concatenate([random.permutation(one), one, others]).astype(np.uint32)
    found = sorted_anew([hall])
    assert found is not None
    assert (found.first, found.second, found.length) == (0, 20, 20)
