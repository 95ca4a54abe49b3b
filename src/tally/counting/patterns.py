"""How each ballot of a pile was marked, kept so small that piles can be compared when their ballots are gone.

The pattern of a ballot is everything on it: its marks, the names written in, why it is void. It is kept as a number.
"""

from __future__ import annotations

from dataclasses import field
from functools import cache
from zlib import crc32

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.number_order import number_order
from tally.domain.ballot import Batch, Marks
from tally.domain.frozen import frozen
from tally.domain.legend import Mark

Order = npt.NDArray[np.uint32]
Groups = npt.NDArray[np.int64]
Beside = frozenset[tuple[int, str]]  # ballots, each with what stands beside its marks

KEPT = 4096  # ballots of a pile whose patterns are kept: 16 KB
MARKS_KEPT = 512  # ballots of a pile whose single marks are kept
TOLD_BY = 3  # candidates, the last on the ballot: the first ones are often those whom nearly everybody approves
_BLOCK = 1 << 17  # ballots at a time, which stay in the processor's cache
_APPROVE = int(Mark.APPROVE)
_ODD = 0x9E3779B1  # a product with an odd number loses nothing


def _nothing() -> Order:
    return np.zeros(0, dtype=np.uint32)


@frozen(eq=False)
class Patterns:
    """The patterns of a pile of `ballots`: `order` has those of the first `KEPT`, as they lie.

    Of a long pile `groups` counts all ballots by which of the last three candidates they approve. `approvals` is
    `order` without the difference between × and an empty cell, which a typist may not make; `uncrossed` ballots have
    empty cells and no ×. `ends` are the patterns of the last three columns, which are typed over last.
    Of a pile that was read at once, `marks` are those of the first `MARKS_KEPT`; `void` and `written` are the
    reasons and the names on them. `numbered` is `order` by 票号, where the rows do not stand so. In a `heaped`
    pile some rows stand for several ballots (张数).
    """

    ballots: int = 0
    order: Order = field(default_factory=_nothing)
    groups: Groups | None = None
    approvals: Order = field(default_factory=_nothing)
    uncrossed: int = 0
    ends: Order = field(default_factory=_nothing)
    marks: Marks | None = None
    void: Beside = frozenset()
    written: Beside = frozenset()
    numbered: Order = field(default_factory=_nothing)
    heaped: bool = False

    def marks_by_number(self) -> Marks | None:
        """Return `marks` in the order of the 票号, where all are kept and the rows do not stand so."""
        if self.marks is None or not 0 < len(self.numbered) == self.marks.shape[1]:
            return None
        where = {pattern: at for at, pattern in enumerate(self.order.tolist())}
        return self.marks[:, [where.get(pattern, 0) for pattern in self.numbered.tolist()]]  # a partial may lie

    def __add__(self, other: Patterns) -> Patterns:
        """Return the patterns of two parts of one pile, this one first."""
        if not self.ballots or not other.ballots:
            return self if self.ballots else other
        order = np.concatenate([self.order, other.order[: KEPT - len(self.order)]])
        groups = None if self.groups is None or other.groups is None else self.groups + other.groups
        approvals = np.concatenate([self.approvals, other.approvals[: KEPT - len(self.approvals)]])
        return Patterns(self.ballots + other.ballots, order, groups, approvals, self.uncrossed + other.uncrossed)


NO_PATTERNS = Patterns()


def patterns_of(batch: Batch, *, part: bool = False) -> Patterns:
    """Return the patterns of a batch; of a `part` of a pile that may be long always with its groups."""
    kept = min(batch.ballots, KEPT)
    marks = batch.marks[:, :kept]
    sums = _weights(len(marks)) @ np.array([marks, marks == _APPROVE])  # whole, below 2⁵³: floats hold them exactly
    orders: Order = sums.astype(np.uint64).astype(np.uint32)
    orders += batch.void[:kept] * np.uint32(_ODD)
    for written in batch.write_ins:
        if written.ballot < kept:
            orders[:, written.ballot] ^= np.uint32(crc32(f"{written.choice} {written.key or written.name}".encode()))
    ends = order_of(marks[-TOLD_BY:])
    groups = _groups(batch.marks) if part or batch.ballots > KEPT // 2 else None
    uncrossed = np.count_nonzero((marks == int(Mark.ABSTAIN)).any(axis=0) > (marks == int(Mark.OPPOSE)).any(axis=0))
    single = (
        ()
        if part
        else (marks[:, :MARKS_KEPT].copy(), *_beside(batch), _by_number(batch, orders[0]), batch.nth is not None)
    )
    return Patterns(batch.ballots, orders[0], groups, orders[1], int(uncrossed), ends, *single)


def order_of(marks: Marks) -> Order:
    """Return the patterns of nothing but these marks."""
    return (_weights(len(marks)) @ marks).astype(np.uint64).astype(np.uint32)


def _by_number(batch: Batch, order: Order) -> Order:
    numbered = number_order(batch) if batch.ballots <= KEPT else None
    return _nothing() if numbered is None else order[numbered]


def _beside(batch: Batch) -> tuple[Beside, Beside]:
    void = frozenset((at, str(batch.void[at])) for at in np.flatnonzero(batch.void[:MARKS_KEPT]).tolist())
    return void, frozenset((one.ballot, one.key) for one in batch.write_ins if one.ballot < MARKS_KEPT)


@cache
def _weights(candidates: int) -> npt.NDArray[np.float64]:
    """Return a number for each candidate, so that ballots marked differently have different sums."""
    return np.array([pow(_ODD, 2 * at + 3, 1 << 32) for at in range(candidates)], dtype=np.float64)


def _groups(marks: Marks) -> Groups:
    totals = np.zeros(1 << TOLD_BY, dtype=np.int64)
    for start in range(0, marks.shape[1], _BLOCK):
        block = marks[-TOLD_BY:, start : start + _BLOCK]
        group = np.zeros(block.shape[1], dtype=np.uint8)
        for row in block:
            np.add(group, group, out=group)
            np.add(group, (row == _APPROVE).view(np.uint8), out=group)
        totals += [np.count_nonzero(group == number) for number in range(len(totals))]
    return totals
