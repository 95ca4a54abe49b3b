"""Conditional formats that make cells look otherwise than they read: struck out where some other cell is filled, …

It is reckoned where they hold if their rule compares one cell with a text or a number, as nearly all do; of the rest it
is said that nobody here can tell. Those that only colour cells are left to `painted`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from operator import eq, ge, gt, le, lt, ne
from typing import TYPE_CHECKING, Any
from xml.etree.ElementTree import Element, ParseError, fromstring

from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.sheets.looks.cell_looks import PLAIN, Cells, Look, alike
from tally.sheets.looks.colours import STRESSED, UNDRESSED, Colours, Dress
from tally.sheets.looks.picking import as_picked, picking
from tally.sheets.looks.styles import Looks, change_of, without_prefixes
from tally.sheets.table import Area, Flaw, address, column_of

if TYPE_CHECKING:
    from numpy import int32
    from numpy.typing import NDArray

MOST_WORK = 50_000_000  # cells of all areas together; where copies of a format reach further, nobody reckons them
_EACH = 20_000  # what one more area takes, as work with so many cells
MOST = 2_000  # such formats of a sheet; programs that copy cells leave hundreds
_MOST_DRESSES = 256
_OPENED = regex(rb"<(?:[\w.-]+:)?conditionalFormatting[\s>]")
_CLOSED = b"conditionalFormatting>"
_VALUE = r'"(?:[^"]|"")*"|-?[0-9]+(?:\.[0-9]+)?'
_CELL = r"(\$?)([A-Z]{1,3})(\$?)([0-9]{1,7})"
_RANGE = regex(rf"{_CELL}(?::{_CELL})?")
_COMPARED = regex(rf"{_CELL}\s*(<>|>=|<=|=|>|<)\s*({_VALUE})")
_IS_VALUE = regex(_VALUE)
_FIGURES: Mapping[str, Callable[[Any, Any], bool]] = {"=": eq, "<>": ne, ">": gt, ">=": ge, "<": lt, "<=": le}
_SIGNS = {
    "equal": "=",
    "notEqual": "<>",
    "greaterThan": ">",
    "greaterThanOrEqual": ">=",
    "lessThan": "<",
    "lessThanOrEqual": "<=",
}
_TEXTS: Mapping[str, Callable[[str, str], bool]] = {
    "containsText": lambda text, part: part in text,
    "notContainsText": lambda text, part: part not in text,
    "beginsWith": lambda text, part: text.startswith(part),
    "endsWith": lambda text, part: text.endswith(part),
    "notContainsBlanks": lambda text, _: bool(text.strip()),
}
_HIDING = ("iconSet", "dataBar")  # formats that may show a picture and no text
_OWN = regex(rb"showValue=|:dxf>")  # what a sheet says itself of how its formats look
EVERYWHERE = Area(0, 0, (1 << 20) - 1, (1 << 14) - 1)


@frozen
class Test:
    """A cell compared with a value: the one that stands `row` rows below and `column` columns beside the cell that is
    formatted, or in just that row or column of the sheet where it is a `fixed` one."""

    how: str
    value: str | float
    row: int = 0
    column: int = 0
    fixed_row: bool = False
    fixed_column: bool = False

    def holds(self, text: str) -> bool:
        """Tell whether the comparison holds for what the compared cell reads.

        >>> Test("=", "○").holds("○"), Test(">", 2.0).holds("10"), Test("<>", "").holds(""), Test("=", 0.0).holds("")
        (True, True, False, True)
        """
        if isinstance(self.value, str):
            compare = _TEXTS.get(self.how) or _FIGURES[self.how]
            return compare(text.casefold(), self.value.casefold())
        try:
            return _FIGURES[self.how](float(text or 0), self.value)
        except ValueError:  # to a spreadsheet, any text is more than any number
            return self.how in ("<>", ">", ">=")


@frozen
class Condition:
    """Where a format may apply, how cells look where it does, and when; `test` is None where nobody here can tell.

    One that only colours has its `dress`, and the `formula` that picks rows by hand. One with a `paint` gives its
    `look` only to cells whose text has that colour behind it, or the other way round.
    """

    areas: tuple[Area, ...]
    look: Look
    test: Test | None
    dress: Dress = UNDRESSED
    formula: str = ""
    paint: Dress = UNDRESSED


def conditions_of(chunk: bytes, looks: Looks) -> Iterator[Condition]:
    """Yield the conditional formats in a piece of a sheet's XML."""
    telling = any(look != PLAIN for look in looks.changes) or _OWN.search(chunk)
    unknown = [Condition((EVERYWHERE,), Look(Flaw.PERHAPS), None)] if telling else []
    for number, opened in enumerate(_OPENED.finditer(chunk)):
        end = chunk.find(_CLOSED, opened.end())
        if end < 0 or number == MOST:
            yield from unknown
            return
        try:
            yield from _conditions(fromstring(without_prefixes(chunk[opened.start() : end + len(_CLOSED)])), looks)
        except ParseError:
            yield from unknown


