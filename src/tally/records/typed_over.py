"""A workbook that was counted, and then typed over with other ballots (改着录).

Rows of the dry run may remain, and what stood beside its marks: why ballots were void, names written in, rulings.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from itertools import groupby

import numpy as np

from tally.ballots.ballot_numbers import in_short, number_key
from tally.domain.ballot import Batch
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.double_entry.entry import Entry, compared_columns

_FEWEST = 12  # rows that differ: fewer are corrections
_ONCE_IN = 1000


def left_from_before(election: Election, old: Entry, new: Entry) -> Iterator[Problem]:
    """Warn of rows in a run that are those of the count before, where most of the entry was typed anew (T877); of a
    single pile in which just one stretch was, say which (T691)."""
    for contest in election.contests:
        columns = compared_columns(contest, old, new)
        then, now = (entry.ballots(contest, columns) for entry in (old, new))
        same = [one.content == other.content for one, other in zip(then, now, strict=False)]
        other = Counter(one.content for one in now) - Counter(one.content for one in then)
        only_moved = 2 * other.total() < _FEWEST  # a row put in here and one taken out there shift all between
        if len(then) != len(now) or only_moved:
            continue
        if (run := untouched(same)) and len({now[at].content for at in run}) > 2:
            found = say(
                "从这一行起的{count}行与上一次计票的一行行相同，其余的却多半重录过：可能是试录时留下的", count=len(run)
            )
            yield warning("T877", now[run[0]].place(), found, CHECK_THESE_BALLOTS)
        elif len(new.piles(contest)) == 1 and (last := typed_up_to(same)):
            found = say("上面的行多半重录过，从这一行起的{count}行仍与上一次计票的相同", count=len(now) - last)
            yield warning("T691", now[last].place(), found, say("上一次是试录的，这些行也要重录；不是的，不用改"))


def typed_anew(old: Entry, new: Entry) -> Iterator[tuple[Batch, Batch]]:
    """Yield each pile as it was and as it is, where a third of its rows have other marks, and not by exchange."""
    before = {(pile.contest, pile.name): pile for piles in old.batches.values() for pile in piles}
    for now in (pile for piles in new.batches.values() for pile in piles):
        if (then := before.get((now.contest, now.name))) and then.marks.shape == now.marks.shape:
            rows = np.count_nonzero((then.marks != now.marks).any(axis=0))
            columns = {*map(bytes, now.marks)} - {*map(bytes, then.marks)}
            others = Counter(map(bytes, now.marks.T)) - Counter(map(bytes, then.marks.T))
            if 3 * rows >= max(3 * _FEWEST, now.ballots) and len(columns) > 1 and 2 * others.total() >= _FEWEST:
                yield then, now


def left_beside(then: Batch, now: Batch, ruled: Container[int | str]) -> Iterator[Problem]:
    """Warn of what still stands beside marks that were `typed_anew` (T877); `ruled` are 票号 ruled on as then."""
    changed = (then.marks != now.marks).any(axis=0)
    names = ({(name.ballot, name.key) for name in pile.write_ins} for pile in (then, now))
    left = {
        say("整票无效"): np.flatnonzero((then.void == now.void) & (now.void > 0)).tolist(),
        say("另选他人"): sorted({ballot for ballot, _ in next(names) & next(names)}),
        say("裁定"): [at for at, number in enumerate(now.numbers or ()) if number_key(number) in ruled],
    }
    had = (int(np.count_nonzero(then.void)), len({name.ballot for name in then.write_ins}), 0)
    for (what, ballots), before in zip(left.items(), had, strict=True):
        # Where many ballots have it, some do by chance; one that is laid on top or underneath does every time.
        inside = [at for at in ballots if 0 < at < now.ballots - 1]
        if 9 * before <= 10 * len(ballots) <= 7 * now.ballots and changed[inside].any():
            numbers = in_short([now.numbers[at] if now.numbers else str(at + 1) for at in ballots])
            found = say(
                "符号多半重录过，票号{ballots}的“{what}”却与上一次计票的相同：可能是试录时留下的",
                ballots=numbers,
                what=what,
            )
            yield warning("T877", now.name, found, CHECK_THESE_BALLOTS)


def typed_up_to(same: Sequence[bool]) -> int:
    """Return behind which row all are the `same`, if they are at least half and those before mostly differ; else 0.

    >>> typed_up_to([False, False, True] * 8 + [True] * 40), typed_up_to([False, True, True] * 20 + [True] * 70)
    (23, 0)
    """
    last = max((at + 1 for at, alike in enumerate(same) if not alike), default=0)
    differing = last - sum(same[:last])
    return last if differing >= _FEWEST and 5 * differing >= 2 * last and 2 * last <= len(same) else 0


def untouched(same: Sequence[bool]) -> range:
    """Return the longest run of rows that are the `same`, if it is less than half of all and beyond chance where the
    others mostly differ.

    >>> typed_anew = [False, False, True] * 20
    >>> untouched(typed_anew[:-1] + [True] * 15), untouched(typed_anew + [True] * 5)
    (range(59, 74), range(0, 0))
    """
    runs = ([*rows] for alike, rows in groupby(range(len(same)), same.__getitem__) if alike)
    run = max(runs, key=len, default=[])
    others, alike = len(same) - len(run), sum(same) - len(run)
    anew = len(run) < others and others - alike >= max(_FEWEST, alike)
    rare = anew and (others + 2) ** len(run) > _ONCE_IN * len(same) * (alike + 1) ** len(run)
    return range(run[0], run[-1] + 1) if rare else range(0)
