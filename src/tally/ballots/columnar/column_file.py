"""Ballots from Parquet and Arrow files, some rows at a time, so that memory stays small.

Marks are texts as in a sheet, or codes 0 abstain, 1 approve, 2 oppose, 3 unclear. Where all marks of a stretch are
plain, they are taken as they stand, and only the few rows that hold more are read as a sheet. Any other stretch, and
any of which something is to be said, and a short file, is read as the sheet that it is: there is one reader of ballots.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import numpy as np

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.ballot_numbers import plain_numbers
from tally.ballots.columnar.column_grid import WORDS, all_rows, grid_of_stretch, is_coded
from tally.ballots.columnar.plain_columns import NO_ROWS, plain_columns, texts_of
from tally.ballots.headings import Headings, read_headings
from tally.ballots.matrix import Sheet, read_matrix
from tally.ballots.remarks import Pile, taken_back
from tally.ballots.suspicion import each
from tally.ballots.unfollowed.unread_words import unread_words
from tally.domain.ballot import Batch, Marks, WriteIn
from tally.domain.election import Contest, Method
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, place
from tally.sheets.arrow_columns import numbers_of, whole_numbers
from tally.sheets.grid import Grid, Rows, grid_of_rows
from tally.sheets.parquet import LONG, Block, ColumnFile


@frozen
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
    for stretch in [all_rows(file)] if block.entire and file.rows else file.stretches(block):
        plain = None if texts or block.entire else _plain(file, stretch, contest, method, headings)
        yield plain or _of_sheet(_through_sheet(file, stretch, row, contest, method, headings, entire=block.entire)[0])
        row += stretch.num_rows


def read_whole(file: ColumnFile, contest: Contest, method: Method, *, doubles: bool = False) -> tuple[Sheet, Grid]:
    """Return a whole file as one pile, and as the grid that it was read from; raises `Problems` (`read_head`)."""
    headings = read_head(file, contest)
    return _through_sheet(file, all_rows(file), 0, contest, method, headings, doubles=doubles, entire=file.is_short)


def _plain(file: ColumnFile, stretch: Any, contest: Contest, method: Method, headings: Headings) -> Stretch | None:
    """Return the ballots of a stretch of which nothing is to be said, None of any other one."""
    plain = plain_columns(stretch, method, headings)
    if plain is None:
        return None
    first = stretch.slice(0, LONG)
    if _may_be_asked(first, plain.marks[:, :LONG], method, headings):
        said = _through_sheet(file, first, 0, contest, method, headings)[0].problems
        if any(problem.severity is not Severity.INFO for problem in said):
            return None
    void, names = np.zeros(stretch.num_rows, dtype=np.uint8), tuple[WriteIn, ...]()
    if rows := plain.unusual.tolist():
        if stretch.num_rows < max(LONG, 2 * len(rows)):
            return None
        read = _through_sheet(file, stretch.take(whole_numbers(rows)), 0, contest, method, headings)[0]
        if read.problems or read.tail or read.batch is None or read.batch.ballots != len(rows):
            return None
        plain.marks[:, rows], void[rows] = read.batch.marks, read.batch.void
        names = tuple(replace(name, ballot=rows[name.ballot]) for name in read.batch.write_ins)
    return Stretch(Batch(contest.id, file.shown, plain.marks, void, names, folded=plain.folded), (), plain.numbers)


def _may_be_asked(rows: Any, marks: Marks, method: Method, headings: Headings) -> bool:
    """Tell whether `doubtful_signs` may have a question about some rows: the typists have signs of their own, or one
    ballot in ten is illegible or mostly abstains. Codes mean what they mean."""
    if all(is_coded(rows.column(column)) for column in headings.candidates):
        return False
    odd = (marks == Mark.ILLEGIBLE).any(axis=0) | (2 * (marks == Mark.ABSTAIN).sum(axis=0) > len(marks))
    return bool(method.legend.typed or 10 * odd.sum() >= len(odd))


def _through_sheet(
    file: ColumnFile,
    stretch: Any,
    row: int,
    contest: Contest,
    method: Method,
    headings: Headings,
    *,
    doubles: bool = False,
    entire: bool = False,
) -> tuple[Sheet, Grid]:
    """Read rows of a file, the first of them its row `row`, as a sheet, and the grid of it."""
    coded = tuple(column for column in headings.candidates if is_coded(stretch.column(column)))
    grid = grid_of_stretch(file, stretch, row, coded)
    problems = _unfit(grid, stretch, headings)
    if problems:
        return Sheet(None, tuple(problems)), grid
    read = read_matrix(grid, contest, method, file.shown, doubles=doubles, stretch=True, entire=entire)
    if read.batch is None:
        return read, grid
    piles = [Pile(contest, read.batch)]
    if not doubles and (said := taken_back(grid, piles)):
        return replace(read, batch=None, problems=(*read.problems, *said)), grid
    return replace(read, problems=(*read.problems, *unread_words(grid, piles, [contest], [grid]))), grid


def _of_sheet(sheet: Sheet) -> Stretch:
    listed = [text for _, text in sheet.batch.typed_numbers() if text] if sheet.batch is not None else []
    whole = plain_numbers(listed) if listed else None
    texts = tuple(listed) if whole is None else ()
    return Stretch(sheet.batch, sheet.problems, NO_ROWS if whole is None else whole, texts, sheet.unmarked, sheet.tail)


def _unfit(grid: Grid, stretch: Any, headings: Headings) -> list[Problem]:
    """Refuse columns of a type that means nothing there (T621), without a value (T622), with no code (T623)."""
    import pyarrow

    texts, problems = texts_of(pyarrow), list[Problem]()
    by_meaning = [at for kind, at in headings.of_ballot.items() if BALLOT_COLUMNS[kind].meaning]
    for column in headings.read:
        values, name = stretch.column(column), stretch.schema.names[column]
        kind = values.type.value_type if pyarrow.types.is_dictionary(values.type) else values.type
        needed = column == headings.number or column in headings.candidates
        if not (
            kind in texts
            or column in grid.coded
            or (column == headings.number and pyarrow.types.is_integer(values.type))
            or column in by_meaning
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
