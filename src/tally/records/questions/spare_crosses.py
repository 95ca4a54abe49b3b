"""A count with more opposed than the margin asks for (多出的不赞成), and a pile with none.

Whoever writes a name in opposes one more candidate. Every candidate's line has its sum to prove it, the line of a name
written in has none: if it is left out or miscopied, these crosses are all that remains of it. So they are of names
that no typist entered.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from tally.counting.canvass import ContestResult
from tally.domain.message import Message, say
from tally.records.questions.at_stake import concerned, placed, unused_votes, votes_of

_MANY = 20  # of single ballots; fewer are named by their numbers


def spare_crosses(result: ContestResult) -> Iterator[Message]:
    """Yield a sentence where so many more votes for a name written in would elect others. Electors may just oppose."""
    contest, whole = result.contest, result.count
    if whole is None or not contest.writein_boxes:
        return
    due = (len(contest.candidates) - contest.seats) * whole.valid + sum(whole.write_ins.values())
    spare = sum(who.oppose for who in whole.candidates) - due
    votes, foremost = votes_of(whole), max(sorted(whole.write_ins), key=whole.write_ins.__getitem__, default="")
    gain = Counter({foremost: min(spare, whole.valid - votes[foremost])})
    if spare <= 0 or not concerned(result, votes, votes + gain):
        return
    if all(pile.seen for pile in result.piles):
        if spare >= _MANY and 3 * spare >= whole.valid:
            yield say(
                "看几张没有选满的原票：{office}的不赞成，除去差额和另选的，还多{count}票。"
                "要是漏录了另选他人或一名候选人，或有一列误填了不赞成，或应选名额写多了，当选的就可能不同。",
                office=contest.office,
                count=spare,
            )
    else:
        yield say(
            "对一下签了字的计票单：{office}的不赞成，除去差额和另选的，还多{count}票。"
            "要是另选他人漏抄、少抄了，或漏了一名候选人，当选的就不同。",
            office=contest.office,
            count=spare,
        )


def somebody_left_out(result: ContestResult) -> Iterator[Message]:
    """Yield a sentence where the votes that nobody got are as many as one more candidate would have, and would elect
    him. A sheet from which a column was deleted looks so; electors may also just choose fewer."""
    contest, whole = result.contest, result.count
    if whole is None or whole.valid < _MANY or not 1 < contest.seats < len(contest.candidates):
        return
    votes = votes_of(whole)
    unused = unused_votes(result, whole)
    empty = sum(who.abstain + who.unclear for who in whole.candidates)
    if 2 * empty < unused <= whole.valid and placed(result, votes + Counter({"": unused}), result.need or 1)[0] & {""}:
        yield say(
            "对照一张空白选票：{office}的候选人是不是这{people}名。各票少选的加起来有{count}票，够一个人当选；少录了一名候选人，也是这个样子。",
            office=contest.office,
            people=len(contest.candidates),
            count=unused,
        )


def crosses_left_out(result: ContestResult) -> Iterator[Message]:
    """Yield a sentence where one pile has only abstentions for what the others have as opposed. It elects nobody else,
    but both figures are read aloud."""
    figures = [
        (pile.name, sum(who.oppose for who in pile.count.candidates), sum(who.abstain for who in pile.count.candidates))
        for pile in result.piles
    ]
    opposed, abstained = sum(one for _, one, _ in figures), sum(empty for _, one, empty in figures if one)
    bare = tuple(name for name, one, empty in figures if not one and empty >= _MANY)
    if bare and opposed >= max(_MANY, 2 * abstained):
        yield say(
            "{piles} 里没有一个不赞成，别的几摞却多是不赞成、少有弃权：要是只录了赞成，宣读的不赞成、弃权票数就不对。",
            piles=bare[:3],
        )
