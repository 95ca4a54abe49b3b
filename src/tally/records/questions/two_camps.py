"""Several teams that are alike, and unlike the others (几个组一起反常): one typist's slip, or one faulty blank sheet.

Held against all the rest, each of them is hidden by its fellows. So the teams are parted in two by a candidate's share,
and the chance of the hypergeometric law is multiplied by the ways to part them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import reduce
from math import comb, isqrt
from operator import add

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.domain.count import Count
from tally.domain.message import Message, say
from tally.domain.pile_name import pile_called
from tally.domain.problem import Problem
from tally.records.questions.at_stake import concerned, is_told, votes_of
from tally.records.questions.unlike_piles import MOST, is_beyond_chance

_TEAMS, _ONCE_IN = 16, 100  # piles; counts out of one box


def two_camps(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield a sentence where others would be elected, had either camp voted as the other did."""
    whole, piles = result.count, [pile for pile in result.piles if pile.count.valid]
    if not whole or whole.ballots > MOST or not 2 < len(piles) <= _TEAMS:
        return
    _, who, camp = max(_partings(piles, whole), key=lambda parting: parting[0])
    own, rest = (reduce(add, (one.count for one in piles if (one in camp) is side)) for side in (True, False))
    here, elsewhere = (side.candidates[who].approve for side in (own, rest))
    tries = len(whole.candidates) * len(piles) * comb(len(piles), len(camp))
    if not is_beyond_chance(here, own.valid, here + elsewhere, whole.valid, tries, _ONCE_IN):
        return
    votes, sides = votes_of(whole), (own, rest)
    readings = [
        Counter({one: got * whole.valid // side.valid for one, got in votes_of(side).items()}) for side in sides
    ]
    most = max(reading[who] for reading in readings) + isqrt(whole.valid)  # a camp is only a sample
    readings.append(Counter({**votes, who: min(most, whole.valid)}))
    names = tuple(sorted({name for reading in readings for name in concerned(result, votes, reading)}))
    if names and not any(is_told(one, canvass, said) for one in piles):
        yield say(
            "先核对 {piles}：{name}在这{ballots}张里得{votes}票，在其余{others}张里得{elsewhere}票。"
            "要是两边里有一边录错了，关系到{names}是否当选。",
            piles=tuple(pile_called(one.name, result.contest.office) for one in piles if one in camp),
            name=result.contest.candidates[who].name,
            ballots=own.valid,
            votes=here,
            others=rest.valid,
            elsewhere=elsewhere,
            names=names,
        )


def _partings(piles: Sequence[Pile], whole: Count) -> Iterator[tuple[Fraction, int, Sequence[Pile]]]:
    """Yield for each candidate and each line between lesser and greater shares its χ², and the camp of fewer piles."""
    for who, votes in enumerate(one.approve for one in whole.candidates):
        shares = {pile.name: Fraction(pile.count.candidates[who].approve, pile.count.valid) for pile in piles}
        rising, here, own = sorted(piles, key=lambda pile: shares[pile.name]), 0, 0
        for size, pile in enumerate(rising[:-1], start=1):
            here, own = here + pile.count.candidates[who].approve, own + pile.count.valid
            spread = own * (whole.valid - own) * votes * (whole.valid - votes)
            square = Fraction((here * whole.valid - own * votes) ** 2 * whole.valid, spread or 1)
            yield square, who, min(rising[:size], rising[size:], key=len)
