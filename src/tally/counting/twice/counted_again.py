"""A pile that was counted once more (复计): each figure is off by a slip or a void ballot; none need be the same.

Two honest piles of n ballots differ in a figure m by about √(4m(n−m)/πn). Two counts of one pile differ by far less.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations
from math import isqrt

from tally.domain.count import Count

_TEAMS = 24
_TELLING = 5  # different minorities; fewer are near by chance too often
_FEW = 10  # valid ballots for each that was made void
_NEARER = 3  # times than two honest piles are, whatever these are called


def of_one_size(one: Count, other: Count) -> bool:
    """Whether two counts have as many ballots, but for one in twenty that somebody miscounted."""
    return 20 * abs(one.ballots - other.ballots) <= min(one.ballots, other.ballots) > 0


def is_nearer(one: Count, other: Count, times: int) -> bool:
    """Whether two counts of one size are so many times nearer to each other than those of two piles usually are."""
    ballots, pairs = one.valid + other.valid, [*zip(one.candidates, other.candidates, strict=True)]
    apart = sum(abs(mine.approve - theirs.approve) for mine, theirs in pairs)
    both = (mine.approve + theirs.approve for mine, theirs in pairs)
    usual = sum(isqrt(6366 * votes * (ballots - votes) // max(ballots, 1)) for votes in both)  # hundredths; 2/π
    return of_one_size(one, other) and 100 * times * apart <= usual


def is_less_a_few(one: Count, other: Count) -> bool:
    """Whether one count is the other without a few ballots, which were made void since: no figure of it is greater."""
    less, more = sorted((one, other), key=lambda count: count.valid)
    lines = zip(less.candidates, more.candidates, strict=True)
    within = all(a.approve <= b.approve and a.oppose <= b.oppose and a.abstain <= b.abstain for a, b in lines)
    return within and 0 < _FEW * (more.valid - less.valid) <= more.valid and len({*less.candidates}) > _TELLING


def counted_again(counts: Sequence[Count]) -> Iterator[tuple[int, int]]:
    """Yield pairs of a hall's piles, by index, that are as near as fewer than one of a hundred honest pairs are."""
    for (first, one), (second, other) in combinations(enumerate(counts), 2) if len(counts) <= _TEAMS else ():
        minorities = {min(who.approve, one.valid - who.approve) for who in one.candidates} - {0}
        if is_less_a_few(one, other) or (len(minorities) >= _TELLING and is_nearer(one, other, _NEARER)):
            yield first, second
