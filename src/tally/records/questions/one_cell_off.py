"""Ballots that choose one too many or one too few (多选、少选一人的票), or those who lose, where they decide a seat.

Electors do mark so, and nobody is warned. But where nearly all use their votes, each cell that is mistyped or dragged
over makes such a ballot: so these few are the papers to look at first when they were typed only once.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from tally.ballots.ballot_numbers import in_short
from tally.counting.canvass import Canvass
from tally.counting.slips.withheld import LOOKED_UP, Why
from tally.domain.message import Message, say
from tally.records.questions.at_stake import decided_by, votes_of

_KINDS = {
    Why.OVERVOTED: say("多选了一人，按无效票计"),
    Why.UNDERVOTED: say("每格都有符号，却少选了一人"),
    Why.CONTRARY: say("不赞成的人数正好是应选名额，像是符号录反了"),
}


def one_cell_off(canvass: Canvass) -> Iterator[Message]:
    """Yield a sentence for each kind of such ballots in a contest, with their 票号 and whom they concern."""
    for result in canvass.results:
        for why, what in _KINDS.items():
            found = [(pile.name, one) for pile in result.piles for one in pile.withheld if one.why == why]
            if result.count is None or not 0 < len(found) <= LOOKED_UP:
                continue
            gains = Counter(who for _, one in found for who in one.people)
            if why is Why.CONTRARY:
                gains = Counter({who: 2 * gains[who] - len(found) for who in range(len(result.contest.candidates))})
            if names := decided_by(result, votes_of(result.count), gains, singly=why is not Why.CONTRARY):
                piles = {name: [one.number for pile, one in found if pile == name] for name, _ in found}
                ballots = tuple(say("{pile} 票号{numbers}", pile=name, numbers=in_short(piles[name])) for name in piles)
                yield say(
                    "先看这几张：{ballots}，{what}；要是录错了，关系到{names}是否当选。",
                    ballots=ballots,
                    what=what,
                    names=names,
                )
