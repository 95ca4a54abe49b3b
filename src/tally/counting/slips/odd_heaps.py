"""One row that stands for many ballots (张数) and is unlike all others: a slip there weighs as much as a team."""

from __future__ import annotations

from collections.abc import Iterator
from math import prod

import numpy as np

from tally.domain.ballot import Batch, Marks
from tally.domain.election import Contest
from tally.domain.legend import Mark

_FEWEST, _SHARE = 8, 10  # ballots of a heap, and one in so many of its pile
_OTHERS, _KINDS = 20, 8  # ballots that show what is usual, and ways of marking among them: fewer are camps
_SELDOM = 8  # ballots for each that leaves a candidate's cell empty
_LIKELIER = 100  # times


def left_empty(batch: Batch) -> Iterator[tuple[int, int]]:
    """Yield ballots of great heaps with each candidate for whom they have nothing, as hardly any other ballot does."""
    for heap, marks, others in _great_heaps(batch):
        seldom = _SELDOM * np.count_nonzero(others == int(Mark.ABSTAIN), axis=1) <= others.shape[1]
        for at in np.flatnonzero(seldom & (marks == int(Mark.ABSTAIN))).tolist():
            yield from ((ballot, at) for ballot in heap)


def mistyped_heaps(batch: Batch, contest: Contest) -> Iterator[tuple[int, list[int]]]:
    """Yield ballots of great heaps that are far more like the others with their signs reversed, read backwards or moved
    by a column; each with those whom it would then approve."""
    for heap, marks, others in _great_heaps(batch):
        order = sorted(range(len(marks)), key=lambda who: batch.columns.get(contest.candidates[who].key, who))
        typed, rest = (marks[order] == int(Mark.APPROVE)).tolist(), others[order]
        moved = (one for edge in (False, True) for one in ([*typed[1:], edge], [edge, *typed[:-1]]))
        readings = (one for one in ([not sign for sign in typed], typed[::-1], *moved) if sum(one) <= contest.seats)
        best, meant = max(((_likeness(one, rest), one) for one in readings), default=(0, typed))
        gap = Mark.ABSTAIN in (marks[order[0]], marks[order[-1]]) and Mark.OPPOSE in marks  # as a moved row leaves it
        if best > (1 if gap else _LIKELIER) * _likeness(typed, rest):
            yield from ((ballot, [who for who, sign in zip(order, meant, strict=True) if sign]) for ballot in heap)


def _likeness(approves: list[bool], others: Marks) -> int:
    """Return the chance of such a ballot among the others, but for a factor that is the same for every one."""
    votes: list[int] = np.count_nonzero(others == int(Mark.APPROVE), axis=1).tolist()
    return prod(1 + (got if sign else len(others.T) - got) for sign, got in zip(approves, votes, strict=True))


def _great_heaps(batch: Batch) -> Iterator[tuple[range, Marks, Marks]]:
    """Yield the ballots of each, their marks, and those of all other ballots."""
    firsts = [] if batch.nth is None else [*batch.first_of_rows()]
    for heap in map(range, firsts, [*firsts[1:], batch.ballots]):
        if _FEWEST <= len(heap) <= batch.ballots - _OTHERS and _SHARE * len(heap) >= batch.ballots:
            others = np.delete(batch.marks, heap, axis=1)
            if len({*map(np.ndarray.tobytes, others.T)}) >= _KINDS:
                yield heap, batch.marks[:, heap[0]], others
