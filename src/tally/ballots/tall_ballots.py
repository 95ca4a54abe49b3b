"""Ballots that take several rows under one merged 票号 (一张票占几行), put into one row each.

Merging also swallows a ballot by mistake. So no number may be skipped, and it must be the habit of the sheet, or have
been done only to make room for further names written in.
"""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.layouts.arranging import cut, turned
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.lists.names import headings_of_names
from tally.ballots.layouts.long import headings_of
from tally.ballots.written_below import boxes_filled_down, in_further_boxes
from tally.domain.message import say
from tally.domain.problem import Problem, info
from tally.names.normalise import name_key
from tally.names.titles import LONGEST
from tally.names.unlike_names import is_like_a_name
from tally.sheets.grid import Grid, Texts
from tally.sheets.table import Area

_MOST = 200_000  # cells


def names_gathered(grid: Grid) -> Grid:
    """Return the sheet with names that stand one under another beside a 票号 in its first row; all rows stay."""
    tall, further = _tall(grid)
    filled = np.flatnonzero(grid.codes[:, [*further]].any(axis=1)).tolist() if tall else []
    if not filled or not {*filled} <= {*headings_of_names(grid)[1]} or headings_of(grid)[0] is not None:
        return grid
    codes, known, texts = grid.codes.copy(), {text: code for code, text in enumerate(grid.texts)}, [*grid.texts]
    for area, at in ((area, at) for area in tall for at in filled):
        cells = [grid.text(row, at).strip() for row in range(area.first_row, area.last_row + 1)]
        names = [*filter(None, cells)]
        if names != cells[: len(names)] or (names[1:] and not _are_single_names(names)):  # a hole may be a name lost
            return grid
        codes[at, area.first_row] = code = known.setdefault("、".join(names), len(texts))
        texts += ["、".join(names)] * (code == len(texts))
    codes[:, [*further]] = 0
    return replace(grid, codes=codes, texts=Texts(texts))


def one_row_each(grid: Grid) -> Grid:
    """Return the sheet without the further rows of its ballots, if they hold nothing but names written in."""
    tall, further = _tall(grid)
    if not tall or (grid.codes[:, [*further]].any() and not boxes_filled_down(grid, tall)):
        return grid
    ends = {area.first_row: area.last_row for area in tall}
    merged = tuple(area for area in grid.merged if not _is_beside(area, ends))
    sideways = turned(in_further_boxes(replace(grid, merged=merged), tall))
    return turned(cut(sideways, 0, sideways.rows, [row for row in range(grid.rows) if row not in further]))


def said_of_names_below(grid: Grid) -> list[Problem]:
    """Say that names written in were taken from further rows (T320): the record then comes with a list of the ballots,
    since the stand-alone recount reads a row as a ballot."""
    tall, _ = _tall(grid)
    found = say("票号合并了几行的，写在下面的另选他人已读作同一张票上的")
    return [info("T320", grid.place(), found)] if tall and boxes_filled_down(grid, tall) else []


def further_rows(grid: Grid) -> list[int]:
    """Return the rows that belong to the ballot above them: empty as they are, no table ends there."""
    return sorted(_tall(grid)[1])


def _tall(grid: Grid) -> tuple[list[Area], set[int]]:
    """Return the merged 票号 and their rows but the first; none where these show something that would be lost."""
    tall = _merged_numbers(grid) if grid.merged and grid.codes.size <= _MOST else []
    ends = {area.first_row: area.last_row for area in tall}
    further = {row for first, last in ends.items() for row in range(first + 1, min(last + 1, grid.rows))}
    reaching = (area for area in grid.merged if area.first_row in further or area.last_row in further)
    plain = further and all(_is_beside(area, ends) for area in reaching) and not _shows_more(grid, further)
    return (tall, further) if plain else ([], set())


def _merged_numbers(grid: Grid) -> list[Area]:
    """Return the merged cells under the only heading 票号, if each number is the last plus one, and most have such a
    cell or all these rows have a name written in."""
    for head in grid.rows_with(lambda text: kind_of(text) == "number", WITHIN, digits=False)[:1]:
        column, *others = (at for at, text in enumerate(grid.row_texts(head)) if kind_of(text) == "number")
        cells = enumerate(grid.column_texts(column, head + 1), head + 1)
        numbers = {row: int(text) for row, text in cells if text.isdecimal() and len(text) < 10}
        tall = {
            area.first_row: area
            for area in grid.merged
            if area.first_column == column == area.last_column and area.first_row in numbers
        }
        run_on = len({number - nth for nth, number in enumerate(numbers.values())}) == 1
        apart = sum(area.last_row - area.first_row for area in tall.values()) < grid.rows
        if tall and run_on and apart and not others:
            usual = 2 * len(tall) > len(numbers) and len(grid.merged) > 1
            return [*tall.values()] if usual or _all_written_in(grid, [*tall.values()]) else []
    return []


def _all_written_in(grid: Grid, tall: Sequence[Area]) -> bool:
    return bool(boxes_filled_down(grid, tall)) and all(grid.codes[:, area.last_row].any() for area in tall)


def _is_beside(area: Area, ends: Mapping[int, int]) -> bool:
    """Whether a merged cell lies in one column, and has just the rows of a 票号."""
    return area.first_column == area.last_column and ends.get(area.first_row) == area.last_row


def _shows_more(grid: Grid, rows: Container[int]) -> bool:
    coloured = (at for at, dress in grid.colours.items() if dress != grid.colours.get((at[0] - 1, at[1])))
    noted = (*grid.flaws, *grid.comments, *grid.shapes, *grid.drawn, *coloured)
    return any(row in rows for row in (*grid.hidden_rows, *(row for row, _ in noted)))


def _are_single_names(texts: Sequence[str]) -> bool:
    return all(
        is_like_a_name(key) and key.replace("·", "").isalpha() and (len(key) <= LONGEST or "·" in key)
        for key in map(name_key, texts)
    )
