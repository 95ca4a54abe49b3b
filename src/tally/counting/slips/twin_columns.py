"""One candidate's column copied onto another's (一列复制到了另一列): every ballot of a pile says the same of both.

People do vote for two together, and many vote as was proposed. So ballots that are marked alike count once, and those
that say one thing of everybody not at all: the two must agree however else a ballot is marked. Whole numbers decide.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import combinations, groupby
from math import comb, factorial, prod

import numpy as np

from tally.ballots.traces.filled_down import MOST
from tally.domain.ballot import Batch, Marks
from tally.domain.election import Contest
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS

_ONCE_IN = 100_000  # far beyond a thousand: a count has many piles, and who crosses out one often crosses out more
_TEAMS = 24
_FEW = 4  # ballots unlike the rest of a column: so few prove nothing


def twins(marks: Marks) -> Iterator[tuple[int, int]]:
    """Yield the pairs of candidates, by index, whose columns are the same beyond chance."""
    first: dict[bytes, int] = {}
    for at, column in enumerate(map(np.ndarray.tobytes, marks) if marks.shape[1] <= MOST else ()):
        other = first.setdefault(column, at)
        if other != at and len(column) - max(map(column.count, {*column}), default=0) > _FEW:
            ways = {ballot for ballot in map(np.ndarray.tobytes, marks.T) if len({*ballot}) > 1}
            times = Counter(ballot[at] for ballot in ways).values()
            if factorial(len(ways)) > _ONCE_IN * comb(len(marks), 2) * prod(map(factorial, times)):
                yield other, at


def columns_again(piles: Sequence[Marks]) -> Iterator[tuple[int, int, int]]:
    """Yield two piles and a candidate whose approvals in the second stand row for row in some column of the first.

    Chance is reckoned among the columns with as many approvals and as many changes, so that sorting explains nothing.
    """
    for (first, one), (second, other) in combinations(enumerate(piles), 2) if len(piles) <= _TEAMS else ():
        rows = min(one.shape[1], other.shape[1])
        known, own = ([*map(np.ndarray.tobytes, pile[:, :rows] == int(Mark.APPROVE))] for pile in (one, other))
        for at, column in ((at, column) for at, column in enumerate(own) if column in known):
            runs = Counter(mark for mark, _ in groupby(column))
            ways = prod(comb(column.count(mark) - 1, number - 1) for mark, number in runs.items())
            if ways > _ONCE_IN * comb(len(piles), 2) * len(own):
                yield first, second, at


def told_of_twins(batch: Batch, contest: Contest) -> Iterator[Problem]:
    """Warn of the first two such columns of a pile (T883)."""
    if pair := next(twins(batch.marks), None):
        found = say(
            "{names}两列的符号每张票都相同，不像巧合：可能把一列复制到了另一列",
            names=tuple(contest.candidates[at].name for at in pair),
        )
        yield warning("T883", batch.name, found, CHECK_THESE_BALLOTS)
