"""What a workbook shows, cell by cell and row by row, in a form in which two of them can be compared."""

from __future__ import annotations

import io
import re
from collections import Counter
from collections.abc import Container, Iterator, Mapping
from pathlib import Path
from zipfile import ZipFile, is_zipfile

from tally.domain.message import Message, say
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.markup.known_parts import STYLES
from tally.sheets.markup.stored_results import Cell, formulas
from tally.sheets.parquet import ROW
from tally.sheets.shown.beside_cells import told_beside
from tally.sheets.shown.ods_beside import told_in_opendocument
from tally.sheets.shown.retyped import as_a_value, rounded
from tally.sheets.table import Flaw, Table, address
from tally.sheets.workbook import TABLES, Workbook, open_workbook

_WITHOUT_NOUGHT = re.compile(rb'(formatCode="[^";]+;[^";]*;);"')
HIDDEN, DRAWN = say("［隐藏］"), say("上面盖着图形")
LOOKS: Mapping[Flaw, Message] = {
    Flaw.ERROR_VALUE: say("错误值"),
    Flaw.FORMULA_WITHOUT_VALUE: say("没有结果的公式"),
    Flaw.STRUCK: say("划掉了"),
    Flaw.PARTLY_STRUCK: say("划掉了一部分"),
    Flaw.CROSSED: say("有线穿过"),
    Flaw.UNSEEN: say("看不见"),
    Flaw.SHOWN_OTHERWISE: say("显示成别的符号"),
    Flaw.WORDED: say("数字格式添了字"),
    Flaw.PERHAPS: say("条件格式可能改变它的样子"),
}


def formulas_in(path: Path) -> dict[Cell, str]:
    """Return the formulas of an .xlsx by their cells; those of other formats are not read."""
    return formulas(path.read_bytes()) if path.suffix.lower() in (".xlsx", ".xlsm") else {}


def without_result(path: Path, found: Mapping[Cell, str]) -> dict[Cell, str]:
    """Return the formulas of a workbook whose result is not stored."""
    workbook = open_workbook(path, path.name)
    flaws = {name: workbook.table(name).untrusted for name in {at[0] for at in found}}
    return {at: text for at, text in found.items() if flaws[at[0]].get(at[1:]) is Flaw.FORMULA_WITHOUT_VALUE}


def cells_shown(*paths: Path, computed: Container[Cell], daily: Container[Cell] = ()) -> list[dict[str, Message]]:
    """Return the cells of each workbook by place; places name their sheet where any of them has several."""
    workbooks = [_opened(path) for path in paths]
    several = any(len(workbook.sheet_names) > 1 for workbook in workbooks)
    return [_cells_of(workbook, computed, daily, several=several) for workbook in workbooks]


def _opened(path: Path) -> Workbook:
    """Open a workbook with the format `0;;;` as `0;;`, of which LibreOffice makes it; its appearance tells of both."""
    if not is_zipfile(path):
        return open_workbook(path, path.name)
    with ZipFile(path) as package:
        styles, mended = _WITHOUT_NOUGHT.subn(rb'\1"', package.read(STYLES) if STYLES in package.namelist() else b"")
        if not mended:
            return open_workbook(path, path.name)
        with ZipFile(whole := io.BytesIO(), "w") as copy:
            for name in package.namelist():
                copy.writestr(name, styles if name == STYLES else package.read(name))
    return Spreadsheet(whole.getvalue(), path.name, "")


def _cells_of(
    workbook: Workbook, computed: Container[Cell], daily: Container[Cell], *, several: bool
) -> dict[str, Message]:
    cells: dict[str, Message] = {}
    for name in workbook.sheet_names:
        grid, before = workbook.grid(name), f"{name}!" if several else ""
        cells |= {before + at: text for at, text in _seen(workbook.table(name), name, computed, daily)}
        cells |= {f"{before}{address(row)}": HIDDEN for row in grid.hidden_rows}
        cells |= {f"{before}{address(0, column).rstrip('1')}列": HIDDEN for column in grid.hidden_columns}
    return cells


def shown_beside(path: Path, computed: Mapping[Cell, Message | str]) -> dict[Message | str, Message | str]:
    """Return what a workbook tells beside its cells, as far as its format lets that be read."""
    if path.suffix.lower() == ".ods":
        return told_in_opendocument(path.read_bytes())
    told = told_beside(path.read_bytes()) if path.suffix.lower() in (".xlsx", ".xlsm") else {}
    told.update((f"{at[0]}!{address(*at[1:])}", text) for at, text in computed.items())
    return told


def rows_of(cells: Mapping[str, Message]) -> Counter[tuple[tuple[str, str], ...]]:
    """Return how often each row stands in a workbook, whatever its place. The row numbers of an entry workbook stand
    by themselves: they belong to no ballot, and people sort without them."""
    rows: dict[str, list[tuple[str, str]]] = {}
    apart = {at.rstrip("0123456789") for at, text in cells.items() if str(text) == ROW}
    for at, text in ((at, text) for at, text in cells.items() if text != HIDDEN):
        column = at.rstrip("0123456789")
        row = (
            at
            if column in apart and str(text).isdecimal()
            else f"{at.removeprefix(column)} {column.rpartition('!')[0]}"
        )
        rows.setdefault(row, []).append((column, str(text)))
    return Counter(tuple(sorted(row)) for row in rows.values())


def _seen(table: Table, sheet: str, computed: Container[Cell], daily: Container[Cell]) -> Iterator[tuple[str, Message]]:
    """Yield every cell that shows something, and what it shows; of one `computed`, only what lies over it, and of
    one that changes `daily` all but its figures."""
    places = {
        (row, column) for row, cells in enumerate(table.rows) for column, text in enumerate(cells) if text.strip()
    }
    for at in sorted({*places, *table.untrusted, *table.comments, *table.shapes}):
        text, flaw = ("", None) if (sheet, *at) in computed else (table.text(*at), table.untrusted.get(at))
        text = re.sub(r"\d([\d.: ]*\d)?", "#", text) if (sheet, *at) in daily else text
        drawn = at in table.shapes and (table.shapes[at].strip() or DRAWN)  # a picture has no words
        notes = (table.comments.get(at, "").strip(), drawn, flaw and LOOKS[flaw])
        shown = say("{text}", text=rounded(text))
        for note in filter(None, notes):
            shown = say("{text}［{note}］", text=shown, note=note)
        if text or any(notes):
            yield address(*at), shown


def as_saved(cells: Mapping[str, Message], like: Mapping[str, Message]) -> dict[str, Message]:
    """Return the cells of a text file with the numbers that a spreadsheet program has made of them in one `like` it."""
    there = {*map(str, like.values())}
    saved = {as_a_value(str(text)): text for text in like.values()}
    return {at: text if str(text) in there else saved.get(as_a_value(str(text)), text) for at, text in cells.items()}


def values_shown(path: Path, computed: Container[Cell]) -> dict[str, Message]:
    """Return the cells of one workbook as saving leaves them, for when there will be no original to compare with."""
    (cells,) = cells_shown(path, computed=computed)
    if path.suffix.lower() not in TABLES:
        return cells
    return {at: say("{text}", text=as_a_value(str(text))) for at, text in cells.items()}
