"""Office files without the time at which they were made: the same content gives the same bytes."""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Mapping

from tally.sheets.zip_entry import zip_entry

_PROPERTIES = "docProps/core.xml"
_TIMES = re.compile(rb"(<dcterms:(?:modified|created)[^>]*>)[^<]*")


def without_times(content: bytes, replacing: Mapping[str, bytes] | None = None) -> bytes:
    """Return a zipped office file with fixed times; `replacing` are parts to put in place of its own."""
    parts = replacing or {}
    packed = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as source, zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as target:
        for entry in source.infolist():
            part = parts.get(entry.filename) or source.read(entry)
            if entry.filename == _PROPERTIES:  # the libraries put the time of saving here, whatever they are told
                part = _TIMES.sub(rb"\g<1>1980-01-01T00:00:00Z", part)
            target.writestr(zip_entry(entry.filename), part, zipfile.ZIP_DEFLATED)
    return packed.getvalue()


def same_parts(one: bytes, other: bytes) -> bool:
    """Whether two office files hold the same parts: Pythons differ in the library that they compress with."""
    with zipfile.ZipFile(io.BytesIO(one)) as first, zipfile.ZipFile(io.BytesIO(other)) as second:
        names = first.namelist()
        return names == second.namelist() and all(first.read(name) == second.read(name) for name in names)
