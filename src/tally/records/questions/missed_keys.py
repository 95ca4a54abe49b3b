"""Whether rows that a missed key has moved by a column (错了一列的几行) bear on who is elected."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from tally.ballots.ballot_numbers import in_short
from tally.ballots.traces.filled_rows import is_an_exception
from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.slips.one_key_short import TELLING
from tally.counting.slips.why_withheld import Why, Withheld
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THE_SIGNS
from tally.records.questions.at_stake import Votes, concerned, is_told, votes_of

_BOTH_WAYS = (Why.KEY_MISSED, Why.ONLY_SO)


def missed_tabs(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about cells with several signs where the marks behind them decide (T888): moved up by a column, a ballot
    gives to one what it takes from the next."""
    what = say("有一格录着两个同样的符号，或挤着几个符号：要是少按了 Tab，后面的符号都错了列")
    for result, pile in ((one, pile) for one in canvass.results for pile in one.piles):
        behind = [one for one in pile.withheld if one.why == Why.DOUBLED]
        if behind and result.count and not is_told(pile, canvass, said):
            votes, moved = votes_of(result.count), Counter(who for one in behind for who in one.people * 2)
            readings = (Counter({**votes, who: votes[who] + by}) for who in moved for by in (moved[who], -moved[who]))
            yield from _asked(result, pile, behind, what, readings)


def missed_keys(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about rows that are one cell short where moving them back may elect another (T888). The rows of all piles
    count together: every team has a typist."""
    what = say("与别的票不同，这几张只有行末或行首一格是弃权：要是少按、多按了一键，别的符号都错了一列")
    for result in canvass.results:
        piles = _filled_throughout(result.piles)
        rows = [one for pile in piles for one in pile.withheld]
        gains, losses = (Counter(who for one in rows if one.why == why for who in one.people) for why in _BOTH_WAYS)
        for pile in piles if result.count and (gains or losses) else ():
            short = [one for one in pile.withheld if one.why == Why.KEY_MISSED]
            if short and result.count and not is_told(pile, canvass, said):
                yield from _asked(result, pile, short, what, _exchanges(votes_of(result.count), gains, losses))


def _filled_throughout(piles: Sequence[Pile]) -> Sequence[Pile]:
    """Return the piles whose short rows are exceptions. A small one says little alone: all piles must show that
    cells are seldom left empty."""
    short, gaps = (
        {(pile.name, one.number) for pile in piles for one in pile.withheld if one.why in reasons}
        for reasons in ((Why.KEY_MISSED,), (Why.GAP, Why.SKIPPED))
    )
    ballots = sum(pile.count.ballots for pile in piles)
    habit = ballots >= TELLING and is_an_exception(len(short), len(gaps - short), ballots)
    return [pile for pile in piles if habit or pile.count.ballots >= TELLING]


def _exchanges(votes: Votes, gains: Votes, losses: Votes) -> Iterator[Votes]:
    """Yield the figures if everybody with fewer votes than some figure gained, and all others lost."""
    for line in sorted({*votes.values(), max(votes.values()) + 1}):
        yield Counter({who: got + gains[who] if got < line else got - losses[who] for who, got in votes.items()})


def _asked(
    result: ContestResult, pile: Pile, ballots: Sequence[Withheld], what: Message, readings: Iterable[Votes]
) -> Iterator[Problem]:
    votes = votes_of(result.count) if result.count else Votes()
    if names := tuple(sorted({name for other in readings for name in concerned(result, votes, other)})):
        numbers = in_short([*dict.fromkeys(one.number for one in ballots)])
        found = say("票号{numbers}：{what}；这关系到{names}是否当选", numbers=numbers, what=what, names=names)
        yield warning("T888", pile.name, found, CHECK_THE_SIGNS)
