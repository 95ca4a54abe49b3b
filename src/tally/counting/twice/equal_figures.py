"""One pile handed in twice in different forms, found by its equal approvals.

Nothing else can be compared: a tally sheet (计票单) has no single ballots, and a list of the names approved does not
tell who was opposed.

They agree by chance most easily where people follow each other most: whoever is in a smaller minority is in all larger
ones too. Then the ballots fall into heaps, as large as the steps between the minorities, and the chance is that of
drawing just these heaps again.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import combinations, pairwise, takewhile
from math import comb, prod

import numpy as np

from tally.counting.pile_count import PileCount
from tally.counting.slips.exchanged import ONCE_IN, Team
from tally.domain.count import CandidateCount, Count
from tally.domain.legend import Mark

_TEAMS = 24
_LINES = 5  # that differ on one sheet: then its voters did not follow each other, however few they are
_AT_AN_END, _SELDOM = 3, 50  # unlike lines; once in so many counts


def is_no_chance(team: Team, pairs: int) -> bool:
    """Whether among so many pairs of honest piles hardly one has these figures twice (by Stirling, 6 for 2π).

    >>> is_no_chance(Team(60, (57, 52, 48, 41, 35, 30)), 1), is_no_chance(Team(60, (60, 60, 59, 41, 19, 1)), 1)
    (True, False)
    """
    minorities = sorted({0, team.ballots, *(min(votes, team.ballots - votes) for votes in team.approve)})
    heaps = [more - less for less, more in pairwise(minorities)]
    return bool(heaps) and prod(6 * heap for heap in heaps) > 6 * team.ballots * (ONCE_IN * pairs) ** 2


def agree_beyond_chance(one: Team, other: Team, pairs: int) -> bool:
    """Whether two piles of one size share all figures, or all but one, as hardly one of so many honest pairs does.

    Any figure may be the one that differs, so the others have as many chances to agree as there are figures.
    """
    shared = tuple(votes for votes, same in zip(one.approve, other.approve, strict=True) if votes == same)
    differing = len(one.approve) - len(shared)
    return differing <= 1 and is_no_chance(Team(one.ballots, shared), pairs * comb(len(one.approve), differing))


def equal_figures(piles: Sequence[PileCount]) -> Iterator[tuple[PileCount, PileCount]]:
    """Yield pairs of piles in different forms, or tally sheets, whose approvals agree beyond chance."""
    pairs = sum(comb(alike, 2) for alike in Counter(pile.count.valid for pile in piles).values())
    known: dict[tuple[int, int, tuple[int, ...]], dict[Team, PileCount]] = {}  # by halves: one of them is unchanged
    for pile in sorted(piles, key=lambda pile: pile.name):
        team = Team(pile.count.valid, tuple(candidate.approve for candidate in pile.count.candidates))
        halves = [known.setdefault((team.ballots, half, team.approve[half::2]), {}) for half in (0, 1)]
        for figures, first in (halves[0] | halves[1]).items():
            comparable = first.seen and pile.seen and first.count.candidates == pile.count.candidates
            if not comparable and agree_beyond_chance(figures, team, pairs):
                yield first, pile
                break
        for half in halves:
            half.setdefault(team, pile)


def rarity(figures: Sequence[int], ballots: int) -> int:
    """Return the square of how many honest piles it takes for one to have all these figures again.

    Two piles agree in a figure m of n once in √(4π·m(n−m)/n). Equal minorities may be the same people, and one figure
    follows from the others.

    >>> rarity((30, 30, 20, 10), 30), rarity((28, 26, 23, 21, 19, 15), 30) > ONCE_IN**2
    (1, True)
    """
    return prod(_odds(figures, ballots)[:-1])


def _odds(figures: Sequence[int], ballots: int) -> list[int]:
    minorities = sorted({min(votes, ballots - votes) for votes in figures} - {0})
    return [12 * votes * (ballots - votes) // ballots for votes in minorities]


def unchanged_copies(parts: Sequence[Mapping[str, PileCount]]) -> Iterator[tuple[PileCount, PileCount]]:
    """Yield tally sheets with every figure of another part of the input, beyond chance in all contests together."""
    if all(pile.seen for part in parts for pile in part.values()):
        return
    known: dict[object, int] = {}
    for at, part in enumerate(parts):
        alike: dict[int, list[PileCount]] = {}
        for contest, pile in part.items():
            first = known.setdefault((contest, pile.count.candidates), at)
            if first != at and not (pile.seen and parts[first][contest].seen):
                alike.setdefault(first, []).append(pile)
        for first, piles in alike.items():
            if (
                prod(rarity(_figures(pile.count), pile.count.valid) for pile in piles)
                > (ONCE_IN * comb(len(parts), 2)) ** 2
            ):
                yield parts[first][piles[0].contest], piles[0]


def figures_of_a_stretch(
    piles: Sequence[PileCount], seats: int, among: int
) -> Iterator[tuple[PileCount, PileCount, int]]:
    """Yield piles of a hall, tally sheets with every figure of some of their ballots, and the first of these. Piles are
    cut into bundles as large as the sheet's, from either end."""
    sheets = [pile for pile in piles if not pile.seen and pile.read] if len(piles) <= _TEAMS else []
    bundles = [
        (pile, sheet, marks, first)
        for sheet in sheets
        for pile in piles
        if (marks := pile.patterns.marks) is not None and pile.read > sheet.read
        for first in range(marks.shape[1] - sheet.read + 1)
        if not (first % sheet.read and (pile.read - first) % sheet.read)
    ]
    for pile, sheet, marks, first in bundles:
        some = np.delete(
            marks[:, first : first + sheet.read],
            [at - first for at, _ in pile.patterns.void if first <= at < first + sheet.read],
            axis=1,
        )
        valid = some[:, np.count_nonzero(some == Mark.APPROVE, axis=0) <= seats]
        counted = np.array([(valid == mark).sum(axis=1) for mark in (Mark.APPROVE, Mark.OPPOSE, Mark.ABSTAIN)])
        figures = _figures(sheet.count)
        if (
            counted.T.ravel().tolist() == figures
            and rarity(figures, sheet.count.valid) > (ONCE_IN * among * len(bundles)) ** 2
        ):
            yield pile, sheet, first


