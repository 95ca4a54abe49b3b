"""A row from which on a sheet is of another mind (前后两段不同): rows were pasted under headings in another order."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

import numpy as np

from tally.ballots.traces.filled_down import in_heaps
from tally.counting.heaps import is_sort_key
from tally.domain.ballot import Marks
from tally.domain.legend import Mark

_SIDE = 15  # ballots at least, before and after
_SQUARED_SPREADS = 22  # beyond chance though every row and every candidate is tried
_SECOND = 9  # of another candidate, at the same row
_APART = 28  # and though every stretch is
_WAYS = 3  # of marking a ballot: a hall with no more of them is of one mind
_VOTES = 6  # fewer may lie together by chance, however many spreads that is


def change_point(marks: Marks) -> tuple[int, int] | None:
    """Return a candidate and a ballot, by index, where the share of approvals leaps though both sides are mixed."""
    ballots = marks.shape[1]
    if ballots <= 2 * _SIDE:
        return None
    so_far = np.cumsum(marks == int(Mark.APPROVE), axis=1, dtype=np.int64)
    cuts, votes = np.arange(_SIDE, ballots - _SIDE + 1), so_far[:, -1:]
    ahead = so_far[:, cuts - 1] * ballots - cuts * votes
    off = np.abs(ahead)
    variance = np.maximum(cuts * (ballots - cuts) * votes * (ballots - votes), 1)
    squares = off**2 * ballots // variance * (off >= _VOTES * ballots)
    who, at = divmod(int(squares.argmax()), len(cuts))
    sides = np.split(marks, [at + _SIDE], axis=1)
    # One mixed side in twenty looks sorted by two spreads. That must not hide two who have exchanged their shares.
    gained = np.sign(ahead[:, at]) == -np.sign(ahead[who, at])
    spreads = 3 if (gained & (squares[:, at] >= _SECOND) & (3 * off[:, at] >= 2 * off[who, at])).any() else 2
    if squares[who, at] < _SQUARED_SPREADS or any(in_heaps(one, who + 1, spreads) or _is_a_heap(one) for one in sides):
        return None
    return None if sum(map(is_sort_key, marks)) == 1 else (who, at + _SIDE)


def lying_apart(marks: Marks) -> Iterator[tuple[int, list[int]]]:
    """Yield candidates, each with the ballots against him of a stretch that has far fewer approvals than the rest: the
    pile was sorted by him, or marks were filled down. No figure tells which; whoever held the ballots knows."""
    approved, ballots = marks == int(Mark.APPROVE), marks.shape[1]
    if ballots < 2 * _SIDE:
        return
    votes = approved.sum(axis=1, keepdims=True)
    behind = np.hstack([0 * votes, np.cumsum(votes - ballots * approved, axis=1)])  # an even share, times the ballots
    lost = behind - np.minimum.accumulate(behind, axis=1)
    for who in np.flatnonzero(lost.max(axis=1) >= _VOTES * ballots).tolist():
        last, own = int(lost[who].argmax()), int(votes[who, 0])
        length = last - (first := int(behind[who, :last].argmin()))
        variance = length * (ballots - length) * own * (ballots - own)
        if length >= _SIDE and int(lost[who, last]) ** 2 * ballots > _APART * variance:
            yield who, (first + np.flatnonzero(~approved[who, first:last])).tolist()


def constant_from_the_top(marks: Marks) -> Iterator[tuple[int, int]]:
    """Yield candidates, each with one of the first ballots from which on one sign withholds approval to the end, where
    most ballots before it approve, or many after it dissent and none of them for this candidate."""
    if marks.shape[1] < 2 * _SIDE:
        return
    constant = (marks[:, _SIDE:] == marks[:, -1:]).all(axis=1)
    for who in np.flatnonzero(constant & (marks[:, -1] != int(Mark.APPROVE))).tolist():
        first = int(np.flatnonzero(marks[who] != marks[who, -1]).max(initial=-1)) + 1
        ways = Counter(map(np.ndarray.tobytes, marks[:, first:].T))
        votes, dissent = marks[who].tobytes().count(Mark.APPROVE), ways.total() - max(ways.values())
        if (dissent and votes > 1 and 3 * votes > first) or (len(ways) > _WAYS and dissent > _VOTES):
            yield who, first


def _is_a_heap(marks: Marks) -> bool:
    return bool(3 * np.count_nonzero((marks[:, 1:] != marks[:, :-1]).any(axis=0)) < marks.shape[1])
