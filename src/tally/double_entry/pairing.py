"""Which ballot of one entry is which of the other: by 票号, by place, or by what the ballots hold."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import groupby, zip_longest

from tally.double_entry.alignment import Apart, Pair, align, differing
from tally.double_entry.entry import Typed

SAME_BALLOT = 1  # so many cells may differ where two 票号 that differ still mean one ballot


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


def by_content(a: Sequence[Typed], b: Sequence[Typed], most: int, apart: Apart) -> list[Pair] | None:
    """Pair what holds the same, in order; None when that costs more than `most`. Neighbours left alone on both sides
    are one ballot, typed quite differently."""
    pairs = align([ballot.content for ballot in a], [ballot.content for ballot in b], most, apart)
    return None if pairs is None else [*_side_by_side(pairs)]


def _side_by_side(pairs: Iterable[Pair]) -> Iterator[Pair]:
    for _, some in groupby(pairs, key=lambda pair: None in pair):
        mine, theirs = ([at for at in side if at is not None] for side in zip(*some, strict=True))
        yield from zip_longest(mine, theirs)


def by_stack(a: Sequence[Typed], b: Sequence[Typed]) -> list[Pair]:
    """Pair what holds the same wherever it lies, what is left in order: without 票号 the order says nothing."""
    same: dict[object, deque[int]] = defaultdict(deque)
    for j, ballot in enumerate(b):
        same[ballot.content].append(j)
    pairs: list[Pair] = [
        (i, same[ballot.content].popleft() if same[ballot.content] else None) for i, ballot in enumerate(a)
    ]
    left = iter(sorted(j for others in same.values() for j in others))
    paired = [(i, next(left, None) if j is None else j) for i, j in pairs]
    return [*paired, *((None, j) for j in left)]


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
