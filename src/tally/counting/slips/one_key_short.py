"""Rows that end one cell early, or begin one late, where the typist fills all others (少按了一键).

Filling the empty cell does not put such a row right: every mark behind the key that was missed stands with a neighbour.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np

from tally.counting.slips.choices import Choices
from tally.domain.legend import Mark

_FEWEST, _SELDOM = 30, 10  # ballots that show a typist's habit; rows for each short one


def one_key_short(pile: Choices) -> Iterator[tuple[int, list[int], list[int]]]:
    """Yield each such ballot with the candidates whom it may approve after all, and those whom it may not."""
    batch, people = pile.batch, pile.contest.candidates
    if batch.ballots < _FEWEST or len(people) < 3:
        return
    columns = sorted(range(len(people)), key=lambda who: batch.columns.get(people[who].key, who))
    empty = batch.marks == int(Mark.ABSTAIN)
    empty &= ~empty.all(axis=0) & (batch.void == 0)
    alone = (empty.sum(axis=0) == 1) & (batch.marks < Mark.ILLEGIBLE).all(axis=0)
    lines = np.array(batch.first_of_rows())  # a heap is typed once
    for order in (columns, columns[::-1]):
        short = alone & empty[order[-1]]
        rows, elsewhere = (int(np.count_nonzero(cells[..., lines])) for cells in (short, empty[order[1:-1]]))
        if rows <= max(1, len(lines) // _SELDOM) and 2 * elsewhere <= rows:
            # A first cell that leaves a choice unused was passed over, and nothing has moved.
            for ballot in (one for one in np.flatnonzero(short).tolist() if order is columns or not pile.room(one)):
                typed = (batch.marks[order[:-1], ballot] == int(Mark.APPROVE)).tolist()
                gained, lost = _moved_back(typed, pile.room(ballot))
                yield ballot, [order[at] for at in gained], [order[at] for at in lost]


def _moved_back(typed: Sequence[bool], room: int) -> tuple[list[int], list[int]]:
    """Return the places that would gain an approval, and lose one, if one mark were put in anywhere; `room` is how
    many more the ballot may choose.

    >>> _moved_back([True, True, False], 0), _moved_back([True, False, True], 1)
    (([2], [0, 1]), ([1, 3], [0, 2]))
    """
    signs = (False, True) if room > 0 else (False,) if room == 0 else ()
    papers = [[*typed[:at], sign, *typed[at:]] for at in range(len(typed) + 1) for sign in signs]
    changed = {(at, on) for paper in papers for at, on in enumerate(paper) if on != [*typed, False][at]}
    return sorted(at for at, on in changed if on), sorted(at for at, on in changed if not on)
