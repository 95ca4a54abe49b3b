"""Names written in that stand one under another beside a merged 票号 (另选他人上下排), each given its own box."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.heading_words import SIGN, WRITE_IN, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.arranging import cut, headed
from tally.ballots.layouts.layout import WITHIN
from tally.domain.ballot import Origin
from tally.domain.message import Message
from tally.domain.problem import Problem
from tally.sheets.grid import Grid
from tally.sheets.table import Area

_MOST = 20  # names on one ballot
_CONTESTS = 8  # side by side
_PAGES = 100  # that each have the headings again


def boxes_filled_down(grid: Grid, tall: Sequence[Area]) -> list[range]:
    """Return the columns, name and sign, of the boxes that go on in the further rows of the `tall` 票号.

    There are none where such a row holds anything else, a name lacks above another, a sign may be meant for two names,
    or the sheet has a second box that the name could have stood in.
    """
    further = [row for area in tall for row in range(area.first_row + 1, area.last_row + 1)]
    filled = {*np.flatnonzero(grid.codes[:, further].any(axis=1)).tolist()}
    boxes = [box for box in _only_boxes(grid)[1] if filled.intersection(box)]
    columns = {at for box in boxes for at in box}
    merged = {(area.first_row, area.first_column) for area in grid.merged}
    for area, box in ((area, box) for area in tall for box in boxes):
        named, *signed = (grid.codes[at, area.first_row : area.last_row + 1] != 0 for at in box)
        astray = (named[1:] > named[:-1]).any() or any((sign > named)[1:].any() for sign in signed)
        if astray or len(named) > _MOST or (named[1:].any() and (area.first_row, box[-1]) in merged):
            return []
    return boxes if filled <= columns else []


def in_further_boxes(grid: Grid, tall: Sequence[Area]) -> Grid:
    """Return the sheet with those names, and their signs, also in new boxes of their ballots' first rows."""
    if not (boxes := boxes_filled_down(grid, tall)):
        return grid
    head, depth = _only_boxes(grid)[0], max(area.last_row - area.first_row for area in tall)
    added = [(box, at, down) for box in boxes for down in range(1, depth + 1) for at in box]
    wider = _with_cells_from_below(grid, tall, [(at, down) for _, at, down in added])
    columns = {at: (box, at, 0) for box in boxes for at in box} | dict(enumerate(added, grid.columns))
    headings = {new: f"{WRITE_IN}{down + 1}{SIGN * (at != box[0])}" for new, (box, at, down) in columns.items()}
    for row in np.flatnonzero((grid.codes == grid.codes[:, [head]]).all(axis=0))[:_PAGES].tolist():
        wider = headed(wider, row, headings)
    return _each_behind(wider, [*range(grid.columns), *(box[-1] for box, _, _ in added)], head)


def _with_cells_from_below(grid: Grid, tall: Sequence[Area], added: Sequence[tuple[int, int]]) -> Grid:
    """Add columns that hold, in the first row of each 票号, its cell of some column so many rows further down."""
    codes = np.pad(grid.codes, ((0, len(added)), (0, 0)))
    stood = cut(grid, 0, grid.rows, [*range(grid.columns), *(at for at, _ in added)]).origin
    assert stood is not None
    rows = np.broadcast_to(stood.rows, codes.shape).copy()
    for new, (at, down) in enumerate(added, grid.columns):
        firsts = np.array([area.first_row for area in tall if area.first_row + down <= area.last_row])
        codes[new, firsts], rows[new, firsts] = codes[at, firsts + down], rows[at, firsts + down]
    return replace(grid, codes=codes, origin=Origin(rows, stood.columns))


def _each_behind(grid: Grid, behind: Sequence[int], head: int) -> Grid:
    """Move each column `behind` another; a committee's name merged above the headings then reaches over it too."""
    order = sorted(range(grid.columns), key=behind.__getitem__)
    ends = {behind[at]: new for new, at in enumerate(order)}
    arranged = cut(grid, 0, grid.rows, order)
    bands = (
        replace(area, last_column=ends[behind[order[area.last_column]]]) if area.last_row < head else area
        for area in arranged.merged
    )
    return replace(arranged, merged=tuple(bands))


def of_one_box(problem: Problem) -> Problem:
    """Return the want of signs beside names (T682) for those who see one box, and need one column."""
    return replace(problem, remedy=_with_plain_heading(problem.remedy)) if problem.code == "T682" else problem


def _with_plain_heading(said: Message) -> Message:
    inner = {key: _with_plain_heading(one) for key, one in said.values.items() if isinstance(one, Message)}
    return Message(said.template, {**said.values, **inner, "heading": WRITE_IN})


def _only_boxes(grid: Grid) -> tuple[int, list[range]]:
    """Return the row of headings and the columns of each contest's box; none where some contest has two."""
    for head in grid.rows_with(is_write_in, WITHIN, digits=False)[:1]:
        headings = {at: folded(text) for at, text in enumerate(grid.row_texts(head)) if is_write_in(text)}
        bare = {at: text.replace(f"{WRITE_IN}1", WRITE_IN) for at, text in headings.items()}
        names = [at for at, text in bare.items() if text == WRITE_IN]
        boxes = [range(at, at + 1 + (bare.get(at + 1) == WRITE_IN + SIGN)) for at in names]
        return head, boxes if sum(map(len, boxes)) == len(headings) and len(boxes) <= _CONTESTS else []
    return 0, []
