"""All that is asked about the rows of a list of candidates (可能不是候选人的行), from the most telling on."""

from __future__ import annotations

from collections.abc import Sequence

from tally.domain.problem import Problem, Severity
from tally.folder.columns import Row
from tally.folder.odd_rows import (
    after_a_gap,
    after_the_end,
    beyond_the_numbers,
    headed_again,
    listed_twice,
    not_printed,
    odd_rows,
    signers,
    specimens,
    spelt_twice,
)
from tally.folder.serial_numbers import out_of_line, struck_numbers
from tally.sheets.table import Table, addressed


def doubtful_rows(table: Table, rows: Sequence[Row], told: Sequence[Problem]) -> list[Problem]:
    """Warn of the rows that may be none of the list's people; once of each, and not of those `told` of already."""
    said = _rows_in(told)
    problems = [*out_of_line(table, rows, said), *struck_numbers(table, rows, said)]
    problems += [*listed_twice(table, rows)] or spelt_twice(table, rows)
    unsaid = [row for row in rows if row.number not in said]
    odd = ([*ask(table, unsaid)] for ask in (odd_rows, specimens, signers, not_printed))
    problems += next(filter(None, odd), [])
    parted = ([*ask(table, rows)] for ask in (headed_again, after_the_end, after_a_gap, beyond_the_numbers))
    first = () if said else next(filter(None, parted), [])
    return [*problems, *(one for one in first if one.code == "T278" or _rows_in([one]).isdisjoint(_rows_in(problems)))]


def _rows_in(problems: Sequence[Problem]) -> set[int]:
    return {cell[0] for one in problems if one.severity is not Severity.INFO and (cell := addressed(one.place))}
