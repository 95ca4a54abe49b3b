"""A sheet as it was found: every cell's text, once, and where it stands.

Ballot sheets repeat a handful of signs a million times. A grid therefore keeps each distinct text once and, for every
cell, a number that points at it. A reader asks what a sign means once per text and never once per cell.

Two ways from what a reader gives to a grid: rows of texts, and Arrow columns for large sheets.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import field, replace
from functools import cached_property
from itertools import chain, zip_longest
from typing import Any

import numpy as np
import numpy.typing as npt

from tally.domain.ballot import Origin
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problems, error, place
from tally.sheets.arrow_columns import numbers_of
from tally.sheets.extent import WIDEST, reaches_too_far, refuse_long_texts, too_far
from tally.sheets.looks.cell_looks import as_seen
from tally.sheets.looks.colours import Colours
from tally.sheets.looks.conditions import formatted
from tally.sheets.looks.notes import Notes
from tally.sheets.markup.sheet_scan import Scan
from tally.sheets.panics import panics_as_errors
from tally.sheets.table import Area, Flaw, address, cell_text, column_address, date_text, number_text

Codes = npt.NDArray[np.int32]
Flags = npt.NDArray[np.bool_]
Rows = npt.NDArray[np.int64]  # which rows of a grid, counted from 0


_HINTS = 64
OVERLAPPING = 4  # times the cells of a sheet; merged ranges that hold more of them were made to be walked through


class Texts(tuple[str, ...]):
    """The distinct texts of a sheet, the empty one first."""

    @cached_property
    def words(self) -> tuple[int, ...]:
        """The places of those that are more than digits; in a long sheet nearly all are digits, the 票号."""
        return tuple(np.flatnonzero(~np.frombuffer(bytes(map(str.isdecimal, self)), dtype=bool)).tolist())

    @cached_property
    def blank(self) -> Flags:
        """For each text whether nothing is to be seen of it; every step of reading asks."""
        flags = np.zeros(len(self), dtype=bool)
        flags[[code for code in self.words if not self[code].strip()]] = True
        flags.flags.writeable = False
        return flags


@frozen
class Grid:
    """One sheet. `codes[column, row]` points into `texts`; `texts[0]` is the empty text.

    Rows and columns are absolute: column 0 is A and row 0 is the sheet's row 1, whatever the sheet leaves blank at
    its top and left. Trailing empty rows and columns are not held. Of a sheet arranged anew `origin` tells where its
    cells stood, and places name those. Of a file in columns `coded` are those that hold codes of marks, shown as words.
    """

    file: str
    sheet: str
    codes: Codes
    texts: Texts
    flaws: dict[tuple[int, int], Flaw] = field(default_factory=dict)
    merged: tuple[Area, ...] = ()
    hidden_rows: frozenset[int] = frozenset()
    hidden_columns: frozenset[int] = frozenset()
    formulas: int = 0
    comments: Notes = field(default_factory=dict)
    shapes: Notes = field(default_factory=dict)
    colours: Colours = field(default_factory=dict)
    margins: tuple[str, ...] = ()
    hints: tuple[str, ...] = ()  # what whole ranges say when a cell is chosen (输入提示)
    visible: bool = True
    origin: Origin | None = None
    coded: frozenset[int] = frozenset()
    drawn: tuple[tuple[int, int], ...] = ()  # cells whose formula takes a random number
    manual: bool = False  # whether the workbook is set to recalculate only when told to
    linked: bool = False  # whether formulas take values from another workbook
    noughts_hidden: bool = False  # whether a cell with 0 is shown empty
    resorted: Area | None = None  # the range whose rows were sorted last
    filtered: tuple[Area, ...] = ()  # ranges under filter buttons
    formula_cells: frozenset[tuple[int, int]] = frozenset()  # in the first rows, as `cell_of` gives them
    _heads: dict[tuple[int, bool], list[int]] = field(init=False, default_factory=dict, repr=False, compare=False)

    def with_scan(self, scan: Scan, visible: bool) -> Grid:
        """Return the grid as a person sees it, with what the scan of its XML found; a cell that shows blank but is
        flawed lies inside it. Raises `Problems` (T311) when merged ranges overlap."""
        seen, flaws = as_seen(formatted(scan.conditions, self.codes, self.texts, scan.colours), self.text)
        own_seen, own_flaws = as_seen(scan.looks, self.text)
        sure = {at: flaw for at, flaw in flaws.items() if flaw in (Flaw.STRUCK, Flaw.UNSEEN)}
        seen, flaws = own_seen | seen, flaws | own_flaws | sure
        high = max((row + 1 for row, _ in scan.flaws), default=0)
        wide = max((column + 1 for _, column in scan.flaws), default=0)
        more = ((0, max(wide - self.columns, 0)), (0, max(high - self.rows, 0)))
        codes, texts = np.pad(self.codes, more) if any(size for _, size in more) else self.codes, self.texts
        if seen:
            new = [text for text in dict.fromkeys(seen.values()) if text not in texts]
            texts, codes = Texts((*texts, *new)), codes.copy()
            at = {text: texts.index(text) for text in {*seen.values()}}
            for (row, column), text in seen.items():
                codes[column, row] = at[text]
        return replace(
            self,
            codes=codes,
            texts=texts,
            flaws=flaws | scan.flaws,
            merged=self._merged_within(scan.merged),
            hidden_rows=frozenset(scan.hidden_rows),
            hidden_columns=frozenset(scan.hidden_columns),
            formulas=scan.formulas,
            drawn=tuple(scan.drawn),
            manual=scan.manual,
            linked=scan.linked,
            noughts_hidden=scan.noughts_hidden,
            resorted=scan.resorted,
            filtered=tuple(scan.filtered),
            formula_cells=frozenset(scan.formula_cells),
            comments=scan.comments,
            shapes=scan.shapes,
            colours=self._colours(scan),
            margins=tuple(dict.fromkeys(scan.margins)),
            hints=(*dict.fromkeys(scan.hints),)[:_HINTS],
            visible=visible,
        )

    def _colours(self, scan: Scan) -> Colours:
        if not scan.conditions and not scan.looks:
            return scan.colours
        from tally.sheets.looks.painted import inked, painted

        return inked(scan.colours, scan.looks, self.rows) | painted(scan.conditions, self.text, self.rows, self.columns)

    def _merged_within(self, merged: Sequence[Area]) -> tuple[Area, ...]:
        """Return the merged ranges as far as they reach over contents. Those that a program writes never overlap."""
        last_row, last_column = self.rows - 1, self.columns - 1
        inside = [
            Area(area.first_row, area.first_column, min(area.last_row, last_row), min(area.last_column, last_column))
            for area in dict.fromkeys(merged)
            if area.first_row <= last_row and area.first_column <= last_column
        ]
        if sum(area.cells for area in inside) > OVERLAPPING * self.rows * self.columns:
            found = say("合并的单元格互相重叠")
            raise Problems([error("T311", self.place(), found, say("取消合并，或把选票行复制到新工作表"))])
        return tuple(inside)

    @property
    def rows(self) -> int:
        """Number of rows held."""
        return int(self.codes.shape[1])

    @property
    def columns(self) -> int:
        """Number of columns held."""
        return int(self.codes.shape[0])

    def filled(self) -> int:
        """Return how many cells hold something."""
        return int(np.count_nonzero(self.codes))

    def text(self, row: int, column: int) -> str:
        """Return the cell's text, "" outside the grid."""
        if 0 <= row < self.rows and 0 <= column < self.columns:
            text: str = self.texts[self.codes[column, row]]
            return text
        return ""

    def row_texts(self, row: int) -> tuple[str, ...]:
        """Return one row's texts from column A on."""
        return tuple(map(self.texts.__getitem__, self.codes[:, row].tolist()))

    def rows_with(self, tell: Callable[[str], object], within: int, *, digits: bool = True) -> list[int]:
        """Return those of the first rows in which some text is told; each distinct text is asked about once, digits
        alone only where they may be what is looked for."""
        told = [code for code in self._asked(within, digits) if tell(self.texts[code])]
        if not told:
            return []
        rows: list[int] = np.flatnonzero(self.among(told).take(self.codes[:, :within]).any(axis=0)).tolist()
        return rows

    def words_within(self, within: int) -> list[str]:
        """Return the distinct texts of the first rows that are more than digits."""
        return [self.texts[code] for code in self._asked(within, digits=False)]

    def _asked(self, within: int, digits: bool) -> list[int]:
        """Return which texts stand in the first rows; every layout asks for them."""
        if (within, digits) not in self._heads:
            used = self.used(self.codes[:, :within]) if digits else self._asked(within, digits=True)
            self._heads[within, digits] = used if digits else sorted({*used}.intersection(self.texts.words))
        return self._heads[within, digits]

    def told(self, tell: Callable[[str], object]) -> Flags:
        """Return for each text whether it is told; none of digits alone is, and none of those is asked about."""
        return self.among([code for code in self.texts.words if tell(self.texts[code])])

    def among(self, codes: list[int]) -> Flags:
        """Return for each text whether it is one of some."""
        flags = np.zeros(len(self.texts), dtype=bool)
        if codes:
            flags[codes] = True
        return flags

    def marked(self, texts: Flags, columns: Sequence[int], rows: npt.NDArray[np.int64]) -> Flags:
        """Return by column and row whether a cell holds one of the flagged texts."""
        if self.rows <= FEW_ROWS:
            return texts.take(self.codes.take(columns, axis=0).take(rows, axis=1))
        one_by_one = [texts.take(self.codes[column]).take(rows) for column in columns]  # no copy of all codes
        return np.array(one_by_one).reshape(len(columns), len(rows))

    def blank(self) -> Flags:
        """Return for each text whether nothing is to be seen of it."""
        return self.texts.blank

    def used(self, *cells: Codes) -> list[int]:
        """Return which texts stand in some cells, each once, in their order."""
        used = np.zeros(len(self.texts), dtype=bool)
        for codes in cells:
            used[codes] = True
        places: list[int] = used.nonzero()[0].tolist()
        return places

    def column_texts(self, column: int, first_row: int = 0) -> list[str]:
        """Return one column's texts from `first_row` on."""
        return list(map(self.texts.__getitem__, self.codes[column, first_row:].tolist()))

    def place(self, row: int | None = None, column: int | None = None) -> str:
        """Return `file › sheet › D17`; without a column the row alone."""
        return place(self.file, self.sheet, self.address(row, column) if row is not None else "")

    def row_number(self, row: int) -> int:
        """Return the number of the row in the sheet as it was brought, counted from one."""
        return (self.origin.cell(row, 0)[0] if self.origin is not None and self.columns else row) + 1

    def cell_of(self, row: int, column: int) -> tuple[int, int]:
        """Return where a cell stands in the sheet as it was brought, counted from nought."""
        return (row, column) if self.origin is None or not self.rows else self.origin.cell(row, column)

    def address(self, row: int, column: int | None = None) -> str:
        """Return `D17`, or without a column `17行`, of the sheet as it was brought."""
        if self.origin is None or not self.rows:
            return address(row, column)
        old_row, old_column = self.origin.cell(row, column or 0)
        if column is None and self.origin.turned:
            return column_address(old_column)
        return address(old_row, old_column if column is not None else None)


