"""Teams that only borders tell apart are compared like teams' files, be their ballots typed singly or as heaps."""

from __future__ import annotations

import random
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春", "孙惊蛰", "钱夏至")
KINDS = ("○○○××", "○○×○×", "○×○○×", "×○○○×", "○○××○", "○×○×○", "×○×○○", "××○○○")
Rows = list[list[Any]]


def teams(seed: int = 2) -> list[list[str]]:
    chance = random.Random(seed)
    return [chance.choices(KINDS, (9, 9, 2, 2, 1, 1, 1, 1), k=30) for _ in range(4)]


def counted(folder: Path, rows: Rows) -> Run:
    a_workbook(a_folder(folder, names=PEOPLE, present=120) / "票.xlsx", {"党委委员": rows})
    return tally("count", "票.xlsx", cwd=folder)


def in_heaps(piles: list[list[str]], *, numbered: bool) -> Rows:
    heaps = (
        [f"{team}-{at}"] * numbered + [*kind, size]
        for team, pile in enumerate(piles, 1)
        for at, (kind, size) in enumerate(Counter(pile).most_common(), 1)
    )
    return [["票号"] * numbered + [*PEOPLE, "张数"], *heaps]


@pytest.mark.parametrize("twice", [True, False])
def test_one_heap_of_papers_typed_again_in_another_order(twice: bool, tmp_path: Path) -> None:
    piles = teams()
    piles[3] = random.Random(1).sample(piles[1 if twice else 3], 30)
    rows = ([f"{team}-{at}", *one] for team, pile in enumerate(piles, 1) for at, one in enumerate(pile, 1))
    assert ("第91—120张\n    每个数都与" in counted(tmp_path, [["票号", *PEOPLE], *rows]).err) == twice


@pytest.mark.parametrize("exchanged", [True, False])
def test_a_team_of_heaps_with_two_columns_exchanged(exchanged: bool, tmp_path: Path) -> None:
    piles = teams()
    if exchanged:
        piles[2] = [one[4] + one[1:4] + one[0] for one in piles[2]]
        piles[2][-1] = KINDS[0]
        piles[2] = [one[:2] + "×○" + one[4] if one[2:4] == "○×" and at % 4 else one for at, one in enumerate(piles[2])]
    told = counted(tmp_path, in_heaps(piles, numbered=True)).err
    assert ("T880" in told and "第61—90张" in told) == exchanged


def test_pages_of_one_sorting_are_no_teams(tmp_path: Path) -> None:
    pages = [[KINDS[0]] * 56 + [KINDS[2]] * 4, [KINDS[1]] * 55 + [KINDS[4]] * 5]
    assert "T880" not in counted(tmp_path, in_heaps(pages, numbered=True)).err


@pytest.mark.parametrize("twice", [True, False])
def test_small_heaps_pasted_again_with_their_single_ballots(twice: bool, tmp_path: Path) -> None:
    piles = teams()
    piles[1] = [kind for kind, size in zip(KINDS, (19, 3, 3, 1, 1, 1, 1, 1), strict=True) for _ in range(size)]
    piles[3] = piles[1 if twice else 3]
    assert ("可能是粘贴的" in counted(tmp_path, in_heaps(piles, numbered=False)).err) == twice


@pytest.mark.parametrize("twice", [True, False])
def test_a_sorted_team_pasted_again_ballot_by_ballot(twice: bool, tmp_path: Path) -> None:
    piles = [sorted(pile, key=KINDS.index) for pile in teams()]
    piles[1] = [kind for kind, size in zip(KINDS, (12, 9, 5, 4), strict=False) for _ in range(size)]
    piles[2] = piles[1 if twice else 2]
    rows = ([at, *one] for at, one in enumerate((one for pile in piles for one in pile), 1))
    assert ("第61张起的30张，与" in counted(tmp_path, [["票号", *PEOPLE], *rows]).err) == twice
