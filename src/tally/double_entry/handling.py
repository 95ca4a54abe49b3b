"""How a stack may lie when the second typist gets it (翻过来、切过的一摞): turned over, pile by pile or whole, or cut.

Taken as a mere heap, two such entries would show the right number of slips at any ballots that look like them.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

import numpy as np

from tally.double_entry.entry import Typed

_MOST = 4096  # ballots


def other_orders(a: Sequence[Typed], b: Sequence[Typed]) -> Iterator[list[int]]:
    """Yield orders of the second entry's rows, as their places, in which they may follow the first one's."""
    places = [*range(len(b))]
    if not 1 < len(b) <= _MOST:
        return
    yield places[::-1]
    piles = [[*pile][::-1] for _, pile in groupby(places, key=lambda at: id(b[at].batch))]
    if len(piles) > 1:
        yield [at for pile in piles for at in pile]
    if len(a) == len(b):
        known: dict[object, int] = {}
        mine, theirs = (np.array([known.setdefault(one.content, len(known)) for one in side]) for side in (a, b))
        cut = max(places[1:], key=lambda cut: np.count_nonzero(mine == np.roll(theirs, -cut)))
        yield places[cut:] + places[:cut]
