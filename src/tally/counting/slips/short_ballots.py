"""Ballots that leave a seat unused and lie together (连在一起的少选票), none of them for one person.

Electors who choose fewer are few and of many minds. A column that was cleared, dragged over or never typed makes many
such ballots of one kind; that shows whether or not the pile was sorted, which hides every run.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from math import perm

import numpy as np

from tally.ballots.traces.filled_down import ONCE_IN
from tally.domain.ballot import Batch, Choice
from tally.domain.legend import Mark

_FEWEST = 6  # ballots
_CROWD = 24  # short ballots without one person
_SHARE = 10  # one ballot of a pile in so many; fewer tell only where there are no others


def short_together(batch: Batch, seats: int) -> Iterator[tuple[int | str, list[int]]]:
    """Yield candidates by index and others by key, each with the short ballots of a run without him that holds two
    thirds of all; or with all of them, where none has him and they keep to one stretch beyond chance, or
    are too many to be looked up while many other ballots have him: a × was filled in under a filter."""
    approved = batch.marks == int(Mark.APPROVE)
    chosen, written = approved.sum(axis=0), defaultdict[str, list[int]](list)
    for name in batch.write_ins:
        chosen[name.ballot] += 1
        if name.key and name.choice is Choice.APPROVED:
            written[name.key].append(name.ballot)
    short = np.flatnonzero((chosen > 0) & (chosen < seats) & (batch.void == 0))
    if not _FEWEST <= len(short) <= batch.ballots // 2:
        return
    full = batch.ballots - len(short)
    length = int(short[-1] - short[0]) + 1
    bunched = length > 2 * len(short) and perm(batch.ballots, len(short)) > ONCE_IN * len(short) * perm(
        length, len(short)
    )
    having: dict[int | str, list[int]] = {at: np.flatnonzero(own).tolist() for at, own in enumerate(approved)}
    having |= {key: sorted(own) for key, own in written.items()}
    for who, own in ((who, own) for who, own in having.items() if len(own) >= _FEWEST):
        runs = np.searchsorted(own, short)
        without = runs == np.searchsorted(own, short, side="right")
        found = short[without & (runs == np.bincount(runs[without], minlength=1).argmax())].tolist()
        found = short.tolist() if bunched and without.all() else found
        if _CROWD < np.count_nonzero(without) >= 4 * np.count_nonzero(~without) and 3 * len(own) > full:
            found = short[without].tolist()
        many = len(found) == len(short) or _SHARE * len(found) >= batch.ballots
        if many and len(found) >= _FEWEST and 3 * len(found) >= 2 * len(short):
            yield who, found
