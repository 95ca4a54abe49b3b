"""When the conditional formats of an .xlsx workbook apply (条件格式的规则), spelled so that saving changes nothing.

A rule that only colours hides no text, and can still mark the ballots for one candidate as the entry workbook marks
void ones.
"""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element, fromstring
from zipfile import ZipFile

from tally.domain.regex import regex
from tally.sheets.looks.conditions import areas_of
from tally.sheets.markup.known_parts import BOOK, links, local
from tally.sheets.markup.stored_results import one_spelling
from tally.sheets.table import column_of

_CELL = regex(r""""[^"]*"|(?<![\w.])(\$?)([A-Z]{1,3})(\$?)(\d+)(?![\w(])""")


def format_rules(content: bytes) -> dict[tuple[str, ...], str]:
    """Return the rules of a workbook by what they test, each with its sheet, its cells and its formula as written."""
    found: dict[tuple[str, ...], str] = {}
    with ZipFile(io.BytesIO(content)) as package:
        parts = {key: target for key, kind, target in links(package, BOOK) if kind == "worksheet"}
        for sheet in fromstring(package.read(BOOK)).iterfind("{*}sheets/*"):
            name = sheet.get("name", "")
            for part in (parts[value] for key, value in sheet.attrib.items() if key.endswith("}id") and value in parts):
                whole = package.read(part)
                groups = fromstring(whole).iterfind(".//{*}conditionalFormatting") if b"cfRule" in whole else ()
                found |= {(name, *test): f"{name}!{said}" for group in groups for test, said in _rules(group)}
    return found


def _rules(group: Element) -> Iterator[tuple[tuple[str, ...], str]]:
    cells = group.get("sqref") or group.findtext("{*}sqref") or ""
    row, column = min(((area.first_row, area.first_column) for area in areas_of(cells)), default=(0, 0))
    for rule in group.iterfind("{*}cfRule"):
        kind = rule.get("type", "")
        formulas = [one.text or "" for one in rule if local(one.tag) in ("formula", "f")]
        how = (rule.get("operator", ""),) if kind == "cellIs" else ()
        tests = [_seen_from(one_spelling(one), row, column) for one in formulas]
        yield (kind, *how, *tests), " ".join([cells, *formulas])


def _seen_from(formula: str, row: int, column: int) -> str:
    """Return a formula with its cells as distances: sorting and copying cut a rule into pieces that begin elsewhere.

    >>> _seen_from('$K2>B3&"C4"', 1, 0) == _seen_from('$K7>C8&"C4"', 6, 1)
    True
    """

    def distance(cell: re.Match[str]) -> str:
        if not cell[2]:
            return cell[0]
        across, down = column_of(cell[2]) - (0 if cell[1] else column), int(cell[4]) - (0 if cell[3] else row)
        return f"[{cell[1]}{across},{cell[3]}{down}]"

    return _CELL.sub(distance, formula)
