"""Rows whose empty cells all stand at one end (空格都在行末): blanks were deleted, or never tabbed over.

Every mark behind such a cell has moved to a neighbour. A few such rows are asked about by `missed_keys`; where all are
so, only the crosses show it: electors withhold their vote from many, and would not leave just the last one blank.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain, islice

import numpy as np

from tally.ballots.traces.filled_down import MOST
from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.slips.exchanged import ONCE_IN
from tally.domain.ballot import Marks
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.records.questions.at_stake import Votes, concerned, is_told, typed_singly, votes_of

_SELDOM = 10  # rows that end empty, for each with a gap elsewhere
_MOST_PEOPLE = 64


def closed_up(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask where that is beyond chance, and others are elected if the blanks stood elsewhere (T888)."""
    for result in canvass.results if canvass.election.method.legend.empty is Mark.ABSTAIN else ():
        if result.count is None or result.count.ballots > MOST or len(result.contest.candidates) > _MOST_PEOPLE:
            continue
        piles = [pile for pile in typed_singly(canvass, result) if pile.marks is not None and pile.columns]
        if piles and not any(is_told(pile, canvass, said) for pile in piles):
            lines = piles[0].lines
            alike = [pile for pile in piles if pile.lines == lines]
            yield from islice(chain(_at(lines, alike, result), _at(lines[::-1], alike, result)), 1)


def _at(order: Sequence[int], piles: Sequence[Pile], result: ContestResult) -> Iterator[Problem]:
    """Ask about the rows that are empty at the end of some `order` of the columns."""
    short = _short_rows(np.hstack([pile.marks[order] for pile in piles if pile.marks is not None]))
    unfilled = int(((short == Mark.APPROVE).sum(axis=0) < result.contest.seats).sum())
    passed_over = order != piles[0].lines and 2 * unfilled > short.shape[1]  # a first cell, and nothing has moved
    if result.count is None or not short.size or passed_over:
        return
    votes = votes_of(result.count)
    readings = (_opened(short, at, order, votes) for at in reversed(range(len(order) - 1)))  # the least change first
    if names := next(filter(None, (concerned(result, votes, other) for other in readings)), ()):
        found = say(
            "有{count}张票的空格都在{name}那一头，别处几乎没有：要是删去了空格，或没有跳过空格，符号就错了列；"
            "这关系到{names}是否当选",
            count=short.shape[1],
            name=result.contest.candidates[order[-1]].name,
            names=names,
        )
        where = result.contest.office if piles[1:] else piles[0].name  # the rows are of all teams
        yield warning("T888", where, found, say("对照几张有弃权的原票；错了列的照原票改正，没有错的不用改"))


def _short_rows(marks: Marks) -> Marks:
    """Return the ballots that are empty at the end alone; none, unless they are nearly all that have a blank."""
    empty = marks == Mark.ABSTAIN
    gaps = (empty[:-1] & ~empty[1:]).any(axis=0)
    short: Marks = marks[:, empty[-1] & ~empty[0] & ~gaps]
    nobodys = _SELDOM * int((~empty[-1]).sum()) < len(gaps)  # such a column is asked about as that (T281)
    telling = not nobodys and _SELDOM * int(gaps.sum()) <= short.shape[1] and _is_rare(short.shape[1], marks)
    return short if telling else short[:, :0]


def _is_rare(short: int, marks: Marks) -> bool:
    """Whether so many `short` rows would hardly all lack the last person, if blanks fell as crosses do."""
    crossed = marks == Mark.OPPOSE
    last, rows = int(crossed[-1].sum()) + 1, int(crossed.any(axis=0).sum()) + 2
    return bool(ONCE_IN * last**short < rows**short)


def _opened(short: Marks, at: int, order: Sequence[int], votes: Votes) -> Votes:
    """Return the `votes` if each of the `short` rows had one of its blanks in the column `at`."""
    approved = (short == Mark.APPROVE).sum(axis=1).tolist()
    meant = [*approved[:at], 0, *approved[at:-1]]
    other = votes.copy()
    other.update({who: now - was for who, was, now in zip(order, approved, meant, strict=True)})
    return other
