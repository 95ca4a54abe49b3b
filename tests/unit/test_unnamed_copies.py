"""Bundles that stand twice in another order, and rows unlike all others: found, and honest piles left in peace."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import numpy as np
import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally
from tally.counting.copies import find_copies
from tally.counting.patterns import Order, patterns_of
from tally.counting.unlike_rows import askew, left_as_filled
from tally.counting.unnamed_copies import each_twice, repeated, sorted_anew, turned_over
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


def test_honest_counts_are_left_in_peace() -> None:
    told = honest_teams(300)
    assert told["askew"] + told["askew, one pile"] + told["left as filled"] + told["a bundle twice"] <= 1


@pytest.mark.parametrize(
    ("second", "code"),
    [
        (lambda one, other: other, None),
        (lambda one, other: one[:, ::-1], "T322"),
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
