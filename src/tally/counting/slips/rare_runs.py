"""Whether a few odd ballots follow one another more closely than chance has them (连在一起的几张).

Electors who leave a cell empty are scattered through a pile; a typist's slip goes on for some rows.
"""

from __future__ import annotations

import re
from math import comb

import numpy as np
import numpy.typing as npt

_ONCE_IN = 1000  # honest contests


def runs_of(odd: npt.NDArray[np.bool_]) -> list[range]:
    """Return the places at which three or more `odd` ballots follow one another.

    >>> runs_of(np.array([1, 1, 0, 1, 1, 1], dtype=bool))
    [range(3, 6)]
    """
    return [range(*run.span()) for run in re.finditer(b"\x01{3,}", odd.tobytes())]


def is_rare_run(run: int, odd: int, ballots: int, tries: int) -> bool:
    """Whether so many of the `odd` ballots follow one another less than once in a thousand honest contests, if it is
    looked for in so many `tries`: a run may begin at any ballot, and all orders of the ballots are equally likely.

    >>> is_rare_run(5, 8, 120, 9), is_rare_run(5, 12, 120, 9), is_rare_run(3, 3, 120, 2), is_rare_run(3, 3, 120, 9)
    (True, False, True, False)
    """
    return run <= odd and _ONCE_IN * tries * ballots * comb(odd, run) < comb(ballots, run)
