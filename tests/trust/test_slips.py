"""A team's slip that turns a seat gets a word in whatever form it was entered, and honest teams get none."""

from __future__ import annotations

from itertools import product
from random import Random

import numpy as np
import pytest

from tally.counting.slips.rearranged import as_meant
from trust.slips import HALLS, WAYS, Case, a_ballot, said, tried

pytestmark = pytest.mark.long

OF_COLUMNS = ("another order of names", "a column to the left", "signs reversed", "a column left empty")
ONE, OTHER = "○○○○○○×○×", "○○○○○×○○×"


@pytest.mark.parametrize(("form", "habit"), WAYS)
@pytest.mark.parametrize("slip", ["none", *OF_COLUMNS, "last columns untyped"])
def test_one_team_of_three(slip: str, form: str, habit: str) -> None:
    for hall in HALLS:
        assert bool(tried(Case(slip, form, habit, hall, 1))) == (slip != "none"), hall


@pytest.mark.parametrize("slip", ["two columns exchanged", "a row dragged"])
def test_a_team_that_a_column_names_is_told_as_its_file_would_be(slip: str) -> None:
    [message] = tried(Case(slip, "heaps, team column", "sorted", "divided", 1)) or ()
    assert "ballots.csv › " in message


def test_honest_ballots_that_were_all_sorted_as_one() -> None:
    for habit, hall, number in product(("sorted", "by a column"), HALLS, range(3)):
        assert tried(Case("none", "one sheet", habit, hall, number, half=True)) == []


def test_the_rows_of_a_sorted_team_are_named() -> None:
    heaps = [[ONE] * votes + [OTHER] * (40 - votes) for votes in (22, 19, 21)]
    heaps[1] = [one[::-1] for one in heaps[1]]
    [message] = said(heaps, "one sheet")
    assert "第41至80张里，马立春得0票、郑小暑得40票" in message


@pytest.mark.parametrize(("cleared", "asked"), [(12, True), (3, False)])
def test_a_heap_that_lacks_one_approval(cleared: int, asked: bool) -> None:
    pile = [ONE] * (58 - cleared) + ["○○○○○××○×"] * cleared + [OTHER] * 56 + ["×○○○○○○○×"] * 6
    assert any("票号47—58：这12张都少选了人" in one or not asked for one in said([pile], "one sheet")) == asked


@pytest.mark.parametrize(("changed", "answer"), [(2, ["error"]), (6, ["warning"]), (12, [])])
@pytest.mark.parametrize("step", [1, -1], ids=["as it lay", "turned over"])
def test_a_copy_where_there_are_two_ways_to_vote(changed: int, answer: list[str], step: int) -> None:
    """So few of forty tosses differ once in 1,300 million, 240,000 and 120 times."""
    first, third = (Random(seed).sample([ONE, OTHER] * 20, 40) for seed in (1, 2))
    copy = first[::step]
    for at in range(2, 40, 40 // changed)[:changed]:
        copy[at] = ONE if copy[at] == OTHER else OTHER
    assert [one.split()[0] for one in said([first, copy, third], "files") if "T322" in one] == answer


def test_piles_laid_by_a_rule_are_not_refused() -> None:
    assert not any(one.startswith("error") for one in said([[ONE, OTHER] * 20] * 2, "files"))


@pytest.mark.parametrize(("source", "target", "step"), [(30, 99, 1), (0, 50, -1), (40, 61, 1), (40, 61, -1)])
def test_a_bundle_twice_in_one_sheet_of_such_a_vote(source: int, target: int, step: int) -> None:
    pile = Random(3).sample([ONE, OTHER] * 60, 120)
    assert not any("T322" in one for one in said([pile], "one sheet"))
    pile[target : target + 21] = pile[source : source + 21][::step]
    assert any("T322" in one for one in said([pile], "one sheet"))


def test_void_ballots_gathered_on_one_tally_sheet() -> None:
    [message] = tried(Case("a circle dragged", "tally sheets", "sorted", "two rivals", 4)) or ()
    assert "T880" in message


@pytest.mark.parametrize(
    ("sign", "within", "words"), [(" ", 120, "全场9个弃权，9个是对何秋分的"), ("×", 42, "这9张都少选了人")]
)
def test_approvals_of_one_person_lost_here_and_there(sign: str, within: int, words: str) -> None:
    pile = Random(5).sample([ONE] * 58 + [OTHER] * 54 + ["×○○○○○○○×"] * 8, 120)
    assert not said([pile], "one sheet")
    for at in Random(1).sample([at for at in range(within) if pile[at] == ONE], 9):
        pile[at] = ONE[:5] + sign + ONE[6:]
    [message] = said([pile], "one sheet")
    assert words in message


def test_a_dragged_row_that_approves_both_rivals() -> None:
    both = "○○○○×○○○×"
    pile = Random(6).sample([ONE] * 44 + [OTHER] * 46 + [both] * 15, 105) + [both] * 15
    assert any("一连" in one for one in said([pile[:40], pile[40:80], pile[80:]], "files"))


@pytest.mark.parametrize(("seed", "crosses", "answer"), [(0, True, "warning"), (1, True, "error"), (0, False, "error")])
def test_a_copy_sorted_anew_or_without_its_crosses(seed: int, crosses: bool, answer: str) -> None:
    chance = Random(seed)
    piles = [[a_ballot(chance, "divided") for _ in range(30)] for _ in range(3)]
    copy = sorted(piles[0]) if crosses else [one.replace("×", " ") for one in piles[0]]
    [message] = said([*piles, copy], "files")
    assert message.startswith(f"{answer} T322")


def test_figures_that_slid_to_the_left_are_put_back() -> None:
    slid, rest = np.array([38, 39, 21, 20, 12, 0]), np.array([78, 76, 78, 42, 40, 24])
    assert np.array_equal(as_meant(slid, 40, slid + rest, 120), [39, 38, 39, 21, 20, 12])
