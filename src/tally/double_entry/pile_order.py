"""Which pile of one entry is which of another (同一摞票).

Files are read in the order of their names and sheets as they stand: 一组, 三组, 二组 beside 第1组, 第2组, 第3组, or a
correction that was saved under a new name (更正一组.xlsx).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product

from tally.ballots.other_team import teams_named
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.double_entry.entry import Entry

Order = dict[str, list[int]]
_MOST = 1 << 14  # pairs that are compared


def in_one_order(old: Entry, new: Entry) -> tuple[Entry, Entry]:
    """Return both entries with the piles that they share first, each at the same position in both."""
    batches = {key: _paired(old.batches[key], new.batches[key]) for key in old.batches.keys() & new.batches}
    tallied = {key: _paired(old.tallied[key], new.tallied[key]) for key in old.tallied.keys() & new.tallied}
    first, second = (
        _ordered(entry, *({key: both[side] for key, both in some.items()} for some in (batches, tallied)))
        for side, entry in enumerate((old, new))
    )
    return first, second


def by_teams(entry: Entry) -> Entry:
    """Return an entry with its piles of ballots in the order of their teams' numbers, as one sheet of all has them."""
    teams = {key: [sorted(teams_named(pile.name)) for pile in piles] for key, piles in entry.batches.items()}
    return _ordered(entry, {key: sorted(range(len(own)), key=own.__getitem__) for key, own in teams.items()}, {})


def _ordered(entry: Entry, batches: Order, tallied: Order) -> Entry:
    return replace(
        entry,
        batches={**entry.batches, **{key: (*(entry.batches[key][at] for at in batches[key]),) for key in batches}},
        grids={**entry.grids, **{key: (*(entry.grids[key][at] for at in batches[key]),) for key in batches}},
        tallied={**entry.tallied, **{key: (*(entry.tallied[key][at] for at in tallied[key]),) for key in tallied}},
    )


def _paired(old: Sequence[AnyPile], new: Sequence[AnyPile]) -> tuple[list[int], list[int]]:
    """Pair piles of one name, then the others by likeness; return the positions in either, those of pairs first."""
    named = {pile.name: at for at, pile in enumerate(new)}
    pairs = {at: named.pop(pile.name) for at, pile in enumerate(old) if pile.name in named}
    gone, come = sorted({*range(len(old))} - {*pairs}), sorted({*range(len(new))} - {*pairs.values()})
    tried = [*product(gone, come)] if len(gone) * len(come) <= _MOST else [*zip(gone, come, strict=False)]
    for then, now in sorted(tried, key=lambda pair: _apart(old[pair[0]], new[pair[1]])):
        if then in gone and now in come:
            pairs[then] = now
            gone.remove(then)
            come.remove(now)
    return [*sorted(pairs), *gone], [*(pairs[at] for at in sorted(pairs)), *come]


def _apart(old: AnyPile, new: AnyPile) -> int:
    """Return the number of ballots in which two piles differ row by row; of tally sheets, that of approvals."""
    if isinstance(old, Batch) and isinstance(new, Batch) and len(old.marks) == len(new.marks):
        rows = min(old.ballots, new.ballots)
        return max(old.ballots, new.ballots) - int((old.marks[:, :rows] == new.marks[:, :rows]).all(axis=0).sum())
    if isinstance(old, Tallied) and isinstance(new, Tallied):
        both = zip(old.count.candidates, new.count.candidates, strict=False)
        return sum(abs(one.approve - other.approve) for one, other in both)
    return max(old.ballots, new.ballots)
