"""Piles that hold another one's ballots beside their own: how often honest ones pass for that, how many are found.

`python tests/trust/contained_piles.py 10000` prints both.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from tally.counting.patterns import Order, order_of
from tally.counting.twice.contained_copy import contained_copies
from trust.copied_piles import LIKENESS, Chance, an_electorate
from trust.stacked_piles import crossing_out
from trust.thinned_piles import chances


def verdict(piles: Sequence[Order]) -> str:
    found = [one.certain for one in contained_copies(piles, 1)]
    return "refused" if any(found) else "said" if found else "silent"


def a_box(chance: Chance) -> Order:
    candidates = int(chance.integers(4, 12))
    like = an_electorate(chance, candidates, float(chance.choice((0, 0.3, 0.6, 0.9))))
    fill_in = like if chance.random() < 1 / 2 else crossing_out(chance, candidates, candidates * 5 // 6)
    return order_of(fill_in(int(chance.integers(40, 240))))


def cut(order: Order, chance: Chance) -> list[Order]:
    return np.split(order, np.sort(chance.choice(np.arange(1, len(order)), chance.integers(1, 4), replace=False)))


def of_uneven_teams(chance: Chance) -> str:
    return verdict(cut(a_box(chance), chance))


def of_odd_ballots_laid_aside(chance: Chance) -> str:
    """The last team is given all ballots that are like no other."""
    order = a_box(chance)
    times = Counter(order.tolist())
    return verdict(cut(order[np.argsort([times[one] == 1 for one in order.tolist()], kind="stable")], chance))


def of_a_sorted_box(chance: Chance) -> str:
    return verdict(cut(np.sort(a_box(chance)), chance))


def of_a_copy(chance: Chance, size: int, line: float, own: int) -> str:
    """The second team has typed its `own` ballots below the first one's, one of which is marked anew."""
    fill_in = an_electorate(chance, 9, line)
    first = order_of(fill_in(size))
    second = np.concatenate([first, order_of(fill_in(own))])
    second[0] += 1
    return verdict([first, np.sort(second)])


HONEST = (of_uneven_teams, of_odd_ballots_laid_aside, of_a_sorted_box)

if __name__ == "__main__":
    for honest in HONEST:
        print(honest.__name__, Counter(map(honest, chances(int(sys.argv[1])))))
    for name, line in LIKENESS.items():
        for size, own in ((30, 15), (30, 30), (50, 25), (50, 50), (100, 100)):
            print(name, size, own, Counter(of_a_copy(one, size, line, own) for one in chances(200)))
