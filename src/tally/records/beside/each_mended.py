"""Two versions of one entry, each with corrections of its own (各改了几张): neither elects others, both together do."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

import numpy as np

from tally.counting.pile_count import PileCount
from tally.domain.ballot import Batch
from tally.domain.count import Count
from tally.domain.legend import Mark

_FEW = 20  # ballots; versions that differ in more, or in a fifth of all, are not each other's corrections


def mixtures(
    total: Count, theirs: Sequence[PileCount], ours: Callable[[], Sequence[PileCount]], seats: int
) -> Iterator[tuple[list[str], Count]]:
    """Yield the 票号 at which two versions differ, and each time other figures: the `total` of `theirs`, but with
    those ballots of `ours` that give one candidate more."""
    other = _approvals(theirs, seats)
    own = _approvals(ours(), seats) if other else {}  # which reads them again
    changes = {number: own[number] - one for number, one in other.items() if (own.get(number, one) != one).any()}
    for at in range(len(total.candidates)) if 1 < len(changes) <= min(_FEW, len(own) // 5) else ():
        if taken := [change for change in changes.values() if change[at] > 0]:
            both = zip(total.candidates, np.sum(taken, axis=0).tolist(), strict=True)
            figures = tuple(replace(who, approve=who.approve + more) for who, more in both)
            yield [*changes], replace(total, candidates=figures)


def _approvals(piles: Iterable[PileCount], seats: int) -> dict[str, np.ndarray]:
    """Return for whom each ballot counts, by its 票号; nothing where these do not tell the ballots apart."""
    batches = [pile.batch for pile in piles if isinstance(pile.batch, Batch)]
    found: dict[str, np.ndarray] = {}
    for batch in batches:
        approved = batch.marks == Mark.APPROVE
        counted = approved & (approved.sum(axis=0) <= seats) & (batch.void == 0)
        found |= dict(zip(batch.numbers or (), counted.T.astype(int), strict=False))
    return found if len(found) == sum(batch.ballots for batch in batches) else {}
