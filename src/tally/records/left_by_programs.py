"""Files that programs leave in folders and nobody reads (留下的文件): locks of office programs, previews, sync data.

Their names are free to take. Windows shows `.公布单.docx` like any other, so a document never passes by its name.
"""

from __future__ import annotations

import re
from pathlib import Path

READ = re.compile(
    r"\.(do[ct][xm]?|wps|rtf|od[tsp]|pdf|xl[st][xmb]?|et|csv|txt|md|[xs]?html?|mht(ml)?|pp[ts][xm]?)", re.IGNORECASE
)
_PICTURE = re.compile(r"\.(png|jpe?g|jfif|gif|bmp|tiff?|webp|heic|svg|ofd)", re.IGNORECASE)
_FOLDERS = ("__MACOSX", "__pycache__")  # what archives of a Mac, and Python, add
_PREVIEWS = ("Thumbs.db", ".DS_Store")
_TEXT = re.compile(r"\.(rtf|csv|txt|md|[xs]?html?|mht(ml)?|svg)", re.IGNORECASE)  # no office program locks these
_LARGEST_LOCK = 1000  # bytes: whoever has the document open, and since when
_OF_A_MAC = b"\x00\x05\x16\x07"  # how `._…` begins, which holds colours and icons


def is_for_people(path: Path) -> bool:
    """Whether a double click on a file shows something to read."""
    return any(kind.fullmatch(path.suffix) for kind in (READ, _PICTURE))


def is_left_by_a_program(path: Path, root: Path) -> bool:
    """Whether a file below `root` is of no use to people."""
    name = path.name
    if name in _PREVIEWS:
        return True
    if name == "desktop.ini":  # it may make Windows show files under other names
        return b"LocalizedFileNames" not in path.read_bytes().replace(b"\0", b"")
    if name.startswith("._"):
        with path.open("rb") as file:
            return file.read(4) == _OF_A_MAC
    if name.startswith(("~$", ".~")):
        return path.stat().st_size < _LARGEST_LOCK and not _TEXT.fullmatch(path.suffix)
    hidden = any(part.startswith(".") or part in _FOLDERS for part in path.relative_to(root).parts)
    return hidden and not is_for_people(path)
