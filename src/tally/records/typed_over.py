"""A workbook that was counted, and then typed over with other ballots (改着录): a dry run's last rows may remain."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.double_entry.entry import Entry, compared_columns

_FEWEST = 12  # rows that differ: fewer are corrections
_ONCE_IN = 1000


def left_from_before(election: Election, old: Entry, new: Entry) -> Iterator[Problem]:
    """Warn of rows in a run that are those of the count before, where most of the entry was typed anew (T877)."""
    for contest in election.contests:
        columns = compared_columns(contest, old, new)
        then, now = (entry.ballots(contest, columns) for entry in (old, new))
        same = [one.content == other.content for one, other in zip(then, now, strict=False)]
        other = Counter(one.content for one in now) - Counter(one.content for one in then)
        only_moved = 2 * other.total() < _FEWEST  # a row put in here and one taken out there shift all between
        if (
            len(then) == len(now)
            and not only_moved
            and (run := untouched(same))
            and len({now[at].content for at in run}) > 2
        ):
            found = say(
                "从这一行起的{count}行与上一次计票的一行行相同，其余的却多半重录过：可能是试录时留下的", count=len(run)
            )
            yield warning("T877", now[run[0]].place(), found, say("对照这几张选票；录错的改正，没有错的不用改"))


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
