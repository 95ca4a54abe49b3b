"""Rows pasted twice within one pile (同一张表里粘贴了两遍): a stretch of ballots that comes again in the same order.

Two honest stretches agree by chance about as often as two ballots drawn from the pile are marked alike, once for every
change from one pattern to another: equal ballots that lie sorted together prove nothing. There are half as many pairs
of places as the square of the ballots. Whole numbers decide.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from fractions import Fraction
from math import comb

import numpy as np
import numpy.typing as npt

from tally.counting.patterns import Order
from tally.counting.twice.similar_piles import keys, windows
from tally.domain.frozen import frozen

MOST = 2048  # ballots of a pile that are looked at
ONCE_IN = 1_000_000  # honest piles would agree so much less often
SAID_ONCE_IN = 1_000
EDITED = 2  # ballots of a pasted stretch that may have been changed since
_OF_THE_LIMIT = 2  # one over the share that stretches in two piles have
_SHIFTS = 3  # distances between two stretches that are looked at: those at which most ballots come again


@frozen
class Pasted:
    """A stretch of `length` ballots that stands at `first` and again at `second` (from nought)."""

    first: int
    second: int
    length: int


def pasted_twice(order: Order) -> Pasted | None:
    """Return the most varied stretch that comes twice, where this can be no chance.

    >>> once = np.arange(1, 21, dtype=np.uint32) * 7 % 11
    >>> pasted_twice(np.concatenate([once, once])), pasted_twice(once)
    (Pasted(first=0, second=20, length=20), None)
    """
    order = order[:MOST]
    changes = np.concatenate([[True], order[1:] != order[:-1]]) if len(order) else np.zeros(0, dtype=bool)
    needed = no_chance_from(order[changes], ONCE_IN)
    if needed is None or not _any_comes_again(order, needed + 1):
        return None
    found: Pasted | None = None
    most, before = 0, np.concatenate([[0], changes.cumsum()])
    for shift in range(1, len(order)):
        if len(order) - shift <= most:
            break
        parted = np.flatnonzero(order[:-shift] != order[shift:])
        ends = np.concatenate([[-1], parted, [len(order) - shift]])
        starts = ends[:-1] + 1
        stops = np.minimum(ends[1:], starts + shift)
        told = before[stops] - before[starts + 1]  # not the longest one: a heap comes again within itself
        if told[at := int(told.argmax())] > most:
            start = int(starts[at])
            found, most = Pasted(start, start + shift, int(stops[at]) - start), int(told[at])
    return found if most >= needed else None


def perhaps_pasted(order: Order, among: int = 1) -> Pasted | None:
    """Return a stretch that comes twice but for some edited ballots, as hardly in one of a thousand honest counts of
    so many piles. Each choice of the edited ones is another chance to agree."""
    order = order[:MOST]
    heaps = np.flatnonzero(order[1:] != order[:-1]) + 1
    shifts = _likely_shifts(order[heaps], heaps)
    if not shifts or _is_sorted(order, len(heaps)):
        return None
    alike, all_ = _alike(order[heaps]), len(heaps) ** 2
    for shift in shifts:
        for edited, told, found in _stretches(order, shift):
            if SAID_ONCE_IN * among * all_ * comb(found.length, edited) * alike**told < all_**told:
                return found
    return None


def pasted_with_edits(piles: Sequence[Order], among: int = 1) -> Pasted | None:
    """Return a stretch of a mixed pile that stands in another but for some edited ballots. Places count through all.

    Two rows agree by chance no more often than two of the pile that is more of one mind.

    >>> one, other = (np.array([*map(int, str(base**60))], dtype=np.uint32) for base in (7, 9))
    >>> pasted_with_edits([one, np.concatenate([other, one[5:11], one[:1], one[12:20]])])
    Pasted(first=5, second=109, length=15)
    """
    order, homes = np.concatenate(piles), np.repeat(np.arange(len(piles)), [*map(len, piles)])
    heaps = np.flatnonzero(order[1:] != order[:-1]) + 1
    for shift in _likely_shifts(order[heaps], heaps):
        for edited, told, found in _stretches(order, shift):
            both = [piles[at] for at in {homes[start + found.length // 2] for start in (found.first, found.second)}]
            if len(both) == 2 and not any(_is_sorted(pile, int(np.count_nonzero(np.diff(pile)))) for pile in both):
                chance = max(Fraction(_alike(pile), len(pile) ** 2) for pile in both) ** (told + min(edited, 1))
                if _OF_THE_LIMIT * SAID_ONCE_IN * among * len(order) ** 2 * comb(found.length, edited) * chance < 2:
                    return found
    return None


def _alike(order: Order) -> int:
    """Return how many pairs of ballots are marked alike, each with itself too."""
    return sum(count**2 for count in Counter(order.tolist()).values())


def _is_sorted(order: Order, changes: int) -> bool:
    """Whether equal ballots lie together far more often than in a box: sorted heaps follow each other by habit."""
    return len(order) - changes > 2 * (_alike(order) // len(order)) + 5


def _likely_shifts(patterns: Order, places: npt.NDArray[np.int64]) -> list[int]:
    """Return the distances at which three heaps in a row come again most often, and more than twice."""
    threes = keys(patterns[:-2], patterns[1:-1], patterns[2:])
    by_key = np.argsort(threes, kind="stable")
    again = Counter(np.diff(places[by_key + 1])[np.diff(threes[by_key]) == 0].tolist())
    return [shift for shift, times in again.most_common(_SHIFTS) if times > 2]


def _stretches(order: Order, shift: int) -> Iterator[tuple[int, int, Pasted]]:
    """Yield for each number of edited ballots the most changes of pattern that come again so much later, and where."""
    mine = order[:-shift]
    same = mine == order[shift:]
    changes = np.cumsum(np.concatenate([[0, 0], same[1:] & same[:-1] & (mine[1:] != mine[:-1])]))
    ends = np.concatenate([[-1], np.flatnonzero(~same), [len(same)]])
    for edited in range(min(EDITED + 1, len(ends) - 1)):
        starts = ends[: -edited - 1] + 1
        stops = np.minimum(ends[edited + 1 :], starts + shift)
        told = changes[stops] - changes[starts]
        start, stop = int(starts[told.argmax()]), int(stops[told.argmax()])
        if stop - start > edited:
            yield edited, int(told.max()), Pasted(start, start + shift, stop - start)


def no_chance_from(patterns: Order, once_in: int) -> int | None:
    """Return how many changes in a row agree by chance less than once in so many piles; None where no number does."""
    alike, all_ = _alike(patterns), len(patterns) ** 2
    if alike == all_:
        return None
    return next((told for told in range(1, len(patterns)) if once_in * all_ * alike**told < 2 * all_**told), None)


def _any_comes_again(order: Order, length: int) -> bool:
    """Whether any `length` ballots in a row may stand twice: most piles are told to hold none without a closer look."""
    if len(order) <= length:
        return False
    found = windows(order, length).tolist()
    return len(set(found)) < len(found)
