"""Which pile of a recount is which of the count before (同一摞票).

Files are counted in the order of their names, and a correction is often saved under a new one (更正一组.xlsx).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product, zip_longest
from operator import ne

from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.double_entry.entry import Entry, Typed

Order = dict[str, list[int]]
Pairs = tuple[tuple[Typed | None, Typed | None], ...]
_A_FEW = 2  # rows that have exchanged their marks are told as they stand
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


def of_one_kind(old: Entry, new: Entry) -> tuple[Entry, Entry, dict[str, list[str]]]:
    """Return both entries without the files that were typed by ballot once and as a tally sheet the other time, and
    those files by contest. Where nothing else is there to compare, the entries stay as they are."""
    contests = {*new.batches, *new.tallied}
    files = {
        file
        for key, (one, other) in product(contests, ((old, new), (new, old)))
        for file in _files(one.tallied.get(key, ())) - _files(other.tallied.get(key, ()))
        if file in _files(other.batches.get(key, ()))
    }
    if not files or files >= {file.path for file in new.files}:
        return old, new, {}
    held = {key: _files((*new.batches.get(key, ()), *new.tallied.get(key, ()))) for key in contests}
    return old.without(files), new.without(files), {key: sorted(files & held[key]) for key in held}


def in_any_order(pairs: Pairs) -> Pairs:
    """Pair rows without 票号 anew where their order shows more changes than there can be: the sheet was sorted too.
    Equal rows go together, and each that is left over with the one most like it."""
    same = [(old, new) for old, new in pairs if old and new and old.content == new.content]
    rest = [(old, new) for old, new in pairs if not (old and new and old.content == new.content)]
    gone, come = (dict.fromkeys(one for pair in rest if (one := pair[side])) for side in (0, 1))
    if len(rest) <= _A_FEW or len(gone) * len(come) > _MOST << 4:
        return pairs
    for old, new in sorted(product(gone, come), key=lambda pair: sum(map(ne, pair[0].content, pair[1].content))):
        if old in gone and new in come:
            same.append((old, new))
            del gone[old], come[new]
    changed = sum(old.content != new.content for old, new in same) + len(gone) + len(come)
    return (*same, *zip_longest(gone, come)) if 2 * changed < len(rest) else pairs


def _files(piles: Sequence[AnyPile]) -> set[str]:
    return {pile.name.partition(" › ")[0] for pile in piles}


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
