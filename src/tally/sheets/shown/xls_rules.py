"""Whether two .xls files have the same formulas and conditional formats.

LibreOffice saves a rule that only colours cells with a font, the plain black one: the reader then doubts every cell
that the rule is for. And it stores results where there were none. Neither is a change.
"""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from pathlib import Path
from struct import unpack_from

from tally.sheets.formats.xls_looks import CONDITIONAL, RULE

_PALETTE, _FORMULA, _SHARED_FORMULA = 0x0092, 0x0006, 0x04BC
_FONT, _NUMBER_FORMAT = 0x04, 0x02  # in a rule's tenth byte: which parts follow its first twelve
# No name, 9 to 12 points, neither bold nor raised, the palette's first colour; what else a font can do is left alone.
_PLAIN_FONT = re.compile(rb"(?s)\0{64}[\xb4-\xf0]\0{7}\x90\x01\0{6}\x08\0{7}\x9a\0{3}(?:\x01\0{3}){2}\0{16}\x01\0")


def same_rules(then: Path, now: Path) -> bool:
    """Whether both files, which were read already, are .xls workbooks that reckon and colour alike."""
    old, new = (path.read_bytes() for path in (then, now))
    return old[:4] == new[:4] == b"\xd0\xcf\x11\xe0" and [*_rules(old)] == [*_rules(new)]


def _rules(data: bytes) -> Iterator[bytes]:
    from xlrd.compdoc import CompDoc

    book, at = bytes(CompDoc(data, logfile=io.StringIO()).get_named_stream("Workbook") or b""), 0
    while at + 4 <= len(book):
        code, length = unpack_from("<HH", book, at)
        record, at = book[at + 4 : at + 4 + length], at + 4 + length
        if code == RULE and (font := _PLAIN_FONT.match(record, 12)) and record[9] & (_FONT | _NUMBER_FORMAT) == _FONT:
            yield record[:9] + bytes([record[9] - _FONT]) + record[10:12] + record[font.end() :]
        elif code == _FORMULA:
            yield record[:4] + record[20:]  # its cell and its steps, without the result
        elif code in (CONDITIONAL, RULE, _SHARED_FORMULA) or (code == _PALETTE and any(record[2:5])):  # not black
            yield record
