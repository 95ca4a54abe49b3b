"""A total that a slip has upset (对不上的合计): whatever is wrong with a sheet's rows shows in their sums too."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from tally.domain.problem import Problem, Severity
from tally.domain.remedies import CHECK_THE_SUMS, CHECK_THE_TOTAL

# Rows lacking, twice, or not typed; a column not typed, reversed, dragged.
_OF_THE_ROWS = ("T507", "T322", "T872", "T684", "T876", "T881", "T883")


def totals_under_their_slips(problems: Iterable[Problem]) -> list[Problem]:
    """Return the problems with each such total among the `traces` of what is wrong in its sheet; one that nothing
    there explains stays a warning of its own."""
    said = [*problems]
    for total in [one for one in said if _is_of_a_total(one)]:
        if slips := [one for one in said if one.code in _OF_THE_ROWS and _sheet(one) == _sheet(total)]:
            slip = min(slips, key=lambda one: (one.severity is not Severity.ERROR, _OF_THE_ROWS.index(one.code)))
            kept = (one for one in said if one is not total)
            said = [replace(one, traces=(*one.traces, total)) if one is slip else one for one in kept]
    return said


def _is_of_a_total(problem: Problem) -> bool:
    return problem.severity is Severity.WARNING and problem.remedy in (CHECK_THE_SUMS, CHECK_THE_TOTAL)


def _sheet(problem: Problem) -> list[str]:
    """Return file and sheet. Too few ballots lie in none: there it is the one that people are sent to first."""
    where = problem.remedy.values.get("place", "") if problem.code == "T507" else problem.place
    return str(where).split(" › ")[:2]
