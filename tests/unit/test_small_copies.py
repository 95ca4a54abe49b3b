"""Copies of twenty ballots in another order."""

from __future__ import annotations

import numpy as np

from tally.counting.patterns import Patterns, patterns_of
from tally.counting.twice.copies import find_copies
from tally.domain.ballot import Batch

FIRST, SECOND = "45154035425345041524", "23103223130232013231"  # whom each ballot opposes


def pile(opposed: str) -> Patterns:
    marks = np.eye(6, dtype=np.uint8)[:, [*map(int, opposed)]]
    return patterns_of(Batch("committee", "", marks, np.zeros(len(opposed), dtype=np.uint8)))


def test_from_below() -> None:
    assert [copy.certain for copy in find_copies([{"a": pile(FIRST)}, {"a": pile(FIRST[::-1])}])] == [True]


def test_sorted_in_both_contests() -> None:
    again = {"a": pile("".join(sorted(FIRST))), "b": pile("".join(sorted(SECOND)))}
    assert [copy.certain for copy in find_copies([{"a": pile(FIRST), "b": pile(SECOND)}, again])] == [False]
