"""A Parquet or Arrow file of ballots, or some of its rows, as the grid of cells that a sheet would give."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from typing import Any

import numpy as np

from tally.ballots.layouts.layout import ABSTAIN, APPROVE, OPPOSE, UNCLEAR, kind_of
from tally.domain.ballot import Origin
from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.sheets.arrow_columns import texts
from tally.sheets.grid import Grid, Numbers, Texts, encoded
from tally.sheets.parquet import ROW, Block, ColumnFile, rows_of_sheet

MOST_CELLS = 200_000_000
_PROSE = 500  # bytes a text
WORDS = (ABSTAIN, APPROVE, OPPOSE, UNCLEAR)
"""What the codes 0, 1, 2, 3 stand for; a sheet with these words reads alike."""


def as_grid(file: ColumnFile) -> Grid:
    """Return a whole file as a grid, bytes in columns without 票号 read as codes of marks; raises `Problems` (T310)."""
    if file.rows * len(file.names) > MOST_CELLS:
        found = say("有{rows}行{columns}列，太大，不能整张细看", rows=file.rows, columns=len(file.names))
        raise Problems([error("T310", file.shown, found, say("直接用 tally count 计票，它一块一块地读"))])
    return grid_of_stretch(
        file, all_rows(file), 0, tuple(at for at, name in enumerate(file.names) if kind_of(name) != "number")
    )


def all_rows(file: ColumnFile) -> Any:
    """Return a whole file as one stretch."""
    import pyarrow

    stretches = list(file.stretches(Block(0, file.groups, 0, file.rows)))
    table = pyarrow.Table.from_batches(stretches, schema=None if stretches else file.schema)
    return pyarrow.RecordBatch.from_arrays([column.combine_chunks() for column in table.columns], list(file.names))


def is_coded(values: Any) -> bool:
    """Tell whether a column holds codes of marks, if marks it holds."""
    import pyarrow

    return bool(pyarrow.types.is_uint8(values.type))


def grid_of_stretch(file: ColumnFile, stretch: Any, row: int, coded: Collection[int]) -> Grid:
    """Return rows of a file, the first of them its row `row`, under the file's names as a grid; places name the file's
    own rows, or the cells of the sheet that it was converted from. Of the columns `coded` bytes are codes of marks."""
    numbers = Numbers()
    codes = np.zeros((stretch.num_columns, stretch.num_rows + 1), dtype=np.int32)
    words = texts([*WORDS, *map(str, range(len(WORDS), 256))])
    held = frozenset(at for at in coded if is_coded(stretch.column(at)))
    for at, name in enumerate(file.names):
        codes[at, 0] = numbers[name]
        column = stretch.column(at)
        codes[at, 1:] = encoded(words.take(column) if at in held else _as_texts(column), numbers)
    rows = np.arange(row, row + stretch.num_rows + 1, dtype=np.int64)
    rows[0] = 0
    columns = np.arange(len(file.names), dtype=np.int64)
    sheet = ""
    beside = rows_of_sheet(stretch.column(file.names.index(ROW))) if file.with_rows else None
    if file.source is not None and beside is not None:
        sheet, rows[1:] = file.source.sheet, beside
        columns = np.array([file.source.columns.get(name, at) for at, name in enumerate(file.names)], dtype=np.int64)
    origin = Origin(rows[np.newaxis, :], columns[:, np.newaxis])
    return Grid(file.shown, sheet, codes, Texts(numbers), origin=origin, coded=held)


def _as_texts(values: Any) -> Any:
    """Return a column as texts, without those that are none; where some are missing, programs save whole numbers as
    fractions."""
    import pyarrow

    shared = pyarrow.types.is_dictionary(values.type) and values.type.value_type == pyarrow.string()
    if shared and not values.dictionary.null_count and values.dictionary.nbytes > _PROSE * len(values.dictionary):
        return values  # spelt out in every row, they would fill the memory
    if pyarrow.types.is_floating(values.type):
        with suppress(pyarrow.ArrowException):
            values = values.cast(pyarrow.int64())
    with suppress(pyarrow.ArrowException):
        return values.cast(pyarrow.string())
    return pyarrow.nulls(len(values), pyarrow.string())
