"""What fast readers do not tell about a worksheet, read from its XML as it streams by.

They give a cell with an error value, and a formula whose result was never stored, as an empty cell: a ballot would
silently abstain. The scan finds both before a cell is read, and merged ranges, hidden rows and columns, and how far
the contents reach, so that one cell in the last row and column does not fill the memory with emptiness.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import cache
from operator import lt
from typing import IO

from tally.domain.regex import regex
from tally.sheets.looks.cell_looks import Cells
from tally.sheets.looks.colours import MOST_ROWS, Colours, coloured
from tally.sheets.looks.conditions import Condition, conditions_of
from tally.sheets.looks.notes import Notes, prompts_of
from tally.sheets.looks.page_margins import margins_of
from tally.sheets.looks.styles import Looks
from tally.sheets.markup.look_scan import LookScan
from tally.sheets.table import Area, Flaw, address, column_of

CHUNK = 1 << 22
LAST_COLUMN = 1 << 14
MOST_FLAWS = 1 << 19  # cells of a sheet that cannot be trusted
MOST_TABLES = 16  # of a sheet
COUNTED_AT_ONCE = 1 << 17  # bytes; so much stays in the processor's cache
LOOKED_AT = 1 << 12  # bytes looked through closely where a cell stands to the right of those met so far
_ADDRESS = regex(rb"""\br=["']([A-Z]{1,3})([0-9]{1,7})["']""")
_ROW_NUMBER = regex(rb"""\br=["']([0-9]{1,7})["']""")
# No cell reference: a fast reader takes letters in it for a column so far out that no memory holds the sheet.
# The pattern starts with letters, which are searched for four times as fast as a space of any kind.
_NO_ADDRESS = regex(rb"""r=["'](?!(?:[A-Z]{1,3})?[0-9]{1,7}["'])(?<=\sr=.)""")
# Hidden, or so narrow or flat that nothing of it is seen.
LEAST_HEIGHT = 4  # points
_FLAT = regex(rb"""ht=(?<=\sht=)["'][0-%d](?:\.[0-9]*)?["']""" % (LEAST_HEIGHT - 1))
_HIDDEN = regex(rb"""\b(?:hidden=["'](?:1|true)["']|width=["']0(?:\.[0-4][0-9]*)?["']|%b)""" % _FLAT.pattern)
_NO_NOUGHTS = regex(rb"""showZeros=["'](?:0|false)["']""")
_ERROR = regex(rb"""\bt=["']e["']""")
_TEXT = regex(rb"""\bt=["']str["']""")
_RANDOM = regex(rb"RAND(?:BETWEEN|ARRAY)?\(")
FORMULA_ROWS = 256  # as far as tally sheets and heaps go
_LINK = regex(rb"\[(?:\d{1,4}|[^<\[\]]{1,99}\.xls.?)\][^<!\[]{0,200}!")  # =[1]一组!B2
_RANGE = regex(rb"""\bref=["']\$?([A-Z]{1,3})\$?([0-9]{1,7}):\$?([A-Z]{1,3})\$?([0-9]{1,7})["']""")
_FILTERED = regex(rb"autoFilter\s[^<>]{0,300}?" + _RANGE.pattern)
_SORTED = regex(rb"sortState(?![^<>]{0,300}columnSort=.[1t])[^<>]{1,300}?" + _RANGE.pattern)
# A cell and what is in it; no other cell is, so that cells which are never closed are not searched through again.
_CELL = rb"<PREFIXc(\s[^<>]*+)?(?:(?<=/)>|>([^<]*+(?:<(?!/?PREFIXc[\s/>])[^<]*+)*+)</PREFIXc>)"
_FILLED = regex(rb"""r=["']([A-Z]{1,3})([0-9]{1,7})["'](?:[^<>]*[^/<>])?>(?!</)""")
_SPAN = regex(rb"""\bm(in|ax)=["']([0-9]{1,5})["']""")


class CrowdedSheet(Exception):  # noqa: N818 - said to users as a problem, with the sheet's name
    """More cells cannot be trusted than any sheet of ballots has."""


class DamagedSheet(Exception):  # noqa: N818 - said to users as a problem, with the file's name
    """The XML is not that of a worksheet that any spreadsheet program writes."""


@dataclass(slots=True)
class Scan:
    """What was found: `rows` and `columns` bound the cells with contents; `unplaced` counts flaws without address,
    `values` the values that cells hold, flaws among them, but not the empty texts that formulas came to; `odd` is
    whether it holds what spreadsheet programs do not write (comments, instructions, values under another prefix);
    `looks` are the cells that look otherwise than they read, `conditions` the formats that make some do so;
    `comments` and `shapes` lie over cells; `colours` are those of cells that have some; `margins` are the words of
    page headers and footers, `hints` those that open over whole ranges;
    `computed` counts the `formulas` by column, in formats whose formulas nobody reads;
    `formula_cells` are those of any format in the first `FORMULA_ROWS`;
    `drawn` are cells whose formula takes a random number; `manual` is whether formulas wait to be recalculated,
    `linked` whether some take their values from another workbook; `resorted` is the range that was sorted last,
    `filtered` those under filter buttons, which sort them and nothing else; `noughts_hidden` is whether it is set
    to show a cell with 0 as empty; `printed` are the rows of its print area, where it has one."""

    flaws: dict[tuple[int, int], Flaw] = field(default_factory=dict)
    looks: Cells = field(default_factory=dict)
    conditions: list[Condition] = field(default_factory=list)
    comments: Notes = field(default_factory=dict)
    shapes: Notes = field(default_factory=dict)
    colours: Colours = field(default_factory=dict)
    margins: list[str] = field(default_factory=list)
    hints: list[str] = field(default_factory=list)
    merged: list[Area] = field(default_factory=list)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    formulas: int = 0
    drawn: list[tuple[int, int]] = field(default_factory=list)
    computed: Counter[int] = field(default_factory=Counter)
    formula_cells: set[tuple[int, int]] = field(default_factory=set)
    rows: int = 0
    columns: int = 0
    unplaced: int = 0
    values: int = 0
    odd: bool = False
    manual: bool = False
    linked: bool = False
    noughts_hidden: bool = False
    resorted: Area | None = None
    filtered: list[Area] = field(default_factory=list)
    printed: tuple[range, ...] = ()


Passed = Callable[[bytes, Scan], None]


def scan_sheet(stream: IO[bytes], looks: Looks | None = None, passed: Passed | None = None) -> Scan:
    """Scan one worksheet's XML, whose cells have the `looks` of its workbook; raises `DamagedSheet`, `CrowdedSheet`.

    Programs write tags with or without a namespace prefix (`<c`, `<x:c`); both are read. Each piece of the XML is
    `passed` on when it has been scanned, with what was found so far.
    """
    scan = Scan()
    look_scan: LookScan | None = None
    prefix: bytes | None = None
    last_row = 0
    for chunk in _chunks(stream):
        if prefix is None:
            prefix = _prefix(chunk)
            _columns(chunk, prefix, scan)
            scan.noughts_hidden = _holds(chunk, b"Z", b"showZeros") and _NO_NOUGHTS.search(chunk) is not None
            look_scan = LookScan(looks or Looks(), prefix)
        scan.odd = scan.odd or _odd(chunk, prefix)
        values = _values(chunk, prefix)
        last_row = _rows(chunk, prefix, scan, last_row, values)
        if values:
            _extent(chunk, prefix, scan)
        scan.values += values
        if _holds(chunk, b"e", b'="e"', b"='e'") or _holds(chunk, b"f", b"<" + prefix + b"f"):
            _cells(chunk, prefix, scan)
            scan.linked = scan.linked or (b"[" in chunk and _LINK.search(chunk) is not None)
        if look_scan is not None:
            look_scan.look(chunk)
            if len(scan.flaws) + len(look_scan.cells) > MOST_FLAWS:
                raise CrowdedSheet
        if looks is not None and looks.dresses:
            scan.colours = scan.colours | coloured(chunk, looks.dresses) if scan.rows <= MOST_ROWS else {}
        if _holds(chunk, b"g", b"mergeCell"):
            scan.merged += (_area(match) for match in _RANGE.finditer(chunk, chunk.index(b"mergeCell")))
        if _holds(chunk, b"g", b"conditionalFormatting"):
            scan.conditions += conditions_of(chunk, looks or Looks())
        note_sorting(chunk, scan)
        if _holds(chunk, b"F", b"headerFooter"):
            scan.margins += margins_of(chunk)
        if _holds(chunk, b"V", b"dataValidation"):
            at_cells, of_ranges = prompts_of(chunk)
            scan.comments |= at_cells
            scan.hints += of_ranges
        if passed is not None:
            passed(chunk, scan)
    if look_scan is None:
        raise DamagedSheet
    scan.looks = look_scan.cells
    scan.unplaced += look_scan.unplaced
    return scan


def note_sorting(xml: bytes, scan: Scan) -> None:
    """Add what a piece of a sheet, or one of its tables (套用表格格式), remembers of sorting."""
    if _holds(xml, b"S", b"sortState") and (sort := _SORTED.search(xml)):
        scan.resorted = scan.resorted or _area(sort)
    if _holds(xml, b"F", b"autoFilter") and len(scan.filtered) < MOST_TABLES and (buttons := _FILTERED.search(xml)):
        scan.filtered.append(_area(buttons))


def _chunks(stream: IO[bytes]) -> Iterator[bytes]:
    """Yield pieces that end where a row ends, so that no cell is cut in two."""
    rest = b""
    while piece := stream.read(CHUNK):
        if _holds(piece, b"!", b"<!DOCTYPE", b"<!ENTITY"):
            raise DamagedSheet
        piece = rest + piece
        end = piece.rfind(b"row>")
        if end < 0:
            if len(piece) > 16 * CHUNK:
                raise DamagedSheet
            rest = piece
            continue
        yield piece[: end + 4]
        rest = piece[end + 4 :]
    if rest:
        yield rest


def _holds(chunk: bytes, rare: bytes, *words: bytes) -> bool:
    """Tell whether one of the words is there; all hold a byte that few sheets use, which is sought far faster."""
    last = chunk.rfind(rare)  # often in the head, above all cells
    return last >= 0 and any(_word(word).search(chunk, 0, last + len(word)) for word in words)


@cache
def _word(word: bytes) -> re.Pattern[bytes]:
    return re.compile(re.escape(word))


def _odd(chunk: bytes, prefix: bytes) -> bool:
    """Tell whether a piece holds comments, instructions or values under another prefix than the sheet's own."""
    if _holds(chunk, b"!", b"<!") or chunk.find(b"<?", len("<?xml "), chunk.rfind(b"?") + 1) > 0:
        return True
    return b"<v>" in chunk if prefix else chunk.find(b":v>", 0, chunk.rfind(b":") + len(":v>")) >= 0


def _prefix(chunk: bytes) -> bytes:
    root = re.search(rb"<([A-Za-z_][\w.-]*:)?worksheet[\s>]", chunk)
    if root is None:
        raise DamagedSheet
    return root[1] or b""


@cache
def _pattern(template: bytes, prefix: bytes) -> re.Pattern[bytes]:
    return re.compile(template.replace(b"PREFIX", re.escape(prefix)), re.DOTALL)


def _columns(chunk: bytes, prefix: bytes, scan: Scan) -> None:
    hidden = 0  # a bit for each column: a sheet may hide the same ones a million times
    end = chunk.find(b">", chunk.rfind(b"l")) + 1 or len(chunk)  # no tag of a column ends later
    for match in _pattern(rb"<PREFIXcol\s[^<>]*>", prefix).finditer(chunk, 0, end):
        if _HIDDEN.search(match[0]):
            span = {which: min(int(number), LAST_COLUMN) for which, number in _SPAN.findall(match[0])}
            first, last = max(span.get(b"in", 1), 1), span.get(b"ax", 1)
            hidden |= (1 << last) - (1 << min(first - 1, last))
    scan.hidden_columns.update(at for at in range(hidden.bit_length()) if hidden >> at & 1)


def _values(chunk: bytes, prefix: bytes) -> int:
    """Return how many values the cells hold: `<v>` and texts in place, `<is>`."""
    return _count(chunk, b"<" + prefix + b"v") + _count(chunk[: chunk.rfind(b"i") + 2], b"<" + prefix + b"is")


def _count(chunk: bytes, word: bytes) -> int:
    """Return how often a word stands; where very much begins like it, several times faster than `bytes.count`."""
    if len(chunk) < 2 * COUNTED_AT_ONCE:  # a list of people, the ballots of a hall: not worth loading numpy
        return chunk.count(word)
    import numpy as np

    found = 0
    for start in range(0, len(chunk), COUNTED_AT_ONCE):
        part = np.frombuffer(chunk[start : start + COUNTED_AT_ONCE + len(word) - 1], dtype=np.uint8)
        ends = len(part) - len(word) + 1
        if ends > 0:
            hits = part[:ends] == word[0]
            for at, byte in enumerate(word[1:], start=1):
                hits &= part[at : at + ends] == byte
            found += int(np.count_nonzero(hits))
    return found


def _rows(chunk: bytes, prefix: bytes, scan: Scan, last_row: int, values: int) -> int:
    """Check that rows with values come in order, and note the hidden ones; return the last row's number."""
    hidden = _holds(chunk, b"h", b"hidden=") or (_holds(chunk, b"h", b"ht=") and _FLAT.search(chunk) is not None)
    if not values and not hidden:
        number = _ROW_NUMBER.match(chunk, chunk.rfind(b"<" + prefix + b"row") + len(prefix) + 5)
        if number is not None:
            return max(last_row, int(number[1]))
    numbers = _pattern(rb"""<PREFIXrow r=["']([0-9]{1,7})["'][\s>/]""", prefix).findall(chunk)
    if not hidden and len(numbers) == _count(chunk, b"<" + prefix + b"row"):
        rows = [last_row, *map(int, numbers)]
        if not all(map(lt, rows, rows[1:])):
            raise DamagedSheet
        return rows[-1]
    tags = _pattern(rb"<PREFIXrow\s[^<>]*>", prefix).findall(chunk)
    for tag in tags:
        number = _ROW_NUMBER.search(tag)
        if number is None:
            last_row += 1
        elif (row := int(number[1])) <= last_row:
            raise DamagedSheet
        else:
            last_row = row
        if hidden and _HIDDEN.search(tag):
            scan.hidden_rows.add(last_row - 1)
    return last_row


def _extent(chunk: bytes, prefix: bytes, scan: Scan) -> None:
    last = chunk.rfind(b"<" + prefix + b"v")
    last = max(last, chunk.rfind(b"<" + prefix + b"is", last + 1))
    opening = chunk.rfind(b"<" + prefix + b"c ", 0, last)
    at = _ADDRESS.search(chunk, max(opening, 0), last)
    scan.rows = max(scan.rows, int(at[2]) if at else chunk.count(b"<" + prefix + b"row"))
    looked = 0
    while (unlike := _unlike(scan.columns, len(str(scan.rows))).search(chunk, looked)) is not None:
        looked = (chunk.find(b">", unlike.end() + LOOKED_AT) + 1) or len(chunk)
        if _NO_ADDRESS.search(chunk, unlike.start(), looked):
            raise DamagedSheet
        if filled := _FILLED.findall(chunk, unlike.start(), looked):
            letters, rows = zip(*filled, strict=True)
            scan.columns = max(scan.columns, *map(column_of, set(letters)))
            if (lowest := max(map(int, set(rows)))) > 10 * scan.rows:
                scan.rows = lowest
    if _count(chunk, b"<" + prefix + b"c>"):  # cells without an address stand one after another
        scan.columns = max(scan.columns, 26)


@cache
def _unlike(columns: int, digits: int) -> re.Pattern[bytes]:
    """Return what finds in one quick pass a cell without an address, to the right of those met, or far below them."""
    last = address(0, columns - 1)[:-1] if columns else ""
    known = b"|".join(map(str.encode, _up_to(last)))
    return re.compile(rb"""r=["'](?!(?:%b)[0-9]{1,%d}["'])(?<=\sr=.)""" % (known, digits))


def _up_to(last: str) -> Iterator[str]:
    """Yield patterns for no letters (a row) and for those of the columns up to the `last`.

    >>> [*_up_to("K")], [*_up_to("CV")]
    (['[A-Z]{0,0}', '[A-K]'], ['[A-Z]{0,1}', '[A-B][A-Z]{1}', 'C[A-V]'])
    """
    yield f"[A-Z]{{0,{max(len(last) - 1, 0)}}}"
    for at, letter in enumerate(last[:-1]):
        if letter != "A":
            yield f"{last[:at]}[A-{chr(ord(letter) - 1)}][A-Z]{{{len(last) - at - 1}}}"
    if last:
        yield f"{last[:-1]}[A-{last[-1]}]"


def _cells(chunk: bytes, prefix: bytes, scan: Scan) -> None:
    opened, empty = b"<" + prefix + b"f", _pattern(rb"<PREFIXv\s*/>|<PREFIXv></PREFIXv>", prefix)
    value, random = b"<" + prefix + b"v", _RANDOM.search(chunk) is not None
    early = len(scan.formula_cells) < FORMULA_ROWS**2
    for match in _pattern(_CELL, prefix).finditer(chunk):
        attributes, inner = match[1] or b"", match[2] or b""
        computed = opened in inner
        scan.formulas += computed
        if computed and early and (at := _ADDRESS.search(attributes)) and (early := int(at[2]) <= FORMULA_ROWS):
            scan.formula_cells.add((int(at[2]) - 1, column_of(at[1]) - 1))
        if random and computed and _RANDOM.search(inner) and (at := _ADDRESS.search(attributes)):
            scan.drawn.append((int(at[2]) - 1, column_of(at[1]) - 1))
        if _ERROR.search(attributes):
            flaw = Flaw.ERROR_VALUE
        elif computed and (value not in inner or (empty.search(inner) and not _TEXT.search(attributes))):
            flaw = Flaw.FORMULA_WITHOUT_VALUE
        else:
            scan.values -= empty.search(inner) is not None
            continue
        at = _ADDRESS.search(attributes)
        if at is None:
            scan.unplaced += 1
        else:
            row, column = int(at[2]), column_of(at[1])
            scan.flaws[row - 1, column - 1] = flaw
            scan.rows, scan.columns = max(scan.rows, row), max(scan.columns, column)


def _area(match: re.Match[bytes]) -> Area:
    return Area(int(match[2]) - 1, column_of(match[1]) - 1, int(match[4]) - 1, column_of(match[3]) - 1)
