"""Who people have noted as elected (手工写的是否当选), where the ballots have the same order and another outcome.

Then a seat is empty or tied on one side and filled on the other: the hand count, or the number present, differs.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from tally.ballots.by_hand.cut_off import CutOff
from tally.ballots.by_hand.figures import Noted
from tally.ballots.by_hand.labels import RANKS
from tally.ballots.hand_spellings import ELECTED, UNSAID
from tally.domain.election import Contest, Election
from tally.domain.message import Message, say

_COMPARED = "一致|相符|核对|复核|校验|与(唱票|手工|黑板|计票单).{0,2}(相差|之差|差异)|误差"
_OTHERWISE = "否|×|不符|不一致|不对|错误?|有误|[-+]?[1-9]票?"
_YES = (ELECTED, "是", "√", "★")


def by_votes_alone(contest: Contest, election: Election) -> bool:
    """Tell whether the approvals show who is elected, so that what a sheet says of it can be held against them."""
    return not (election.previous or election.preliminary or contest.withdrawn)


def other_outcome(noted: Noted, least: Sequence[int], most: Sequence[int], cut_off: CutOff) -> Message | None:
    """Say of whom a sheet notes otherwise than the approvals do, be those in doubt left out (`least`) or not."""
    if not by_votes_alone(contest := cut_off.contest, cut_off.election):
        return None
    halved, need, names = "过半" in noted.heading, cut_off.need(), [who.name for who in contest.candidates]
    one, other = (
        {at for at, got in enumerate(votes) if got >= need} if halved else cut_off.passing(votes)
        for votes in (least, most)
    )
    if UNSAID in noted.texts:
        for at in (at for at, text in enumerate(noted.texts) if text == ELECTED and at not in one | other):
            return say("这里写{name}当选，按录入的{typed}票没有当选", name=names[at], typed=least[at])
        return None
    odd = [at for at, text in enumerate(noted.texts) if re.fullmatch(_OTHERWISE, text)]
    counted_again = noted.figures and min(noted.figures) > 0  # votes, of which few may be small
    if re.search(_COMPARED, noted.heading) and 0 < len(odd) < len(names) and not counted_again:
        return say("这里{name}写的是“{text}”：与唱票不一致", name=names[odd[0]], text=noted.texts[odd[0]])
    if noted.heading in RANKS:
        return _tied(noted.texts, one & other, {*range(len(names))} - one - other, names)
    asked = re.search("当选|结果|过半", noted.heading) and "候选" not in noted.heading
    yes = (*_YES, "过半", "过半数") if halved else _YES if asked else (ELECTED,)
    chosen = {at for at, text in enumerate(noted.texts) if text in yes}
    left_out = (one & other) - chosen if 2 * len(chosen) > len(one) else ()  # else the column is not filled in
    for at in sorted({*left_out, *(at for at in chosen if most[at] < need)}):
        name, text = names[at], noted.texts[at][:10]
        said = say("{name}写的是“{text}”", name=name, text=text) if text else say("没有写{name}当选", name=name)
        return say("这里{said}；录入的是{typed}票，过半数需{need}票", said=said, typed=least[at], need=need)
    return None


def _tied(ranks: Sequence[str], elected: set[int], others: set[int], names: Sequence[str]) -> Message | None:
    """Say who is elected and shares a rank with somebody who is not."""
    for one, other in ((one, other) for one in sorted(elected) for other in sorted(others)):
        if ranks[one] == ranks[other] and ranks[one].isdecimal():
            return say("这里{one}与{other}名次相同，录入的票数不同", one=names[one], other=names[other])
    return None
