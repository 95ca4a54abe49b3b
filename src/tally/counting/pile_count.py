"""What a pile (一摞) and a piece of work come to once they are counted: small values that can be pickled and joined."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import field, replace

from tally.ballots.answers.senders import Senders
from tally.ballots.by_hand.cover_figures import OnCover
from tally.ballots.by_hand.figures import Noted
from tally.ballots.notes.unused import Unused
from tally.counting.patterns import NO_PATTERNS, Patterns
from tally.counting.seen_numbers import FEW, SHOWN_AT_MOST, Numbers
from tally.counting.slips.why_withheld import Withheld
from tally.domain.count import AnyPile, Count, Summed
from tally.domain.election import InputFile
from tally.domain.frozen import frozen
from tally.domain.problem import Problem
from tally.domain.ruling import Ruling
from tally.sheets.grid import Grid
from tally.sheets.table import Table


@frozen(eq=False)
class PileCount:
    """What the ballots of one pile in one piece come to.

    `read` ballots were read, whatever the count says of them. `used` rulings found their ballot among them. Its last
    `unmarked` ballots may be some that nobody typed (`tail` says so), unless marked ones of the same pile follow.
    `seen` is whether single ballots were, and not only the figures of a `team`. Where they are kept, `batch` holds the
    ballots as they were typed and `grid` the cells they stand in.
    """

    contest: str
    name: str
    count: Count
    read: int
    numbers: Numbers
    used: frozenset[Ruling] = frozenset()
    unmarked: int = 0
    tail: tuple[Problem, ...] = ()
    seen: bool = True
    team: str = ""
    patterns: Patterns = NO_PATTERNS
    batch: AnyPile | None = None
    grid: Grid | None = None
    withheld: tuple[Withheld, ...] = ()
    columns: tuple[int, ...] = ()  # of each candidate, where the sheet has one for each
    full: int | None = None  # ballots that choose as many as there are seats, or more, where they were seen whole
    teams: tuple[PileCount, ...] = ()  # its parts by the column 组别, to be compared and never added
    summed: Summed = field(default_factory=dict)
    stretches: tuple[PileCount, ...] = ()  # and by its borders alone, where it has no such column; no partial has them


@frozen(eq=False)
class PieceCount:
    """Everything a piece gives: its file (None when it could not be opened), its piles, what is to be said, the sheets
    beside the ballots, the contests with a sheet that was refused.

    `elsewhere` is the machine of a process that saw no file there, or one of another stamp: then the file has its hash.
    """

    input: InputFile | None
    piles: tuple[PileCount, ...] = ()
    problems: tuple[Problem, ...] = ()
    sheets: tuple[tuple[str, Table], ...] = ()
    refused: frozenset[str] = frozenset()
    elsewhere: str = ""
    noted: tuple[tuple[str, Noted], ...] = ()  # by contest: figures by hand that only all files together can answer
    covered: tuple[OnCover, ...] = ()  # and such on its cover
    signed: tuple[Grid, ...] = ()  # and its lists of those who signed in
    senders: tuple[Senders, ...] = ()
    totals: tuple[tuple[str, Noted], ...] = ()  # by contest: sums beside its ballots that these do not give
    unused: tuple[Unused, ...] = ()

    @property
    def ballots(self) -> int:
        """Return the number of ballots read."""
        return sum(pile.read for pile in self.piles)


def joined(piles: Sequence[PileCount], *, numbers: bool = False) -> PileCount:
    """Return the pieces of one pile, in order, as one.

    Numbers that do not follow each other take room; those of several pieces come along where they are asked for.
    """
    unmarked, tail = 0, tuple[Problem, ...]()
    for pile in piles:
        whole = pile.unmarked == pile.read
        unmarked, tail = (unmarked if whole else 0) + pile.unmarked, (*(tail if whole else ()), *pile.tail)
    return replace(
        piles[0],
        count=sum((pile.count for pile in piles[1:]), piles[0].count),
        read=sum(pile.read for pile in piles),
        numbers=_together([pile.numbers for pile in piles], numbers),
        used=frozenset[Ruling]().union(*(pile.used for pile in piles)),
        unmarked=unmarked,
        tail=tail[:SHOWN_AT_MOST],
        patterns=sum((pile.patterns for pile in piles[1:]), piles[0].patterns),
    )


def _together(parts: Sequence[Numbers], scattered: bool) -> Numbers:
    if len(parts) == 1:
        return parts[0]
    few = sum(part.values.size for part in parts) <= FEW
    return Numbers.together(parts) if scattered or few else Numbers()
