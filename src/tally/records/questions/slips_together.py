"""Odd ballots that change who is elected only with one another (合起来才改变结果), or with the doubtful ones.

A tired typist makes several kinds of slip. Each is asked about where it decides, so two would pass in silence.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection

from tally.counting.canvass import ContestResult
from tally.counting.slips.why_withheld import Why
from tally.counting.slips.withheld import LOOKED_UP
from tally.records.questions.at_stake import Votes, concerned, votes_of
from tally.records.questions.withholding import at_most, turned_round, withholding

ASKED_ALONE = (Why.VOIDED, Why.SKIPPED, Why.UNEXPLAINED, Why.UNRULED, Why.UNSIGNED, Why.UNOPPOSED, Why.GAINSAID)
"""The kinds that have a question of their own (T888) where they decide by themselves."""


def only_together(result: ContestResult, kinds: Collection[Why], *, with_doubts: bool) -> tuple[str, ...]:
    """Return whose election hangs on a few ballots of several `kinds`, and perhaps on the doubtful ones as well.

    Those whose signs seem reversed take from some what they give to others; of the rest each may give one person more.
    """
    ballots = withholding(result, kinds)
    if result.count is None or not 0 < len(ballots) <= LOOKED_UP or (with_doubts and result.could_change):
        return ()
    doubts: Votes = Counter(result.count.doubt.most if with_doubts else ())
    if len({one.why for one in ballots}) + bool(+doubts) < 2:
        return ()
    votes, contrary = votes_of(result.count), [one for one in ballots if one.why == Why.CONTRARY]
    gains = doubts + at_most(one for one in ballots if one.why != Why.CONTRARY)
    bases = (votes, votes + turned_round(result, contrary)) if contrary else (votes,)
    hopeful = {who: more for who, more in gains.items() if votes[who] + more + len(contrary) >= (result.need or 1)}
    readings = (base + Counter({who: more}) for base in bases for who, more in hopeful.items())
    return tuple(sorted({name for other in readings for name in concerned(result, votes, other)}))
