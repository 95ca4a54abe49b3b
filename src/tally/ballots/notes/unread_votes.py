"""Figures near a name that may be its votes, and that no tally sheet has read (没有读的票数)."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from itertools import dropwhile
from string import digits

from tally.domain.count import Tallied
from tally.domain.regex import regex
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

VOTES = regex(r"[1-9]\d{0,2}票?|正[正 ]*[止下丅丁T一]?")
_OVER_VOTES = regex("得?票数?")
_NEAR, _ABOVE = 3, 8  # columns from a name to its votes; rows from these to their heading


class UnreadVotes:
    """Those of one sheet, from which these `piles` were read. A name is given by its row and column."""

    def __init__(self, grid: Grid, piles: Sequence[Tallied]) -> None:
        self._grid = grid
        self._read = {where: kind for pile in piles for (_, kind), where in pile.places.items()}

    def at(self, row: int, column: int) -> bool:
        """Whether a cell has such a figure, or strokes; a day has none."""
        dated = self._grid.text(row, column + 1).strip() in ("年", "月", "日")
        figure = VOTES.fullmatch(self._grid.text(row, column).strip()) is not None
        return figure and not dated and self._grid.place(row, column) not in self._read

    def behind(self, row: int, column: int, *, wide: bool) -> bool:
        """Whether some follow a name, or stand under it in a row of votes; in a `wide` table a unit may be between."""
        grid = self._grid
        sideways = any("票" in grid.text(row + 1, at) for at in (column - 1, *range(min(column, _NEAR))))
        wide = wide and not any(map(is_remark, grid.row_texts(row)[:column]))
        columns = range(column + 1, grid.columns if wide else column + 2)
        return any(self.at(row, at) for at in columns) or (sideways and self.at(row + 1, column))

    def headed(self, row: int, column: int) -> bool:
        """Whether some stand near a name, on either side, under a heading such as 得票."""
        for at in (at for at in range(max(column - 1, 0), column + _NEAR + 1) if self.at(row, at)):
            upwards = (self._grid.text(row - up, at).strip() for up in range(_ABOVE))
            if _OVER_VOTES.fullmatch(next(dropwhile(VOTES.fullmatch, upwards), "")):
                return True
        return False

    def is_whole_row(self, row: int) -> bool:
        """Whether nothing in a row was read: else a name over it heads a column, as a team's counter may."""
        return self._read.keys().isdisjoint(self._grid.place(row, at) for at in range(self._grid.columns))

    def under_approvals(self, row: int) -> bool:
        """Whether a row has some in a column from which approvals were read."""
        return any(self.at(row, at) for at in self._approving)

    @cached_property
    def _approving(self) -> list[int]:
        read = {where.rstrip(digits) for where, kind in self._read.items() if kind == "approve"}
        return [at for at in range(self._grid.columns) if self._grid.place(0, at).rstrip(digits) in read]
