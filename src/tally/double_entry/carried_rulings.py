"""Rulings that go with their ballots into an agreed entry that is numbered anew (裁定随票改号).

Teams that each number from 1 become one pile. A ruling that kept its 票号 would find no ballot, or another.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from tally.ballots.ballot_numbers import number_key
from tally.ballots.rulings.rulings_file import COLUMNS
from tally.domain.ruling import Ruling, names_pile
from tally.double_entry.entry import Typed
from tally.folder.columns import read_rows
from tally.sheets.table import Table


def new_numbers(numbers: Mapping[Typed, str], rulings: Sequence[Ruling]) -> Iterator[tuple[Ruling, str]]:
    """Yield each ruling with the new number of its row; with none where no one row is its."""
    for ruling in rulings:
        row, stroke, nth = ruling.ballot.partition("/")
        own = [
            f"{number}{stroke}{nth}"
            for ballot, number in numbers.items()
            if number_key(ballot.number) == number_key(row) and names_pile(ruling.file, ballot.batch.name)
        ]
        yield ruling, own[0] if len(own) == 1 else ""


def renumbered(table: Table, numbers: Mapping[str, str]) -> list[tuple[str, ...]]:
    """Return the rows of a sheet of rulings; those whose place has a new 票号 bear it, and name no file any more."""
    rows = [[*row] for row in table.rows]
    for row in read_rows(table, COLUMNS).rows if numbers else ():
        if new := numbers.get(table.place(row.number, row.columns["ballot"])):
            rows[row.number][row.columns["ballot"]] = new
            if row.columns.get("file", len(rows[row.number])) < len(rows[row.number]):
                rows[row.number][row.columns["file"]] = ""
    return [*map(tuple, rows)]
