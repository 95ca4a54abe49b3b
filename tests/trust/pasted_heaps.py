"""How often rows with 张数 that were pasted again are found, and how often honest teams are taken for that.

Run as a script, with the number of halls, for the figures of docs/assurance.md.
"""

from __future__ import annotations

import sys
from collections import Counter
from random import Random

from tally.counting.twice.heaps_again import heaps_again

MINDS = ((45, 40, 6, 4, 2, 1, 1, 1), (80, 10, 4, 2, 1, 1, 1, 1), (20, 18, 15, 12, 10, 8, 6, 5, 3, 2, 1))


def teams(seed: int) -> list[list[int]]:
    """Return two to six teams of one box, each laid out by one list of patterns, or its greatest heap first."""
    random = Random(seed)
    minds, size, by_size = random.choice(MINDS), random.choice((20, 30, 50, 80)), random.random() < 0.5
    drawn = (random.choices(range(len(minds)), minds, k=size) for _ in range(random.randint(2, 6)))
    return [[*Counter(dict(Counter(one).most_common())).elements()] if by_size else sorted(one) for one in drawn]


def is_asked(piles: list[list[int]]) -> bool:
    """Whether these teams, typed into one sheet, are asked about."""
    return any(heaps_again([[pattern for pile in piles for pattern in pile]]))


if __name__ == "__main__":
    halls = [teams(seed) for seed in range(int(sys.argv[1]))]
    print("honest", sum(map(is_asked, halls)), "of", len(halls))
    for size in (20, 30, 50, 80):
        some = [hall for hall in halls if len(hall[0]) == size]
        print(size, 100 * sum(is_asked([*hall[:-1], hall[-2]]) for hall in some) // len(some), "%")