def mostly_equal(contests: Collection[Sequence[PileCount]]) -> Iterator[tuple[PileCount, PileCount, int]]:
    """Yield a hall's tally sheets that have most candidates' lines of another pile, and how many: a copy that was not
    typed over to its end."""
    for piles in (piles for piles in contests if len(piles) <= _TEAMS and not all(pile.seen for pile in piles)):
        for one, other in combinations(sorted(piles, key=lambda pile: pile.name), 2):
            lines = zip(one.count.candidates, other.count.candidates, strict=True)
            shared = [mine for mine, theirs in lines if mine == theirs]
            tries = len(contests) * comb(len(piles), 2)
            if not (one.seen and other.seen) and are_no_chance(
                shared, len(one.count.candidates), one.count.valid, tries
            ):
                yield one, other, len(shared)


def are_no_chance(shared: Sequence[CandidateCount], candidates: int, ballots: int, pairs: int) -> bool:
    """Whether hardly one of so many pairs of honest piles shares these lines, which are most but not all.

    Any lines may be the ones that differ. The votes against follow from the other two figures.
    """
    differing = candidates - len(shared)
    if not 0 < differing < len(shared):
        return False
    figures = rarity([who.approve for who in shared], ballots) * rarity([who.abstain for who in shared], ballots)
    return figures > (ONCE_IN * pairs * comb(candidates, differing)) ** 2


def is_odd(count: Count, piles: int) -> bool:
    """Whether two of so many piles have these figures in about one honest vote of thirty, at the very most."""
    varied = len({*count.candidates}) >= _LINES and piles <= _TEAMS
    return varied or rarity(_figures(count), count.valid) > ONCE_IN * comb(piles, 2) ** 2


def nearly_equal(counts: Sequence[Count]) -> Iterator[tuple[int, int, int]]:
    """Yield pairs of a hall's piles, by index, that differ in one or two lines and share many unlike ones; and in how
    many they differ."""
    for (first, one), (second, other) in combinations(enumerate(counts), 2) if len(counts) <= _TEAMS else ():
        shared = [mine for mine, theirs in zip(one.candidates, other.candidates, strict=True) if mine == theirs]
        if 0 < (differing := len(one.candidates) - len(shared)) <= 2 and len({*shared}) >= _LINES:
            yield first, second, differing


def equal_at_an_end(
    sheets: Sequence[Sequence[CandidateCount]], ballots: Sequence[int]
) -> Iterator[tuple[int, int, int]]:
    """Yield pairs of a hall's tally sheets, by index, whose first or last lines are the same, as in hardly one honest
    count of some hundreds; and how many. Whoever types over a copy goes from one end to the other."""
    tries = _SELDOM * 2 * comb(len(sheets), 2)
    for first, second in combinations(range(len(sheets)), 2) if len(sheets) <= _TEAMS else ():
        both = [*zip(sheets[first], sheets[second], strict=True)]
        for lines in (both, both[::-1]):
            shared = {mine for mine, _ in takewhile(lambda two: two[0] == two[1], lines)}
            # No figure follows from the others here: the lines that differ may make up for it.
            chance = prod(_odds([who.approve for who in shared], ballots[first]))
            chance *= rarity([who.abstain for who in shared], ballots[first])
            if len(shared) >= _AT_AN_END and sheets[first] != sheets[second] and chance > tries**2:
                yield first, second, [mine == theirs for mine, theirs in lines].index(False)
                break


def _figures(count: Count) -> list[int]:
    return [votes for who in count.candidates for votes in (who.approve, who.oppose, who.abstain)]
