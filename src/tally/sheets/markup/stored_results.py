"""Whether the results stored with a workbook's formulas are what these come to (公式存下的结果).

A spreadsheet program that was told to calculate by hand only stores, and shows, whatever stood there before. Known are
the functions that the program writes; of a formula with others, or one in which programs differ, it is said that
nobody checked it.
"""

from __future__ import annotations

import ast
import io
import operator
import re
import warnings
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from functools import cache, lru_cache, reduce
from itertools import product
from typing import Any
from unicodedata import normalize
from zipfile import ZipFile

from tally.domain.regex import regex

# The library tells what it would lose in saving a workbook; here it only reads.
warnings.filterwarnings("ignore", ".* is not supported and will be removed", module="openpyxl")

Cell = tuple[str, int, int]  # sheet, row, column
Value = Any  # a number, a text, a truth, None of an empty cell, or a tuple of them for several cells
_FORMULA = regex(rb"<(?:[^\s<>/:]+:)?f[\s/>]")
_UNCALCULATED = regex(rb"<c [^<>]*><f(?: [^<>]*)?>[^<]*</f>(?:<v></v>|<v ?/>)?</c>")
_SPELLED = regex(  # what is kept, and what programs write or leave out as they like; a space within a name breaks it
    r"""("[^"]*")|'(\w+)'(?=!)|('[^']*')|(?<=[,;(*&+=])\s+|\s+(?=[,;)*&+]|$)|(?:(?<=TRUE)|(?<=FALSE))\(\)"""
    r"|(?<![\w.])_XL(?:FN|WS)\."
)
_TOKEN = regex(
    r"""(?:"[^"]*")+|(?:(?P<sheet>(?:'[^']*')+|\w+)!)?(?P<cells>\$?[A-Z]+\$?\d+(?::\$?[A-Z]+\$?\d+)?)"""
    r"|<>|[<>]?=|(?:TRUE|FALSE)(?:\(\))?"
)
_OF_THE_DAY = regex(r"\b(TODAY|NOW)\b", re.IGNORECASE)  # other figures whenever the workbook is opened
_FIGURES = regex(r"\W*\d[\d\W]*")
_MOST_CELLS = 1 << 20  # that one formula names
_LARGEST, _LONGEST = 1 << 64, 32767  # what a cell holds: a chain of formulas would else fill the memory
_RELATIONS = {"<>": "NotEq", "<=": "LtE", ">=": "GtE", "<": "Lt", ">": "Gt", "=": "Eq", "": "Eq"}


def one_spelling(formula: str) -> str:
    """Return a formula without what programs spell differently; a space within quotes changes what it counts.

    >>> one_spelling("=if( 'a'!A1, true(), '1 b'!A1 )"), one_spelling("=COUNT IF(A1)")
    ("=IF(A!A1,TRUE,'1 B'!A1)", '=COUNT IF(A1)')
    """
    return _SPELLED.sub(r"\1\2\3", formula.upper())


def formulas(content: bytes) -> dict[Cell, str]:
    """Return the formulas of an .xlsx workbook by sheet, row and column."""
    with suppress(TypeError, IndexError):  # the results are compared then
        cells = _cells(content, results=False) if any(map(_FORMULA.search, _sheets(content))) else {}
        texts = {at: one_spelling(_formula(cell)) for at, cell in cells.items() if cell.data_type == "f"}
        texts = {at: text for at, text in texts.items() if text not in ("=TRUE", "=FALSE")}  # LibreOffice's spelling
        return {(sheet, row - 1, column - 1): text for (sheet, row, column), text in texts.items()}
    return {}


def figures_as_text(content: bytes) -> dict[Cell, str]:
    """Return the cells of an .xlsx workbook with a whole number as a text: it looks the same, and no sum has it."""
    with suppress(TypeError, IndexError):  # as in `formulas`
        cells = ((at, cell.value) for at, cell in _cells(content, results=False).items())
        return {(at[0], at[1] - 1, at[2] - 1): text for at, text in cells if isinstance(text, str) and text.isdecimal()}
    return {}


