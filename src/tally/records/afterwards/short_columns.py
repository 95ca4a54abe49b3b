"""Short Parquet and Arrow files that somebody made from a sheet, with its notes and its row of totals.

Their reader takes every row for a ballot, as it does with millions. So the same cells are read once more as the sheet
that they were.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator, Sequence
from contextlib import suppress

from tally.ballots.by_hand.totals import of_no_ballots
from tally.ballots.columnar.column_grid import as_grid
from tally.counting.cutting import Piece
from tally.counting.pieces import count_piece
from tally.counting.pile_count import PieceCount
from tally.domain.count import Tallied
from tally.domain.election import Election
from tally.domain.problem import Problem, Problems, Severity
from tally.sheets.parquet import COLUMNAR, ColumnFile
from tally.sheets.paths import SheetPath, stamp_of
from tally.sheets.workbook import Delimited

_OF_WORDS_AND_TOTALS = frozenset({"T857", "T877", "T885", "T886"})
_MOST = 32  # files


def asked_as_sheets(election: Election, files: Sequence[str], said: Sequence[Problem]) -> Iterator[Problem]:
    """Warn of words and totals in such files, unless the like was `said`. Those of what `convert` wrote were asked
    about then."""
    for name in [name for name in files if name.lower().endswith((*COLUMNAR,))][:_MOST]:
        with suppress(Problems, OSError):
            file = ColumnFile(path := election.folder / name, name)
            if file.is_short and file.source is None:
                grid, text, as_text = as_grid(file), io.StringIO(), path.with_suffix(".csv")
                csv.writer(text).writerows(map(grid.row_texts, range(grid.rows)))
                book = Delimited(text.getvalue().encode(), name, "", path.stem)
                piece = Piece(SheetPath(as_text), name, stamp=stamp_of(as_text), opened=book)
                read = count_piece(election, piece, frozenset(), ())
                new = _OF_WORDS_AND_TOTALS - {one.code for one in said if one.place.startswith(name)}
                asked = (*read.problems, *(() if files[1:] else _against_totals(election, read)))
                yield from (one for one in asked if one.code in new and one.severity is Severity.WARNING)


def _against_totals(election: Election, read: PieceCount) -> Iterator[Problem]:
    """Warn of totals that are not those of the only file's ballots; beside others they may be the hall's."""
    for pile in (pile for pile in read.piles if read.totals and pile.seen):
        totals = [one for key, one in read.totals if key == pile.contest]
        yield from of_no_ballots(totals, [Tallied(pile.contest, pile.name, pile.count)], election.contest(pile.contest))
