"""Candidates whose figures show that they may not have been printed on the ballot (不像候选人的一列).

A clerk's own column, or one for somebody written in, elects nobody; but it proves the margin, and may void ballots.
"""

from __future__ import annotations

from collections.abc import Iterator

from tally.counting.canvass import Canvass, ContestResult
from tally.domain.ballot import VoidReason
from tally.domain.count import CandidateCount, Count
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.names.titles import is_likely_name
from tally.names.unlike_names import is_like_a_name

_TELLING = 10  # abstentions
_A_HALL = 20  # ballots, of which even who is meant to lose gets one


def empty_columns(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a heading over cells that are mostly empty, where typists write × for the others (T281): in a trial count
    a column in which somebody ticked ballots off is one more candidate."""
    for office, name, _ in _mostly_empty(canvass):
        found = say("“{name}”多是空着或弃权，与别人不同，已算作一名候选人", name=name)
        yield warning("T281", office, found, say("不是人的，删去；是姓名的，不用改"))


def not_printed(canvass: Canvass) -> Iterator[Problem]:
    """Warn of such a candidate on the list whom some approve and nobody opposes (T281). A name that is not on the
    ballot cannot be crossed out: somebody written in was put on the list, and proves its margin."""
    for office, name, got in dict.fromkeys((*_mostly_empty(canvass), *_last_and_left_empty(canvass))):
        if got.approve and not got.oppose and got.abstain >= _TELLING:
            found = say(
                "{name}有{count}票弃权，没有一票不赞成，与别人不同，像是另选的人；已算作候选人，也算进了差额",
                name=name,
                count=got.abstain,
            )
            remedy = say("对照一张选票：没有印着这个人的，从名单里删去，票改记为另选他人；印着的，核对是否漏录了×")
            yield warning("T281", office, found, remedy)


def hardly_chosen(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a candidate with next to no votes whose name may be a word, or who has none while ballots are void for
    one choice too many (T281). A clerk's column of yes and no looks like that: each yes is a choice, and voids."""
    for result, count in ((result, result.count) for result in canvass.results if result.count):
        people = [*zip(result.contest.candidates, count.candidates, strict=False)]
        if count.valid < _A_HALL or 3 * sum(is_likely_name(who.key) for who, _ in people) < 2 * len(people):
            continue
        few = [(who, got.approve) for who, got in people if _A_HALL * got.approve < count.valid]
        for who, votes in few if len(few) <= 2 and not (result.contest.withdrawn or canvass.election.roster) else ():
            a_word = len(who.key) == 2 and not is_likely_name(who.key)
            asked = not is_like_a_name(who.key)  # where the list was read
            if not asked and (a_word or (not votes and _voids_ballots(result, count))):
                found = say("“{name}”只得{votes}票，已算作一名候选人，也算进了差额", name=who.name, votes=votes)
                remedy = say(
                    "对照一张选票：没有印着这个人的，删去这一列（已有 candidates.xlsx 的也从里面删去），"
                    "否则打了记号的票算作多选一人；印着的，不用改"
                )
                yield warning("T281", result.contest.office, found, remedy)


def _voids_ballots(result: ContestResult, count: Count) -> bool:
    """Whether some void ballot may have just one choice too many. Who circles every name has more, as a rule."""
    if VoidReason.OVERVOTE not in count.invalid:
        return False
    people, seats = len(result.contest.candidates), result.contest.seats
    return bool(count.write_ins) or any(
        pile.marks is None
        or pile.marks.shape[1] < pile.count.ballots
        or ((pile.marks[:people] == Mark.APPROVE).sum(axis=0) == seats + 1).any()
        for pile in result.piles
    )


def added_last(canvass: Canvass, *, trial: bool) -> Iterator[Problem]:
    """Warn of a last candidate with a handful of votes, far below all others, without whom the margin fails (T281):
    clerks give somebody written in a column of his own. On a list that people made, a × shows that he was printed."""
    for result, count in ((result, result.count) for result in canvass.results if result.count):
        last, *elsewhere = {pile.lines[-1] for pile in result.piles} or {0}
        got = count.candidates[last]
        others = (one.approve for at, one in enumerate(count.candidates) if at != last)
        apart = 0 < _A_HALL * got.approve < count.valid < 3 * min(others, default=0)
        needed = result.margin.candidates == result.margin.need_candidates > result.margin.seats
        if apart and needed and not elsewhere and (trial or not got.oppose) and not result.contest.withdrawn:
            name, votes = result.contest.candidates[last].name, got.approve
            found = say("{name}排在最后，只得{votes}票，像是另选的人；不算这个人，差额就不够", name=name, votes=votes)
            remedy = say("对照一张选票：没有印着这个人的，从名单里删去，票改记为另选他人；印着的，不用改")
            yield warning("T281", result.contest.office, found, remedy)


def _last_and_left_empty(canvass: Canvass) -> Iterator[tuple[str, str, CandidateCount]]:
    """Yield like `_mostly_empty` the last of all whom most chose, where the others get a × instead."""
    for result, count in ((result, result.count) for result in canvass.results if result.count):
        for last in {pile.lines[-1] for pile in result.piles if pile.lines} if len(count.candidates) > 2 else ():
            got, others = count.candidates[last], [one for at, one in enumerate(count.candidates) if at != last]
            apart = all(4 * one.abstain < got.abstain for one in others)
            if apart and got.abstain < min(got.approve, sum(one.oppose for one in others)):
                yield result.contest.office, result.contest.candidates[last].name, got


def _mostly_empty(canvass: Canvass) -> Iterator[tuple[str, str, CandidateCount]]:
    """Yield the office, the name and the figures of the few on whom most ballots abstain, where most have a ×."""
    for result, count in ((result, result.count) for result in canvass.results if result.count):
        people = zip(result.contest.candidates, count.candidates, strict=False)
        empty = [(result.contest.office, who.name, got) for who, got in people if 2 * got.abstain > count.valid]
        if 2 * sum(got.oppose for got in count.candidates) > count.valid and 3 * len(empty) < len(count.candidates):
            yield from empty
