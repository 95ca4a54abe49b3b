"""One slip, one message: the problems of a refused sheet, traced to their causes.

Each step of a reader reports what it sees, so one merged cell is also two rows without 票号 and a blank ballot. Nothing
is taken away here and no verdict changes: what follows from another problem is marked, and people are spared it.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tally.ballots.diagnosis.in_headings import name_mistyped, table_misread
from tally.ballots.diagnosis.in_rows import LOST, traced_in_rows
from tally.ballots.diagnosis.own_totals import traced_to_totals
from tally.domain.election import Contest
from tally.domain.problem import Problem, errors_among
from tally.sheets.grid import Grid

_OF_ITS_LOOKS = {"T807": ("T806",), "T882": ("T801", "T802")}  # a warning, and refusals that say more of its cells
_MOSTLY_EMPTY = "T875"  # as cells seem whose values are lost
_MIXED = "T685"  # where the contests cannot be parted, each seems to lack people
_OF_A_COUNT = "T378"  # what a tally sheet cannot prove matters once it is counted


def traced(sheet: Grid, contests: Sequence[Contest], problems: Sequence[Problem]) -> list[Problem]:
    """Return the problems of a `sheet`, as it was brought, with those marked that follow from another; `contests` are
    all of the election."""
    if not errors_among(problems):
        return [*problems]
    if cause := table_misread(sheet, contests, problems):
        return [cause, *(replace(one, follows=True) for one in problems)]
    if any(one.code == _MIXED for one in problems):
        return [replace(one, follows=one.code != _MIXED) for one in problems]
    found = traced_to_totals(sheet, contests, traced_in_rows(sheet, name_mistyped(problems)))
    spared = {_OF_A_COUNT, *(_MOSTLY_EMPTY for one in problems if one.code in LOST)}
    return [replace(one, follows=True) if one.code in spared else one for one in found]


def once_a_cell(problems: Sequence[Problem]) -> list[Problem]:
    """Mark the warning of comments or colours whose first cell, and as many as it counts, are refused for the same."""
    errors = errors_among(problems)
    refused = {code: {one.place for one in errors if one.code in by} for code, by in _OF_ITS_LOOKS.items()}

    def is_refused(one: Problem) -> bool:
        cells = refused.get(one.code, ())
        return one.place in cells and one.found.values.get("count", 1) in (1, len(cells))

    return [replace(one, follows=True) if is_refused(one) else one for one in problems]
