"""A settled sheet (核对单) beside a count: typists may have mended their entries by it, and never applied it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from itertools import product

from tally.domain.election import Election
from tally.domain.legend import fold
from tally.double_entry.difference import Difference
from tally.double_entry.entry import Entry, compared_columns, heading
from tally.double_entry.settlement_sheet import COLUMNS, EMPTY, KINDS, A, B
from tally.folder.columns import read_rows
from tally.sheets.table import Table

Cell = tuple[str, str, str]  # office, 票号, heading


def is_followed(table: Table, election: Election, counted: Entry, *, double: bool) -> bool:
    """Whether each cell that a sheet settles is counted so. Ballots that were missing, repeated or left unsettled
    cannot be looked up: for those a `double` entry answers."""
    rows = [*_looked_up(table, election, counted)]
    return bool(rows) and all(double if followed is None else followed for _, followed in rows)


def is_left_blank(table: Table) -> bool:
    """Whether nothing is settled on a sheet: it was printed, and filled in with a pen."""
    rows = read_rows(table, COLUMNS).rows
    return bool(rows) and not any(row["settled"] for row in rows if row["number"])


def mended_one_way(table: Table, election: Election, counted: Entry) -> Iterator[tuple[str, str, list[str]]]:
    """Yield each office of a blank sheet whose cells are all counted as one typist had them, with that typist and the
    票号: the other may have copied from him, and not from the papers."""
    typed, offices = _typed(election, counted), defaultdict(list)
    for row in read_rows(table, COLUMNS).rows:
        if row["number"] and row["kind"] == KINDS[Difference.CELL]:
            offices[row["contest"]].append(row)
    for (office, rows), (side, column) in product(offices.items(), (("甲", "a"), ("乙", "b"))):
        if all((office, row["ballot"], row["column"], fold(row[column])) in typed for row in rows):
            yield office, side, [*dict.fromkeys(row["ballot"] for row in rows)]


def cells_followed(table: Table, election: Election, counted: Entry) -> set[Cell]:
    """Return the cells that are counted as a sheet settles them."""
    return {cell for cell, followed in _looked_up(table, election, counted) if followed}


def _typed(election: Election, counted: Entry) -> set[tuple[str, str, str, str]]:
    """Return each cell with what it holds."""
    return {
        (contest.office, ballot.number, heading(column, contest), fold(ballot.text(column)))
        for contest in election.contests
        for ballot in counted.ballots(contest, compared_columns(contest, counted))
        for column in ballot.columns
    }


def _looked_up(table: Table, election: Election, counted: Entry) -> Iterator[tuple[Cell, bool | None]]:
    typed = _typed(election, counted)
    cells = {one[:3] for one in typed if one[1]}
    for row in (row for row in read_rows(table, COLUMNS).rows if row["number"]):
        cell, word = (row["contest"], row["ballot"], row["column"]), row["settled"]
        meant = row["a"] if word in A else row["b"] if word in B else word
        known = word and row["kind"] == KINDS[Difference.CELL] and cell in cells
        yield cell, (*cell, "" if meant in EMPTY else fold(meant)) in typed if known else None
