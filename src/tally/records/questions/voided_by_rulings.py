"""Rulings that void a ballot on the way (裁定造成的超选): one more approval makes it choose too many.

Electors seldom choose too many. Where a mark in doubt would be that one too many, it is more often a ×, and the
ruling was dragged down from the line above.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from tally.ballots.ballot_numbers import in_short
from tally.counting.canvass import Canvass
from tally.counting.slips.why_withheld import Why
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.ruling import ReadAs
from tally.records.questions.at_stake import votes_of, within_reach
from tally.records.questions.withholding import withholding


def voided_by_rulings(canvass: Canvass, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Ask about such ballots where they may decide (T397)."""
    approving = [one for one in record.get("rulings", ()) if one["read_as"] == ReadAs.APPROVE.value]
    for result in canvass.results if approving else ():
        ruled = {(one.get("file", ""), str(one["ballot"])) for one in approving if one["contest"] == result.contest.id}
        over = withholding(result, (Why.OVERVOTED, Why.OVERFILLED))
        own = [one for one in over if any(one.number == number and file in one.pile for file, number in ruled)]
        if own and result.count and (names := within_reach(result, votes_of(result.count), len(own))):
            found = say(
                "票号{numbers}有一格认定为赞成，算上它就多选了，整张无效；这关系到{names}是否当选",
                numbers=in_short([one.number for one in own]),
                names=names,
            )
            yield warning(
                "T397", own[0].pile, found, say("再看这几格的图或原票：认定错了的，改正裁定；没有错的，不用改")
            )
