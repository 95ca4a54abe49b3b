"""One pile handed in twice in forms that cannot be laid side by side: a tally sheet (计票单) has no single ballots,
and a list of the names approved does not tell who was opposed. Only the approvals can be compared.

They agree by chance most easily where people follow each other most: whoever is in a smaller minority is in all larger
ones too. Then the ballots fall into heaps, as large as the steps between the minorities, and the chance is that of
drawing just these heaps again.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from math import comb, prod

from tally.counting.exchanged import ONCE_IN, Team
from tally.counting.pieces import PileCount


def is_no_chance(team: Team, pairs: int) -> bool:
    """Whether among so many pairs of honest piles hardly one has these figures twice (by Stirling, 6 for 2π).

    >>> is_no_chance(Team(60, (57, 52, 48, 41, 35, 30)), 1), is_no_chance(Team(60, (60, 60, 59, 41, 19, 1)), 1)
    (True, False)
    """
    minorities = sorted({0, team.ballots, *(min(votes, team.ballots - votes) for votes in team.approve)})
    heaps = [more - less for less, more in pairwise(minorities)]
    return bool(heaps) and prod(6 * heap for heap in heaps) > 6 * team.ballots * (ONCE_IN * pairs) ** 2


def equal_figures(piles: Sequence[PileCount]) -> Iterator[tuple[PileCount, PileCount]]:
    """Yield pairs of piles in different forms, or tally sheets, whose approvals are the same beyond chance."""
    pairs = sum(comb(alike, 2) for alike in Counter(pile.count.valid for pile in piles).values())
    known: dict[Team, PileCount] = {}
    for pile in sorted(piles, key=lambda pile: pile.name):
        team = Team(pile.count.valid, tuple(candidate.approve for candidate in pile.count.candidates))
        first = known.setdefault(team, pile)
        comparable = first.seen and pile.seen and first.count.candidates == pile.count.candidates
        if first is not pile and not comparable and is_no_chance(team, pairs):
            yield first, pile
