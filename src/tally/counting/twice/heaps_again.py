"""Rows with 张数 that stand twice (粘贴了两遍的几摞): the same marks for the same numbers of ballots, row after row.

Honest teams sort alike, so the marks say nothing; the sizes do. Two counts of about n ballots are equal about once in
√(4πn) times. The greatest heap of a team follows from the others, and is left out.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby
from math import prod

from tally.counting.twice.seldom_rows import Twice

_FEWEST = 3  # rows
_SPREAD = 12  # 4π, rounded against the suspicion
_SINGLE = 4  # another team has just one such ballot less often than every second time
_ONCE_IN = 80  # for each place where the rows might stand again; `make copies` measures what honest halls reach
_LOOKED_AT = 256  # rows


def heaps_again(piles: Sequence[Sequence[int]]) -> Iterator[Twice]:
    """Yield such stretches in some piles of patterns, by their ballots.

    >>> team = [1] * 25 + [2] * 17 + [3] * 4 + [4] * 2 + [5]
    >>> [*heaps_again([team + team])], [*heaps_again([team + team[1:] + [5]])], [*heaps_again([[1, 2, 3, 4] * 2])]
    ([Twice(first=(0, 0), second=(0, 49), length=49)], [], [])
    """
    rows = [[(pattern, len([*heap])) for pattern, heap in groupby(pile)] for pile in piles]
    if sum(map(len, rows)) > _LOOKED_AT:
        return
    places = Counter(pattern for own in rows for pattern, _ in own)
    earlier: dict[int, list[tuple[int, int]]] = defaultdict(list)
    for at, row, pattern in ((at, row, heap[0]) for at, own in enumerate(rows) for row, heap in enumerate(own)):
        for other, first in earlier[pattern]:
            source = rows[other][first : row if other == at else None]
            sizes = _shared(source, rows[at][row:])
            if len(sizes) >= _FEWEST and _is_beyond_chance(sizes, places[pattern]):
                yield Twice((other, _ballots(rows[other][:first])), (at, _ballots(rows[at][:row])), sum(sizes))
                return
        earlier[pattern].append((at, row))


def lie_in_heaps(pile: Sequence[int]) -> bool:
    """Whether ballots that have a row each were sorted first: at most every second one is unlike its neighbour.

    >>> lie_in_heaps([1, 1, 1, 2, 2, 3]), lie_in_heaps([1, 2, 1, 1, 3, 2])
    (True, False)
    """
    return 2 * sum(1 for _ in groupby(pile)) <= len(pile)


def _shared(one: Sequence[tuple[int, int]], other: Sequence[tuple[int, int]]) -> list[int]:
    """Return the sizes of the heaps with which both begin."""
    sizes = []
    for ours, theirs in zip(one, other, strict=False):
        if ours != theirs:
            break
        sizes.append(ours[1])
    return sizes


def _is_beyond_chance(sizes: Sequence[int], places: int) -> bool:
    """Whether so many pairs of `places` seldom have these sizes twice; both sides are squared. Single ballots are what
    is left over in every team, so that one says nothing and each further one little."""
    pairs = places * (places - 1) // 2
    singles = prod(_SINGLE for _ in range(sizes.count(1) - 1))
    return singles * prod(_SPREAD * size for size in sorted(sizes)[:-1] if size > 1) > (_ONCE_IN * pairs) ** 2


def _ballots(rows: Sequence[tuple[int, int]]) -> int:
    return sum(size for _, size in rows)
