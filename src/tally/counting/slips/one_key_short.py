"""Rows that end one cell early, or begin one late, where the typist fills all others (少按了一键).

Filling the empty cell does not put such a row right: every mark behind the key that was missed stands with a neighbour.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_rows import is_a_habit
from tally.counting.slips.choices import Choices
from tally.counting.slips.rare_runs import is_rare_run, runs_of
from tally.domain.ballot import Batch
from tally.domain.legend import Mark

TELLING = 30  # ballots that show a typist's habit; smaller piles show it together
_FEWEST = 8  # ballots of a pile
_ENDS = 2  # of a row


def one_key_short(pile: Choices) -> Iterator[tuple[int, list[int], list[int]]]:
    """Yield each such ballot with the candidates whom it may approve after all, and those whom it may not."""
    batch, people = pile.batch, pile.contest.candidates
    if batch.ballots < _FEWEST or len(people) < 3:
        return
    columns = sorted(range(len(people)), key=lambda who: batch.columns.get(people[who].key, who))
    empty = batch.marks == int(Mark.ABSTAIN)
    empty &= ~empty.all(axis=0) & (batch.void == 0)
    alone = (empty.sum(axis=0) == 1) & (batch.marks < Mark.ILLEGIBLE).all(axis=0)
    for ballot in (one for one in batch.cut_short if not batch.void[one]):  # the last mark is the next contest's first
        *typed, strayed = (batch.marks[columns, ballot] == int(Mark.APPROVE)).tolist()
        gained, lost = _moved_back(typed, pile.room(ballot) + strayed, last=strayed)
        if not pile.counts(ballot):  # as typed it chooses too many, and gives nobody anything
            gained, lost = [*gained, *(at for at, on in enumerate((*typed, strayed)) if on)], []
        yield ballot, [columns[at] for at in gained], [columns[at] for at in lost]
    for order in (columns, columns[::-1]):
        short = _standing_out(alone & empty[order[-1]], empty[order[1:-1]], batch)
        # First cells that all leave a choice unused were passed over, and nothing has moved.
        for ballot in short if order is columns or not all(map(pile.room, short)) else ():
            typed = (batch.marks[order[:-1], ballot] == int(Mark.APPROVE)).tolist()
            gained, lost = _moved_back(typed, pile.room(ballot))
            yield ballot, [order[at] for at in gained], [order[at] for at in lost]


def _standing_out(short: npt.NDArray[np.bool_], empty: npt.NDArray[np.bool_], batch: Batch) -> list[int]:
    """Return the `short` ballots where the inner cells are seldom `empty`; else those that lie together."""
    if is_a_habit(short, empty, batch.first_of_rows(), among=TELLING * (batch.ballots < TELLING)):
        return [*map(int, np.flatnonzero(short))]
    runs = runs_of(short) if batch.nth is None else []
    rare = (run for run in runs if is_rare_run(len(run), int(short.sum()), batch.ballots, _ENDS))
    # Counters lay the ballots with an empty cell together, whichever it is.
    return [at for run in rare if not empty[:, max(run.start - 1, 0) : run.stop + 1].any() for at in run]


def _moved_back(typed: Sequence[bool], room: int, *, last: bool = False) -> tuple[list[int], list[int]]:
    """Return the places that would gain an approval, and lose one, if one mark were put in anywhere; `room` is how
    many more the ballot may choose, and the `last` cell may have been taken for one.

    >>> _moved_back([True, True, False], 0), _moved_back([True, False, True], 1)
    (([2], [0, 1]), ([1, 3], [0, 2]))
    """
    signs = (False, True) if room > 0 else (False,) if room == 0 else ()
    papers = [[*typed[:at], sign, *typed[at:]] for at in range(len(typed) + 1) for sign in signs]
    changed = {(at, on) for paper in papers for at, on in enumerate(paper) if on != [*typed, last][at]}
    return sorted(at for at, on in changed if on), sorted(at for at, on in changed if not on)
