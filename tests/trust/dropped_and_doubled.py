"""Random elections of which a part is dropped or given again: `python tests/trust/dropped_and_doubled.py 2000`."""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

sys.path.insert(0, str(Path(__file__).parents[1]))

import numpy as np

from building import NAMES, a_folder
from property.test_missing_ballots import Row, a_file, figures, merged
from tally.domain.problem import Problems
from tally.folder.election import read_election
from tally.records.count_election import count_election
from trust.copied_piles import an_electorate

Piles = list[list[Row]]


def some(pile: list[Row], chance: Random) -> list[Row]:
    return chance.sample(pile, chance.randint(1, len(pile) - 1))


def numbered_anew(pile: list[Row]) -> list[Row]:
    return [(str(number), *row[1:]) for number, row in enumerate(pile, 5001)]


SLIPS: dict[str, Callable[[Piles, Random], Piles]] = {
    "none": lambda piles, _: piles,
    "a file dropped": lambda piles, _: piles[1:],
    "rows dropped": lambda piles, chance: [some(piles[0], chance), *piles[1:]],
    "a file again": lambda piles, _: [*piles, numbered_anew(piles[0])],
    "rows again": lambda piles, chance: [piles[0] + numbered_anew(some(piles[1], chance)), *piles[1:]],
    "rows in the place of others": lambda piles, _: [piles[1][:3] + piles[0][3:], *piles[1:]],
}


def outcomes(seed: int) -> Iterator[tuple[str, str]]:
    """Count one election after each slip, at one table or at several places: right, refused, or another result."""
    chance, piles = Random(seed), Piles()
    fill_in = an_electorate(np.random.default_rng(seed), len(NAMES), chance.uniform(0.3, 0.9))
    for _ in range(chance.randint(2, 5)):
        signs = np.array(["弃权", "○", "×"])[fill_in(chance.randint(4, 60)).T].tolist()
        piles.append([(str(number), *marks) for number, marks in enumerate(signs, 1 + sum(map(len, piles)))])
    chance.shuffle(piles)
    number, count, right = sum(map(len, piles)), chance.choice([count_election, merged]), None
    told = chance.choice(["", f"issued = {number}", f"collected = {number}"])
    for name, slip in SLIPS.items():
        with TemporaryDirectory() as folder:
            election = read_election(a_folder(Path(folder), present=number, contest=told) / "election.toml")
            files = [
                str(a_file(Path(folder, f"{at}{chance.choice(['.xlsx', '.csv', '.parquet'])}"), pile))
                for at, pile in enumerate(slip(piles, chance))
            ]
            try:
                found = figures(count(election, files)[1])
            except Problems:
                yield name, "refused"
            else:
                right = found if name == "none" else right
                yield name, "right" if found == right else "another result"


if __name__ == "__main__":
    for outcome, times in Counter(one for seed in range(int(sys.argv[1])) for one in outcomes(seed)).items():
        print(*outcome, times, sep="\t")
