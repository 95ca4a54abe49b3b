"""A hand count in no known layout (认不出排法的唱票表), known by its numbers alone.

A sheet that holds the very votes of most candidates is a count of them, whatever stands round the figures.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

import numpy as np

from tally.ballots.by_hand.cut_off import CutOff
from tally.ballots.by_hand.labels import is_other_list
from tally.ballots.by_hand.results import REMEDY, all_approvals, votes_against
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_NUMBER = regex(r"(?<![\d.])\d{1,6}(?![\d.%％号年月日岁张名人])")
_BEHIND = regex(r"[\s:：得]*(\d{1,6})[票\s]")
_OTHERWISE = frozenset({"年龄", "票号", "序号", "编号"})
_COUNTED_AGAIN = regex(r"(?i)sheet\d*|(手工|人工)?(复[核点查]|重[数点计]|唱票|核对)(表|单|记录|结果)?")
_OF_OTHER_THINGS = regex("[龄岁]|[票编位间]号|[得评总]分|人数|预选|推荐|[轮次]|会场|原票?数")
_OF_MAJORITIES = frozenset({"实到", "需要"})  # head the table of votes needed in the forms for counting by hand
_FEW_CELLS = 60
_TELLING = 4  # different figures that agree
_EACH = 5  # numbers for a candidate; among more, any would be found
_MOST_TEXTS, _LONGEST = 500, 400


def by_numbers_alone(grid: Grid, piles: Sequence[AnyPile], contest: Contest, election: Election) -> Iterator[Problem]:
    """Warn where somebody's votes are not there, and a figure near them that is left over would elect others (T857)."""
    if len(grid.texts) > _MOST_TEXTS or is_other_list(grid) or _OF_MAJORITIES.issubset(grid.texts):
        return
    numbers = {int(number) for text in grid.texts for number in _NUMBER.findall(text[:_LONGEST])}
    if not _TELLING < len(numbers) <= _EACH * len(contest.candidates):
        return
    (votes, most), present = all_approvals(piles, contest), election.attendance.present or 0
    counted_off = next(number for number in range(1, len(numbers) + 2) if number not in numbers)  # 1, 2, 3, …
    agree = {got for got in votes if got in numbers and got > counted_off}
    if len(agree) < _TELLING or 2 * len(agree) <= len({*votes}):
        return
    cut_off = CutOff.of(election, contest, piles)
    spare = sorted(numbers - {*votes, present, present // 2, present // 2 + 1, sum(pile.ballots for pile in piles)})
    for at, got in enumerate(votes):
        near = [number for number in spare if 4 * abs(number - got) <= got]
        for noted in near if numbers.isdisjoint(range(got, most[at] + 1)) else ():
            if cut_off.concerned(votes, [*votes[:at], noted, *votes[at + 1 :]]):
                found = say(
                    "这里写着多数候选人的得票，却没有{name}的{typed}票；对不上的数有{numbers}",
                    name=contest.candidates[at].name,
                    typed=got,
                    numbers=(*map(str, near),),
                )
                yield warning("T857", grid.place(), found, REMEDY)
                return


def by_their_rows(grid: Grid, piles: Sequence[AnyPile], contest: Contest, election: Election) -> Iterator[Problem]:
    """Warn of a recount of a few people, a row each, whose figures or their sums would elect others (T857)."""
    if grid.filled() > _FEW_CELLS or not _COUNTED_AGAIN.fullmatch(grid.sheet) or is_other_list(grid):
        return
    words = " ".join(grid.words_within(grid.rows))
    votes, most = all_approvals(piles, contest)
    against = bool(re.search("反对|不赞成|不同意|×", words)) and not re.search("(?<!不)(赞成|同意)|得票|○", words)
    opposed: list[int] = [*map(sum, zip(*(votes_against(pile, contest) for pile in piles), strict=True))]
    typed, noted = opposed if against else votes, {}
    for row in () if _OF_OTHER_THINGS.search(words) else np.flatnonzero(grid.codes.any(axis=0)).tolist():
        texts = grid.row_texts(row)
        named = [
            (at, column)
            for column, text in enumerate(texts)
            for at, who in enumerate(contest.candidates)
            if who.key in text
        ]
        for at, column in named if len(named) == 1 else ():
            figures = [int(text) for text in texts[column + 1 :] if text.isdecimal() and len(text) < 7]
            nearest = min((*figures, sum(figures)), key=lambda one: abs(one - typed[at]))
            if 4 * (most[at] - votes[at]) < 4 * abs(nearest - typed[at]) <= typed[at]:
                noted[at] = row, nearest
    moved = {at: (typed[at] - figure if against else figure - typed[at]) for at, (_, figure) in noted.items()}
    if CutOff.of(election, contest, piles).concerned(votes, [got + moved.get(at, 0) for at, got in enumerate(votes)]):
        at, (row, figure) = min(noted.items())
        found = say(
            "这里{name}是{noted}票，录入的是{typed}票", name=contest.candidates[at].name, noted=figure, typed=typed[at]
        )
        yield warning("T857", grid.place(row), found, REMEDY)


def of_those_written_in(grid: Grid, piles: Sequence[AnyPile], election: Election, but: set[str]) -> Iterator[Problem]:
    """Warn where more than half of the votes stand behind a name that is written on fewer ballots (T857)."""
    typed = Counter(name.key for pile in piles if isinstance(pile, Batch) for name in pile.write_ins if name.key)
    typed = sum((Counter(pile.count.write_ins) for pile in piles if not isinstance(pile, Batch)), typed)
    if not typed or is_other_list(grid):
        return
    ballots = sum(pile.ballots for pile in piles)
    half = (election.attendance.present or ballots) // 2
    for name, times in (one for one in typed.most_common(_TELLING) if one[0] not in but):
        cells = np.argwhere(grid.told(re.compile(re.escape(name)).search)[grid.codes])
        for column, row in cells[-_MOST_TEXTS:].tolist():
            said = _BEHIND.match(f"{grid.text(row, column).partition(name)[2]} {grid.text(row, column + 1)} ")
            if (
                said
                and max(times, half) < int(said[1]) <= ballots
                and not _OTHERWISE.intersection(grid.column_texts(column + 1)[:row])
            ):
                found = say("这里{name}是{noted}票，录入的是{typed}票", name=name, noted=int(said[1]), typed=times)
                yield warning("T857", grid.place(row, column), found, REMEDY)
