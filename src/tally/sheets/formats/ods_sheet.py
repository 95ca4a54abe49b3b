"""A sheet of an OpenDocument spreadsheet as it grows: a few bytes may repeat a cell or a row without end."""

from __future__ import annotations

from dataclasses import dataclass, field
from itertools import islice, product

from tally.sheets.extent import too_far
from tally.sheets.formats.ods_cell import (
    FIGURES,
    MOST_TEXT,
    Cell,
    StrangeContent,
    flaw_of,
    look_of_cell,
    text_of,
    times_of,
)
from tally.sheets.formats.ods_colours import Run, Runs
from tally.sheets.formats.ods_styles import Styles
from tally.sheets.formats.stored import MOST_STORED_CELLS
from tally.sheets.looks.cell_looks import PLAIN, Look
from tally.sheets.markup.sheet_scan import FORMULA_ROWS, MOST_FLAWS, Scan
from tally.sheets.table import Area, Flaw

MOST_ROWS, MOST_COLUMNS, MOST_LETTERS = 1 << 20, 1 << 14, 1 << 28


@dataclass(slots=True)
class Sheet:
    """The sheet being read; `row` and `columns` are where the next ones stand."""

    file: str
    name: str
    visible: bool
    rows: list[list[str]] = field(default_factory=list)
    scan: Scan = field(default_factory=Scan)
    row: int = 0
    cells: int = 0
    letters: int = 0
    columns: int = 0
    styles: list[str] = field(default_factory=list)  # of the columns' cells that have none of their own
    hidden: list[tuple[int, int]] = field(default_factory=list)
    runs: Runs = field(default_factory=list)
    conditional: str = ""  # the cells that the conditional format being read is for


@dataclass(slots=True)
class Row:
    """The row being read, which stands `repeat` times: its texts, `empty` cells after them, and what is known of cells,
    by column."""

    repeat: int
    style: str
    texts: list[str] = field(default_factory=list)
    empty: int = 0
    formulas: list[int] = field(default_factory=list)
    flaws: dict[int, Flaw] = field(default_factory=dict)
    looks: dict[int, tuple[Look, bool]] = field(default_factory=dict)
    comments: dict[int, str] = field(default_factory=dict)
    shapes: dict[int, str] = field(default_factory=dict)
    runs: list[Run] = field(default_factory=list)
    spans: list[tuple[int, int, int]] = field(default_factory=list)


def put_cell(sheet: Sheet, row: Row, cell: Cell, styles: Styles) -> None:
    """Put a cell into its row, as often as it stands there."""
    shown, attributes = "".join(text for text, _ in cell.pieces), cell.attributes
    repeat = times_of(attributes, "table:number-columns-repeated")
    down = times_of(attributes, "table:number-rows-spanned")
    right = times_of(attributes, "table:number-columns-spanned")
    at = len(row.texts) + row.empty
    if at < MOST_COLUMNS:
        row.runs.append((at, repeat, attributes.get("table:style-name", row.style)))
    if down > 1 or right > 1:
        row.spans.append((at, down, right))
    if cell.comment:
        row.comments[at] = cell.comment
    if cell.drawn:
        row.shapes[at] = ""
    text = text_of(attributes, shown)
    if len(text) > MOST_TEXT:
        raise StrangeContent
    flaw = flaw_of(attributes, text, shown, cell.paragraphs > 0)
    if not (text or flaw):
        row.empty += repeat
        return
    if at + repeat > MOST_COLUMNS:
        raise too_far(sheet.file, sheet.name, sheet.row + 1, at + repeat)
    row.texts.extend([""] * row.empty + [text] * repeat)
    sheet.letters += len(text) * repeat * row.repeat
    if sheet.letters > MOST_LETTERS:
        raise too_far(sheet.file, sheet.name, sheet.row + 1, at + repeat)
    row.empty = 0
    row.formulas += range(at, at + repeat) if "table:formula" in attributes else ()
    look = look_of_cell(cell, shown, styles, row.style or (sheet.styles[at] if at < len(sheet.styles) else ""))
    if flaw:
        row.flaws |= dict.fromkeys(range(at, at + repeat), flaw)
    elif look != PLAIN:
        row.looks |= dict.fromkeys(range(at, at + repeat), (look, attributes.get("office:value-type") in FIGURES))


def put_row(sheet: Sheet, row: Row, cells_left: int) -> None:
    """Put a row into its sheet, as often as it stands there; colours are kept of `cells_left` cells."""
    scan, high = sheet.scan, sheet.row + row.repeat
    if row.texts:
        sheet.cells += len(row.texts) * row.repeat
        known = (len(row.flaws) + len(row.looks)) * row.repeat + len(scan.flaws) + len(scan.looks)
        wide = max(scan.columns, len(row.texts))
        crowded = high * wide > MOST_STORED_CELLS or sheet.cells > MOST_STORED_CELLS or known > MOST_FLAWS
        if high > MOST_ROWS or crowded:
            raise too_far(sheet.file, sheet.name, high, wide)
        sheet.rows.extend([[]] * (sheet.row - len(sheet.rows)))
        sheet.rows.extend([row.texts] * row.repeat)
        scan.rows, scan.columns = high, wide
        if high * wide <= cells_left:
            sheet.runs.append((range(sheet.row, high), row.runs[: cells_left // high]))
        scan.formulas += len(row.formulas) * row.repeat
        scan.computed.update(dict.fromkeys(row.formulas, row.repeat))
        scan.formula_cells.update(
            product(range(sheet.row, min(high, FORMULA_ROWS)), islice(row.formulas, FORMULA_ROWS))
        )
        for at in range(sheet.row, high) if row.flaws or row.looks else ():
            scan.flaws |= {(at, column): flaw for column, flaw in row.flaws.items()}
            scan.looks |= {(at, column): look for column, look in row.looks.items()}
    scan.comments |= {(sheet.row, column): text for column, text in row.comments.items()}
    scan.shapes |= {(sheet.row, column): text for column, text in row.shapes.items()}
    for column, down, right in row.spans:
        scan.merged.append(Area(sheet.row, column, sheet.row + down - 1, column + right - 1))
    sheet.row = min(high, 2 * MOST_ROWS)
