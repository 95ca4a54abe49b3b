"""Entries of the archives that the program writes: they tell neither when nor on which system they were made."""

from __future__ import annotations

from zipfile import ZipInfo

EPOCH = (1980, 1, 1, 0, 0, 0)
_UNIX = 3


def zip_entry(name: str) -> ZipInfo:
    """Return the header of a file in an archive; by itself, `zipfile` writes another one on Windows."""
    entry = ZipInfo(name, EPOCH)
    entry.create_system = _UNIX
    return entry
