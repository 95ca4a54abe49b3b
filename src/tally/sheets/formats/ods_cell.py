"""One cell of an OpenDocument spreadsheet: what it holds, how it looks, and why it cannot be trusted."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from tally.domain.regex import regex
from tally.sheets.formats.ods_styles import Styles
from tally.sheets.looks.cell_looks import PLAIN, Look, of_parts
from tally.sheets.looks.number_format import DASHES, VERDICT, adds_words
from tally.sheets.table import Flaw, cell_text, date_text

MOST_TEXT = 1 << 20
_EXACT = 15  # digits; a spreadsheet rounds longer numbers
FIGURES = ("float", "percentage", "currency")
_BOXES = (("float", "1", "TRUE"), ("float", "0", "FALSE"))
_ERROR = regex(r"#(?:[A-Z][A-Z0-9/]*[!?]?|DIV/0!)|(?:Err|错误|錯誤)\s*[:：]\s*[0-9]+")


class StrangeContent(Exception):  # noqa: N818 - said to users as a problem, with the file's name
    """No spreadsheet program writes this."""


@dataclass(slots=True)
class Cell:
    """The cell being read: its attributes, its displayed text in pieces with the style of each, what lies over it."""

    attributes: Mapping[str, str]
    pieces: list[tuple[str, str]] = field(default_factory=list)
    length: int = 0
    paragraphs: int = 0
    comment: str = ""
    drawn: bool = False

    def add(self, text: str, style: str) -> None:
        """Take the next piece of its text."""
        self.length += len(text)
        if self.length > MOST_TEXT:
            raise StrangeContent
        self.pieces.append((text, style))


def times_of(attributes: Mapping[str, str], name: str) -> int:
    """Return how often something stands, or how far it reaches: once unless it is said."""
    text = attributes.get(name, "1")
    if not (text.isascii() and text.isdigit() and len(text) < 10):
        raise StrangeContent
    return max(int(text), 1)


def look_of_cell(cell: Cell, shown: str, styles: Styles, usual: str) -> Look:
    """Return how a cell looks, in its own style or the `usual` one; the file has what is `shown` of it."""
    look = styles.look(cell.attributes.get("table:style-name", usual))
    if any(style and styles.part(style) != PLAIN for _, style in cell.pieces):
        return of_parts(look, [(text, styles.part(style) if style else None) for text, style in cell.pieces])
    if look != PLAIN or not cell.paragraphs or _is_a_box(cell.attributes, shown):
        return look
    held = cell.attributes.get("office:string-value", shown)
    if cell.attributes.get("office:value-type") in FIGURES:
        as_held = (any(map(str.isnumeric, shown)) and not VERDICT.search(shown)) or (
            shown.strip() and {*shown} <= DASHES
        )
        as_held = as_held and not _shows_another_number(cell.attributes, shown)
        if as_held and adds_words(f'0"{shown}"'):
            return Look(Flaw.WORDED)
    else:
        as_held = shown.split() == held.split()
    if as_held:
        return look
    return Look(text=shown.strip()) if shown.strip() else Look(Flaw.UNSEEN)


def _shows_another_number(cell: Mapping[str, str], shown: str) -> bool:
    """Whether a whole number is shown as another one; figures round it are dress (2026002 for 2)."""
    held = cell.get("office:value", "") if cell.get("office:value-type") == "float" else ""
    whole = all(text.isascii() and text.isdecimal() and len(text) <= _EXACT for text in (held, shown))
    return whole and held not in shown


def text_of(cell: Mapping[str, str], shown: str) -> str:
    """Return the cell's text as the same cell of an .xlsx reads."""
    match cell.get("office:value-type", ""):
        case "float" if _is_a_box(cell, shown):
            return shown.lower()
        case "float" | "percentage" | "currency":
            return _figure(cell["office:value"]) if "office:value" in cell else shown
        case "boolean":
            return cell.get("office:boolean-value", shown)
        case "date":
            return date_text(cell["office:date-value"].replace("T", " ")) if "office:date-value" in cell else shown
        case "time":
            return cell.get("office:time-value", shown)
        case _:
            return cell.get("office:string-value", shown)


def _is_a_box(cell: Mapping[str, str], shown: str) -> bool:
    """Whether a figure shows a truth value: so LibreOffice saves a tick box that came from an .xlsx."""
    return (cell.get("office:value-type"), cell.get("office:value"), shown) in _BOXES


def _figure(text: str) -> str:
    try:
        return cell_text(float(text))
    except ValueError:
        raise StrangeContent from None


def flaw_of(cell: Mapping[str, str], text: str, shown: str, said: bool) -> Flaw | None:
    """Return why the cell cannot be trusted; `said` is whether it has a displayed text, be it empty."""
    if cell.get("calcext:value-type") == "error" or _ERROR.fullmatch(shown.strip()) or _ERROR.fullmatch(text.strip()):
        return Flaw.ERROR_VALUE
    if "table:formula" not in cell:
        return None
    if shown.startswith("#"):
        return Flaw.ERROR_VALUE
    value_type = cell.get("office:value-type", "")
    empty = said and not shown  # so LibreOffice writes a result that is an empty text: without a type, with a paragraph
    stored = {"": empty, "string": said or "office:string-value" in cell, "boolean": "office:boolean-value" in cell}
    dated = {"date": "office:date-value" in cell, "time": "office:time-value" in cell}
    return None if {**stored, **dated}.get(value_type, "office:value" in cell) else Flaw.FORMULA_WITHOUT_VALUE
