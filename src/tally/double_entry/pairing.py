"""Which ballot of one entry is which of the other: by 票号, by place, or by what the ballots hold."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from enum import Enum, auto
from itertools import groupby, product, zip_longest

from tally.ballots.ballot_columns import TIMES_HEADING
from tally.double_entry.alignment import Content, Pair, align, differing
from tally.double_entry.entry import Typed

_ONE_SLIP = 2  # cells
_MOST = 1 << 14  # pairs that are compared
SAME_BALLOT = 1  # so many cells may differ where two 票号 that differ still mean one ballot


class Pairing(Enum):
    """By what two entries are laid side by side."""

    NUMBER = auto()  # equal 票号, but for one that was mistyped
    ORDER = auto()  # row after row, but for those that one entry lacks
    HANDLED = auto()  # so too, after the stack was turned over or cut
    HEAPS = auto()  # what the ballots hold, and nothing else


def apart(mine: Content, theirs: Content) -> int:
    """Return how far apart two ballots are. One slip may change many cells: a row begun in the wrong column, the marks
    of a void ballot typed or not."""
    return min(differing(mine, theirs), _ONE_SLIP)


def by_number(a: Sequence[Typed], b: Sequence[Typed]) -> list[Pair]:
    """Pair equal 票号. A 票号 met again in one entry stays alone, behind the ballot it stands behind; neighbours that
    are left alone and hold the same are one ballot whose 票号 was mistyped."""
    where: dict[object, int] = {}
    for j, ballot in enumerate(b):
        where.setdefault(ballot.key, j)
    taken: set[int] = set()
    pairs: list[Pair] = []
    for i, ballot in enumerate(a):
        partner = where.get(ballot.key)
        pairs.append((i, None if partner in taken else partner))
        if partner is not None:
            taken.add(partner)
    behind: dict[int | None, list[Pair]] = defaultdict(list)
    last: int | None = None
    for j in range(len(b)):
        if j in taken:
            last = j
        else:
            behind[last].append((None, j))
    ordered = [
        *behind.pop(None, []),
        *(item for pair in pairs for item in (pair, *behind.get(pair[1], []))),
    ]
    return _joined(ordered, lambda i, j: differing(a[i].content, b[j].content) <= SAME_BALLOT)


def by_position(a: Sequence[Typed], b: Sequence[Typed]) -> list[Pair]:
    """Pair the first with the first, and so on."""
    longest = max(len(a), len(b))
    return [(at if at < len(a) else None, at if at < len(b) else None) for at in range(longest)]


def by_content(a: Sequence[Typed], b: Sequence[Typed], most: int) -> list[Pair] | None:
    """Pair what holds the same, in order; None when that costs more than `most`. Neighbours left alone on both sides
    are one ballot, typed quite differently."""
    pairs = align([ballot.content for ballot in a], [ballot.content for ballot in b], most, apart)
    return None if pairs is None else [*_side_by_side(pairs)]


def _side_by_side(pairs: Iterable[Pair]) -> Iterator[Pair]:
    for _, some in groupby(pairs, key=lambda pair: None in pair):
        mine, theirs = ([at for at in side if at is not None] for side in zip(*some, strict=True))
        yield from zip_longest(mine, theirs)


def by_stack(a: Sequence[Typed], b: Sequence[Typed]) -> list[Pair]:
    """Pair what holds the same wherever it lies, what is left by likeness: without 票号 the order says nothing."""
    same: dict[object, deque[int]] = defaultdict(deque)
    for j, ballot in enumerate(b):
        same[ballot.content].append(j)
    pairs: list[Pair] = [
        (i, same[ballot.content].popleft() if same[ballot.content] else None) for i, ballot in enumerate(a)
    ]
    mine, theirs = [i for i, (_, j) in enumerate(pairs) if j is None], {j for some in same.values() for j in some}
    tried = product(mine, sorted(theirs)) if len(mine) * len(theirs) <= _MOST else ()
    for i, j in sorted(tried, key=lambda pair: differing(a[pair[0]].content, b[pair[1]].content)):
        if pairs[i][1] is None and j in theirs:
            pairs[i] = i, j
            theirs.remove(j)
    left = iter(sorted(theirs))
    paired = [(i, next(left, None) if j is None else j) for i, j in pairs]
    return [*paired, *((None, j) for j in left)]


def marked(row: Typed) -> Content:
    """Return what each of the ballots holds that a row stands for."""
    return tuple(cell for column, cell in zip(row.columns, row.content, strict=True) if column != TIMES_HEADING)


def gathered(rows: Sequence[Typed]) -> list[Typed]:
    """Return the first row of each way of marking, with the 张数 of all that are marked so."""
    heaps: dict[Content, list[Typed]] = defaultdict(list)
    for row in rows:
        heaps[marked(row)].append(row)
    return [_for_so_many(heap[0], sum(row.times for row in heap)) for heap in heaps.values()]


def _for_so_many(row: Typed, times: int) -> Typed:
    at = row.columns.index(TIMES_HEADING)
    return replace(row, content=(*row.content[:at], times, *row.content[at + 1 :]), times=times)


def _joined(pairs: Iterable[Pair], is_one: Callable[[int, int], bool]) -> list[Pair]:
    joined: list[Pair] = []
    for i, j in pairs:
        first, second = joined[-1] if joined else (0, 0)
        if i is None and j is not None and first is not None and second is None and is_one(first, j):
            joined[-1] = (first, j)
        elif j is None and i is not None and first is None and second is not None and is_one(i, second):
            joined[-1] = (i, second)
        else:
            joined.append((i, j))
    return joined
