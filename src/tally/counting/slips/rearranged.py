"""Ballots whose figures are those of all others, in other columns or with the other sign (对调以后才与其余的票相像).

That a stretch differs from the rest proves nothing where ballots were sorted. That it becomes a fair sample of the rest
once its columns are put in another order does: a heap is of one mind, a team's ballots are as divided as the hall.
The measure is by how much Pearson's χ² falls, in whole numbers.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from fractions import Fraction
from itertools import groupby, islice

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_down import in_heaps
from tally.counting.heaps import is_sort_key
from tally.domain.ballot import Marks
from tally.domain.legend import Mark

Figures = npt.NDArray[np.int64]  # approvals, by candidate in the last axis

_OF_A_PILE, _OF_A_STRETCH = 20, 34  # χ² less: for ballots that were given as one; for the best of all stretches
_SHORTEST = 10  # ballots
_CUTS = 48  # places at which a stretch may begin or end
_LOOKED_AT = 8  # stretches, the best ones
_A_TEAM, _OF_TWO = 6, 2  # one ballot in so many
_FEW = 4  # candidates: of so few, any figures fit in some order
_MOVED = 5  # approvals: a few dissenters may lie together, however many spreads that is


def as_meant(votes: Figures, ballots: int, everywhere: Figures, total: int) -> Figures | None:
    """Return a pile's approvals in the order in which they fit the rest of a count, where they do not as they are.

    >>> whole = np.array([117, 115, 100, 83, 63, 20])
    >>> as_meant(np.array([39, 38, 21, 39, 20, 7]), 40, whole, 120).tolist()
    [39, 38, 39, 21, 20, 7]
    """
    readings = _readings(votes[None], np.array([[ballots]]), everywhere, total, _OF_A_PILE)
    return next((meant for _, meant in readings), None)


def rearranged(marks: Marks, everywhere: Figures, total: int) -> tuple[range, Figures] | None:
    """Return such a stretch of a pile, with its approvals as they would fit; the count has `total` ballots."""
    approved = (marks == int(Mark.APPROVE)).T
    changes = np.flatnonzero((approved[1:] != approved[:-1]).any(axis=1)) + 1
    cuts = np.concatenate([[0], changes[:: len(changes) // _CUTS + 1], [len(approved)]])
    so_far = np.vstack([np.zeros_like(everywhere), approved.cumsum(axis=0)])[cuts]
    lengths = cuts - cuts[:, None]
    first, last = np.nonzero((lengths >= _SHORTEST) & (5 * lengths <= 3 * total))
    votes, sizes = so_far[last] - so_far[first], lengths[first, last, None]
    for at, meant in islice(_readings(votes, sizes, everywhere, total, _OF_A_STRETCH), _LOOKED_AT):
        rows = range(cuts[first[at]], cuts[last[at]])
        if _is_no_heap(marks, rows, meant, everywhere, total):
            return rows, meant
    return None


def _is_no_heap(marks: Marks, rows: range, meant: Figures, everywhere: Figures, total: int) -> bool:
    """Whether sorting has hardly brought some rows together: they are divided as the others are, and a favourite has
    changed places. In a sorted pile they must be as many as a team has, and no mere tail of odd ballots."""
    own, beside = marks[:, rows], np.delete(marks, rows, axis=1)
    votes, size = (own == int(Mark.APPROVE)).sum(axis=1), len(rows)
    rest, others = everywhere - votes, total - size
    if not beside.size or not (_is_divided(meant, size) & _is_divided(rest, others)).any():
        return False
    fallen = int(np.count_nonzero((8 * rest >= 7 * others) & (4 * (meant - votes) >= size)))
    risen = int(np.count_nonzero((10 * votes >= 9 * size) & (4 * (votes - meant) >= size)))
    keys = sum(map(is_sort_key, marks))
    if not (keys or in_heaps(own, 0, 2) or in_heaps(beside, 0, 2)):
        return fallen + risen > 0
    heaps = [pattern for pattern, _ in groupby(map(bytes, marks.T))]
    share = _A_TEAM if len({*heaps}) < len(heaps) else _OF_TWO  # where no heap comes again, all were sorted as one
    a_team = share * size >= total and 3 * _greatest_heap(own) >= 2 * _greatest_heap(beside)
    return a_team and fallen > (keys == 1) and (risen > 0 or fallen > 2 or bool((own[-1] == int(Mark.ABSTAIN)).all()))


def _greatest_heap(marks: Marks) -> Fraction:
    return Fraction(max(Counter(map(bytes, marks.T)).values()), marks.shape[1])


def _readings(
    votes: Figures, sizes: Figures, everywhere: Figures, total: int, limit: int
) -> Iterator[tuple[int, Figures]]:
    """Yield which of some choices of ballots gain the `limit` by another reading, and that; the best first."""
    typed = _squares(votes, sizes, everywhere - votes, total).sum(axis=1)
    far = np.flatnonzero(typed >= limit)
    if len(everywhere) <= _FEW or not len(far):
        return
    votes, sizes, rest = votes[far], sizes[far], everywhere - votes[far]
    ranks = np.argsort(np.argsort(rest, kind="stable"), kind="stable")
    # Rows that slid to the left have lost their first column, and leave the last one empty.
    slid = np.hstack([rest[:, :1] * sizes // np.maximum(total - sizes, 1), votes[:, :-1]])
    slid = np.where(votes[:, -1:] == 0, slid, votes)
    readings = np.array([np.take_along_axis(np.sort(votes), ranks, axis=1), sizes - votes, slid])
    left = _squares(readings, sizes, rest, total).sum(axis=2)
    moved = (np.abs(readings - votes) >= np.maximum(_MOVED, sizes // 5)).sum(axis=2) > 1
    gains = ((typed[far] - left) * (moved & (left <= 2 * len(everywhere)))).ravel()
    for best in np.argsort(-gains, kind="stable")[: np.count_nonzero(gains >= limit)].tolist():
        reading, at = divmod(best, len(far))
        yield int(far[at]), readings[reading, at]


def _squares(votes: Figures, sizes: Figures, rest: Figures, total: int) -> Figures:
    """Return each candidate's χ², rounded down; it fits 64 bits for the few thousand ballots of a hall."""
    both = votes + rest
    spread = sizes * (total - sizes) * (both + 1) * (total - both + 1)
    squares: Figures = (votes * total - sizes * both) ** 2 * total // np.maximum(spread, 1)
    return squares


def _is_divided(votes: Figures, ballots: int) -> npt.NDArray[np.bool_]:
    return (5 * votes >= ballots) & (5 * votes <= 4 * ballots)
