"""The rows of a list that the page has changed (名单的行): whoever moves takes along all that the page does not show.

A line through a name, a comment, a hidden row or a word without a heading may say that somebody has withdrawn. It must
neither vanish nor fall on the next one.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from copy import copy
from itertools import chain, count
from typing import TYPE_CHECKING, Any, cast

from tally.documents.workbooks import keep_text
from tally.domain.frozen import frozen

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

Shown = Mapping[int, str]  # a row's texts by column, from nought


@frozen
class _Row:
    """A row as it was: value, comment, font and fill of each cell."""

    cells: tuple[tuple[Any, Any, Any, Any], ...]
    hidden: bool

    def shown(self, columns: Shown) -> Shown:
        """Return its texts in some columns."""
        return {at: text_of(self.cells[at][0]) if at < len(self.cells) else "" for at in columns}


def put_people(sheet: Worksheet, head: int, sent: Sequence[Shown], name: int) -> None:
    """Write rows where people stand, and further ones below; `name` is the column by which they are known. What stands
    below a gap, as a signature does, stays there."""
    rows = {number: _row(sheet, number) for number in range(head + 1, sheet.max_row + 1)}
    taken = {number: row for number, row in rows.items() if any(row.shown(sent[0]).values())}
    unseen = {number for number, row in rows.items() if number not in taken and any(one[0] for one in row.cells)}
    origins = _origins(taken, sent, name)
    gap = next(number for number in count(min(taken, default=0)) if number not in taken)
    staying = {number for number in origins if number > gap}
    below = (number for number in count(max(taken, default=head) + 1) if number not in unseen)
    free = chain((number for number in taken if number not in staying), below)
    for cells, origin in zip(sent, origins, strict=True):
        number = origin if origin in staying else next(free)
        if origin != number:
            for area in [area for area in sheet.merged_cells.ranges if area.min_row == number == area.max_row]:
                sheet.unmerge_cells(area.coord)  # a note across the row is written over
            if origin:
                _fill(sheet, number, taken[origin])
            elif number in origins or (number in taken and not any(cells.values())):  # else a name was put right
                _fill(sheet, number, _cleared(taken[number]))
        for column, text in cells.items():
            cell = sheet.cell(number, column + 1)
            if text_of(cell.value) != text:
                cell.value = text or None
                keep_text(cell)


def _origins(taken: Mapping[int, _Row], sent: Sequence[Shown], name: int) -> list[int]:
    """Return in which row each stood, nought for a new one: known by all that was shown, else by the name."""
    left, origins = {number: row.shown(sent[0]) for number, row in taken.items()}, [0] * len(sent)
    for columns in ([*sent[0]], [name]):
        for at, cells in enumerate(sent):
            own = [cells.get(column) for column in columns]
            if not origins[at] and any(own):
                origins[at] = next((number for number, was in left.items() if [*map(was.get, columns)] == own), 0)
                left.pop(origins[at], None)
    return origins


def _row(sheet: Worksheet, number: int) -> _Row:
    cells = ((cell.value, copy(cell.comment), copy(cell.font), copy(cell.fill)) for cell in sheet[number])
    return _Row((*cells,), number in sheet.row_dimensions and sheet.row_dimensions[number].hidden)


def _cleared(row: _Row) -> _Row:
    from openpyxl.styles import Font, PatternFill

    return _Row((*((None, None, Font(font.name, font.sz), PatternFill()) for _, _, font, _ in row.cells),), False)


def _fill(sheet: Worksheet, number: int, row: _Row) -> None:
    from openpyxl.cell import Cell

    sheet.row_dimensions[number].hidden = row.hidden
    for column, (value, comment, font, fill) in enumerate(row.cells, start=1):
        if isinstance(cell := sheet.cell(number, column), Cell):  # not part of one that is merged downwards
            cell.value, cell.comment, cell.font, cell.fill = value, comment, font, fill
            keep_text(cell)


def keep_spaces(sheet: Worksheet) -> None:
    """Give spaces that have a font of their own (白　露) to the characters before them: openpyxl writes such a run
    without `xml:space`, so that whoever reads it may find it empty."""
    from openpyxl.cell.rich_text import CellRichText, TextBlock

    for cell in (cell for row in sheet.iter_rows() for cell in row if isinstance(cell.value, CellRichText)):
        runs: list[Any] = []
        for run in cast("CellRichText", cell.value):
            if str(run).strip():
                runs.append(run)
            elif runs:
                text = f"{runs[-1]}{run}"
                runs[-1] = TextBlock(runs[-1].font, text) if isinstance(runs[-1], TextBlock) else text
        sheet[cell.coordinate] = CellRichText(runs) if runs else None


def text_of(value: object) -> str:
    """Return a cell's value as the page shows it."""
    return "" if value is None else str(value).strip()
