"""Rows that stand twice where a slip would put them (紧接着又一遍): right after themselves, or at either end of a pile.

A search of all pairs of places has as many tries as the square of the ballots, and in a vote between two that hides a
whole bundle. Each of these ways has only as many as there are ballots.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from math import prod

import numpy as np

from tally.counting.heaps import lie_together
from tally.counting.patterns import MARKS_KEPT, Order
from tally.counting.twice.pasted_twice import SAID_ONCE_IN, Pasted
from tally.counting.twice.row_for_row import agreeing, is_varied

_SHORTEST = 10  # ballots
_WAYS = 6
_ECHOES = range(4, 21)  # ballots
_WORTH_A_LOOK = 20  # places that chance must be given for each one there is (docs/limits.md)


def in_a_likely_place(order: Order, among: int = 1) -> Pasted | None:
    """Return a stretch that comes again, in its order or turned over, beyond chance `among` so many counts.

    >>> once = np.array([*map(int, format(0xB7E151628AED2A6A, "b"))], dtype=np.uint32)
    >>> in_a_likely_place(np.concatenate([once, once[-20:]])).length >= 20, in_a_likely_place(once)
    (True, None)
    """
    if not 2 * _SHORTEST <= len(order) <= MARKS_KEPT:
        return None
    text = "".join(map(chr, np.unique(order, return_inverse=True)[1].tolist()))
    for found in (*_at_an_end(text), *_right_after(text)):
        stretch = order[found.second : found.second + found.length]
        tries = SAID_ONCE_IN * _WAYS * among * len(order)
        if is_varied(stretch) and tries * agreeing(order, stretch) ** found.length < 1:
            return found
    return None


def echoes(piles: Sequence[Order]) -> Iterator[tuple[int, Pasted]]:
    """Yield, with its pile's index, a few mixed rows that come again at once: too few for a warning, and seldom enough
    for a look at the papers. Each repeats as often as its pattern stands in the rest of the count.

    >>> box = np.array([*map(int, str(7**60))], dtype=np.uint32)
    >>> [*echoes([box])], [*echoes([np.concatenate([box[:25], box[20:]])])]
    ([], [(0, Pasted(first=20, second=25, length=5))])
    """
    whole = Counter(one for pile in piles for one in pile.tolist())
    ballots = whole.total()
    for at, pile in enumerate(piles):
        for length in () if lie_together(pile, 3) else _ECHOES:
            if (first := (pile[length:] == pile[:-length]).tobytes().find(b"\1" * length)) >= 0:
                copy = Counter(pile[first : first + length].tolist())
                honest = prod((whole[one] - times) ** times for one, times in copy.items())
                if len(copy) > 1 and (ballots - length) ** length > _WORTH_A_LOOK * ballots * honest:
                    yield at, Pasted(first, first + length, length)


def _at_an_end(text: str) -> Iterator[Pasted]:
    """Yield the longest beginning and the longest end that stand elsewhere too, either way round."""
    for side, step in ((1, 1), (1, -1), (-1, 1), (-1, -1)):
        rows, length, at = text[::side], _SHORTEST - 1, 0
        while (further := rows.find(rows[: length + 1][::step], length + 1)) > 0:
            length, at = length + 1, further
        if at:
            yield Pasted(0, at, length) if side > 0 else Pasted(len(text) - at - length, len(text) - length, length)


def _right_after(text: str) -> Iterator[Pasted]:
    """Yield the stretches that are followed at once by themselves, or by themselves from below."""
    for at in range(_SHORTEST, len(text) - _SHORTEST + 1):
        if (head := text[at : at + _SHORTEST]).count(head[0]) == _SHORTEST:
            continue
        if (first := text.rfind(head, 0, at)) >= 0 and text.startswith(text[first:at], at):
            yield Pasted(first, at, at - first)
        if text.endswith(head[::-1], 0, at):
            length = [*map(str.__eq__, text[at:], text[at - 1 :: -1]), False].index(False)
            yield Pasted(at - length, at, length)
