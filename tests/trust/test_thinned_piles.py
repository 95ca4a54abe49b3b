"""A filtered copy of other piles is found, and honest piles are not taken for one."""

from __future__ import annotations

from collections import Counter
from itertools import combinations, product
from math import prod
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from building import a_folder, a_workbook
from cli.test_counted_again import BALLOTS, PEOPLE, typed
from running import tally
from tally.counting.twice.thinned_copy import in_common, once_in
from trust.test_same_traces import warned
from trust.thinned_piles import chances, of_a_copy, of_uneven_teams

pytestmark = pytest.mark.long


@given(st.lists(st.integers(1, 3), min_size=1, max_size=4), st.integers(4, 6))
def test_the_chance_is_that_of_all_piles_listed(series: list[int], ballots: int) -> None:
    """Pattern n has n sixths."""

    def holds(pile: tuple[int, ...]) -> bool:
        rows = iter(pile)
        return all(pattern in rows for pattern in series)

    ways = sum(map(prod, filter(holds, product((1, 2, 3), repeat=ballots))))
    assert once_in(series, 6, ballots) == 6**ballots // ways


@given(*[st.lists(st.integers(1, 3), max_size=7)] * 2)
def test_what_two_piles_have_in_common_is_their_longest_common_choice(one: list[int], other: list[int]) -> None:
    assert in_common(one, other) == max(n for n in range(8) if {*combinations(one, n)} & {*combinations(other, n)})


def test_honest_piles_and_copies() -> None:
    assert Counter(map(of_uneven_teams, chances(1000))) == {"silent": 1000}
    assert {of_a_copy(chance, 40, 0.5) for chance in chances(50)} == {"refused"}
    assert "silent" not in {of_a_copy(chance, 40, 0.5, changed=2) for chance in chances(50)}


@pytest.mark.parametrize("distinct", [False, True])
@pytest.mark.parametrize(
    "third",
    [
        BALLOTS[:60:2],
        [*BALLOTS[30:60:2], *BALLOTS[:30:2]],
        [[*"×××××○○○○"], *BALLOTS[2:60:2]],
        [one for one in BALLOTS[:60] if one[6] == "○"][:30],
        BALLOTS[60:],
    ],
)
def test_a_team_made_of_two_others(third: list[list[str]], distinct: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=PEOPLE, seats=7, present=90, extra='[input]\ndistinct = ["3组.xlsx"]' * distinct)
    piles = enumerate((BALLOTS[:30], BALLOTS[30:60], third))
    files = [a_workbook(tmp_path / f"{at + 1}组.xlsx", {"党委委员": typed(own, 30 * at + 1)}) for at, own in piles]
    run, copied = tally("count", *files, cwd=tmp_path), third != BALLOTS[60:] and not distinct
    assert ("T322" in warned(run)) == copied, run.err
    assert (run.status == 1) == copied, run.err


def test_several_copies_of_one_pile_are_one_message(tmp_path: Path) -> None:
    a_folder(tmp_path, names=PEOPLE, seats=7, present=120)
    files = [
        a_workbook(tmp_path / f"{at + 1}组.xlsx", {"党委委员": typed(BALLOTS[:30], 30 * at + 1)}) for at in range(4)
    ]
    run = tally("count", *files, cwd=tmp_path)
    assert (run.err.count("T322"), 'distinct = ["2组.xlsx", "3组.xlsx", "4组.xlsx"]' in run.err) == (1, True)
