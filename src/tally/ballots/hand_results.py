"""What people have counted by hand and noted in a ballot file (手工数的结果), where its ballots give something else.

Such figures may be of all teams together, so they are compared only with a pile that is the whole count.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import permutations

import numpy as np

from tally.ballots.headings import HEADER_WITHIN
from tally.ballots.own_words import most_ballots
from tally.ballots.remarks import Pile
from tally.domain.election import Election
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

_VOTES = frozenset({"得票", "得票数", "票数", "总票数"})
_ROWS = 100
_REMEDY = say("对照选票，看是手工数错了，还是录错了；已经裁定的，不用改")


def more_void(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where a sheet speaks of more void ballots than can be among its own (T857)."""
    notes = (grid.texts[code] for code in grid.texts.words if "张" in grid.texts[code])
    for note in notes if piles and all(_is_whole(pile, election) for pile in piles) else ():
        if said := re.search(r"(?<!部分)(?:无效票?|废票)[:：\s]*(\d{1,4})张", note):
            if int(said[1]) > (most := sum(map(_perhaps_void, piles))):
                found = say("表里写着“{text}”，录入的票里至多{count}张无效", text=said[0], count=most)
                yield warning("T857", grid.place(), found, _REMEDY)
            return


def other_order(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where a list of the candidates' votes puts one before another who has more on the ballots (T857)."""
    for head in grid.rows_with(_VOTES.__contains__, HEADER_WITHIN, digits=False)[:1]:
        columns = [at for at, text in enumerate(grid.row_texts(head)) if text in _VOTES]
        rows = [grid.row_texts(row) for row in range(head + 1, min(grid.rows, _ROWS))]
        listed = [
            (name_key(row[at - 1]), int(row[at])) for row in rows for at in columns if re.fullmatch(r"\d{1,9}", row[at])
        ]
        for pile in (pile for pile in piles if _is_whole(pile, election)):
            people = pile.contest.candidates
            noted = [[votes for key, votes in listed if key == who.key] for who in people]
            typed = (pile.batch.marks[:, ~pile.void] == Mark.APPROVE).sum(axis=1)
            for one, other in permutations(range(len(people)), 2) if {*map(len, noted)} == {1} else ():
                if noted[one] > noted[other] and typed[one] < typed[other]:
                    found = say(
                        "这里{one}的票比{other}多，录入的选票正相反", one=people[one].name, other=people[other].name
                    )
                    yield warning("T857", grid.place(head), found, _REMEDY)
                    break


def _is_whole(pile: Pile, election: Election) -> bool:
    return pile.batch.ballots >= most_ballots(pile.contest, election)


def _perhaps_void(pile: Pile) -> int:
    marks = pile.batch.marks
    return int(
        np.count_nonzero(pile.void | (marks >= Mark.ILLEGIBLE).any(axis=0) | (marks != Mark.APPROVE).all(axis=0))
    )
