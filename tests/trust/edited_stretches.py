"""Stretches that were copied, sorted and edited: how many honest elections are asked about, how many copies found.

`python tests/trust/edited_stretches.py 10000`
"""

from __future__ import annotations

import sys
from pathlib import Path

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from tally.counting.patterns import order_of
from tally.counting.twice.sorted_and_edited import sorted_and_edited
from trust.copied_piles import LIKENESS, Chance, an_electorate, divided
from trust.thinned_piles import chances


def is_asked(chance: Chance) -> bool:
    """Of honest teams, with a file each or one below another in a sheet."""
    parts = divided(chance)
    contests = [[part[contest].order for part in parts] for contest in parts[0]]
    contests = [[np.concatenate(piles)] for piles in contests] if chance.integers(2) else contests
    return any(sorted_and_edited(piles, len(contests)) for piles in contests)


def is_found(chance: Chance, size: int, line: float) -> bool:
    """The last third of a sheet is the first one, sorted, with one ballot marked anew."""
    order = order_of(an_electorate(chance, 9, line)(2 * size + 1))
    return sorted_and_edited([np.concatenate([order[1:], np.sort(order[:size])])]) is not None


if __name__ == "__main__":
    print("honest, asked about:", sum(map(is_asked, chances(int(sys.argv[1])))))
    for name, line in LIKENESS.items():
        print(name, {size: sum(is_found(one, size, line) for one in chances(100)) for size in (20, 40, 60, 100)})
