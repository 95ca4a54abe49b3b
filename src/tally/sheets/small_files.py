"""Whether a workbook is small enough to be looked into by the way (顺便看的表格): the hall waits meanwhile."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

MOST_BYTES = 1 << 18
_WITH_PICTURES = 16 << 20  # the whole file is still read, to be hashed
_PICTURES = ("xl/media/", "Pictures/", "Thumbnails/")


def is_small(path: Path) -> bool:
    """Whether a file has at most `MOST_BYTES` but for its pictures: one pasted photograph outweighs a hall's ballots,
    and is not read. Raises `OSError`."""
    size = path.stat().st_size
    if MOST_BYTES < size <= _WITH_PICTURES:
        import zipfile

        from tally.sheets.markup.archive import BROKEN

        with suppress(*BROKEN), zipfile.ZipFile(path) as package:
            parts = package.infolist()
            size = sum(part.compress_size + len(part.filename) for part in parts if not _is_a_picture(part.filename))
    return size <= MOST_BYTES


def _is_a_picture(part: str) -> bool:
    return part.startswith(_PICTURES) and part.lower().endswith((".jpg", ".jpeg", ".png", ".gif", ".bmp", ".emf"))
