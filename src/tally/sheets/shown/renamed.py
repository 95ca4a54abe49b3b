"""Sheets that were given another name (工作表改名): that is one change, and not one for each of their cells."""

from __future__ import annotations

import re
from collections.abc import Sequence
from html import escape
from pathlib import Path
from zipfile import ZipFile, is_zipfile

from tally.sheets.workbook import open_workbook


def renamed_sheets(then: Path, now: Path) -> list[tuple[str, str]]:
    """Return the old and the new name of each sheet, where as many names have come as gone."""
    if not is_zipfile(now):
        return []
    old, new = (open_workbook(path, path.name).sheet_names for path in (then, now))
    gone, come = [name for name in old if name not in new], [name for name in new if name not in old]
    return list(zip(gone, come, strict=True)) if len(gone) == len(come) else []


def named_back(path: Path, names: Sequence[tuple[str, str]], copy: Path) -> Path:
    """Write a `copy` of a workbook in which sheets have their old names, also in formulas."""
    with ZipFile(path) as package, ZipFile(copy, "w") as written:
        for part in package.namelist():
            content = package.read(part)
            for pair in names if part.endswith(".xml") else ():
                old, new = (escape(name, quote=False).encode() for name in pair)
                content = old.join(re.split(rb"""(?<=name=")%b(?=")|%b(?='?!)""" % ((re.escape(new),) * 2), content))
            written.writestr(part, content)
    return copy
