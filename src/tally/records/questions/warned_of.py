"""What a warning about an entry means for the result: a sheet is read before anybody knows how close the seats are."""

from __future__ import annotations

from collections.abc import Iterator

from tally.counting.canvass import Canvass, ContestResult
from tally.domain.message import Message, say
from tally.records.questions.at_stake import votes_of, within_reach

_LOSE_APPROVALS = ("T684", "T874", "T875")  # rows left empty, a sign of two meanings, approvals left out


def warnings_that_decide(canvass: Canvass, result: ContestResult) -> Iterator[Message]:
    """Say whose election depends on the ballots that such warnings have counted."""
    piles = tuple(f"{pile.name} › " for pile in result.piles)
    own = [one for one in canvass.remarks if one.code in _LOSE_APPROVALS and f"{one.place} › ".startswith(piles)]
    ballots = sum(count for one in own if isinstance(count := one.found.values.get("count"), int))
    if ballots and result.count and (names := within_reach(result, votes_of(result.count), ballots)):
        yield say(
            "下面 {codes} 说的{office}选票，关系到{names}是否当选：对照过原票再宣布。",
            codes=tuple(sorted({one.code for one in own})),
            office=result.contest.office,
            names=names,
        )
