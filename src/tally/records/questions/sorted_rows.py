"""Sorting a sheet (排序) scatters the rows of a slip. Their 票号 tell how they were typed, so it is asked once more."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from tally.ballots.traces.number_order import said_by_number
from tally.counting.canvass import Canvass, ContestResult
from tally.domain.problem import Problem
from tally.records.questions.at_stake import is_told
from tally.records.questions.deciding_runs import deciding_runs
from tally.records.questions.other_columns import other_columns


def as_typed(result: ContestResult) -> ContestResult | None:
    """Return a contest with every pile in the order of its 票号; None where all stand so."""
    if all(pile.by_number is None for pile in result.piles):
        return None
    piles = (pile if pile.by_number is None else replace(pile, marks=pile.by_number) for pile in result.piles)
    return replace(result, piles=tuple(piles))


def slips_before_sorting(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about runs (T888) and stretches (T880) that show only in that order, where no slip was `said`."""
    for result in canvass.results:
        if (typed := as_typed(result)) and not any(is_told(pile, canvass, said) for pile in result.piles):
            one = replace(canvass, results=(typed,))
            yield from said_by_number([*deciding_runs(one, said)] or other_columns(one, said))