FEW_ROWS = 1 << 8  # turned at a time, so that what is turned stays in the processor's cache


class Numbers(dict[Any, int]):
    """The number of each distinct text, given when it, or a cell that shows it, is first asked for; "" has 0."""

    def __init__(self) -> None:
        super().__init__({"": 0})

    def __missing__(self, cell: object) -> int:
        return self.setdefault(number_text(cell) if type(cell) is float else cell_text(cell), len(self))


def grid_of_rows(file: str, sheet: str, rows: Sequence[Sequence[object]]) -> Grid:
    """Return the grid of rows of what a reader gives for each cell; rows may differ in length.

    Raises `Problems` (T310) where one is so much longer than the others that no memory holds the grid.
    """
    numbers = Numbers()
    width = max(map(len, rows), default=0)
    if reaches_too_far(len(rows), width, sum(map(len, rows))):
        raise too_far(file, sheet, len(rows), width)
    codes = np.zeros((width, len(rows)), dtype=np.int32)
    for start in range(0, len(rows), FEW_ROWS):
        part = rows[start : start + FEW_ROWS]
        cells = chain.from_iterable(zip_longest(*part, fillvalue=""))
        turned = np.fromiter(map(numbers.__getitem__, cells), dtype=np.int32).reshape(-1, len(part))
        codes[: len(turned), start : start + len(part)] = turned
    return trimmed(file, sheet, codes, tuple(numbers))


