"""Candidates who are known by their number or letter on the ballot (候选人序号), and texts that only seem to be one.

Where nothing but the ballots tells who stood, 1-7, 67 and 3号 would each be one more person.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import count

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex

_FROM_TO = regex(r"(\d{1,3}|[A-Za-z])号?[-~～—–至到]{1,2}(\d{1,3}|[A-Za-z])号?")
_ONE = regex(r"第?0*(\d{1,3})[号.。]?")
_TELLING = 3  # candidates numbered from 1 without a gap


def misnumbered_people(keys: Sequence[str], places: Sequence[str]) -> Iterator[Problem]:
    """Ask about a range of others, two of them without a sign between, or one of them written otherwise (T281).

    >>> [one.place for one in misnumbered_people(["1", "2", "3", "4", "1-3", "34", "2号", "5"], "ABCDEFGH")]
    ['E', 'F', 'G']
    >>> [*misnumbered_people([*map(str, range(1, 14))], "ABCDEFGHIJKLM")]
    []
    """
    numbers = [int(one[1]) if (one := _ONE.fullmatch(key)) else None for key in keys]
    first = {number: at for at, number in reversed([*enumerate(numbers)]) if number is not None}
    known = {*keys, *map(str, first)}
    last = next(number for number in count() if number + 1 not in first)
    for at, (key, number) in enumerate(zip(keys, numbers, strict=True)):
        ends = _FROM_TO.fullmatch(key)
        joined = number is not None and number > 2 * len(first) and last >= _TELLING and known.issuperset(str(number))
        if (ends and known.issuperset(ends.groups())) or (joined and 2 * last > len(first)):
            found = say("“{name}”像是几个序号连在了一起，已算作另一名候选人", name=key)
            yield warning("T281", places[at], found, say("是几个人的，一个一个写出来，用“、”分开"))
        elif number is not None and keys[first[number]] != key:
            found = say("“{name}”像是同一个人又写了一遍，已算作另一名候选人", name=key)
            yield warning("T281", places[at], found, say("是同一个人的，各处改成同一种写法"))
