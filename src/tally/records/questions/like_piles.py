"""Questions about two piles that are alike (相像的两摞), and too plain for the count to call one a copy."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.patterns import order_of
from tally.counting.slips.twin_columns import columns_again
from tally.counting.twice.edited_copy import edited_copies
from tally.counting.twice.equal_figures import equal_at_an_end, is_odd, nearly_equal
from tally.counting.twice.rows_twice import COPY
from tally.domain.message import say
from tally.domain.problem import Problem, warning

_BOTH_SHEETS = say("对照两个组的纸质计票单；没有错的不用改")
_LOOK_AGAIN = say("对照这几张选票；录错的改正，没有错的不用改")


def like_piles(canvass: Canvass) -> Iterator[Problem]:
    """Ask about tally sheets with the same figures or nearly, and files with the same columns (T322)."""
    if canvass.election.distinct or any(problem.code == COPY for problem in canvass.remarks):
        return
    for result in canvass.results:
        known: dict[object, Pile] = {}
        for pile in result.piles:
            first = known.setdefault(pile.count.candidates, pile)
            if first is not pile and is_odd(pile.count, len(result.piles)):
                found = say("每个数都与 {first} 的相同；票少，也可能是巧合", first=first.name)
                yield warning(COPY, pile.name, found, _BOTH_SHEETS)
        yield from [*_nearly_equal(result.piles)] or _not_typed_over([pile for pile in result.piles if not pile.seen])
        yield from _without_its_crosses(result.piles)
        yield from islice(_edited(result), 1)
    if not any(one.code == "T883" for one in canvass.remarks):
        yield from islice(_column_again(canvass.results), 1)


def _nearly_equal(piles: Sequence[Pile]) -> Iterator[Problem]:
    for one, other, lines in nearly_equal([pile.count for pile in piles]):
        if not (piles[one].seen and piles[other].seen):
            found = say("除了{count}名候选人，每个数都与 {first} 的相同", count=lines, first=piles[one].name)
            yield warning(COPY, piles[other].name, found, _BOTH_SHEETS)


def _not_typed_over(sheets: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a tally sheet that begins or ends as another does, by the order of the first one's lines."""
    lines = [[one.count.candidates[who] for who in sheets[0].lines] for one in sheets]
    for one, other, same in equal_at_an_end(lines, [sheet.count.valid for sheet in sheets]):
        found = say(
            "开头或末尾一连{count}名候选人的数都与 {first} 的相同：可能是另存以后没有改完",
            count=same,
            first=sheets[one].name,
        )
        yield warning(COPY, sheets[other].name, found, _BOTH_SHEETS)


def _edited(result: ContestResult) -> Iterator[Problem]:
    """Ask about a small pile that follows another one but for some rows."""
    piles = {one.name: order_of(one.marks) for one in result.piles if one.marks is not None}
    for first, second in edited_copies([*piles.values()]):
        found = say(
            "有一段票与 {first} 的依次相同（个别几张不同），很少这样巧：可能是另存以后只改了几行", first=[*piles][first]
        )
        yield warning(COPY, [*piles][second], found, _LOOK_AGAIN)


def _column_again(results: Sequence[ContestResult]) -> Iterator[Problem]:
    """Ask about a column that a team's file has of another's."""
    for result in results:
        piles = {one.name: one.marks[: len(result.contest.candidates)] for one in result.piles if one.marks is not None}
        for first, second, who in columns_again([*piles.values()]):
            name = result.contest.candidates[who].name
            found = say("{name}的一列，与 {first} 的一列逐张相同，不像巧合", name=name, first=[*piles][first])
            yield warning(COPY, [*piles][second], found, _LOOK_AGAIN)


def _without_its_crosses(piles: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a pile of approvals alone that has those of a pile with ×: ballot by ballot they are not alike."""
    crossed = [pile for pile in piles if any(who.oppose for who in pile.count.candidates)]
    known = {(pile.count.valid, *(who.approve for who in pile.count.candidates)): pile for pile in crossed}
    for pile in (pile for pile in piles if not any(who.oppose for who in pile.count.candidates)):
        first = known.get((pile.count.valid, *(who.approve for who in pile.count.candidates)))
        if first and is_odd(pile.count, len(piles)):
            found = say("只录了赞成，各人的票数都与 {first} 的相同；票少，也可能是巧合", first=first.name)
            yield warning(COPY, pile.name, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))
