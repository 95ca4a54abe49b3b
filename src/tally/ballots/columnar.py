"""Ballots from Parquet and Arrow files, some rows at a time, so that memory stays small.

Marks are texts as in a sheet, or codes 0 abstain, 1 approve, 2 oppose, 3 unclear. Where a stretch holds nothing but
whole numbers as 票号 and marks, these are taken as they stand. Any other one is read as the sheet that it is: there is
one reader of ballots, and this is its short cut.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

import numpy as np
import numpy.typing as npt

from tally.ballots.ballot_numbers import plain_numbers
from tally.ballots.column_grid import WORDS, all_rows, grid_of_stretch, is_coded
from tally.ballots.headings import Headings, read_headings
from tally.ballots.matrix import Sheet, read_matrix
from tally.ballots.remarks import TELLING, Pile, taken_back
from tally.ballots.suspicion import each
from tally.domain.ballot import Batch, Marks
from tally.domain.election import Contest, Method
from tally.domain.legend import Mark, is_folded, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among, place
from tally.sheets.arrow_columns import numbers_of
from tally.sheets.grid import Grid, grid_of_rows
from tally.sheets.parquet import Block, ColumnFile

_UNREAD = 255

Rows = npt.NDArray[np.int64]
NO_ROWS: Rows = np.zeros(0, dtype=np.int64)


@dataclass(frozen=True, slots=True)
class Stretch:
    """A pile of some rows of a file, None when they were refused, with the 票号 of these rows: whole numbers as
    integers, other ones as texts. Its last `unmarked` ballots may be some that nobody typed; `tail` says so."""

    batch: Batch | None
    problems: tuple[Problem, ...]
    whole: Rows
    texts: tuple[str, ...] = ()
    unmarked: int = 0
    tail: tuple[Problem, ...] = ()


def read_head(file: ColumnFile, contest: Contest) -> Headings:
    """Return where a contest's columns stand; raises `Problems` (those of `read_headings`)."""
    headings, problems = read_headings(grid_of_rows(file.shown, "", [file.names]), contest)
    if headings is None or errors_among(problems):
        raise Problems(problems)
    return headings


def read_block(
    file: ColumnFile, block: Block, contest: Contest, method: Method, headings: Headings, *, texts: bool = False
) -> Iterator[Stretch]:
    """Yield a block's ballots stretch by stretch; with `texts` each pile holds its 票号 as typed.

    Problems: T621 a column of a wrong type, T622 a missing value, T623 a number that is no code, and those of sheets.
    """
    row = block.row
    for stretch in file.stretches(block):
        plain = None if texts else _plain(file.shown, stretch, contest, method, headings)
        yield plain or _of_sheet(_through_sheet(file, stretch, row, contest, method, headings)[0])
        row += stretch.num_rows


def read_whole(file: ColumnFile, contest: Contest, method: Method, *, doubles: bool = False) -> tuple[Sheet, Grid]:
    """Return a whole file as one pile, and as the grid that it was read from; raises `Problems` (`read_head`)."""
    headings = read_head(file, contest)
    return _through_sheet(file, all_rows(file), 0, contest, method, headings, doubles=doubles)


def _plain(shown: str, stretch: Any, contest: Contest, method: Method, headings: Headings) -> Stretch | None:
    """Return the ballots of a stretch in which nothing needs a second look, None of any other one."""
    beside = {*headings.read} - {*headings.candidates, headings.number}
    if not all(_is_empty(stretch.column(column)) for column in beside):
        return None
    if any(_speaks(values) for at, values in enumerate(stretch.columns) if at not in headings.read):
        return None
    whole = NO_ROWS if headings.number is None else _whole_numbers(stretch.column(headings.number))
    if whole is None:
        return None
    marks = np.empty((len(headings.candidates), stretch.num_rows), dtype=np.uint8)
    marked = np.zeros(stretch.num_rows, dtype=bool)
    folded = 0
    for target, column in zip(marks, headings.candidates, strict=True):
        found = _marks(stretch.column(column), method, target, marked)
        if found is None:
            return None
        folded += found
    if not marked.all():
        return None
    void = np.zeros(stretch.num_rows, dtype=np.uint8)
    return Stretch(Batch(contest.id, shown, marks, void, folded=folded), (), whole)


def _is_empty(values: Any) -> bool:
    import pyarrow

    if values.null_count == len(values):
        return True
    return bool(pyarrow.types.is_dictionary(values.type)) and values.dictionary.to_pylist() == [""]


def _speaks(values: Any) -> bool:
    """Whether a column that is not read holds a word that may take a ballot back."""
    import pyarrow
    import pyarrow.compute

    texts = values.dictionary if pyarrow.types.is_dictionary(values.type) else values
    if texts.type not in _texts_of(pyarrow):
        return False
    return bool(pyarrow.compute.any(pyarrow.compute.match_substring_regex(texts, TELLING)).as_py())


def _whole_numbers(values: Any) -> Rows | None:
    """Return 票号 that are whole numbers from nought, each there; None where any is not."""
    import pyarrow

    if values.null_count:
        return None
    if pyarrow.types.is_dictionary(values.type):
        values = values.dictionary_decode()
    if pyarrow.types.is_string(values.type) or pyarrow.types.is_large_string(values.type):
        import pyarrow.compute

        if not pyarrow.compute.all(pyarrow.compute.match_substring_regex(values, "^[0-9]{1,18}$")).as_py():
            return None
        values = values.cast(pyarrow.int64())
    if not pyarrow.types.is_integer(values.type):
        return None
    numbers = numbers_of(values)
    if numbers.size and (numbers.min() < 0 or int(numbers.max()) >> 62):
        return None
    return numbers.astype(np.int64, copy=False)


