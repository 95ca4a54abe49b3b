"""Entries of archives. Those that the program writes tell neither when nor on which system they were made."""

from __future__ import annotations

from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile, ZipInfo

EPOCH = (1980, 1, 1, 0, 0, 0)
_UNIX = 3


def zip_entry(name: str) -> ZipInfo:
    """Return the header of a file in an archive; by itself, `zipfile` writes another one on Windows."""
    entry = ZipInfo(name, EPOCH)
    entry.create_system = _UNIX
    return entry


def content_of(archive: ZipFile, entry: ZipInfo) -> bytes:
    """Return a file of a stranger's archive, and unpack no more than it is said to hold.

    Raises `NotImplementedError` for the rare ways of packing, with which `zipfile` cannot be held to that.
    """
    if entry.compress_type not in (ZIP_STORED, ZIP_DEFLATED):
        raise NotImplementedError
    with archive.open(entry) as file:
        return file.read(entry.file_size + 1)
