"""Void reasons and written-in names that a file kept from the one it was saved from (另存后留下的整票无效、另选他人).

They stand far to the right, where the next team does not look. By chance they are in any rows of a pile. But teams lay
such ballots on top or at the bottom, and together: those count not at all, and these once. Whole numbers decide.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations
from math import comb, prod

from tally.ballots.ballot_columns import VOID_HEADING
from tally.ballots.ballot_numbers import in_short
from tally.ballots.heading_words import WRITE_IN
from tally.counting.patterns import MARKS_KEPT, Beside
from tally.counting.pile_count import PileCount
from tally.counting.slips.exchanged import ONCE_IN
from tally.counting.twice.kept_crosses import told_of_kept_crosses
from tally.domain.message import say
from tally.domain.problem import Problem, warning

_TEAMS = 24  # with such ballots: a hall has no more


def in_same_rows(piles: Sequence[tuple[int, Beside]], tries: int) -> tuple[list[int], Beside] | None:
    """Return piles, by index, that have the same in the same rows beyond chance, and that; each is given with its size.

    >>> two = frozenset({(13, "1"), (17, "1")})
    >>> in_same_rows([(40, two)] * 3, 2)[0], in_same_rows([(40, two)] * 2, 2)
    ([0, 1, 2], None)
    """
    having = [at for at, (_, cells) in enumerate(piles) if cells]
    for one, other in combinations(having, 2) if len(having) <= _TEAMS else ():
        shared = piles[one][1] & piles[other][1]
        group = [at for at in having if shared <= piles[at][1]]
        if len(shared) * (len(group) - 1) > 1:
            # Any of the first pile's may be the shared ones, and any of the piles may be those that share them.
            honest = comb(len(piles), len(group)) * prod(comb(len(piles[at][1]), len(shared)) for at in group)
            likelier = prod(comb(piles[at][0], len(shared)) for at in group[1:])
            if likelier > ONCE_IN * tries * honest:
                return group, shared
    return None


def _apart(pile: PileCount, cells: Beside) -> Beside:
    """Return the first of each heap of such ballots, unless it lies on top of the pile or at its bottom."""
    rows, ends = {row for row, _ in pile.patterns.void | pile.patterns.written}, set[int]()
    for row, step in ((0, 1), (pile.read - 1, -1)):
        while row in rows:
            ends.add(row)
            row += step
    own = {row for row, _ in cells}
    return frozenset((row, what) for row, what in cells if row not in ends and row - 1 not in own)


def told_of_left_over(contests: Mapping[str, Sequence[PileCount]]) -> Iterator[Problem]:
    """Warn of piles of one contest with the same void reasons, or the same names, in the same rows (T883); of
    the sheets of several contests with the same names, for one elector may well spoil both ballots; and of crosses
    that were kept."""
    yield from told_of_kept_crosses(contests)
    alone = [piles[0] for piles in contests.values() if len(piles) == 1]
    for piles in (piles for piles in (*contests.values(), alone) if len(piles) > 1):
        void = [] if piles is alone else [(VOID_HEADING, [pile.patterns.void for pile in piles])]
        for heading, cells in (*void, (WRITE_IN, [pile.patterns.written for pile in piles])):
            sized = [(min(pile.read, MARKS_KEPT), _apart(pile, own)) for pile, own in zip(piles, cells, strict=True)]
            if same := in_same_rows(sized, len(contests)):
                first, *others = (piles[at].name for at in same[0])
                found = say(
                    "第{ballots}张票的“{heading}”与 {others} 的位置、内容都相同，不像巧合：可能是另存时留下的",
                    ballots=in_short([str(row + 1) for row in sorted({row for row, _ in same[1]})]),
                    heading=heading,
                    others=tuple(others),
                )
                yield warning("T883", first, found, say("对照各组的这几张选票；票上没有的，清空这几格；没有错的不用改"))
