"""Two entries in no common order (按画法核对): ballots without 票号, or sorted out and typed with 张数.

Only how many are marked each way can be compared, and that team by team: else a slip in one cancels a slip in another.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, product

from tally.ballots.ballot_columns import TIMES_HEADING
from tally.double_entry.alignment import Content, differing
from tally.double_entry.entry import Typed

Rows = tuple[Typed | None, Typed | None]
_MOST = 128  # rows without an equal, each of which looks for its nearest
_MISCOUNTED = 2  # ballots by which two entries of one pile may differ


def marked(row: Typed) -> Content:
    """Return what each of the ballots holds that a row stands for."""
    return tuple(cell for column, cell in zip(row.columns, row.content, strict=True) if column != TIMES_HEADING)


def by_heaps(a: Sequence[Typed], b: Sequence[Typed]) -> list[Rows]:
    """Pair what holds the same wherever it lies in its pile, and what is left by likeness; in the order of `a`."""
    pairs: list[Rows] = []
    for mine, theirs in pile_by_pile(a, b):
        alike = abs(len(mine) - len(theirs)) <= 1 or all(row.times == 1 for row in (*mine, *theirs))
        pairs += _with_their_nearest([*(_row_for_row if alike else _ballot_for_ballot)(mine, theirs)])
    places = {(id(row.batch), row.at): at for at, row in enumerate(a)}
    return sorted(pairs, key=lambda pair: places[id(row.batch), row.at] if (row := pair[0]) else len(a))


def pile_by_pile(a: Sequence[Typed], b: Sequence[Typed]) -> list[tuple[Sequence[Typed], Sequence[Typed]]]:
    """Return the piles side by side, or all as one where the typists have not divided the ballots alike."""
    mine, theirs = _piles(a), _piles(b)
    sizes = (sorted(sum(row.times for row in pile) for pile in side) for side in (mine, theirs))
    alike = len(mine) == len(theirs) and all(abs(one - other) <= _MISCOUNTED for one, other in zip(*sizes, strict=True))
    return [*zip(mine, theirs, strict=True)] if alike else [(a, b)]


def _piles(rows: Sequence[Typed]) -> list[list[Typed]]:
    def team(row: Typed) -> tuple[str, ...]:
        return row.batch.teams[row.at : row.at + 1]

    sheets = (sorted(sheet, key=team) for _, sheet in groupby(rows, key=lambda row: id(row.batch)))
    return [[*pile] for sheet in sheets for _, pile in groupby(sheet, key=team)]


def _row_for_row(a: Sequence[Typed], b: Sequence[Typed]) -> Iterator[Rows]:
    same: dict[Content, deque[Typed]] = defaultdict(deque)
    for row in b:
        same[row.content].append(row)
    yield from ((row, same[row.content].popleft() if same[row.content] else None) for row in a)
    yield from ((None, row) for row in sorted((row for rows in same.values() for row in rows), key=lambda row: row.at))


def _ballot_for_ballot(a: Sequence[Typed], b: Sequence[Typed]) -> Iterator[Rows]:
    """Give each row of the first entry as many equal ballots of the second, however that one has them in rows."""
    same: dict[Content, deque[Typed]] = defaultdict(deque)
    for row in b:
        same[marked(row)].append(row)
    for row in a:
        heap, lacking = same[marked(row)], row.times
        while heap and lacking > 0:
            lacking -= (other := heap.popleft()).times
        if lacking < 0:
            heap.appendleft(_part(other, -lacking))
        if met := row.times - max(lacking, 0):
            yield _part(row, met), _part(other, met)
        yield from ((one, None) for one in singly(row, lacking))
    yield from ((None, one) for heap in same.values() for row in heap for one in singly(row, row.times))


def singly(row: Typed, times: int) -> list[Typed]:
    """Return so many of a row's ballots, each by itself unless they are very many."""
    return [_part(row, times)] if times > _MOST else [_part(row, 1) for _ in range(times)]


def _part(row: Typed, times: int) -> Typed:
    at = row.columns.index(TIMES_HEADING)
    return replace(row, content=(*row.content[:at], times, *row.content[at + 1 :]), times=times)


def _with_their_nearest(pairs: Sequence[Rows]) -> Iterator[Rows]:
    mine, theirs = [a for a, b in pairs if a and not b], [b for a, b in pairs if b and not a]
    tried = product(mine, theirs) if len(mine) * len(theirs) <= _MOST**2 else zip(mine, theirs, strict=False)
    nearest, free = dict[Typed, Typed](), dict.fromkeys(theirs)
    for one, other in sorted(tried, key=lambda pair: differing(pair[0].content, pair[1].content)):
        if one not in nearest and other in free:
            nearest[one] = other
            del free[other]
    yield from ((a, b or nearest.get(a)) for a, b in pairs if a)
    yield from ((None, row) for row in free)
