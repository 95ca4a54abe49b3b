"""A candidate's column that nobody typed to its end (漏录一列): it reads as if all had abstained on one person.

People do agree to leave somebody out. But then they use their votes on the others, or mark their ballots alike, or
leave other cells empty too. So only different ballots with a vote to spare tell, each as much as empty cells are rare.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np

from tally.ballots.traces.filled_down import MOST, ONCE_IN
from tally.domain.ballot import Marks
from tally.domain.election import Contest
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.sheets.grid import Grid

_SHORTEST = 10  # ballots


def untyped_columns(marks: Marks, seats: int) -> Iterator[tuple[int, int]]:
    """Yield the candidates on whom the last ballots abstain beyond chance, each with the first of these ballots."""
    candidates, ballots = marks.shape
    if not _SHORTEST <= ballots <= MOST:
        return
    empty = marks == Mark.ABSTAIN
    ending_empty = np.flatnonzero(empty[:, -_SHORTEST:].all(axis=1)).tolist()
    if not ending_empty:
        return
    # Once for all candidates: a sheet may name a thousand, and leave each of them out.
    ways, empties = [ballot.tobytes() for ballot in marks.T], int(np.count_nonzero(empty))
    to_spare = np.flatnonzero(np.count_nonzero(marks == Mark.APPROVE, axis=0) < seats)
    for at in ending_empty:
        first = int(np.flatnonzero(~empty[at]).max(initial=-1)) + 1
        above, last = marks[at, :first], ballots - first
        is_sorted = np.count_nonzero(above[1:] != above[:-1]) == 1  # by this column, which puts its empty cells last
        spare = to_spare[to_spare >= first].tolist()
        if is_sorted or 3 * len(spare) < last:
            continue
        different = len({ways[ballot] for ballot in spare})
        cells, others = marks.size - last + 1, empties - last + 1
        if cells**different > ONCE_IN * candidates * others**different:
            yield at, first


def told_of_untyped(
    grid: Grid, columns: Sequence[int], rows: Sequence[int], marks: Marks, contest: Contest
) -> list[Problem]:
    """Warn of candidates' `columns` that seem not to be typed to their end (T876)."""
    return [
        warning(
            "T876",
            grid.place(rows[first], columns[at]),
            say("从这里到最后，每张票对{name}都按弃权计，不像巧合：可能漏录了", name=name),
            CHECK_THESE_BALLOTS,
        )
        for at, first in untyped_columns(marks, contest.seats)
        if (name := contest.candidates[at].name) not in (contest.withdrawn or ())
    ]