def strings_of_sheet(data: bytes, sheet: str, *, from_the_top: bool) -> Any:
    """Return an .xlsx sheet as Arrow columns of texts from its first filled column on; None when the reader cannot."""
    import fastexcel

    try:
        with panics_as_errors():
            reader = fastexcel.read_excel(data)
            return reader.load_sheet_eager(
                sheet, header_row=None, skip_rows=0 if from_the_top else None, dtypes="string"
            )
    except (fastexcel.FastExcelError, ValueError):
        return None


def grid_of_columns(file: str, sheet: str, data: bytes, width: int) -> Grid | None:
    """Return the grid of a long .xlsx sheet, None when the reader does not show all `width` columns from A on."""
    table = strings_of_sheet(data, sheet, from_the_top=True)
    if table is None or table.num_columns != width:
        return None
    numbers = Numbers()
    codes = np.empty((width, table.num_rows), dtype=np.int32)
    for at, column in enumerate(table.columns):
        codes[at] = encoded(column, numbers)
    return trimmed(file, sheet, codes, tuple(numbers))


def grid_of_texts(file: str, sheet: str, heading: Sequence[str], columns: Sequence[Any]) -> Grid:
    """Return the grid of Arrow columns of texts under their headings; every text is kept as it is."""
    numbers = Numbers()
    codes = np.zeros((len(heading), 1 + (len(columns[0]) if columns else 0)), dtype=np.int32)
    for at, (text, column) in enumerate(zip(heading, columns, strict=True)):
        codes[at, 0] = numbers[text]
        codes[at, 1:] = encoded(column.combine_chunks(), numbers, str)
    return trimmed(file, sheet, codes, tuple(numbers))


