"""Figures on a tally sheet that are in no pile (计票单上没有用到的数): a further column, rows without names."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

import numpy as np

from tally.ballots.about_candidates import PERSONAL
from tally.ballots.heading_words import folded
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.ballots.notes.unused import Unused, quoted_line
from tally.domain.count import Tallied
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.sheets.grid import Grid

# Columns of teams are compared with their sum.
_NO_VOTES = regex("[序编票]号|名次|排[名序]|半数|当选|差额|[实应]到|率|比例|百分|年龄|出生|手机|电话|[组箱团]$")
_MOST, _KEPT = 20_000, 32  # cells of a sheet; rows that are quoted


def unused_figures(grid: Grid, piles: Sequence[Tallied]) -> Iterator[Unused]:
    """Yield the columns that do not merely add up what was read beside them, and the rows outside all tables."""
    if grid.codes.size > _MOST:
        return
    figures = grid.among([code for code, text in enumerate(grid.texts) if text.isdecimal() and len(text) < 10])
    cells = {grid.place(row, at): (row, at) for at, row in np.argwhere(figures[grid.codes]).tolist()}
    read = {cells[where]: key for pile in piles for key, where in pile.places.items() if where in cells}
    votes: dict[int, Counter[str]] = defaultdict(Counter)
    for cell, (who, kind) in read.items():
        votes[cell[0]][kind] += int(grid.text(*cell)) if who else 0
    rest, blocks = sorted({*cells.values()} - {*read}), blocks_of(grid)
    for block in {block.row: block for block in blocks}.values():
        own = [(row, at) for row, at in rest if block.row < row < block.end and votes.get(row, Counter()).total()]
        several = sum(one.row == block.row for one in blocks) > 1
        odd = {at for row, at in own if int(grid.text(row, at)) not in _sums(votes[row], of_teams=several)}
        for column in sorted(at for at in odd if at > block.columns["person"]):
            heading = grid.text(block.row, column).strip() or grid.text(max(block.row - 1, 0), column).strip()
            if not (_NO_VOTES.search(heading) or folded(heading) in PERSONAL):
                line = quoted_line([grid.text(row, at) for row, at in own if at == column])
                yield Unused(grid.place(), (line,), 1, quoted(heading) or "—")
    inside = {row for block in blocks for row in range(block.row, block.end)} | {*votes}
    rows = [row for row, count in Counter(row for row, _ in rest).items() if count > 1 and row not in inside]
    rows += (row for row, at in rest if at and int(grid.text(row, at)) and grid.text(row, at - 1).strip() == "弃权票")
    if rows:
        yield Unused(grid.place(), tuple(quoted_line(grid.row_texts(row)) for row in rows[:_KEPT]), len(rows))


def _sums(votes: Counter[str], *, of_teams: bool) -> set[int]:
    """Return what a column beside somebody's votes may hold without saying anything new."""
    return {0, votes.total(), votes["approve"], *(votes.values() if of_teams else ())}
