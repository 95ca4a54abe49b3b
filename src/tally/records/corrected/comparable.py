"""What of a recount can be laid beside the count before: piles of one kind, rows whatever their order."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product, zip_longest
from operator import ne

from tally.domain.count import AnyPile
from tally.double_entry.entry import Entry, Typed

Pairs = tuple[tuple[Typed | None, Typed | None], ...]
_A_FEW = 2  # rows that have exchanged their marks are told as they stand
_MOST = 1 << 18  # pairs that are compared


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
    if len(rest) <= _A_FEW or len(gone) * len(come) > _MOST:
        return pairs
    for old, new in sorted(product(gone, come), key=lambda pair: sum(map(ne, pair[0].content, pair[1].content))):
        if old in gone and new in come:
            same.append((old, new))
            del gone[old], come[new]
    changed = sum(old.content != new.content for old, new in same) + len(gone) + len(come)
    return (*same, *zip_longest(gone, come)) if 2 * changed < len(rest) else pairs


def _files(piles: Sequence[AnyPile]) -> set[str]:
    return {pile.name.partition(" › ")[0] for pile in piles}
