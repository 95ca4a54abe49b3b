"""Bundles that were typed a second time with slips: how many honest elections are told of one, how many are found.

`python tests/trust/typed_twice.py 10000`
"""

from __future__ import annotations

import sys
from collections import Counter
from itertools import combinations
from pathlib import Path

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from tally.counting.patterns import Order, order_of
from tally.counting.twice.edited_copy import same_heaps, shared_heaps
from tally.counting.twice.pasted_twice import MOST
from tally.counting.twice.similar_piles import abreast
from tally.counting.twice.typed_again import TypedAgain, typed_again
from trust.copied_piles import LIKENESS, Chance, an_electorate, divided, in_heaps
from trust.stacked_piles import nth_hall
from trust.thinned_piles import chances


def verdict(*found: TypedAgain | None) -> str:
    return "said" if any(found) else ""


def of_honest_teams(chance: Chance) -> str:
    """Teams of all sizes, minds and habits of sorting, in each contest and in both together."""
    parts = divided(chance)
    views = [np.concatenate([part[contest].order for part in parts]) for contest in parts[0]]
    views += [abreast(views)] if views[1:] else []
    return verdict(*(typed_again(view, len(views)) for view in views if len(view) <= MOST))


def are_honest_heaps_asked(chance: Chance) -> bool:
    """Teams of one size who sort their ballots, the largest heap first."""
    fill_in = an_electorate(chance, int(chance.integers(3, 10)), float(chance.choice((0, 0.3, 0.6, 0.8))))
    size, teams = int(chance.choice((15, 25, 40, 60))), int(chance.choice((3, 5, 8)))
    return any(same_heaps([order_of(in_heaps(fill_in(size), chance)) for _ in range(teams)]))


def heaps_shared_by_honest_teams(nth: int) -> int:
    """Return how many heaps, beyond two in each contest, the two most alike teams of a hall have in common."""
    teams = zip(*([*map(order_of, piles)] for piles in nth_hall(nth)[1]), strict=True)
    pairs = ([*map(shared_heaps, one, other)] for one, other in combinations(teams, 2))
    return max((sum(shared) - 2 * len(shared) for shared in pairs if all(shared)), default=0)


def retyped(chance: Chance, size: int, line: float) -> Order:
    """Return 150 ballots whose last are the first again: one skipped, one put in, and one in ten mistyped."""
    order = order_of(an_electorate(chance, 9, line)(151))
    copy = np.insert(np.delete(order[:size], chance.integers(size)), chance.integers(size), order[-1])
    copy[chance.choice(size, size // 10, replace=False)] += 1
    return np.concatenate([order[: 150 - size], copy])


if __name__ == "__main__":
    print("honest:", dict(Counter(map(of_honest_teams, chances(int(sys.argv[1]))))))
    print("honest heaps, asked about:", sum(map(are_honest_heaps_asked, chances(int(sys.argv[1])))))
    print("heaps shared in all contests, at most:", max(map(heaps_shared_by_honest_teams, range(int(sys.argv[1])))))
    for name, line in LIKENESS.items():
        for size in (10, 15, 25, 40, 60):
            found = Counter(verdict(typed_again(retyped(one, size, line), 3)) for one in chances(100))
            print(f"{name} alike, {size}: {found['said']}")
