"""Honest teams that stack their ballots before typing, put through every test for copies at once.

Each test alone is measured elsewhere; people meet all of them together.

`python tests/trust/stacked_piles.py 10000`
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from building import a_contest, an_election
from tally.counting.kernel import count
from tally.counting.patterns import patterns_of
from tally.counting.pile_count import PileCount
from tally.counting.seen_numbers import Numbers
from tally.counting.twice.piles_twice import ballots_given_twice
from tally.domain.problem import Problem, errors_among
from trust import copied_piles
from trust.copied_piles import Ballots, Chance, a_batch, an_electorate

Habit = Callable[[Ballots, Chance], Ballots]


def by(keys: Callable[[Ballots], Any]) -> Habit:
    """Stack by some keys, the last one first; within a stack ballots lie as they came."""
    return lambda ballots, _: ballots[:, np.lexsort(np.atleast_2d(keys(ballots)))]


def largest_first(stacks: Any) -> Any:
    return stacks, -np.bincount(stacks)[stacks]


HABITS: dict[str, Habit] = {habit.__name__: habit for habit in copied_piles.HABITS} | {
    "first_cross": by(lambda marks: (marks != 1).argmax(axis=0)),
    "last_cross": by(lambda marks: (marks[::-1] != 1).argmax(axis=0)),
    "largest_stack": by(lambda marks: largest_first((marks != 1).argmax(axis=0))),
    "one_candidate": by(lambda marks: marks[-1]),
    "two_rivals": by(lambda marks: marks[-2:]),
    "all_columns": by(lambda marks: marks[::-1]),
    "number_chosen": by(lambda marks: (marks == 1).sum(axis=0)),
}


def crossing_out(chance: Chance, candidates: int, seats: int) -> Callable[[int], Ballots]:
    """Return electors who cross out just as many as they must, some candidates more often than others."""
    disliked = chance.normal(0, chance.choice((0, 1, 2)), (candidates, 1))

    def fill_in(ballots: int) -> Ballots:
        ranks = (disliked + chance.gumbel(size=(candidates, ballots))).argsort(axis=0).argsort(axis=0)
        return np.where(ranks < seats, 1, 2).astype(np.uint8)

    return fill_in


def an_honest_hall(chance: Chance, habit: str) -> list[list[Ballots]]:
    """Return each contest's piles: the teams' own, or all of them below each other in one sheet."""
    teams, size = chance.choice(((2, 60), (3, 20), (3, 50), (4, 30), (6, 20), (8, 30), (10, 12), (20, 8)))
    one_sheet, hall = chance.random() < 1 / 3, []
    for candidates in (int(chance.choice((6, 9, 11))), int(chance.choice((4, 6))))[: chance.integers(1, 3)]:
        fill_in = crossing_out(chance, candidates, candidates * 5 // 6)
        if chance.random() < 1 / 3:
            fill_in = an_electorate(chance, candidates, float(chance.choice((0.3, 0.6))))
        piles = [HABITS[habit](fill_in(size), chance) for _ in range(teams)]
        hall.append([np.hstack(piles)] if one_sheet else piles)
    return hall


def said_of(hall: Sequence[Sequence[Ballots]]) -> list[Problem]:
    """Return all that a count says of copies among these piles."""
    contests = [
        a_contest(len(piles[0]) * 5 // 6, "ABCDEFGHIJK"[: len(piles[0])], id=key, office=office)
        for piles, key, office in zip(hall, ("committee", "discipline"), ("党委委员", "纪委委员"), strict=False)
    ]
    election, counted = an_election(*contests), dict[str, list[PileCount]]()
    for contest, piles in zip(contests, hall, strict=True):
        for team, marks in enumerate(piles, 1):
            batch = replace(a_batch(contest.id, marks), name=f"第{team}组.xlsx › {contest.office}")
            figures = count(batch, contest, election.method, None)
            pile = PileCount(contest.id, batch.name, figures, batch.ballots, Numbers(), patterns=patterns_of(batch))
            counted.setdefault(contest.id, []).append(pile)
    return ballots_given_twice(election, counted)


def verdict(problems: Sequence[Problem]) -> str:
    return "refused" if errors_among(problems) else "said" if problems else ""


def nth_hall(nth: int) -> tuple[str, list[list[Ballots]]]:
    habit = [*HABITS][nth % len(HABITS)]
    return habit, an_honest_hall(np.random.default_rng((7, nth)), habit)


if __name__ == "__main__":
    told = Counter((habit, verdict(said_of(hall))) for habit, hall in map(nth_hall, range(int(sys.argv[1]))))
    for habit in HABITS:
        print(f"{habit}: {told[habit, 'refused']} refused, {told[habit, 'said']} said, {told[habit, '']} quiet")
    sys.exit(any(word == "refused" for _, word in told))