def can_be_checked(formula: str) -> bool:
    """Whether a formula has only functions that are known here, none of which gives something else another day.

    >>> can_be_checked('=IF(A1="NOW()",SUM(B1:B9))'), can_be_checked("=SUM(B1:B9)-2*(NOW()>46000)")
    (True, False)
    """
    return _FUNCTIONS.keys() >= {*re.findall(r"([\w.]+)\(", re.sub('"[^"]*"', "", formula))}


def of_the_day(texts: Mapping[Cell, str]) -> set[Cell]:
    """Return the cells among `formulas` whose results follow from today's date, through however many others."""
    found = new = {at for at, text in texts.items() if _OF_THE_DAY.search(text)}
    while new:
        new = {at for at in texts.keys() - found if _names_one(texts[at], at[0], new)}
        found = found | new
    return found


def _names_one(formula: str, own: str, cells: set[Cell]) -> bool:
    """Whether a formula on the sheet `own` takes one of these cells."""
    from openpyxl.utils import range_boundaries

    for token in (one for one in _TOKEN.finditer(formula) if one["cells"]):
        before = formula[: token.start("cells")]
        with suppress(ValueError):  # a name that only looks like a cell
            left, top, right, bottom = (one or 0 for one in range_boundaries(token["cells"]))
            sheets = {sheet for sheet, row, column in cells if top <= row + 1 <= bottom and left <= column + 1 <= right}
            if any(before.endswith(one_spelling(f"{one}!")) if before[-1:] == "!" else one == own for one in sheets):
                return True
    return False


def false_results(content: bytes) -> dict[str, str]:
    """Return the cells of an .xlsx workbook that show another result than their formula has, with what they show."""
    return doubted_results(content)[0]


def doubted_results(content: bytes) -> tuple[dict[str, str], dict[str, str]]:
    """Return by cell the results that are false, and those that cannot be worked out here.

    Raises TypeError or IndexError where the library does not know a part of it.
    """
    if not any(_FORMULA.search(_UNCALCULATED.sub(b"", sheet)) for sheet in _sheets(content)):
        return {}, {}  # never calculated: every program does it on opening
    formulas, shown, true, unknown = _worked_out(content)
    places = {at: f"{at[0]}!{cell.coordinate}" for at, cell in formulas.items()}
    false = {place: str(shown[at]) for at, place in places.items() if true[at] != shown[at]}
    lasting = (at for at, cell in unknown.items() if shown[at] != "" and not _OF_THE_DAY.search(_formula(cell)))
    return false, {places[at]: f"{shown[at]:.9g}" if isinstance(shown[at], float) else str(shown[at]) for at in lasting}


@lru_cache(1)
def results(content: bytes) -> dict[Cell, Value]:
    """Return what the cells of an .xlsx workbook come to when it is opened, but for formulas that cannot be worked out
    here; rows and columns count from nought. Raises as `doubted_results`."""
    _, _, true, unknown = _worked_out(content)
    return {(at[0], at[1] - 1, at[2] - 1): value for at, value in true.items() if at not in unknown}


@lru_cache(1)  # each sheet of a workbook asks
def _worked_out(content: bytes) -> tuple[dict[Cell, Any], dict[Cell, Value], dict[Cell, Value], dict[Cell, Any]]:
    """Return the cells with formulas, what all cells show, what they come to, and the formulas that are not known."""
    from openpyxl.utils import range_boundaries

    formulas = {at: cell for at, cell in _cells(content, results=False).items() if cell.data_type == "f"}
    shown = dict.fromkeys(formulas, "") | {at: cell.value for at, cell in _cells(content, results=True).items()}

    @cache
    def named(sheet: str, cells: str) -> Value:
        left, top, right, bottom = (one or 0 for one in range_boundaries(cells))
        rows, columns = range(top, bottom + 1), range(left, right + 1)
        if len(rows) * len(columns) > _MOST_CELLS:
            raise ValueError(cells)
        values = tuple(result((sheet, *at)) for at in product(rows, columns))
        return values if ":" in cells else values[0]

    true, waiting, unknown = dict(shown), dict(formulas), dict(formulas)
    functions: Mapping[str, Callable[..., Value]] = {**_FUNCTIONS, "cells": named}

    def result(at: tuple[str, int, int]) -> Value:
        if cell := waiting.pop(at, None):  # once: a formula may name itself
            with suppress(SyntaxError, LookupError, TypeError, ValueError, RecursionError):
                value = _value(_parsed(_formula(cell), at[0]), functions)
                if isinstance(value, (int, str)):
                    true[at] = value
                    del unknown[at]
        return true.get(at)

    for at in formulas:
        result(at)
    return formulas, shown, true, unknown


