"""The ballots that were entered (已录入), pile by pile, and the 票号 that are not among them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tally.counting.gaps import gaps
from tally.counting.numberings import numberings, of_every_ballot
from tally.counting.seen_numbers import Numbers
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import Message
from tally.domain.pile_name import pile_called

SHOWN_AT_MOST = 20
_MORE = 9  # numbers in a gap, beyond as many as ballots lack


@frozen
class Entered:
    """The ballots of one pile that were entered: how many, their 票号, and the teams that its column 组别 names."""

    name: str
    ballots: int
    numbers: Numbers
    teams: tuple[str, ...] = ()


def numbers_lacking(
    election: Election, piles: Sequence[Entered], lacking: int, *, to_the_end: bool = False, office: str = ""
) -> list[str]:
    """Return the 票号 that are not there, of each pile alone where each is numbered from one. Given their `office`,
    the last of each pile says which that is. Where they are sought `to_the_end`, it is known that some lack."""
    groups = _by_numbering(election, piles)
    through = to_the_end and len(groups) == 1 and not without_a_number(election, piles)
    return [
        f"{gap}（{pile_called(group[0].name, office)}）" if named and nth == len(own) else gap
        for group in groups
        for named in [office and len(groups) > 1 == len(group)]
        for own in [gaps([pile.numbers for pile in group], lacking, to_the_end=through, more=_MORE * to_the_end)]
        for nth, gap in enumerate(own, 1)
    ]


def _by_numbering(election: Election, piles: Sequence[Entered]) -> list[list[Entered]]:
    """Return the piles that share a numbering, each with the numbers that its heaps stand for."""
    groups = [piles]
    if election.numbering != "unique":
        groups = [[piles[at] for at in group] for group in numberings([pile.numbers for pile in piles])]
    spread = (zip(group, of_every_ballot([pile.numbers for pile in group]), strict=True) for group in groups)
    return [[replace(pile, numbers=numbers) for pile, numbers in group] for group in spread]


def without_a_number(election: Election, piles: Sequence[Entered]) -> int:
    """Return how many ballots have no 票号, neither their own nor one that their heap stands for."""
    return sum(pile.ballots - pile.numbers.size for group in _by_numbering(election, piles) for pile in group)


def first_few(texts: Sequence[str | Message]) -> tuple[str | Message, ...]:
    """Return as many texts as a message has room for, and … where there are more."""
    return (*texts[:SHOWN_AT_MOST], *(["…"] if len(texts) > SHOWN_AT_MOST else []))
