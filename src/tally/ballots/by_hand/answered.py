"""Doubts about a sheet of totals that the rulings answer (已经裁定的): files are read before any ruling is known.

So such a warning carries what it is about, among values that its sentence does not show.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import cast

from tally.ballots.ballot_numbers import number_key
from tally.domain.count import Count
from tally.domain.problem import Problem
from tally.domain.ruling import ReadAs, Ruling

_BALLOTS, _VOTES = "unless_ruled", "unless_counted"


def unless_ruled(problem: Problem, ballots: Iterable[tuple[str, bool]]) -> Problem:
    """Return a warning that falls where each 票号 was ruled on: as void, if it is called so, and else not."""
    return _with(problem, _BALLOTS, tuple((number_key(number), void) for number, void in ballots))


def unless_counted(problem: Problem, contest: str, who: int | str, votes: int) -> Problem:
    """Return a warning that falls where rulings give a candidate (index), or somebody written in, these votes."""
    return _with(problem, _VOTES, (contest, who, votes))


def _with(problem: Problem, key: str, value: object) -> Problem:
    return replace(problem, found=replace(problem.found, values={**problem.found.values, key: value}))


def unanswered(
    problems: Iterable[Problem], rulings: Sequence[Ruling], counts: Mapping[str, Count]
) -> Iterator[Problem]:
    """Yield the problems that stand after the `rulings`, which led to these `counts` by contest."""
    ruled = {(number_key(one.ballot), one.read_as is ReadAs.VOID) for one in rulings}
    for problem in problems:
        ballots = cast("tuple[object, ...]", problem.found.values.get(_BALLOTS, ()))
        contest, who, votes = cast("tuple[str, int | str, int]", problem.found.values.get(_VOTES, ("", "", 0)))
        count = counts.get(contest)
        got = count and (count.candidates[who].approve if isinstance(who, int) else count.write_ins.get(who, 0))
        if got != votes and not (ballots and ruled.issuperset(ballots)):
            yield problem
