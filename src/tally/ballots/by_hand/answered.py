"""Doubts about a sheet of totals that the rulings answer (已经裁定的): files are read before any ruling is known.

So such a warning carries what it is about, among values that its sentence does not show.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import cast

from tally.ballots.ballot_numbers import number_key
from tally.ballots.layouts.office_titles import committees_in
from tally.domain.count import Count
from tally.domain.election import Election
from tally.domain.problem import Problem
from tally.domain.regex import regex
from tally.domain.ruling import ReadAs, Ruling

VOID = regex("(?<!部分)无效|废")
_BALLOTS, _VOTES = "unless_ruled", "unless_counted"


def unless_ruled(problem: Problem, ballots: Iterable[tuple[str, str]]) -> Problem:
    """Return a warning that falls where each 票号 was ruled on as the line beside it says."""
    return _with(problem, _BALLOTS, tuple(ballots))


def unless_counted(problem: Problem, contest: str, who: int | str, votes: int) -> Problem:
    """Return a warning that falls where rulings give a candidate (index), or somebody written in, these votes."""
    return _with(problem, _VOTES, (contest, who, votes))


def _with(problem: Problem, key: str, value: object) -> Problem:
    return replace(problem, found=replace(problem.found, values={**problem.found.values, key: value}))


def unanswered(
    problems: Iterable[Problem], rulings: Sequence[Ruling], counts: Mapping[str, Count], election: Election
) -> Iterator[Problem]:
    """Yield the problems that stand after the `rulings`, which led to these `counts` by contest."""
    for problem in problems:
        ballots = cast("tuple[tuple[str, str], ...]", problem.found.values.get(_BALLOTS, ()))
        contest, who, votes = cast("tuple[str, int | str, int]", problem.found.values.get(_VOTES, ("", "", 0)))
        count = counts.get(contest)
        got = count and (count.candidates[who].approve if isinstance(who, int) else count.write_ins.get(who, 0))
        ruled = (any(_answers(one, number, line, election) for one in rulings) for number, line in ballots)
        if got != votes and not (ballots and all(ruled)):
            yield problem


def _answers(ruling: Ruling, number: str, line: str, election: Election) -> bool:
    """Whether a ruling is of the ballot, committee and candidate that a line names, and voids it if the line does."""
    contest, void = election.contest(ruling.contest), ruling.read_as is ReadAs.VOID
    if number_key(number) != number_key(ruling.ballot) or void != bool(VOID.search(line)):
        return False
    offices, named = committees_in(line), {at for at, who in enumerate(contest.candidates) if who.key in line}
    return (not offices or offices >= committees_in(contest.office)) and (
        void or not named or ruling.candidate in named
    )
