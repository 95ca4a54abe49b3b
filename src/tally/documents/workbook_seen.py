"""What somebody sees who looks at a workbook: what cells hold, how they look, what is told beside them."""

from __future__ import annotations

import io
import re
from collections import Counter
from collections.abc import Mapping
from zipfile import ZipFile

from tally.domain.message import say
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.markup.stored_results import one_spelling
from tally.sheets.shown.beside_cells import told_beside
from tally.sheets.table import Flaw, address

DRAWN = say("图形、批注")
_BLANK = re.compile(rb"<\?xml[^<]*<xdr:wsDr[^<]*(</xdr:wsDr>)?")  # LibreOffice saves one for a filter's buttons
_BELOW_HEADINGS = re.compile(r"(.+)!([A-Z]+)([2-9]|[1-9][0-9]+)")
_NOT_YET = (Flaw.FORMULA_WITHOUT_VALUE, Flaw.ERROR_VALUE)  # the program stores no results; programs that save do


def shown_cells(content: bytes) -> dict[str, str]:
    """Return all that a reader of an .xlsx workbook goes by: what cells hold, in which format and look, comments, what
    is hidden, drawn over them or told beside them."""
    from openpyxl import load_workbook

    with ZipFile(io.BytesIO(content)) as package:
        drawn = [
            name
            for name in package.namelist()
            if "drawing" in name.lower() and not _BLANK.fullmatch(package.read(name))
        ]
    cells = {str(DRAWN): str(drawn)} if drawn else {}
    seen = Spreadsheet(content, "", "")
    for sheet in load_workbook(io.BytesIO(content)).worksheets:
        rules = sum(len(one.rules) for one in sheet.conditional_formatting)
        away = [key for key, column in sheet.column_dimensions.items() if column.hidden]
        cells[sheet.title] = f"{sheet.sheet_state} {rules} {away}"
        cells |= {
            f"{sheet.title}!{address(key - 1)}": "hidden" for key, row in sheet.row_dimensions.items() if row.hidden
        }
        for cell in (cell for row in sheet.iter_rows() for cell in row):
            text = "" if cell.value is None else str(cell.value)
            text = one_spelling(text) if cell.data_type == "f" else text
            text = f"'{text}" if cell.data_type == "s" and text.isdecimal() and cell.column != 1 else text  # no number
            if text or cell.comment:
                cells[f"{sheet.title}!{cell.coordinate}"] = f"{text}｜{cell.number_format}｜{cell.comment}"
        for at, flaw in seen.table(sheet.title).untrusted.items():
            if flaw not in _NOT_YET:
                cells[f"{sheet.title}!{address(*at)}"] += f"｜{flaw.value}"
    for place, words in told_beside(content).items():
        cells[str(place)] = f"{cells.get(str(place), '')}｜{words}"
    return cells


def differing(found: Mapping[str, str], wanted: Mapping[str, str], in_order: str) -> list[str]:
    """Return the places where what two workbooks show differs. Whole rows under the headings may have been sorted,
    except on the sheet that must stay `in_order`."""
    here, there = _rows(found), _rows(wanted)
    moved = {sheet for sheet, _ in _filled(found) ^ _filled(wanted)}  # to where no formula adds them up
    alike = {sheet for sheet in there if sheet != in_order and here.get(sheet) == there[sheet]} - moved
    changed = (place for place in {**wanted, **found} if found.get(place) != wanted.get(place))
    return [place for place in changed if not (cell := _BELOW_HEADINGS.fullmatch(place)) or cell[1] not in alike]


def _filled(cells: Mapping[str, str]) -> set[tuple[str, str]]:
    return {(cell[1], cell[3]) for cell in filter(None, map(_BELOW_HEADINGS.fullmatch, cells))}


def _rows(cells: Mapping[str, str]) -> dict[str, Counter[frozenset[tuple[str, str]]]]:
    """Return by sheet how often each row stands in it; where a formula names its own row, the number is left out."""
    rows: dict[tuple[str, str], set[tuple[str, str]]] = {}
    for cell in filter(None, map(_BELOW_HEADINGS.fullmatch, cells)):
        sheet, column, row = cell.groups()
        text = cells[cell[0]]
        own = re.sub(f"(?<=[A-Z]){row}(?![0-9])", "\0", text) if text.startswith("=") else text
        rows.setdefault((sheet, row), set()).add((column, own))
    sheets: dict[str, Counter[frozenset[tuple[str, str]]]] = {}
    for (sheet, _), shown in rows.items():
        sheets.setdefault(sheet, Counter())[frozenset(shown)] += 1
    return sheets
