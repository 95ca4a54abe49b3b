"""When a workbook was first made (创建时间), as it says itself: saving it again, also in another format, keeps that."""

from __future__ import annotations

import io
import struct
from contextlib import suppress
from datetime import datetime, timedelta
from pathlib import Path

from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.sheets.markup.archive import Archive

_CREATED = regex(rb"<(?:dcterms:created|meta:creation-date)[^>]*>([-\d:T]{19})")
_COMPOUND = b"\xd0\xcf\x11\xe0"
_SUMMARY, _FIRST_SECTION, _CREATION = "\x05SummaryInformation", 44, 12  # [MS-OLEPS] 2.21, 2.25.1
_EPOCH, _TICKS = datetime(1601, 1, 1), 10**7  # of a FILETIME, in a second
_MOST_PROPERTIES = 64


def created(path: Path) -> str:
    """Return the moment to the second, such as `2026-12-19T01:30:00`; nothing where the file does not say it."""
    with suppress(OSError, Problems):
        data = path.read_bytes()
        if data.startswith(_COMPOUND):
            return _of_a_compound_file(data)
        part = "meta.xml" if path.suffix.lower() == ".ods" else "docProps/core.xml"
        if found := _CREATED.search(Archive(data, path.name).small(part)):
            return found[1].decode()
    return ""


def _of_a_compound_file(data: bytes) -> str:
    from xlrd.compdoc import CompDoc, CompDocError

    try:
        summary = bytes(CompDoc(data, logfile=io.StringIO()).get_named_stream(_SUMMARY) or b"")
        [section] = struct.unpack_from("<I", summary, _FIRST_SECTION)
        [count] = struct.unpack_from("<I", summary, section + 4)
        places = dict(struct.iter_unpack("<II", summary[section + 8 :][: 8 * min(count, _MOST_PROPERTIES)]))
        [ticks] = struct.unpack_from("<Q", summary, section + places[_CREATION] + 4)
        return (_EPOCH + timedelta(seconds=ticks // _TICKS)).isoformat() if ticks else ""
    except (CompDocError, AssertionError, LookupError, OverflowError, RecursionError, ValueError, struct.error):
        return ""
