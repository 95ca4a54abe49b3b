"""Where the tables of several contests lie on one sheet (一张表里的几种选票), when no election says who stands."""

from __future__ import annotations

from itertools import pairwise, product

import numpy as np

from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.layouts.arranging import cut
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.office_titles import office_in
from tally.ballots.layouts.tallies.tally_blocks import figure_of
from tally.domain.frozen import frozen
from tally.names.titles import is_a_name
from tally.sheets.annotations import is_result
from tally.sheets.grid import Grid

_MOST = 8  # tables
_NEAR = 12  # rows and columns from the corner


@frozen
class Titled:
    """One table: its office, the cell of its title, and the table with the row of that title as its first."""

    office: str
    row: int
    column: int
    table: Grid

    @property
    def below(self) -> Grid:
        """The table without its title."""
        return cut(self.table, 1, self.table.rows, range(self.table.columns))


def under_titles(grid: Grid) -> list[Titled]:
    """Return the tables that stand side by side, or one under another, each under another office."""
    bare = grid.told(lambda text: "委" in text and office_in(text) == text.strip())
    titles = bare if bare.sum() > 1 else grid.told(office_in)
    cells = np.argwhere(titles[grid.codes])[: _MOST + 1].tolist() if titles.sum() > 1 else []
    offices = [office_in(grid.text(row, column)) for column, row in cells]
    if len(cells) < 2 or len({office.removesuffix("委员") for office in offices}) < len(cells):
        return []
    found = []
    for office, (column, row) in zip(offices, cells, strict=True):
        right = min((at for at, line in cells if line == row and at > column), default=grid.columns)
        below = min((line for _, line in cells if line > row), default=grid.rows)
        found.append(Titled(office, row, column, cut(grid, row, below, range(column, right))))
    return found


def from_their_numbers(grid: Grid) -> list[Grid]:
    """Return the tables that stand side by side, each from a 票号 of its own on."""
    for row in grid.rows_with(lambda text: kind_of(text) == "number", WITHIN, digits=False)[:1]:
        starts = [column for column, text in enumerate(grid.row_texts(row)) if kind_of(text) == "number"]
        if 1 < len(starts) <= _MOST:
            return [cut(grid, row, grid.rows, range(*ends)) for ends in pairwise([*starts, grid.columns])]
    return []


def has_votes_down(grid: Grid) -> bool:
    """Whether a sheet is a list of results alone, 姓名 | 得票 | 名次: two people who rank 1 would pass for signs."""
    for row in grid.rows_with(lambda text: kind_of(text) == "person", WITHIN, digits=False)[:1]:
        own = (text for text in grid.row_texts(row) if text.strip() and folded(text) not in COUNTING)
        kinds = [figure_of(text) for text in own if not is_result(text)]
        titled = np.count_nonzero(grid.codes[:, :row], axis=0).max(initial=0) <= 2  # else ballots stand above it
        return bool(titled) and kinds in (["person", "approve"], ["person", "approve", "remark"])
    return False


def first_of_figures(grid: Grid) -> tuple[int, int] | None:
    """Return the cell of the first of three names, down or across, each with a number of votes behind or below it."""

    def with_votes(row: int, column: int, down: int, across: int) -> bool:
        cells = [(row + step * down, column + step * across) for step in range(3)]
        figures = [grid.text(row + across, column + down).strip().removesuffix("票") for row, column in cells]
        named = all(is_a_name(grid.text(*cell)) for cell in cells)
        return named and all(map(str.isdecimal, figures)) and max(map(len, figures)) in (2, 3)

    cells = product(range(min(grid.rows, _NEAR)), range(min(grid.columns, _NEAR)))
    return next((cell for cell in cells if with_votes(*cell, 1, 0) or with_votes(*cell, 0, 1)), None)


def votes_to_the_right(grid: Grid) -> range:
    """Return the columns of a table 姓名 | 得票 that stands beside numbered ballots, beyond an empty column."""
    for row in grid.rows_with(lambda text: kind_of(text) == "number", WITHIN, digits=False)[:1]:
        kinds = [*map(kind_of, grid.row_texts(row))]
        for at in range(kinds.index("number") + 2, grid.columns - 1):
            votes = kinds[at] == "person" and grid.text(row + 1, at + 1).isdecimal()
            if votes and not grid.codes[at - 1].any() and "number" not in kinds[at:]:
                return range(at - 1, grid.columns)
    return range(0)
