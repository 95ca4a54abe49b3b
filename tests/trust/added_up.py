"""How often honest piles pass for a sum or a part of others, and how many real sums are found (`make copies`)."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from pathlib import Path

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from tally.counting.twice.same_approvals import Approvals, same_approvals
from trust.copied_piles import HABITS, LIKENESS, Ballots, an_electorate


def is_asked(piles: Sequence[Ballots]) -> bool:
    """Whether any pile is asked about; no ballot chooses too many."""
    figures = [
        Approvals(pile.shape[1], pile.shape[1], tuple((pile == 1).sum(axis=1).tolist()), (at,))
        for at, pile in enumerate(piles)
    ]
    return any(same_approvals(figures, piles, len(piles[0])))


def honest(number: int) -> int:
    """Return in how many elections a pile is asked about. Piles are one to three bundles, so that sizes do add up."""
    asked = 0
    for election in range(number):
        chance = np.random.default_rng((5, election))
        fill_in = an_electorate(chance, int(chance.integers(2, 14)), float(chance.choice((0, 0.3, 0.6, 0.9))))
        sizes = chance.integers(1, 4, chance.choice((2, 3, 5, 8))) * chance.choice((5, 10, 20, 30, 50))
        lay = HABITS[chance.integers(len(HABITS))]
        asked += is_asked([lay(fill_in(int(size)), chance) for size in sizes])
    return asked


def found(line: float, size: int, tries: int) -> int:
    """Return how often the sum of two of four teams, given as a fifth, is asked about."""
    halls = (an_electorate(np.random.default_rng((6, at)), 9, line) for at in range(tries))
    teams = ([fill_in(size) for _ in range(4)] for fill_in in halls)
    return sum(is_asked([*piles, np.hstack(piles[::2])]) for piles in teams)


if __name__ == "__main__":
    print("honest, asked about:", honest(int(sys.argv[1])))
    for name, line in LIKENESS.items():
        print(name, {size: found(line, size, 100) for size in (10, 20, 40, 80)})
