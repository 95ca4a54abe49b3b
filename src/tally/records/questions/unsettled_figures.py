"""Figures of tally sheets (计票单) that add up, and that decide a seat if they were meant as approvals."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import islice, pairwise

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.records.questions.at_stake import Votes, concerned, decided_by, is_told, votes_of, within_reach

_A_HEAP, _SELDOM = 8, 14  # ballots, and one in so many
_FAR_MORE = 4  # times anybody else's abstentions


def unsettled_figures(canvass: Canvass) -> Iterator[Problem]:
    """Warn (T888) of marks that a team could not read, which on single ballots would go to the scrutineers, and of
    abstentions that seem to have changed places with the approvals."""
    lacking = any(one.code == "T872" for one in canvass.remarks)
    for result in canvass.results:
        if result.count and (sheets := [pile for pile in result.piles if not pile.seen]):
            votes = votes_of(result.count)
            yield from _unread(result, votes, sheets)
            yield from _made_up(result, votes, sheets[0]) if len(result.piles) == 1 and not lacking else ()
            yield from _swapped(result, votes, sheets[0]) if len(result.piles) == 1 else ()  # several are compared


def lines_again(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about a line that repeats its neighbour (T888), where no slip was `said` to be in any pile."""
    for result in canvass.results:
        sheets = [one for one in result.piles if not one.seen]  # one that is wrong makes the others look so
        if result.count and sheets and not any(is_told(one, canvass, said) for one in result.piles):
            votes = votes_of(result.count)
            yield from islice((one for sheet in sheets for one in _line_again(result, votes, sheet)), 1)


def _unread(result: ContestResult, votes: Votes, sheets: list[Pile]) -> Iterator[Problem]:
    piles = {
        pile.name: Counter[int | str](dict(enumerate(one.unclear for one in pile.count.candidates))) for pile in sheets
    }
    if names := decided_by(result, votes, sum(piles.values(), Counter()), singly=True):
        found = say("计票单上有无法辨认、部分无效的格，没有算作赞成；这关系到{names}是否当选", names=names)
        remedy = say("请监票人看这几张票：认定为赞成的，改正计票单；已经看过的，不用改")
        yield warning("T888", next(name for name, unclear in piles.items() if +unclear), found, remedy)


def _made_up(result: ContestResult, votes: Votes, sheet: Pile) -> Iterator[Problem]:
    """Ask where many ballots give nothing to anybody: a heap that nobody called out ends there when sums are made to
    come out."""
    count = sheet.count
    blank = min(who.abstain for who in count.candidates) if len(count.candidates) > 2 else 0
    for ballots, what in (
        (blank, say("每个人都至少有{count}票弃权", count=blank)),
        (count.ballots - count.valid, say("无效票有{count}张", count=count.ballots - count.valid)),
    ):
        many = ballots >= max(_A_HEAP, count.ballots // _SELDOM)
        if many and (names := within_reach(result, votes, ballots)):
            found = say("{what}，多得少见：可能有一摞没有唱到；这关系到{names}是否当选", what=what, names=names)
            yield warning("T888", sheet.name, found, say("数一数空白票和无效票；张数相符的，不用改"))


def _swapped(result: ContestResult, votes: Votes, sheet: Pile) -> Iterator[Problem]:
    for at, own in enumerate(sheet.count.candidates):
        others = [one.abstain for place, one in enumerate(sheet.count.candidates) if place != at]
        odd = own.abstain > max(own.approve, _FAR_MORE * max(others, default=own.abstain))
        if odd and (names := decided_by(result, votes, Counter({at: own.abstain - own.approve}), singly=True)):
            found = say("有一人的弃权比别人多得多，像是与赞成抄反了；这关系到{names}是否当选", names=names)
            yield warning("T888", sheet.name, found, CHECK_THE_TALLY_SHEET)


def _line_again(result: ContestResult, votes: Votes, sheet: Pile) -> Iterator[Problem]:
    """Ask about two equal lines one above the other, where the other piles, or else the seats left unused, speak for
    far other votes: the eye may have slipped. Each line adds up all the same."""
    count, people, whole = sheet.count, result.contest.candidates, result.count or sheet.count
    unused, others = result.contest.seats * count.valid - votes_of(count).total(), whole.valid - count.valid
    for pair in (pair for pair in pairwise(sheet.lines) if count.candidates[pair[0]] == count.candidates[pair[1]]):
        for who in pair:
            own = count.candidates[who].approve
            most = min(own + unused, count.valid)
            meant = (votes[who] - own) * count.valid // others if others else most
            far = abs(meant - own) >= max(_A_HEAP // 2, count.valid // 4)
            utmost = most if meant > own else 0  # what the paper may have
            if far and (names := concerned(result, votes, Counter({**votes, who: votes[who] - own + utmost}))):
                found = say(
                    "{people}相邻两行的数完全相同，可能抄串了行；这关系到{names}是否当选",
                    people=tuple(people[at].name for at in pair),
                    names=names,
                )
                yield warning("T888", sheet.name, found, CHECK_THE_TALLY_SHEET)
