"""A pile with the approvals of as many other ballots (小计、重计): of several piles together, or of a part of one.

Approvals are all that rows, heaps, lists of names and tally sheets have in common. Whoever counts the same ballots
again may give one vote to a neighbour or call one ballot void, so each such way to differ is one more chance to agree.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations
from math import comb

import numpy as np

from tally.counting.slips.exchanged import ONCE_IN
from tally.counting.twice.equal_figures import rarity
from tally.domain.ballot import Marks
from tally.domain.frozen import frozen
from tally.domain.legend import Mark

_EVERY_CHOICE, _MOST = 10, 64  # piles of which any may be added up; piles, or bundles of one, that are compared at all


@frozen
class Approvals:
    """What some ballots give to each candidate. They are those of some `piles`, by index, or of one from its `first`
    ballot on."""

    ballots: int
    valid: int
    votes: tuple[int, ...]
    piles: tuple[int, ...]
    first: int | None = None


def same_approvals(
    piles: Sequence[Approvals], marks: Sequence[Marks | None], seats: int
) -> Iterator[tuple[int, Approvals]]:
    """Yield piles, by index, each with other ballots that it agrees with beyond chance; `marks` are their
    single ballots, where these are known."""
    if not 1 < len(piles) <= _MOST:
        return
    sizes = {pile.ballots for pile in piles} - {0}
    typed = enumerate(marks if len(piles) <= _EVERY_CHOICE else ())
    bundles = [one for at, own in typed if own is not None for one in _bundles(own, at, sizes, seats)]
    for others in (piles, [*_sums(piles, sizes)], bundles):
        pairs = [
            (at, other)
            for at, pile in enumerate(piles)
            for other in others
            if other.ballots == pile.ballots > 0 and (other.piles < (at,) if others is piles else at not in other.piles)
        ]
        for at, other in pairs:
            ways = _ways_to_differ(piles[at], other)
            if ways and rarity(other.votes, other.valid) > (ONCE_IN * len(pairs) * ways) ** 2:
                yield at, other


def _ways_to_differ(one: Approvals, other: Approvals) -> int:
    """Return how many sets of figures are as near to one's as the other's are; nought where these are not near."""
    apart = [mine - theirs for mine, theirs in zip(one.votes, other.votes, strict=True) if mine != theirs]
    void = one.valid - other.valid
    near = {*apart} <= {void} <= {-1, 1} if void else sum(map(abs, apart)) <= 2
    return comb(len(one.votes), len(apart)) * (2 if apart else 1) if near else 0


def _sums(piles: Sequence[Approvals], sizes: set[int]) -> Iterator[Approvals]:
    filled = [pile for pile in piles if pile.ballots]
    for count in range(2, len(filled)) if len(filled) <= _EVERY_CHOICE else (2, len(filled) - 1):
        for some in combinations(filled, count):
            if (ballots := sum(one.ballots for one in some)) in sizes:
                votes = tuple(map(sum, zip(*(one.votes for one in some), strict=True)))
                yield Approvals(ballots, sum(one.valid for one in some), votes, tuple(one.piles[0] for one in some))


def _bundles(marks: Marks, pile: int, sizes: set[int], seats: int) -> Iterator[Approvals]:
    """Yield what a pile falls into when it is cut into bundles of one of the `sizes`, from either end."""
    approves, ballots = marks == int(Mark.APPROVE), marks.shape[1]
    valid = approves.sum(axis=0) <= seats
    for size in sorted(size for size in sizes if size < ballots <= _MOST * size):
        for first in sorted({*range(0, ballots - size + 1, size), *range(ballots - size, -1, -size)}):
            own = first + np.flatnonzero(valid[first : first + size])
            yield Approvals(size, len(own), tuple(approves[:, own].sum(axis=1).tolist()), (pile,), first)
