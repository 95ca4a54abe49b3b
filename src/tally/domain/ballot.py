"""A batch of ballots (一摞选票) of one contest: the marks as typed, before anything is judged.

A batch names no voter: rows carry the number given at the counting table and the place in the workbook.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import field, replace
from enum import IntEnum, StrEnum
from itertools import groupby

import numpy as np
import numpy.typing as npt

from tally.domain.frozen import frozen
from tally.domain.message import Message, say

Marks = npt.NDArray[np.uint8]


class VoidReason(StrEnum):
    """Why a whole ballot is void (无效票): too many choices, unreadable, or what a scrutineer wrote (b2, b5, b7)."""

    OVERVOTE = "overvote"
    UNREADABLE = "unreadable"
    WRONG_FORM = "wrong_form"
    MARKED = "marked"
    DAMAGED = "damaged"
    OTHER = "other"


VOID_REASONS: tuple[VoidReason, ...] = tuple(VoidReason)
WHY_VOID: Mapping[str, Message] = {  # as papers say it; a record has the reasons as texts
    VoidReason.OVERVOTE: say("所选人数多于应选名额"),
    VoidReason.UNREADABLE: say("无法辨认"),
    VoidReason.WRONG_FORM: say("非本次选票"),
    VoidReason.MARKED: say("有记号"),
    VoidReason.DAMAGED: say("破损"),
    VoidReason.OTHER: say("其他"),
}


class Choice(IntEnum):
    """The sign beside a written-in name: none, approving, another one, or one that cannot be read for certain."""

    UNMARKED = 0
    APPROVED = 1
    OTHER = 2
    DOUBTFUL = 3


class Ruled(IntEnum):
    """What scrutineers ruled about a written-in name: nothing, that it counts, that it does not although it was chosen
    (w3, w9), or that what stands there chooses nobody (w5, w6)."""

    NOT = 0
    COUNTS = 1
    DROPPED = 2
    SETTLED = 3


@frozen
class WriteIn:
    """A name written in (另选他人) on ballot `ballot` (its index in the batch), at write-in `position` (from one).

    `key` is the name made comparable, "" when the name cannot be read (w5). `as_read_chooses`: before any
    ruling it uses up a choice (V3), which a printed name does not, nor by most methods one without a sign.
    """

    ballot: int
    position: int
    name: str
    key: str
    choice: Choice
    ruled: Ruled = Ruled.NOT
    as_read_chooses: bool = field(default=False, compare=False)
    note: str = field(default="", compare=False)  # what stands beside the name: a unit, 大, 女
    place: str = field(default="", compare=False)  # its cell, where it has no sign and no setting says what that means


@frozen
class Origin:
    """Where the cells of a sheet that was arranged anew stand in the sheet as it was brought, counted from nought.

    `rows[column, row]` and `columns[column, row]`; either may have one row or one column for all.
    """

    rows: npt.NDArray[np.int64]
    columns: npt.NDArray[np.int64]

    def cell(self, row: int, column: int) -> tuple[int, int]:
        """Return where a cell stood."""
        return _at(self.rows, column, row), _at(self.columns, column, row)

    @property
    def turned(self) -> bool:
        """Whether what is a row now was a column."""
        if not (self.rows.size and self.columns.size):
            return False
        (top, left), (bottom, right) = self.cell(0, 0), self.cell(-1, 0)
        return top == bottom and left != right


def _at(places: npt.NDArray[np.int64], column: int, row: int) -> int:
    return int(places[column if places.shape[0] > 1 else 0, row if places.shape[1] > 1 else 0])


@frozen
class Batch:
    """Ballots of one contest from one sheet. `marks[candidate, ballot]` are `Mark` codes, candidates in ballot order.

    `void[ballot]` is 0, or one more than the index in `VOID_REASONS` of a scrutineer's reason.
    `numbers[ballot]` is the 票号 as typed, `rows[ballot]` the row in the sheet counted from nought; `origin` tells
    where the cells of a sheet that is no matrix stood. `unlisted` ballots were given by their number alone.

    A row may stand for several equal ballots (张数): `nth[ballot]` is which of them a ballot is, from one, and 0 where
    a row is one ballot; None where all rows are. The third ballot of the row with 票号 7 has the number 7/3.
    `skipped` are ballots and candidates whose empty cell the typist seems to have passed over. `teams[ballot]` is the
    team that counted it, where the sheet says so. `numbered_by_formula`: its 票号 belong to rows, not to ballots.
    """

    contest: str
    name: str
    marks: Marks
    void: npt.NDArray[np.uint8]
    write_ins: tuple[WriteIn, ...] = ()
    numbers: tuple[str, ...] | None = None
    rows: npt.NDArray[np.int64] | None = None
    folded: int = 0
    columns: dict[str, int] = field(default_factory=dict)
    origin: Origin | None = None
    unlisted: int = 0
    nth: npt.NDArray[np.int64] | None = None
    skipped: tuple[tuple[int, int], ...] = ()
    moved_up: tuple[tuple[int, int], ...] = ()  # ballots and candidates behind several signs in a cell
    cut_short: tuple[int, ...] = ()  # ballots whose row goes on with another contest, and ends one cell early
    teams: tuple[str, ...] = ()
    numbered_by_formula: bool = False

    def taken(self, ballots: npt.NDArray[np.int64]) -> Batch:
        """Return some of the ballots, in this order, to be looked at by themselves."""
        places = {ballot: at for at, ballot in enumerate(ballots.tolist())}
        names = (replace(name, ballot=places[name.ballot]) for name in self.write_ins if name.ballot in places)
        return replace(
            self,
            marks=self.marks.take(ballots, axis=1),
            void=self.void[ballots],
            write_ins=tuple(sorted(names, key=lambda name: name.ballot)),
            numbers=self.numbers and tuple(self.numbers[ballot] for ballot in places),
            rows=ballots if self.rows is None else self.rows[ballots],
            nth=None if self.nth is None else self.nth[ballots],
            skipped=(),
            moved_up=(),
            cut_short=(),
            teams=(),
        )

    def repeated(self, times: npt.NDArray[np.int64]) -> Batch:
        """Return the batch with every ballot `times[ballot]` times (one or more), each with a number of its own."""
        if bool((times == 1).all()):
            return self
        starts = np.cumsum(times) - times
        rows = np.repeat(np.arange(self.ballots), times)
        nth = np.where(times[rows] > 1, np.arange(len(rows)) - starts[rows] + 1, 0)
        numbers = self.numbers
        if numbers is not None:
            named = zip(rows.tolist(), nth.tolist(), strict=True)
            numbers = tuple(f"{numbers[row]}/{which}" if which else numbers[row] for row, which in named)
        return replace(
            self,
            marks=np.repeat(self.marks, times, axis=1),
            void=np.repeat(self.void, times),
            write_ins=tuple(
                replace(write_in, ballot=ballot)
                for row, names in _by_ballot(self.write_ins)
                for ballot in range(int(starts[row]), int(starts[row] + times[row]))
                for write_in in names
            ),
            numbers=numbers,
            rows=rows if self.rows is None else self.rows[rows],
            nth=nth,
        )

    def first_of_rows(self) -> Sequence[int]:
        """Return the first ballot that each row stands for."""
        firsts: list[int] = [] if self.nth is None else np.flatnonzero(self.nth < 2).tolist()
        return range(self.ballots) if self.nth is None else firsts

    def typed_numbers(self) -> Iterable[tuple[int, str]]:
        """Return the 票号 as typed, once for each row, with the first ballot that the row stands for."""
        if self.nth is None or self.numbers is None:
            return enumerate(self.numbers or ())
        typed = ((ballot, self.numbers[ballot]) for ballot in self.first_of_rows())
        return ((ballot, number.removesuffix("/1") if self.nth[ballot] else number) for ballot, number in typed)

    def cell(self, ballot: int, column: str) -> tuple[int, int | None]:
        """Return the row and column of a ballot's cell in the sheet as it was brought; without the column its row.

        `column` is a candidate's key or a heading (票号, 另选他人1, …).
        """
        row = int(self.rows[ballot]) if self.rows is not None else ballot
        at = self.columns.get(column)
        if self.origin is None:
            return row, at
        return self.origin.cell(row, at or 0) if at is not None else (self.origin.cell(row, 0)[0], None)

    def lines_of(self, column: str) -> npt.NDArray[np.int64]:
        """Return for every ballot the row that `cell` gives; of a sheet that was turned, the column."""
        rows = np.arange(self.ballots) if self.rows is None else self.rows
        if self.origin is None:
            return rows
        stood = self.origin.columns if self.origin.turned else self.origin.rows
        held = stood[self.columns.get(column, 0) if stood.shape[0] > 1 else 0]
        return held[rows] if len(held) > 1 else np.full(self.ballots, held[0])

    @property
    def ballots(self) -> int:
        """Number of ballots in the pile."""
        return int(self.marks.shape[1])


def _by_ballot(write_ins: tuple[WriteIn, ...]) -> Iterator[tuple[int, tuple[WriteIn, ...]]]:
    return ((ballot, tuple(names)) for ballot, names in groupby(write_ins, key=lambda name: name.ballot))
