"""A few rows that stand twice (少见的重复), judged by how often the whole count has each of their patterns.

This takes all electors for like-minded and their ballots for shuffled. So it is too bold for the record, and only
tells counters where to look.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby
from math import prod

from tally.domain.frozen import frozen

_SELDOM = 200  # few rows lie right at this bound, so honest counts pass it five times as seldom (docs/limits.md)
_FEWEST, _MOST = 5, 24  # rows; longer copies are found in other ways
_LOOKED_AT, _EARLIER = 1024, 8  # ballots; places where the same rows began


@frozen
class Twice:
    """So many rows from the `second` on are those from the `first` on; each is a pile and a row of it."""

    first: tuple[int, int]
    second: tuple[int, int]
    length: int


def is_seldom(rows: Sequence[int], times: Counter[int], places: int) -> bool:
    """Whether honest counts hardly ever have just these rows in one of so many `places`. Of ballots laid in heaps
    that says nothing.

    >>> times = Counter({1: 40, 2: 40, 3: 20})
    >>> [is_seldom(rows, times, 1) for rows in ([1, 2, 1, 3, 2, 2, 3], [1, 2, 1, 3], [1, 1, 1, 2, 2, 3, 3])]
    [True, False, False]
    """
    mixed = len([*groupby(rows)]) > len({*rows})
    return mixed and _SELDOM * places * prod(times[one] for one in rows) < times.total() ** len(rows)


def seldom_twice(piles: Sequence[Sequence[int]]) -> Iterator[Twice]:
    """Yield such rows anywhere in some piles of patterns. A pile's end, where rows are pasted to make up a number, has
    half of the limit to itself."""
    times, begun = Counter(one for pile in piles for one in pile), dict[tuple[int, ...], list[tuple[int, int]]]()
    ballots = times.total()
    for at, pile in enumerate(piles) if ballots <= _LOOKED_AT else ():
        for row in range(len(pile) - _FEWEST + 1):
            earlier = begun.setdefault(tuple(pile[row : row + _FEWEST]), [])
            for other, first in earlier[:_EARLIER]:
                source = piles[other][first : row if other == at else None][:_MOST]
                differ = (step for step, (one, two) in enumerate(zip(source, pile[row:], strict=False)) if one != two)
                length = next(differ, min(len(source), len(pile) - row))
                places = 2 * ballots * len(piles) if row + length == len(pile) else ballots**2
                if is_seldom(source[:length], times, places):
                    yield Twice((other, first), (at, row), length)
            earlier.append((at, row))
