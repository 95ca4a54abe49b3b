"""Where two entries of one pile slipped apart (错开): one typist passed a ballot over, or typed one twice.

From there on all later numbers differ, though nearly every ballot was typed well. The two entries are laid beside each
other so that the fewest ballots differ; a ballot that only one of them has must explain more than it costs.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping
from itertools import islice
from operator import ne
from typing import TypeVar

from tally.domain.frozen import frozen

T = TypeVar("T", bound=Hashable)

# What a way to lay them beside each other costs. Two ballots passed over near each other, one by each typist, look like
# two ballots that differ, and must not be settled as such: a third one would be lost. But one that stays ahead to the
# end has to explain three, since nothing after it tells.
DIFFERS, ONE_MORE, AHEAD_AT_END = 10, 9, 20
TELLING = 4  # differences that reading backwards must do away with, beyond one for each that it leaves
_PASSED_OVER = 2  # ballots by which two finished entries may differ in length
WIDEST = 8  # ballots that one entry may be ahead of the other


@frozen
class Shift:
    """Which entry has one more ballot (0 the first, 1 the second), and the number at which it stands there."""

    longer: int
    number: int


def first_shift(first: Mapping[int, Hashable], second: Mapping[int, Hashable]) -> Shift | None:
    """Return the first place at which the entries slip apart; None where they do not.

    The end of the longer one explains nothing: its typist is only further on. Among equal ballots any may be the one
    more. The last is named, for only there do the entries differ: only that paper tells which of them is right.

    >>> first_shift(dict(enumerate("abcdefgh", 1)), dict(enumerate("abdefgh", 1)))
    Shift(longer=0, number=3)
    >>> first_shift(dict(enumerate("abcdefgh", 1)), dict(enumerate("abXdYfgh", 1)))
    >>> first_shift(dict(enumerate("abcefgh", 1)), dict(enumerate("acdefgh", 1)))
    Shift(longer=0, number=2)
    >>> first_shift(dict(enumerate("abbbcdef", 1)), dict(enumerate("abbcdefg", 1)))
    Shift(longer=0, number=4)
    """
    ends = max(first, default=0), max(second, default=0)
    # `least[ahead]`: the fewest differences when `at` ballots of the first stand beside `at + ahead` of the second,
    # and the first shift on that way.
    before: dict[int, tuple[int, Shift | None]] = {}
    reached: list[tuple[int, Shift | None]] = []
    for at in range(ends[0] + 1):
        least: dict[int, tuple[int, Shift | None]] = {0: (0, None)} if at == 0 else {}
        for ahead in range(max(-WIDEST, -at), min(WIDEST, ends[1] - at) + 1):
            ways = [least[ahead]] if ahead in least else []
            if ahead in before:
                cost, shift = before[ahead]
                ways.append((cost + DIFFERS * _differ(first.get(at), second.get(at + ahead)), shift))
            if ahead - 1 in least:
                cost, shift = least[ahead - 1]
                ways.append((cost + ONE_MORE, shift or Shift(1, at + ahead)))
            if ahead + 1 in before:
                cost, shift = before[ahead + 1]
                ways.append((cost + ONE_MORE, shift or Shift(0, at)))
            if ways:
                least[ahead] = min(ways, key=lambda way: way[0])
                if at == ends[0] or at + ahead == ends[1]:
                    reached.append((least[ahead][0] + AHEAD_AT_END * abs(ahead), least[ahead][1]))
        before = least
    shift = min(reached, key=lambda way: way[0])[1] if reached else None
    while shift and shift.number <= min(ends) and not _differ(first.get(shift.number), second.get(shift.number)):
        shift = Shift(shift.longer, shift.number + 1)
    return shift


def is_turned_over(first: Mapping[int, Hashable], second: Mapping[int, Hashable]) -> bool:
    """Whether one typist took the pile from its other end, as it lies when each paper was laid on the one before:
    both are through with it, but for a ballot or two, and read backwards most of their differences go.

    >>> pile = dict(enumerate("abcdefgh", 1))
    >>> [is_turned_over(pile, dict(enumerate(two, 1))) for two in ("hgfXdcba", "hgfdcba", "bcdefghi", "hgfed")]
    [True, True, False, False]
    """
    if abs(len(first) - len(second)) > _PASSED_OVER or max(second, default=0) != len(second):
        return False
    from rapidfuzz.distance import Levenshtein

    kinds: dict[Hashable, int] = {}
    mine, theirs = ([kinds.setdefault(entry[at], len(kinds)) for at in sorted(entry)] for entry in (first, second))
    forwards, backwards = (Levenshtein.distance(mine, order) for order in (theirs, theirs[::-1]))
    # Among many equal ballots leaving some out explains much: number by number tells more where none was.
    by_number = [sum(map(ne, mine, order)) for order in (theirs, theirs[::-1])]
    in_step = first.keys() == second.keys() and by_number[0] >= 2 * by_number[1] + TELLING
    return in_step or forwards >= 2 * backwards + TELLING


def stories(longer: Mapping[int, T], shorter: Mapping[int, T], number: int) -> tuple[dict[int, T], dict[int, T]]:
    """Return by number what two papers are if the `shorter` entry passed one over, and what two are if the `longer`
    has one too many. The first, of that `number`, tells these stories apart. The second tells either from wrong keys:
    it is the next that the accused entry has right only if it has moved.

    >>> stories(dict(enumerate("abcccde", 1)), dict(enumerate("acccde", 1)), 2)
    ({2: 'b', 5: 'c'}, {2: 'c', 5: 'd'})
    """
    extra = longer.get(number + 1) not in (None, longer.get(number))
    passed = {number: longer.get(number), **_telling(shorter, number + 2, -1)}
    twice = {number: longer[number + 1] if extra else shorter.get(number), **_telling(longer, number + 1, 1)}
    return _typed(passed), _typed(twice)


def _telling(entry: Mapping[int, T], start: int, moved: int) -> dict[int, T]:
    """Return the first paper from `start` on that is another ballot if the entry has it so many numbers further."""
    numbers = (at for at in sorted(entry) if at >= start and _differ(entry[at], entry.get(at + moved)))
    return {at: entry[at + moved] for at in islice(numbers, 1)}


def _typed(papers: Mapping[int, T | None]) -> dict[int, T]:
    return {number: ballot for number, ballot in papers.items() if ballot is not None}


def _differ(one: Hashable, other: Hashable) -> bool:
    """Whether two ballots differ; a number that nobody has typed yet differs from none."""
    return one is not None and other is not None and one != other
