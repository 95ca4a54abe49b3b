"""A column 核定 that may have been filled in without the papers (没有对照原票的核定).

It is all or nearly all for one typist, or for whichever entry has the slip. Nothing checks a settlement, so it is asked
about where it decides a seat.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import takewhile

import numpy as np

from tally.ballots.ballot_numbers import in_short
from tally.ballots.by_hand.cut_off import CutOff
from tally.domain.ballot import Batch
from tally.domain.count import Count, in_the_balance
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.double_entry.difference import Difference, Found
from tally.double_entry.elected_by import Person, approvals, counted, elected_by, named
from tally.double_entry.entry import Entry, Typed
from tally.double_entry.team_entry import Team

_ALL = 3  # ballots or figures
_TO_THE_END = 5  # ballots; two typists who slip equally often leave such a run once in sixteen times
_NEARLY_ALL = 4  # ballots for one side to each for the other
_MOST = 512  # differences that people look up


@frozen
class _Settled:
    """A ballot that is settled for one `side`: what it counts for now, and what it would as the other has it."""

    number: str
    side: str
    kept: Count
    dropped: Count


def all_for_one(
    contest: Contest,
    differences: Sequence[Found],
    settled: Mapping[int, str],
    entries: Sequence[Entry],
    election: Election,
) -> Iterator[Problem]:
    """Warn where several ballots or figures are all settled for one typist, and the other's may elect others (T883)."""
    numbers = [*dict.fromkeys(found.first.number for found in differences if isinstance(found.first, Typed))]
    sides = {_side(one, settled) for one in differences}
    figures = sum(isinstance(found.first, Team) for found in differences)
    if max(len(numbers), figures) < _ALL or sides not in ({"甲"}, {"乙"}):
        return
    if (stake := _between(entries, contest, election)) and figures:
        said = say("{count}处差异都核定为{side}，{stake}", count=figures, side=min(sides), stake=stake)
        yield warning("T883", contest.office, said, say("核定是拖下来的，对照签了字的计票单再填；对照过的，不用改"))
    elif stake:
        said = say("票号{numbers}都核定为{side}，{stake}", numbers=in_short(numbers), side=min(sides), stake=stake)
        yield warning("T883", contest.office, said, say("核定是拖下来的，逐张对照原票再填；逐张看过的，不用改"))


def unlikely_settled(
    contest: Contest, differences: Sequence[Found], settled: Mapping[int, str], agreed: Batch, election: Election
) -> Iterator[Problem]:
    """Warn of ballots that are settled as void or short where the other entry has them full, and of a long run for one
    typist, if the other readings of some of them elect others (T613). Slips spoil ballots, and seldom mend them."""
    ballots = [*_each_ballot(contest, differences, settled, election)] if len(differences) <= _MOST else []
    spoilt = [one for one in ballots if _chosen(one.kept) < _chosen(one.dropped) == contest.seats * one.dropped.ballots]
    whole = counted(election, contest, [agreed])
    if spoilt[1:] and (stake := _stake(spoilt, whole, contest, election)):
        found = say(
            "票号{numbers}核定以后是无效或少选的票，另一份录入却正好选满；{stake}",
            numbers=in_short([one.number for one in spoilt]),
            stake=stake,
        )
        remedy = say("“核定”填的是与选票相符的那一份，不是录错的：再看一遍这几张原票；确是这样的，不用改")
        yield warning("T613", contest.office, found, remedy)
    elif (run := _for_one_side(ballots)) and (stake := _stake(run, whole, contest, election)):
        numbers = in_short([one.number for one in run])
        found = say("票号{numbers}都核定为{side}，{stake}", numbers=numbers, side=run[0].side, stake=stake)
        yield warning("T613", contest.office, found, say("核定是拖下来的，逐张对照原票再填；逐张看过的，不用改"))


def _side(found: Found, settled: Mapping[int, str]) -> str:
    """Return for whom a difference is settled, or else the text. A column of the sheet may be pasted into 核定."""
    return {found.a: "甲", found.b: "乙"}.get(text := settled[id(found)], text)


def _each_ballot(
    contest: Contest, differences: Sequence[Found], settled: Mapping[int, str], election: Election
) -> Iterator[_Settled]:
    """Yield the ballots whose cells are all settled for the same typist."""
    sides: dict[tuple[Typed, Typed], set[str]] = defaultdict(set)
    for one in differences:
        if one.kind is Difference.CELL and isinstance(one.first, Typed) and isinstance(one.second, Typed):
            sides[one.first, one.second].add(_side(one, settled))
    for both, (side, *more) in sides.items():
        if not more and side in ("甲", "乙") and both[0].times == both[1].times:
            a, b = (counted(election, contest, [one.batch.taken(np.full(one.times, one.at))]) for one in both)
            yield _Settled(both[0].number, side, *((a, b) if side == "甲" else (b, a)))


def _chosen(ballots: Count) -> int:
    return sum(who.approve for who in ballots.candidates) + sum(ballots.write_ins.values())


def _for_one_side(ballots: Sequence[_Settled]) -> list[_Settled]:
    """Return the ballots of the side that has nearly all, or all from some row to the last."""
    for side, times in Counter(one.side for one in ballots).most_common(1):
        if times >= max(_TO_THE_END, _NEARLY_ALL * (len(ballots) - times)):
            return [one for one in ballots if one.side == side]
    last = [*takewhile(lambda one: one.side == ballots[-1].side, reversed(ballots))]
    return last[::-1] if len(last) >= _TO_THE_END else []


def _stake(ballots: Sequence[_Settled], whole: Count, contest: Contest, election: Election) -> Message | None:
    """Say whose election hangs on whether any of some ballots are as the other entry has them."""
    gains, losses = Counter[Person](), Counter[Person]()
    for one in ballots:
        kept, dropped = (Counter(approvals(election, contest, some)) for some in (one.kept, one.dropped))
        gains, losses = gains + (dropped - kept), losses + (kept - dropped)
    if _is_a_part(whole.ballots, contest, election):
        return _in_a_part(named(contest, gains + losses))
    votes, need = approvals(election, contest, whole), CutOff.of(election, contest).need()
    return _decides(named(contest, in_the_balance(votes, contest.seats, need, gains, losses)))


def _between(entries: Sequence[Entry], contest: Contest, election: Election) -> Message | None:
    """Say what depends on which entry is right."""
    counts = [counted(election, contest, entry.piles(contest)) for entry in entries]
    if _is_a_part(max(one.ballots for one in counts), contest, election):
        one, other = (approvals(election, contest, some).items() for some in counts)
        return _in_a_part(named(contest, {who for who, _ in one ^ other}))
    first, second = (elected_by(election, contest, entry.piles(contest)) for entry in entries)
    return _decides(named(contest, first ^ second))


def _is_a_part(ballots: int, contest: Contest, election: Election) -> bool:
    """Whether so many are one team's ballots, of which nobody knows yet whom they elect."""
    return 10 * ballots < 9 * (contest.issued or election.attendance.present or 0)


def _in_a_part(names: Sequence[str]) -> Message | None:
    return say("{names}的得票因此不同；这里只是一部分选票，看不出是否关系到当选", names=names) if names else None


def _decides(names: Sequence[str]) -> Message | None:
    return say("这关系到{names}是否当选", names=names) if names else None