def _sheets(content: bytes) -> Iterator[bytes]:
    with ZipFile(io.BytesIO(content)) as package:
        yield from (part for part in map(package.read, package.namelist()) if b"sheetData" in part)


def _cells(content: bytes, *, results: bool) -> dict[tuple[str, int, int], Any]:
    """Read cells without their styles: office programs write some that the library does not know."""
    from openpyxl.reader.excel import ExcelReader

    reader: Any = ExcelReader(io.BytesIO(content), read_only=True, data_only=results)
    reader.read_manifest()
    reader.read_strings()
    reader.read_workbook()
    reader.read_worksheets()
    found: dict[tuple[str, int, int], Any] = {}
    for sheet in reader.wb.worksheets:
        sheet.reset_dimensions()  # the file may claim to be smaller
        cells = (cell for row in sheet.iter_rows() for cell in row if cell.value is not None)
        found |= {(sheet.title, cell.row, cell.column): cell for cell in cells}
    return found


def _formula(cell: Value) -> str:
    """Return a cell's formula; one that fills its neighbours too is another, whatever they say themselves."""
    text, cells = str(getattr(cell.value, "text", cell.value)), getattr(cell.value, "ref", "") or ""
    return f"=ARRAY({cells},{text[1:]})" if len({*cells.split(":")}) > 1 else text


def _parsed(formula: str, sheet: str) -> ast.expr:
    """Return the tree of a formula. Python's operators bind in the same order, so its parser serves; nothing is run."""

    def spelled(token: re.Match[str]) -> str:
        if token["cells"]:
            return "cells" + repr(((token["sheet"] or sheet).strip("'").replace("''", "'"), token["cells"]))
        if token[0].startswith('"'):
            return repr(token[0][1:-1].replace('""', '"'))
        return {"=": "==", "<>": "!="}.get(token[0], token[0].removesuffix("()").title())

    return ast.parse(f"({_TOKEN.sub(spelled, formula[1:])})", mode="eval").body


def _value(part: ast.expr, functions: Mapping[str, Callable[..., Value]]) -> Value:
    match part:
        case ast.Constant(value):
            return value
        case ast.Call(ast.Name("IF"), [test, then, otherwise]):
            if not isinstance(holds := _value(test, functions), tuple):  # the other way is not worked out, and may fail
                return _value(then if holds else otherwise, functions)
            return functions["IF"](holds, _value(then, functions), _value(otherwise, functions))
        case ast.Call(ast.Name(name), arguments):
            return functions[name](*(_value(one, functions) for one in arguments))
        case ast.BinOp(left, sign, right):
            return _each(_OPERATORS[type(sign).__name__], _value(left, functions), _value(right, functions))
        case ast.Compare(left, [relation], [right]):
            return _each(_OPERATORS[type(relation).__name__], _value(left, functions), _value(right, functions))
    raise ValueError(part)


def _each(work: Callable[..., Value], *values: Value) -> Value:
    """Work on single values, or cell by cell where there are several."""
    length = max(len(one) if isinstance(one, tuple) else 0 for one in values)
    columns = (one if isinstance(one, tuple) else (one,) * length for one in values)
    return tuple(map(work, *columns)) if length else work(*values)


def _all(*values: Value) -> list[Value]:
    return [one for value in values for one in (value if isinstance(value, tuple) else (value,))]


def _figures(*values: Value) -> list[Value]:
    """Return the numbers among cells; programs differ in whether truths, and a text by itself, are some."""
    found = [one for one in _all(*values) if one is not None and (not isinstance(one, str) or one in values)]
    if any(type(one) not in (int, float) for one in found):
        raise ValueError(found)
    return found


