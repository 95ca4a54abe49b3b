"""A 票号 in two piles (重号, T355), and which of three things has happened.

Each file was numbered by itself; or all teams got one numbered form and left the others' rows empty; or one number was
mistyped, one ballot typed twice. Only the first is mended by a setting: it would let the last through.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from tally.ballots.ballot_numbers import in_short
from tally.counting.gaps import gaps
from tally.counting.numberings import of_every_ballot
from tally.counting.seen_numbers import SHOWN_AT_MOST, Numbers, doubles
from tally.domain.election import Contest
from tally.domain.message import NOTHING, Message, say
from tally.domain.problem import FEW, Problem, error

_HUNDRED = 100  # teams begin at 1, or at 101
EACH_BY_ITSELF = say(
    '核对是否重复录入；各文件分别编号的，写 [input] numbering = "per-file"（分点计票的，各点也要照它再计）'
)
NUMBERED_BEFOREHAND = say("票号是预先编好的：各组的表里只留自己录的票，前面、后面只有票号的行都删去")


def number_twice(contest: Contest, where: str, number: str, first: str, remedy: Message) -> Problem:
    """Return the problem of a 票号 that a ballot of another pile has already."""
    found = say("{office}票号{number}在 {first} 里已有", office=contest.office, number=number, first=first)
    return error("T355", where, found, remedy)


def within_heaps(piles: Sequence[tuple[str, Numbers]]) -> Iterator[Problem]:
    """Refuse numbers that a heap spells out (1-6) and another row has too (5, 5-8), in named piles of one numbering."""
    parts = of_every_ballot([numbers for _, numbers in piles]) if any(numbers.heaps for _, numbers in piles) else ()
    if twice := [*map(str, doubles(parts))]:
        holding = tuple(name for (name, _), part in zip(piles, parts, strict=True) if any(map(part.has, twice)))
        found = say("票号{numbers}含在一行几张的票号里，别的行也有：{files}", numbers=in_short(twice), files=holding)
        remedy = say("再数一遍这几摞：同一张票录了两遍的，只留一处，票号和张数一起改；不是同一张的，改成不同的票号")
        yield error("T355", holding[0], found, EACH_BY_ITSELF if sum(part.has("1") for part in parts) > 1 else remedy)


def what_to_mend(parts: Sequence[Numbers], twice: Sequence[int | str]) -> Message:
    """Return the remedy for numbers that stand `twice`: the setting, unless the piles go on from each other."""
    shared = [sum(part.has(str(number)) for number in twice) for part in parts]
    starts = [int(part.runs[0][0]) for part, count in zip(parts, shared, strict=True) if count and part.runs[0].size]
    anew = len(twice) >= SHOWN_AT_MOST or (len(twice) > 1 and len({*starts}) < len(starts))
    within = any(count and 2 * count >= part.size for part, count in zip(parts, shared, strict=True))
    if anew or (within and all(start % _HUNDRED <= FEW for start in starts)):  # 50 and 51 alone were typed again
        return EACH_BY_ITSELF
    lacking = tuple(gaps(parts, len(twice))[:FEW])
    clue = say("没有票号{numbers}；{more}", numbers=lacking, more=NOTHING) if lacking else NOTHING
    return say("{clue}两处都对照原票：票号写错的，改正；同一张票录了两遍的，删去一行", clue=clue)


def traced_to_the_form(problems: Sequence[Problem]) -> list[Problem]:
    """Mark what is said of untyped rows (T684) where these are other teams' ballots. Where nothing is, the rows
    without marks are called blank ballots, in a file with numbers of its own."""
    if all(one.code != "T684" for one in problems):
        return [replace(one, remedy=EACH_BY_ITSELF) if one.remedy == NUMBERED_BEFOREHAND else one for one in problems]
    if all(one.remedy != NUMBERED_BEFOREHAND for one in problems):
        return [*problems]
    return [replace(one, follows=True) if one.code == "T684" else one for one in problems]
