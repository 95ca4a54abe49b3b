"""A team saved another's file under its own name, and did not type over the last few rows."""

from __future__ import annotations

from collections import Counter

import numpy as np

from trust.copied_piles import copied


def test_five_rows_are_mostly_said_and_never_refused() -> None:
    told = Counter(copied(np.random.default_rng((7, at)), 50, 0.5, left=5) for at in range(20))
    assert (told["said"] >= 10, told["refused"]) == (True, 0), told
