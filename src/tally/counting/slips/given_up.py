"""Where a typist seems to have given up (录到一半): on the names written in, or on the last ballots altogether."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from math import perm

from tally.ballots.traces.filled_down import ONCE_IN
from tally.domain.ballot import Batch, Choice
from tally.domain.legend import Mark

_OFTEN = 8  # ballots with one name
_BLANK = 5  # ballots; a hall has a few blank ones, and people lay them below the others


def beyond_the_name(batch: Batch) -> Iterator[tuple[str, list[int]]]:
    """Yield names written in that stand, beyond chance, in one stretch of a pile alone, with the ballots outside it.

    Ballots that were laid together for their name leave no gaps between them, and are not meant.
    """
    written: dict[str, set[int]] = defaultdict(set)
    for name in batch.write_ins:
        if name.key:  # with whatever sign: the typist has not given up there
            written[name.key].add(name.ballot)
    approved = {name.key for name in batch.write_ins if name.choice is Choice.APPROVED}
    for key, ballots in ((key, ballots) for key, ballots in written.items() if key in approved):
        first, last, times = min(ballots), max(ballots), len(ballots)
        length = last - first + 1
        places = batch.ballots - length + 1
        if _OFTEN <= times <= 9 * length // 10 and perm(batch.ballots, times) > ONCE_IN * places * perm(length, times):
            yield key, [*range(first), *range(last + 1, batch.ballots)]


def blank_at_the_end(batch: Batch) -> range:
    """Return the last ballots if many are blank: such rows also make up a number that does not come out."""
    first = batch.ballots
    while first and not batch.void[first - 1] and {*batch.marks[:, first - 1].tolist()} == {Mark.ABSTAIN}:
        first -= 1
    first = max([first, *(name.ballot + 1 for name in batch.write_ins)])
    return range(first, batch.ballots) if batch.ballots - first >= _BLANK else range(0)
