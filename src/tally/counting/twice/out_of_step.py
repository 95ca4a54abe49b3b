"""A pile that was typed a second time, and a ballot skipped or put in (跳了一张): below it, all rows are one off."""

from __future__ import annotations

from collections import Counter
from math import comb

import numpy as np

from tally.counting.patterns import MARKS_KEPT, Order

_FEW = 4  # ballots for each one that was skipped, put in or changed


def in_step(one: Order, other: Order) -> tuple[Order, Order, int] | None:
    """Return two piles without the ballots that only one of them has, and in how many ways so many might be chosen,
    times one over the share of that many. None where they are too unlike, or in step as they lie.

    >>> rows = np.arange(12, dtype=np.uint32)
    >>> mine, theirs, ways = in_step(rows, np.delete(rows, 3))
    >>> bool((mine == theirs).all()), len(mine), ways
    (True, 11, 24)
    """
    rows, others = one.tolist(), other.tolist()
    longest = max(len(rows), len(others))
    if longest > MARKS_KEPT or _FEW * (longest - (Counter(rows) & Counter(others)).total()) > longest:
        return None
    from rapidfuzz.distance import Levenshtein

    edits = Levenshtein.editops(rows, others)
    skipped = [edit.src_pos for edit in edits if edit.tag == "delete"]
    put_in = [edit.dest_pos for edit in edits if edit.tag == "insert"]
    if _FEW * len(edits) > longest or not (gaps := len(skipped) + len(put_in)):
        return None
    ways = comb(len(rows), len(skipped)) * comb(len(others), len(put_in))
    return np.delete(one, skipped), np.delete(other, put_in), ways * gaps * (gaps + 1)
