"""Which pairs of piles have so much in common that one may be a copy of the other.

So a thousand piles are not compared half a million times.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from functools import lru_cache

import numpy as np
import numpy.typing as npt

Keys = npt.NDArray[np.uint64]
Whole = npt.NDArray[np.int64]

_FEW = 8  # places at which a key may stand and still lead from one pile to another
_STRETCHES, _LONG = 3, 16  # of a pile's beginning that are looked up whole, and the most ballots of each
_CHANGES = 3  # of pattern from ballot to ballot
_MOST_KEYS = 1 << 21  # of more the smallest are looked at: those of a copy are small too
_ODD = (0x9E3779B97F4A7C15, 0xC2B2AE3D27D4EB4F, 0x165667B19E3779F9)
_SPAN = 1 << 13  # more than twice the places that a pile has


def keys(*columns: npt.NDArray[np.generic]) -> Keys:
    """Return one number for each row of some columns of whole numbers."""
    mixed = np.zeros(len(columns[0]), dtype=np.uint64)
    for column, odd in zip(columns, _ODD, strict=False):
        mixed += column.astype(np.uint64)
        mixed *= np.uint64(odd)
        mixed ^= mixed >> np.uint64(29)
    return mixed


def abreast(orders: Sequence[npt.NDArray[np.uint32]]) -> npt.NDArray[np.uint32]:
    """Return the patterns of several contests' piles, a row of each taken for one ballot, as far as all have rows."""
    rows = min(map(len, orders))
    return (keys(*(order[:rows] for order in orders)) >> 32).astype(np.uint32)


def windows(order: npt.NDArray[np.uint32], length: int) -> Keys:
    """Return a number for every `length` ballots in a row, the same where these are marked alike in the same order."""
    return np.convolve(order.astype(np.uint64), _powers(length), "valid").astype(np.uint64, copy=False)


@lru_cache(64)
def _powers(length: int) -> Keys:
    return np.cumprod(np.full(length, _ODD[0], dtype=np.uint64)).astype(np.uint64)


def meeting_in_place(found: Keys, piles: Whole, places: Whole, least: int) -> list[tuple[int, int, int]]:
    """Return pairs of piles with the shift from the first to the second at which most keys meet, if at least `least`
    do: several shifts of a pair if equally many meet there, none if that is no distinction.

    The keys are given with the pile and the place in it where each stands, in this order; the first of a pair is the
    one given first.

    >>> places = np.array([0, 1, 2, 3])
    >>> found = np.array([5, 6, 7, 8, 6, 7, 8, 9], dtype=np.uint64)
    >>> meeting_in_place(found, np.repeat([0, 1], 4), np.tile(places, 2), least=2)
    [(0, 1, -1)]
    """
    first, second, _ = _of_two(piles, found)
    most_piles = int(piles[-1]) + 1 if len(piles) else 1
    codes = (piles[first] * most_piles + piles[second]) * _SPAN + (places[second] - places[first] + _SPAN // 2)
    codes, votes = np.unique(codes, return_counts=True)
    codes, votes = codes[votes >= least], votes[votes >= least]
    _, pair = np.unique(codes // _SPAN, return_inverse=True)
    most = np.zeros(len(pair), dtype=np.int64)
    np.maximum.at(most, pair, votes)
    best = votes == most[pair]
    clear = best & (np.bincount(pair[best], minlength=len(pair))[pair] <= _FEW)
    return [
        (code // _SPAN // most_piles, code // _SPAN % most_piles, code % _SPAN - _SPAN // 2)
        for code in codes[clear].tolist()
    ]


def sharing(found: Keys, piles: Whole) -> list[tuple[int, int]]:
    """Return pairs of piles that share a quarter of the keys which are not common, wherever they stand.

    >>> sharing(np.array([5, 6, 7, 8, 8, 7, 6, 9, 1, 2], dtype=np.uint64), np.array([0, 0, 0, 0, 1, 1, 1, 1, 2, 2]))
    [(0, 1)]
    """
    first, second, rare = _of_two(piles, found)
    number = np.bincount(piles[rare], minlength=1)
    pairs, votes = np.unique(piles[first] * len(number) + piles[second], return_counts=True)
    enough = 4 * votes >= np.minimum(number[pairs // len(number)], number[pairs % len(number)])
    return [(pair // len(number), pair % len(number)) for pair in pairs[enough].tolist()]


def in_crowds(orders: Sequence[npt.NDArray[np.uint32]]) -> list[tuple[int, int]]:
    """Return piles that begin alike, or have the same ballots, with so many others that their keys pass for common;
    each behind the first of these. Else the more often a pile were given, the less would be said.

    >>> pile = np.arange(20, dtype=np.uint32)
    >>> in_crowds([pile] * 8), in_crowds([pile + 1, *[pile] * 9])[:2]
    ([], [(1, 2), (1, 3)])
    """
    crowds: dict[tuple[int, bytes], list[int]] = defaultdict(list)
    for at, order in enumerate(orders if len(orders) > _FEW else ()):
        beginning = order[: _STRETCHES * _LONG]
        views = (np.sort(order), beginning, *np.array_split(beginning, _STRETCHES))  # a changed cell spoils one stretch
        for nth, view in enumerate(views):
            if np.count_nonzero(np.diff(view)) >= _CHANGES:  # teams of one mind are alike by nature
                crowds[nth, view.tobytes()].append(at)
    return sorted({(first, other) for first, *others in crowds.values() if len(others) >= _FEW for other in others})


def _of_two(piles: Whole, found: Keys) -> tuple[Whole, Whole, Whole]:
    """Return the indices of equal keys in two piles, the smaller first, and of all keys that are not common."""
    looked_at = np.flatnonzero(found <= (_MOST_KEYS << 64) // len(found)) if len(found) > _MOST_KEYS else None
    together = found if looked_at is None else found[looked_at]
    by_key = np.argsort(together, kind="stable")
    in_order = together[by_key]
    starts = np.flatnonzero(np.concatenate([[len(together) > 0], in_order[1:] != in_order[:-1]]))
    lengths = np.diff(starts, append=len(together))
    run = np.repeat(np.arange(len(starts)), lengths)
    rare = lengths[run] <= _FEW
    by_key, run = by_key[rare], run[rare]
    by_key = by_key if looked_at is None else looked_at[by_key]
    met = [np.flatnonzero(run[lag:] == run[:-lag]) for lag in range(1, _FEW)]
    first = by_key[np.concatenate(met)]
    second = by_key[np.concatenate([at + lag for lag, at in enumerate(met, start=1)])]
    apart = piles[first] != piles[second]
    return first[apart], second[apart], by_key