def encoded(column: Any, numbers: Numbers, read: Callable[[str], str] = date_text) -> Codes:
    """Return a column's codes, and give what is new in it its numbers; each distinct text is read once."""
    return codes_of(column.dictionary_encode(), numbers, read)


def codes_of(cells: Any, numbers: Numbers, read: Callable[[str], str] = date_text) -> Codes:
    """Return the codes of cells that Arrow has encoded by a dictionary of its own, nought where there is nothing."""
    texts = [*map(read, cells.dictionary.to_pylist())]
    if not texts:
        return np.zeros(len(cells), dtype=np.int32)
    lookup = np.array([numbers.setdefault(text, len(numbers)) for text in texts], dtype=np.int32)
    indices = cells.indices
    codes: Codes = np.take(lookup, numbers_of(indices), mode="clip")
    if (filled := indices.buffers()[0]) is not None:
        bits = np.unpackbits(np.frombuffer(filled, np.uint8), count=indices.offset + len(indices), bitorder="little")
        codes *= bits[indices.offset :]
    return codes


def trimmed(file: str, sheet: str, codes: Codes, texts: Sequence[str]) -> Grid:
    """Return the grid of what was read, without empty rows and columns at its end; raises `Problems` (T310, T311)."""
    refuse_long_texts(file, sheet, texts)
    filled = codes.any(axis=1)
    width = int(np.flatnonzero(filled)[-1]) + 1 if filled.any() else 0
    height = int(np.flatnonzero(codes.any(axis=0))[-1]) + 1 if width else 0
    if np.count_nonzero(filled) > WIDEST:
        raise too_far(file, sheet, height, width)
    return Grid(file, sheet, codes[:width, :height], Texts(texts))
