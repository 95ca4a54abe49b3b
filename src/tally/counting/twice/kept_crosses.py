"""Crosses that a file kept from the one it was saved from (另存后没有清掉的×): the next team only added its own.

Such a pile has other patterns than the first, so it is no copy. But each row opposes all whom the same row of the first
opposes, which by chance is as likely as such rows are frequent. Whole numbers decide.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import permutations
from math import comb, prod

import numpy as np

from tally.ballots.traces.filled_down import in_heaps
from tally.counting.pile_count import PileCount
from tally.domain.ballot import Marks
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning

_TEAMS = 24
_ONCE_IN = 5_000  # a fifth of the limit for what is said
_CLEARED = 5  # rows for each one that was cleared after all, at the least


def kept_crosses(first: Marks, second: Marks, tries: int) -> int:
    """Return how many × of one pile stand in the same cells of a second that has more, if beyond chance; else 0."""
    rows = min(first.shape[1], second.shape[1])
    old, new = (marks[:, :rows] == int(Mark.OPPOSE) for marks in (first, second))
    kept = ~(old & ~new).any(axis=0)
    cleared = rows - int(kept.sum())
    if _CLEARED * cleared > rows or new.sum() <= old.sum():
        return 0
    told = kept & np.concatenate([[True], (old[:, 1:] != old[:, :-1]).any(axis=0)])  # a heap counts once
    covering = (~(old[:, told].T @ ~new)).sum(axis=1).tolist()
    honest = prod(covering) * comb(rows, cleared) * (cleared + 1) * (cleared + 2)
    beyond = rows ** len(covering) > _ONCE_IN * tries * honest and not in_heaps(first, 0, 3)
    return int((old & new).sum()) if beyond else 0


def told_of_kept_crosses(contests: Mapping[str, Sequence[PileCount]]) -> Iterator[Problem]:
    """Warn once of each pile that has all the × of another one in the same cells, and more (T883)."""
    for piles in contests.values():
        seen = [(pile.name, pile.patterns.marks) for pile in piles if pile.patterns.marks is not None]
        pairs = [*permutations(seen, 2)] if len(seen) <= _TEAMS else []
        crosses = {
            name: (count, other)
            for (other, first), (name, second) in pairs
            if (count := kept_crosses(first, second, len(pairs) * len(contests)))
        }
        for name, (count, other) in crosses.items():
            found = say(
                "{other} 的{count}个不赞成，这里同一格也都有，不像巧合：可能是另存时留下的", other=other, count=count
            )
            yield warning("T883", name, found, say("对照各组的这几张选票；票上没有的，清空这几格；没有错的不用改"))
