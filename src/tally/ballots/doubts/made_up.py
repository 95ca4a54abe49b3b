"""Rows that no elector marked (不是真的选票): examples left above the ballots, marks that a formula draws by lot."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.ballot_numbers import in_short
from tally.ballots.matrix import is_mark
from tally.ballots.notes.other_occasion import WHOSE
from tally.domain.ballot import Batch
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_EXAMPLE = regex(
    r"(?i)[示样范举]例|例[\d一二三如子:：]|示范|样[票张]|测试|试[录填]|演[练示]|模拟|练习|test|demo|[sx]ample"
)
_ANOTHER_BALLOT = regex(r"(预选?|样|旧|作?废|错|上一?[轮次届]|[党纪]委?)票?\W?\d+号?")


def made_up(grid: Grid, piles: Sequence[Batch], election: Election) -> Iterator[Problem]:
    """Warn of ballots whose number or team says example, and of marks drawn by lot (T891); a rehearsal has both."""
    if election.title and election.mode != "official":
        return
    for pile in (pile for pile in piles if pile.numbers and not "".join(pile.numbers).isdecimal()):
        if examples := [number[:20] for _, number in pile.typed_numbers() if _EXAMPLE.search(number)]:
            found = say("票号{numbers}像是示例，却当作选票计入了", numbers=in_short(examples))
            yield warning("T891", pile.name, found, say("不是选票的，删去这几行；是选票的，改正票号"))
        else:
            yield from _numbered_as_others(pile, election)
    for pile in piles:
        for team in sorted(filter(_EXAMPLE.search, {*pile.teams}))[:1]:
            found = say("组别是“{team}”的票像是示例，却当作选票计入了", team=team[:20])
            yield warning("T891", pile.name, found, say("不是选票的，删去这几行；是选票的，不用改"))
    # Random numbers in a column of their own are honest: they draw the ballots to be checked.
    numbers = {column for row, column in grid.drawn if not is_mark(grid.text(row, column), election.method)}
    if piles and (drawn := [cell for cell in grid.drawn if cell[1] not in numbers and grid.text(*cell).strip()]):
        found = say("这里的符号是随机公式（RAND）算出来的，不是照选票录入的")
        yield warning("T891", grid.place(*drawn[0]), found, say("清除这些公式，照选票录入"))


def _numbered_as_others(pile: Batch, election: Election) -> Iterator[Problem]:
    """Warn where some 票号 of a pile begin with a word for other ballots (预7, 旧7, 纪委7) that the rest lack."""
    office = election.contest(pile.contest).office
    numbers = [_ANOTHER_BALLOT.fullmatch(number) for _, number in pile.typed_numbers()]
    others = [one[0][:20] for one in numbers if one and one[1] not in office]
    if 0 < len(others) < len(numbers):
        found = say("票号{numbers}像是别的票，却计入了{office}", numbers=in_short(others, 3), office=office)
        yield warning("T877", pile.name, found, WHOSE)
