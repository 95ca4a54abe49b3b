"""Which ballot of one entry is which of the other: by 票号, by place, or by what the ballots hold."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from enum import Enum, auto
from itertools import accumulate, groupby, zip_longest

from tally.double_entry.alignment import Content, Pair, align, differing
from tally.double_entry.entry import Typed

_ONE_SLIP = 2  # cells
SAME_BALLOT = 1  # so many cells may differ where two 票号 that differ still mean one ballot


class Pairing(Enum):
    """By what two entries are laid side by side."""

    NUMBER = auto()  # equal 票号, but for one that was mistyped
    ORDER = auto()  # row after row, but for those that one entry lacks
    HANDLED = auto()  # so too, after the stack was turned over or cut
    HEAPS = auto()  # what the ballots hold, and nothing else
    SOME_HEAPS = auto()  # so in the piles that were sorted out; the others by 票号 or row after row
    UNFOLDED = auto()  # ballot after ballot, where one entry has equal neighbours in one row

    @property
    def has_heaps(self) -> bool:
        """Whether the rows of some pile, and their 票号, are not the other entry's."""
        return self in (Pairing.HEAPS, Pairing.SOME_HEAPS, Pairing.UNFOLDED)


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


def by_page(a: Sequence[Typed], b: Sequence[Typed]) -> list[Pair]:
    """Pair in order, but for one stretch of the longer entry: a page that was skipped, or typed twice. Row by row such
    a stretch would be scattered among the ballots that look like its own."""
    if len(a) < len(b):
        return [(i, j) for j, i in by_page(b, a)]
    more = len(a) - len(b)
    dearer = ((a[at].content != row.content) - (a[at + more].content != row.content) for at, row in enumerate(b))
    prices = [*accumulate(dearer, initial=0)]
    start = min(reversed(range(len(prices))), key=prices.__getitem__)
    return [(at, at if at < start else None if at < start + more else at - more) for at in range(len(a))]


def _side_by_side(pairs: Iterable[Pair]) -> Iterator[Pair]:
    for _, some in groupby(pairs, key=lambda pair: None in pair):
        mine, theirs = ([at for at in side if at is not None] for side in zip(*some, strict=True))
        yield from zip_longest(mine, theirs)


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