def _marks(values: Any, method: Method, target: Marks, marked: npt.NDArray[np.bool_]) -> int | None:
    """Write a column's marks, and which ballots are marked; return how many look-alikes were folded, None where
    something is no mark, or one that people may be asked about."""
    import pyarrow

    if values.null_count:
        return None
    if pyarrow.types.is_uint8(values.type):
        target[:] = numbers_of(values)
        marked[:] = True
        return None if target.size and target.max() >= len(WORDS) else 0
    if pyarrow.types.is_string(values.type) or pyarrow.types.is_large_string(values.type):
        values = values.dictionary_encode()
    if not pyarrow.types.is_dictionary(values.type) or values.dictionary.type not in _texts_of(pyarrow):
        return None
    texts, legend = values.dictionary.to_pylist(), method.legend
    if not texts:
        return 0
    read = [read_mark(text.strip(), legend, method.foreign_marks) for text in texts]
    meaning = np.array([_UNREAD if mark is None or mark is Mark.FOREIGN else mark for mark in read], dtype=np.uint8)
    indices = numbers_of(values.indices)
    np.take(meaning, indices, out=target)
    if _UNREAD in meaning and target.max() == _UNREAD:
        return None
    if not marked.all():
        marked |= np.array([bool(text.strip()) for text in texts])[indices]
    alike = np.array([is_folded(text if text.strip() else "", legend) for text in texts])
    return int(np.count_nonzero(alike[indices])) if alike.any() else 0


def _texts_of(pyarrow: Any) -> tuple[Any, ...]:
    return pyarrow.string(), pyarrow.large_string()


def _through_sheet(
    file: ColumnFile,
    stretch: Any,
    row: int,
    contest: Contest,
    method: Method,
    headings: Headings,
    *,
    doubles: bool = False,
) -> tuple[Sheet, Grid]:
    """Read rows of a file, the first of them its row `row`, as a sheet, and the grid of it."""
    coded = tuple(column for column in headings.candidates if is_coded(stretch.column(column)))
    grid = grid_of_stretch(file, stretch, row, coded)
    problems = _unfit(grid, stretch, headings)
    if problems:
        return Sheet(None, tuple(problems)), grid
    read = read_matrix(grid, contest, method, file.shown, doubles=doubles, stretch=True)
    said = [] if doubles or read.batch is None else taken_back(grid, [Pile(contest, read.batch)])
    return (replace(read, batch=None, problems=(*read.problems, *said)) if said else read), grid


def _of_sheet(sheet: Sheet) -> Stretch:
    listed = [text for _, text in sheet.batch.typed_numbers() if text] if sheet.batch is not None else []
    whole = plain_numbers(listed) if listed else None
    texts = tuple(listed) if whole is None else ()
    return Stretch(sheet.batch, sheet.problems, NO_ROWS if whole is None else whole, texts, sheet.unmarked, sheet.tail)


def _unfit(grid: Grid, stretch: Any, headings: Headings) -> list[Problem]:
    """Refuse columns of a type that means nothing there (T621), without a value (T622), with no code (T623)."""
    import pyarrow

    texts, problems = _texts_of(pyarrow), list[Problem]()
    for column in headings.read:
        values, name = stretch.column(column), stretch.schema.names[column]
        kind = values.type.value_type if pyarrow.types.is_dictionary(values.type) else values.type
        needed = column == headings.number or column in headings.candidates
        if not (
            kind in texts
            or column in grid.coded
            or (column == headings.number and pyarrow.types.is_integer(values.type))
            or column == headings.times
            or (not needed and pyarrow.types.is_null(kind))
        ):
            found = say("“{name}”一列的类型是 {kind}", name=name, kind=str(values.type))
            remedy = say("票号用整数或文字，符号用文字或单字节无符号整数（uint8），其余用文字")
            problems.append(error("T621", place(grid.file, name), found, remedy))
        elif needed and values.null_count:
            problems += _missing(grid, column, np.flatnonzero(values.is_null().to_numpy(zero_copy_only=False)) + 1)
        elif column in grid.coded:
            wrong = np.flatnonzero(numbers_of(values) >= len(WORDS)) + 1
            problems += _no_codes(grid, column, wrong)
    return problems


def _missing(grid: Grid, column: int, rows: Rows) -> list[Problem]:
    found = say("“{name}”一列有空值", name=grid.text(0, column))
    remedy = say("票号和符号不能是空值；空格按规则有含义的，写成空文字")
    return each(rows.tolist(), lambda row: error("T622", grid.place(row, column), found, remedy))


def _no_codes(grid: Grid, column: int, rows: Rows) -> list[Problem]:
    def problem(row: int) -> Problem:
        found = say("代码 {code} 没有含义", code=grid.text(row, column))
        return error("T623", grid.place(row, column), found, say("0 弃权，1 赞成，2 不赞成，3 无法辨认"))

    return each(rows.tolist(), problem)