def _conditions(group: Element, looks: Looks) -> Iterator[Condition]:
    areas = tuple(areas_of(group.get("sqref") or group.findtext("sqref") or ""))
    for rule in group.iter("cfRule"):
        own, number = rule.find("dxf"), rule.get("dxfId", "")
        look = PLAIN if own is None else change_of(own, looks.colours)
        if number.isdecimal() and int(number) < len(looks.changes):
            look = looks.changes[int(number)]
        if areas and looks.dresses and not _is_for_errors(rule, areas[0]):
            yield from drowning(areas, looks.paints.get(number, UNDRESSED), _test(rule, areas[0]))
        if any(shown.get("showValue", "1") in ("0", "false") for kind in _HIDING for shown in rule.iter(kind)):
            yield Condition(areas, Look(Flaw.PERHAPS), None)
        elif areas and _is_for_errors(rule, areas[0]):
            continue  # such a cell is refused however it looks
        elif look != PLAIN and areas:
            yield Condition(areas, look, _test(rule, areas[0]))
        elif rule.get("type") == "expression":
            yield from painting(areas, looks.paints.get(number, UNDRESSED), rule.findtext("formula") or "")
        elif rule.get("type") == "cellIs" and rule.get("operator") in ("equal", "between"):
            picked = as_picked(areas, (one.text or "" for one in rule.iter("formula")))
            yield from painting(areas, looks.paints.get(number, UNDRESSED), picked)


def _is_for_errors(rule: Element, first: Area) -> bool:
    """Whether a rule holds for nothing but cells that have an error value themselves."""
    own = address(first.first_row, first.first_column)
    tests = [f"{test}({own})" for test in ("ISERROR", "ISERR", "ISNA")]
    return rule.get("type") in ("expression", "containsErrors") and rule.findtext("formula") in tests


def painting(areas: tuple[Area, ...], dress: Dress, formula: str) -> Iterator[Condition]:
    """Yield a format that colours rows which somebody picked: all it is for, or some by their number."""
    if areas and dress != UNDRESSED and (picks := picking(formula)):
        yield Condition(areas, PLAIN, None, dress, picks)


def drowning(areas: tuple[Area, ...], paint: Dress, test: Test | None) -> Iterator[Condition]:
    """Yield a format that changes just one of a cell's two colours: where the other is the same, nothing is seen."""
    if areas and paint.count(None) == 1:
        yield Condition(areas, Look(Flaw.UNSEEN), test, paint=paint)


def areas_of(ranges: str) -> Iterator[Area]:
    """Yield the areas that a list such as `D2:D9 F2` names."""
    for found in map(_RANGE.fullmatch, ranges.split()):
        if found:
            row, column = int(found[4]) - 1, column_of(found[2]) - 1
            yield (
                Area(row, column, int(found[8]) - 1, column_of(found[6]) - 1)
                if found[8]
                else Area(row, column, row, column)
            )


def _test(rule: Element, first: Area) -> Test | None:
    """Return when a rule holds; its formula is written for the first cell that it is for."""
    kind, formula = rule.get("type", ""), (rule.findtext("formula") or "").strip()
    if kind in _TEXTS:
        return Test(kind, rule.get("text", ""))
    if kind == "cellIs" and rule.get("operator") in _SIGNS and (value := value_of(formula)) is not None:
        return Test(_SIGNS[rule.get("operator", "")], value)
    compared = _COMPARED.fullmatch(formula) if kind == "expression" else None
    value = value_of(compared[6]) if compared is not None else None
    if compared is None or value is None:
        return None
    row, column = int(compared[4]) - 1, column_of(compared[2]) - 1
    fixed_row, fixed_column = bool(compared[3]), bool(compared[1])
    return Test(
        compared[5],
        value,
        row if fixed_row else row - first.first_row,
        column if fixed_column else column - first.first_column,
        fixed_row,
        fixed_column,
    )