def _joined(*values: Value) -> str:
    if any(type(one) not in (int, str, type(None)) for one in values):  # each program spells those in its own way
        raise ValueError(values)
    return "".join(map(_text, values))[:_LONGEST]


def _text(value: Value) -> str:
    return "" if value is None else str(value)


def _reckoning(work: Callable[[Any, Any], Value]) -> Callable[[Value, Value], Value]:
    return lambda *pair: min(work(*(0 if one is None else operator.index(one) for one in pair)), _LARGEST)


def _comparing(relation: Callable[[Any, Any], Value]) -> Callable[[Value, Value], Value]:
    """Numbers come before texts, case is nothing, and an empty cell is nought or the empty text."""

    def rank(value: Value, other: Value) -> tuple[bool, Value]:
        is_text = isinstance(other if value is None else value, str)
        return is_text, _text(value).lower() if is_text else value or 0

    return lambda left, right: relation(rank(left, right), rank(right, left))


def _meeting(criterion: Value) -> Callable[[Value], bool]:
    """Return the test of COUNTIF. Raises ValueError wherever programs differ: wildcards, the order of texts, figures
    typed as text, letters of another width, days, truths, an empty text that a formula gives."""
    sign = next(sign for sign in _RELATIONS if _text(criterion).startswith(sign))
    wanted, relation = _text(criterion).removeprefix(sign), _OPERATORS[_RELATIONS[sign]]
    if type(criterion) not in (int, str) or re.search(r"(?<!~)[*?]", wanted):
        raise ValueError(criterion)
    wanted, ordered = re.sub("~(.)", r"\1", wanted), sign not in ("", "=", "<>")
    sought = int(wanted) if ordered or _FIGURES.fullmatch(wanted) else wanted

    def meets(value: Value) -> bool:
        if isinstance(sought, int) and type(value) in (int, float):
            return bool(relation(value, sought))
        text = _text(value)
        if isinstance(sought, int):
            sure = value is None or (isinstance(value, str) and (ordered or not _FIGURES.fullmatch(text)))
        else:
            alike = normalize("NFKC", text).lower() == normalize("NFKC", wanted).lower()
            sure = not alike or (text.lower() == wanted.lower() and not (sign and value == ""))
        if not sure:
            raise ValueError(value)
        return not ordered and relation(text, wanted)

    return meets


def _count_if(*arguments: Value) -> int:
    tests = [_meeting(criterion) for criterion in arguments[1::2]]
    rows = Counter(zip(*map(_all, arguments[::2]), strict=True))
    return sum(times for row, times in rows.items() if all(map(operator.call, tests, row)))


_OPERATORS: Mapping[str, Callable[[Value, Value], Value]] = {
    "Add": _reckoning(operator.add),
    "Sub": _reckoning(operator.sub),
    "Mult": _reckoning(operator.mul),
    "BitAnd": _joined,
    "Eq": _comparing(operator.eq),
    "NotEq": _comparing(operator.ne),
    "Lt": _comparing(operator.lt),
    "LtE": _comparing(operator.le),
    "Gt": _comparing(operator.gt),
    "GtE": _comparing(operator.ge),
}
_FUNCTIONS: Mapping[str, Callable[..., Value]] = {
    "IF": lambda *values: _each(lambda test, then, otherwise: then if test else otherwise, *values),
    "AND": lambda *values: all(one for one in _all(*values) if one is not None),
    "OR": lambda *values: any(_all(*values)),
    "COUNT": lambda *values: len(_figures(*values)),
    "COUNTA": lambda *values: sum(one is not None for one in _all(*values)),
    "COUNTBLANK": lambda *cells: _count_if(*cells, ""),
    "COUNTIF": _count_if,
    "COUNTIFS": _count_if,
    "SUM": lambda *values: sum(_figures(*values)),
    "SUMPRODUCT": lambda *cells: sum(_all(_each(lambda *row: reduce(_OPERATORS["Mult"], row), *cells))),
}
