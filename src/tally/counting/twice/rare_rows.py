"""A handful of rows that come again in the same order, told by how rare their patterns are in the whole count.

Each ballot that repeats the one of so many rows before is as surprising as its pattern is rare among the others. The
surprise of a stretch is shared out among all places and lengths that it might have had, half of it among the two places
that slips prefer: right below the original, and in the same rows of another team's file. That is cautious many
times over: what is left reaches twenty in fewer than one honest count of two thousand (`make copies` measures it).
Whole numbers decide.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import accumulate, pairwise
from math import prod

import numpy as np

from tally.counting.heaps import beside_heaps, lie_together, one_heap_each
from tally.counting.patterns import Order
from tally.counting.twice.pasted_twice import Pasted
from tally.counting.twice.similar_piles import windows

_SHORTEST = 4  # ballots
_SURPRISE = 20
_KINDS = 3  # of patterns in the first of them; fewer are heaps, or rows dragged down
_LOOKED_AT = 4  # earlier places of the same rows; more have only rows that are common


def rare_rows(piles: Sequence[Order], among: int = 1) -> Pasted | None:
    """Return rows that stand twice beyond chance, `among` so many ways of looking. Places count through all piles.

    >>> box = np.array([*map(int, str(7**170))], dtype=np.uint32)
    >>> rare = np.arange(10, 15, dtype=np.uint32)
    >>> rare_rows([np.concatenate([box, rare, rare])]), rare_rows([np.concatenate([box, rare])])
    (Pasted(first=144, second=149, length=5), None)
    """
    if again := _among_all(piles, among):
        return again
    odd = [beside_heaps(pile) for pile in piles]
    starts = [0, *accumulate(map(len, piles))]
    places = np.concatenate([own + start for own, start in zip(odd, starts, strict=False)]).tolist()
    if len(places) < starts[-1] and (again := _among_all([*map(np.take, piles, odd)], among)):
        first, second, last = (places[at] for at in (again.first, again.second, again.second + again.length - 1))
        return Pasted(first, second, again.length) if last - second < again.length else None
    return None


def _among_all(piles: Sequence[Order], among: int) -> Pasted | None:
    order = np.concatenate(piles)
    marks, starts = order.tolist(), [0, *accumulate(map(len, piles))]
    whole, teams = Counter(marks), [Counter(marks[start:end]) for start, end in pairwise(starts)]
    for again in _stretches(order, marks) if len(order) >= 2 * _SHORTEST else ():
        first, second, length = again.first, again.second, again.length
        homes = [bisect_right(starts, at) - 1 for at in (first, second)]
        preferred = second - first in (length, starts[homes[1]] - starts[homes[0]])
        places = len(marks) * (len(piles) + 1 if preferred else len(marks))
        lengths = (length - _SHORTEST + 1) * (length - _SHORTEST + 2)
        copy, rest, team = marks[second : second + length], len(marks) - length, teams[homes[1]]
        told = [copy[0], *(one for before, one in pairwise(copy) if one != before)]  # a heap counts once
        copied = {one: copy.count(one) for one in {*copy}}
        size = max(len(piles[homes[1]]) - sum(min(team[one], times) for one, times in copied.items()), 1)
        honest = prod(  # a team may have its own mind
            max((whole[one] - copied[one]) * size, (team[one] - copied[one]) * rest) for one in told
        )
        if (rest * size) ** len(told) > _SURPRISE * among * places * lengths * honest:
            others = np.delete(order, np.s_[second : second + length])
            sorted_once = homes[0] == homes[1] and one_heap_each(others)  # else teams may have sorted alike
            if sorted_once or not lie_together(others, 3):
                return again
    return None


def _stretches(order: Order, marks: Sequence[int]) -> Iterator[Pasted]:
    """Yield the stretches of varied rows that come again, each from where it begins to where it ends."""
    found = windows(order, _SHORTEST).tolist()
    if len({*found}) == len(found):
        return
    before: dict[int, list[int]] = defaultdict(list)
    reached: dict[int, int] = {}  # by the distance between the two
    for second, key in enumerate(found):
        if key in before and len({*marks[second : second + _SHORTEST]}) >= _KINDS:
            for first in before[key][-_LOOKED_AT:]:
                shift, start, end = second - first, second, second
                if shift < _SHORTEST or second < reached.get(shift, 0):
                    continue
                while start > shift and marks[start - 1] == marks[start - 1 - shift]:
                    start -= 1
                while end < len(marks) and marks[end] == marks[end - shift]:
                    end += 1
                reached[shift] = end
                yield Pasted(start - shift, start, min(end - start, shift))
        before[key].append(second)
