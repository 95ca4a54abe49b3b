"""Ballots of one contest in several blocks side by side (左右几段), each under the same headings: a folded table."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from tally.ballots.foot import above_foot
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.headings import unheaded
from tally.ballots.headings_astray import ballots_above
from tally.ballots.layouts.arranging import Matrix
from tally.ballots.layouts.layout import (
    Part,
    hits,
    keys_of,
    kind_of,
    last_filled,
)
from tally.ballots.layouts.tallies.tally_blocks import MOST_ABREAST, too_many_abreast
from tally.ballots.matrix import is_mark
from tally.ballots.suspicion import suspicious
from tally.domain.election import Contest, Method
from tally.domain.message import say
from tally.domain.problem import Problems, info
from tally.names.brackets import sets_apart
from tally.names.normalise import find_person
from tally.sheets.grid import Grid, Rows


def pages_beside(grid: Grid, contest: Contest, row: int, method: Method) -> Part | None:
    """Put the blocks one under another, which is said (T320); None where the headings do not repeat.

    Problems: T330 ballots above the headings, T334 a column without a heading. Raises T311 of too many.
    """
    blocks = _blocks(grid, row, contest)
    if len(blocks) < 2:
        return None
    lines = [_rows_of(grid, row, columns) for columns in blocks]
    rows = np.concatenate(lines)
    problems = suspicious(grid, np.unique(rows), {column for columns in blocks for column in columns}, row)
    keys = keys_of(contest)
    for columns in blocks:
        marks = [column for column in columns if hits([grid.text(row, column)], keys)]
        problems += ballots_above(grid, row, columns[0], marks, lambda text: is_mark(text, method))
    for column in range(grid.columns):
        problems += [] if grid.text(row, column).strip() else unheaded(grid, row, column)
    matrix = Matrix(grid, rows, row)
    for columns in zip(*blocks, strict=True):
        codes = np.concatenate([grid.codes[column, part] for column, part in zip(columns, lines, strict=True)])
        matrix.add(grid.text(row, columns[0]), codes, np.repeat(columns, [len(part) for part in lines]))
    said = info("T320", grid.place(row), say("表头左右重复{count}次，各段的选票从左到右依次读入", count=len(blocks)))
    return Part(contest, "matrix", matrix.grid(), problems=(*problems, said))


def _rows_of(grid: Grid, heading: int, columns: Sequence[int]) -> Rows:
    """Return a block's rows but the empty ones below its last 票号: they would stand between two blocks' ballots."""
    rows = np.arange(heading + 1, last_filled(grid, columns) + 1, dtype=np.int64)
    ballots, _ = above_foot(grid, rows, columns[0], columns[1:])
    kept: Rows = rows[(rows <= ballots.max(initial=0)) | grid.codes[[*columns]][:, rows].any(axis=0)]
    return kept


def _blocks(grid: Grid, row: int, contest: Contest) -> list[Sequence[int]]:
    """Return the columns of each block, none where they are not alike, or some heading stands in no block."""
    texts = [folded(text) for text in grid.row_texts(row)]
    filled = [column for column, text in enumerate(texts) if text]
    starts = [column for column in filled if kind_of(texts[column]) == "number"]
    starts = starts or [column for column in filled if texts[column] in COUNTING]
    if len(starts) < 2 or starts[0] != filled[0]:
        return []
    if len(starts) > MOST_ABREAST:
        raise Problems([too_many_abreast(grid.place())])
    ends = [*starts[1:], len(texts)]
    blocks = [[at for at in filled if start <= at < end] for start, end in zip(starts, ends, strict=True)]
    keys = keys_of(contest)
    heads = [[(texts[at], find_person(grid.text(row, at), keys)) for at in columns] for columns in blocks]
    whole = hits((grid.text(row, at) for at in blocks[0]), keys) == len(contest.candidates)
    alike = all(head == heads[0] for head in heads) and all(
        _titled_alike(grid, row, blocks[0], block) for block in blocks
    )
    return list(blocks) if whole and alike else []


def _titled_alike(grid: Grid, row: int, first: Sequence[int], other: Sequence[int]) -> bool:
    """Tell whether nothing stands above a block that does not stand above the first: it might be another election's."""
    pairs = (
        (grid.text(line, one), grid.text(line, at))
        for line in range(row + 1)
        for one, at in zip(first, other, strict=True)
    )
    if any(mine and sets_apart(mine) != sets_apart(theirs) for theirs, mine in pairs):
        return False
    above = ([folded(grid.text(line, column)) for line in range(row)] for column in other)
    over_first = ([folded(grid.text(line, column)) for line in range(row)] for column in first)
    return all(not any(mine) or mine == theirs for mine, theirs in zip(above, over_first, strict=True))
