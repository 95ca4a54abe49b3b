"""Piles that are a filtered copy of another: how often honest ones pass for that, and how many true ones are found.

`python tests/trust/thinned_piles.py 10000` prints both.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterable, Sequence
from pathlib import Path

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from tally.counting.patterns import Order, order_of
from tally.counting.twice.thinned_copy import thinned_copies
from trust.copied_piles import HABITS, LIKENESS, Ballots, Chance, an_electorate, divided


def verdict(contests: Sequence[Sequence[Order]]) -> str:
    found = [one.certain for piles in contests for one in thinned_copies(piles, len(contests))]
    return "refused" if any(found) else "said" if found else "silent"


def chances(number: int) -> Iterable[Chance]:
    return (np.random.default_rng((20, election)) for election in range(number))


def by_columns(ballots: Ballots, chance: Chance) -> Ballots:
    return ballots[:, np.lexsort(ballots[-2:])]


def of_even_teams(chance: Chance) -> str:
    parts = divided(chance)
    return verdict([[part[contest].order for part in parts] for contest in parts[0]])


def of_uneven_teams(chance: Chance) -> str:
    """A small pile beside large ones is the likeliest to stand within them."""
    fill_in = an_electorate(chance, int(chance.integers(2, 10)), float(chance.choice((0, 0.3, 0.6, 0.9))))
    lay = (*HABITS, by_columns)[chance.integers(len(HABITS) + 1)]
    return verdict([[order_of(lay(fill_in(size), chance)) for size in chance.integers(3, 70, chance.integers(2, 5))]])


def of_a_copy(chance: Chance, size: int, line: float, changed: int = 0) -> str:
    """The third pile is two thirds of the first one's rows, picked at random; some are marked anew."""
    fill_in = an_electorate(chance, 9, line)
    piles = [order_of(fill_in(size * 3 // 2)) for _ in range(2)]
    copy = piles[0][np.sort(chance.permutation(len(piles[0]))[:size])]
    copy[chance.permutation(size)[:changed]] += 1
    return verdict([[*piles, copy]])


if __name__ == "__main__":
    for honest in (of_even_teams, of_uneven_teams):
        print(honest.__name__, Counter(map(honest, chances(int(sys.argv[1])))))
    for name, line in LIKENESS.items():
        for changed in (0, 2):
            for size in (10, 20, 40, 80):
                print(name, changed, size, Counter(of_a_copy(one, size, line, changed) for one in chances(200)))
