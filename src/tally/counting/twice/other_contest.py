"""One contest's marks in another's sheet (两种选票录成了一样的): both tabs were selected, or a copy was not typed over.

Two papers of one elector may lie in the same row, and people have habits: they vote as was proposed, leave all blank,
strike out the last names. Such ballots prove nothing. Nor does one way of marking, however often it comes, since a
group may have agreed on it. All others are as likely in the same row as they are frequent. Whole numbers decide.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations, groupby, product
from math import prod

import numpy as np

from tally.counting.pile_count import PileCount
from tally.counting.slips.exchanged import ONCE_IN
from tally.counting.twice.equal_figures import rarity
from tally.domain.ballot import Marks
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning

_ONCE_IN = 100_000  # far beyond a thousand: the two papers of one elector are not marked independently
_WAYS, _HEAPS = 3, 5  # that prove something, at the least
_TIMES = 3  # that one way of marking counts
_SHEETS, _A_CAMP = 3, 5  # on which everybody has and lacks so many votes: each is met again once in five times or less
_PAIRS = 200  # of piles; where there are more, only those of one file are compared


def same_rows(one: Marks, other: Marks, tries: int) -> tuple[int, int] | None:
    """Return from which row up to which two tables of one size are the same, as hardly one of so many honest is."""
    rows = one.shape[1]
    ends = np.concatenate([[-1], np.flatnonzero((one != other).any(axis=0)), [rows]])
    at = int(np.diff(ends).argmax())
    first, last = int(ends[at]) + 1, int(ends[at + 1])
    heaps = Counter(way for way, _ in groupby(_ways(one[:, first:last])) if not _is_habit(way))
    if len(heaps) < _WAYS or heaps.total() < _HEAPS:
        return None
    mine, theirs = Counter(_ways(one)), Counter(_ways(other))
    often = [max(mine[way], theirs[way]) for way, times in heaps.items() for _ in range(min(times, _TIMES))]
    places = rows - (last - first) + 1
    return (first, last) if rows ** len(often) > _ONCE_IN * tries * places * prod(often) else None


def _ways(marks: Marks) -> Iterator[bytes]:
    return map(np.ndarray.tobytes, marks.T)


def _is_habit(way: bytes) -> bool:
    """Whether a ballot approves from the top down and then nobody more."""
    return Mark.APPROVE not in way.lstrip(bytes([Mark.APPROVE]))


def told_of_other_contest(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> Iterator[Problem]:
    """Warn of piles of two contests that have the same cells row by row, or tally sheets the same lines (T883)."""
    counted = [(election.contest(contest), own) for contest, own in piles.items() if own]
    for (mine, own), (theirs, others) in combinations(counted, 2):
        pairs = _pairs(own, others) if not _of_the_same_people(mine, theirs) else []
        copied = _every_sheet_again(own, others)
        for one, other in pairs:
            if rows := _same_marks(one, other, len(pairs)):
                found = say(
                    "第{first}至{last}张票与 {other} 每行都相同，不像巧合：可能两张表一起选中了，或复制后没改",
                    first=rows[0] + 1,
                    last=rows[1],
                    other=other.name,
                )
            elif _odds_of_figures(one, other) > (ONCE_IN * len(pairs)) ** 2 or (one.name, other.name) in copied:
                found = say("票数与 {other} 一行一行都相同，不像巧合：可能复制后没有改录", other=other.name)
            else:
                continue
            yield warning(
                "T883", one.name, found, say("两种选票各抽几张对照；录成了另一种的，重新录入；没有错的不用改")
            )


def _of_the_same_people(one: Contest, other: Contest) -> bool:
    """Whether most of one ballot's candidates stand on the other too: electors think of them alike on both."""
    both = {who.key for who in one.candidates} & {who.key for who in other.candidates}
    return 2 * len(both) > min(len(one.candidates), len(other.candidates))


def _pairs(own: Sequence[PileCount], others: Sequence[PileCount]) -> list[tuple[PileCount, PileCount]]:
    if len(own) * len(others) <= _PAIRS:
        return [*product(own, others)]
    by_file = {pile.name.partition(" › ")[0]: pile for pile in others}
    return [(pile, by_file[file]) for pile in own if (file := pile.name.partition(" › ")[0]) in by_file]


def _as_typed(pile: PileCount) -> list[int]:
    """Return the candidates, by index, as they stand in the sheet."""
    people = range(len(pile.count.candidates))
    return sorted(people, key=pile.columns.__getitem__) if pile.columns else [*people]


def _same_marks(one: PileCount, other: PileCount, pairs: int) -> tuple[int, int] | None:
    """Compare the first columns and the last ones: a copy loses those that are too many at either end."""
    if one.patterns.marks is None or other.patterns.marks is None:
        return None
    mine, theirs = one.patterns.marks[_as_typed(one)], other.patterns.marks[_as_typed(other)]
    wide, rows = map(min, mine.shape, theirs.shape)
    found = (same_rows(mine[end, :rows], theirs[end, :rows], 2 * pairs) for end in (slice(wide), slice(-wide, None)))
    return next(filter(None, found), None) if wide else None


def _odds_of_figures(one: PileCount, other: PileCount) -> int:
    """Return the `rarity` of two tally sheets that have the same lines, nought if they have not."""
    if one.seen or other.seen:
        return 0
    mine, theirs = ([pile.count.candidates[at] for at in _as_typed(pile)] for pile in (one, other))
    lines, ballots = mine[: len(theirs)], one.count.valid
    if lines != theirs[: len(mine)]:
        return 0
    return rarity([who.approve for who in lines], ballots) * rarity([who.abstain for who in lines], ballots)


def _every_sheet_again(own: Sequence[PileCount], others: Sequence[PileCount]) -> set[tuple[str, str]]:
    """Return several tally sheets in pairs, by name, if all have the lines of the other contest's in turn: with two
    candidates one sheet proves nothing."""
    if len(own) != len(others) or not all(map(_odds_of_figures, own, others)):
        return set()
    least = (min(min(who.approve, pile.count.valid - who.approve) for who in pile.count.candidates) for pile in own)
    pairs = {(one.name, other.name) for one, other in zip(own, others, strict=True)}
    return pairs if sum(votes >= _A_CAMP for votes in least) >= _SHEETS else set()
