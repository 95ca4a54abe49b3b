"""A 票号 that seems to be counted twice (重号), though no two cells that must differ hold the same."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from tally.ballots.ballot_numbers import MOST_SHOWN, in_short
from tally.counting.canvass import Pile
from tally.counting.numberings import numberings, of_every_ballot
from tally.counting.seen_numbers import FEW, Numbers, doubles
from tally.counting.shared_numbers import within_heaps
from tally.counting.twice.even_deal import TEAMS
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, warning

_PICKED = 3  # numbers for each ballot
_A_RUN = 10  # ballots from the first on, which nobody picks
_REMEDY = say("核对是否重复录入了同一张票；票号不能重复")


def numbered_twice(piles: Sequence[Pile], *, each_from_one: bool) -> Iterator[Problem]:
    """Warn (T355) of piles that may be numbered `each_from_one`, run on instead and overlap, or hold a few of the
    others' numbers; of a number that is also within a heap's 1-12; and of A-44 beside A-044."""
    parts = [of_every_ballot([pile.numbers])[0] for pile in piles]
    apart = each_from_one and sum(map(_is_from_one, parts)) != 1
    groups = numberings(parts) if apart else [[*range(len(piles))]]
    yield from _picked(piles, parts, groups) if 1 < len(groups) <= TEAMS else ()
    for group in groups:
        own = [piles[at] for at in group]
        yield from (each_from_one and [*_in_two_piles(own)]) or [*_in_heaps(own)] or _with_noughts(own)


def _is_from_one(numbers: Numbers) -> bool:
    """Whether a pile has a numbering of its own, and not some ballots picked from another, the first among them."""
    _, stops = numbers.runs
    if not numbers.has("1"):
        return False
    return int(stops.max(initial=0)) <= _PICKED * numbers.size + 1 or int(stops.min()) > max(_A_RUN, numbers.size // 2)


def _picked(piles: Sequence[Pile], parts: Sequence[Numbers], groups: Sequence[Sequence[int]]) -> Iterator[Problem]:
    """Warn of a few ballots with numbers that every numbering which reaches so far has used already. Ballots that were
    laid aside and typed later have left their gaps; these were typed again."""
    whole = [Numbers.together([parts[at] for at in group]) for group in groups]
    for (at, *more), own in zip(groups, whole, strict=True):
        if more or own.texts or not 0 < own.size <= _A_RUN or _is_from_one(own):
            continue
        numbers = [number for run in zip(*own.runs, strict=True) for number in range(*run)]
        others = [one for one in whole if one is not own and _is_from_one(one) and not one.texts]
        reach = [(one, str(number)) for number in numbers for one in others if number <= one.runs[1].max()]
        if len({number for _, number in reach}) == own.size and all(one.has(number) for one, number in reach):
            found = say(
                "这里只有票号{numbers}，别的摞里这些票号也都有，都已计入", numbers=in_short([*map(str, numbers)])
            )
            remedy = say("是又录了一遍的，在原来那几行上改，不计这一份；是另一些票的，不用改")
            yield warning("T355", piles[at].name, found, remedy)


def _in_two_piles(piles: Sequence[Pile]) -> Iterator[Problem]:
    if twice := tuple(map(str, doubles([pile.numbers for pile in piles]))):
        holding = tuple(pile.name for pile in piles if any(map(pile.numbers.has, twice)))
        named = {"numbers": twice if len(twice) <= MOST_SHOWN else in_short(twice), "files": holding}
        found = say("票号{numbers}在两个文件里都有，都已计入：{files}", **named)
        if len({name.partition(" › ")[0] for name in holding}) == 1:
            found = say("票号{numbers}在两摞里都有，都已计入：{files}", **named)
        late = next((pile.name for pile in piles if pile.name in holding and not pile.numbers.has("1")), "")
        remedy = say("各组分别编号的，是 {pile} 少了开头的几张；不是的，{remedy}", pile=late, remedy=_REMEDY)
        yield warning("T355", holding[0], found, remedy if late and len(twice) > MOST_SHOWN else _REMEDY)


def _in_heaps(piles: Sequence[Pile]) -> Iterator[Problem]:
    """Only ask what is refused within one numbering: these piles may each have their own."""
    for one in within_heaps([(pile.name, pile.numbers) for pile in piles]):
        yield replace(one, severity=Severity.WARNING)


def _with_noughts(piles: Sequence[Pile]) -> Iterator[Problem]:
    first: dict[str, str] = {}
    for pile in (pile for pile in piles if len(pile.numbers.texts) <= FEW):
        spelt = ((first.setdefault(re.sub(r"(?<!\d)0+(?=\d)", "", text), text), text) for text in pile.numbers.texts)
        if twice := [f"{one} = {other}".upper() for one, other in spelt if one != other]:
            found = say("这些票号只差前面的0，都已计入：{numbers}", numbers=in_short(twice))
            yield warning("T355", pile.name, found, _REMEDY)
