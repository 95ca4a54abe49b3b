"""Stretches that were copied and sorted in the middle of a sheet: how often honest halls are asked, and copies found.

`python tests/trust/resorted_anywhere.py 10000`
"""

from __future__ import annotations

import sys
from pathlib import Path

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from tally.counting.patterns import order_of
from tally.counting.twice.sorted_stretch import sorted_anywhere
from trust.copied_piles import LIKENESS, Chance, an_electorate, divided
from trust.stacked_piles import nth_hall
from trust.thinned_piles import chances


def is_asked(chance: Chance) -> bool:
    parts = divided(chance)
    return any(sorted_anywhere(np.concatenate([part[key].order for part in parts]), len(parts[0])) for key in parts[0])


def is_asked_of_stacks(nth: int) -> bool:
    hall = nth_hall(nth)[1]
    return any(sorted_anywhere(order_of(np.hstack(piles)), len(hall)) for piles in hall)


def is_found(chance: Chance, size: int, line: float) -> bool:
    """Four teams of unequal size, of which the third has the ballots of the second, sorted."""
    order = order_of(an_electorate(chance, 9, line)(size + 50))
    return sorted_anywhere(np.concatenate([order[:-23], np.sort(order[27:-23]), order[-23:]])) is not None


if __name__ == "__main__":
    halls = int(sys.argv[1])
    print("honest, asked about:", sum(map(is_asked, chances(halls))))
    print("honest and stacked, asked about:", sum(map(is_asked_of_stacks, range(halls))))
    for name, line in LIKENESS.items():
        print(name, {size: sum(is_found(one, size, line) for one in chances(100)) for size in (20, 35, 50, 100)})