def value_of(written: str) -> str | float | None:
    """Return the text or number that a formula spells, None for anything else.

    >>> value_of('"○"'), value_of("1.5"), value_of("A1")
    ('○', 1.5, None)
    """
    if not _IS_VALUE.fullmatch(written):
        return None
    return written[1:-1].replace('""', '"') if written.startswith('"') else float(written)


def formatted(conditions: Sequence[Condition], codes: NDArray[int32], texts: Sequence[str], colours: Colours) -> Cells:
    """Return the filled cells of a grid that conditional formats make look otherwise.

    `codes[column, row]` point into `texts`; `colours` are those that cells have by themselves.
    """
    import numpy as np

    paints = [*dict.fromkeys(one.paint for one in conditions if one.paint != UNDRESSED)][:_MOST_DRESSES]
    own = [*dict.fromkeys(colours.values())][:_MOST_DRESSES] if paints else []
    drowned = {paint: lost for paint in paints if (lost := _drowned(paint, own))}
    telling = [one for one in dict.fromkeys(conditions) if one.look != PLAIN and one.paint in (UNDRESSED, *drowned)]
    if not telling:
        return {}
    columns, rows = codes.shape
    worn = {dress: at for at, dress in enumerate(own if drowned else (), 1)}
    dresses, last = np.zeros_like(codes), np.zeros_like(codes)  # of each cell, in `worn` and `looks`
    for (row, column), dress in colours.items() if worn else ():
        dresses[column : column + 1, row : row + 1] = worn.get(dress, 0)
    looks, work = [PLAIN], 0
    for condition in telling:
        for area in condition.areas:
            across = np.arange(area.first_column, min(area.last_column + 1, columns))
            down = np.arange(area.first_row, min(area.last_row + 1, rows))
            work += len(across) * len(down) + _EACH
            if work >= MOST_WORK:  # one vast format may hide behind many small ones
                last[(codes != 0) & (last == 0)] = len(looks)
                return _cells(last, [*looks, Look(Flaw.PERHAPS)], codes, texts)
            block = np.ix_(across, down)
            meant = codes[block] != 0
            if condition.paint in drowned:
                meant &= np.isin(dresses[block], [worn[dress] for dress in drowned[condition.paint]])
            if condition.test is not None:
                meant &= _holds(condition.test, codes, texts, across, down)
            last[block] = np.where(meant, len(looks), last[block])
            looks.append(Look(Flaw.PERHAPS) if condition.test is None else condition.look)
    return _cells(last, looks, codes, texts)


def _drowned(paint: Dress, dresses: Collection[Dress]) -> list[Dress]:
    """Return the dresses whose text has the colour that a format lays behind it, or the other way round."""
    fill, ink = paint
    if ink is None:
        return [one for one in dresses if one[1] != STRESSED and alike(one[1], fill)]
    return [one for one in dresses if alike(ink, one[0])]


def _cells(chosen: NDArray[int32], looks: Sequence[Look], codes: NDArray[int32], texts: Sequence[str]) -> Cells:
    columns, rows = (places.tolist() for places in chosen.nonzero())
    return {
        (row, column): (looks[chosen[column, row]], texts[codes[column, row]].replace(".", "", 1).isdecimal())
        for column, row in zip(columns, rows, strict=True)
    }


def _holds(test: Test, codes: NDArray[int32], texts: Sequence[str], across: Any, down: Any) -> Any:
    """Return for which cells of an area a test holds; cells outside the grid are empty."""
    import numpy as np

    columns, rows = codes.shape
    beside = np.full(len(across), test.column) if test.fixed_column else across + test.column
    below = np.full(len(down), test.row) if test.fixed_row else down + test.row
    inside = ((beside >= 0) & (beside < columns))[:, np.newaxis] & ((below >= 0) & (below < rows))
    compared = codes[np.clip(beside, 0, columns - 1)[:, np.newaxis], np.clip(below, 0, rows - 1)]
    used, places = np.unique(np.where(inside, compared, 0), return_inverse=True)
    return np.array([test.holds(texts[code]) for code in used.tolist()], dtype=bool)[places].reshape(compared.shape)
