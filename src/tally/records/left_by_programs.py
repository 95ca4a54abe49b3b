"""Files that programs leave in folders and nobody reads (留下的文件): locks of office programs, previews, sync data.

Their names are free to take. Windows shows `.公布单.docx` like any other, so a document never passes by its name.
"""

from __future__ import annotations

import re
from pathlib import Path
from zipfile import is_zipfile

READ = re.compile(
    r"\.(do[ct][xm]?|wps|rtf|od[tsp]|pdf|xl[st][xmb]?|et|csv|txt|md|[xs]?html?|mht(ml)?|pp[ts][xm]?)", re.IGNORECASE
)
_PICTURE = re.compile(r"\.(png|jpe?g|jfif|gif|bmp|tiff?|webp|heic|svg|ofd)", re.IGNORECASE)
_FOLDERS = ("__MACOSX", "__pycache__")  # what archives of a Mac, and Python, add
_PREVIEWS = ("Thumbs.db", ".DS_Store")
_LOCKED = re.compile(r"\.(do[ct][xm]?|wps|xl[st][xmb]?|et|pp[ts][xm]?|\w+#)", re.IGNORECASE)
_OF_PROGRAMS = re.compile(
    r"(\.(lock|tmp|old|pyc|db|plist|json|sample|pack|idx|rev|\d+))?"
)  # no double click shows these
_LARGEST_LOCK = 1000  # bytes: whoever has the document open, and since when
_LONGEST_OWNER = 54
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
    if name.startswith(("._", "~$", ".~")):
        with path.open("rb") as file:
            head = file.read(_LARGEST_LOCK)
        if name.startswith("._"):
            return head.startswith(_OF_A_MAC) and not is_zipfile(path) and not _is_a_page(path)
        return len(head) < _LARGEST_LOCK and bool(_LOCKED.fullmatch(path.suffix)) and _names_an_owner(head, path)
    hidden = any(part.startswith(".") or part in _FOLDERS for part in path.relative_to(root).parts)
    return hidden and bool(_OF_PROGRAMS.fullmatch(path.suffix)) and not is_zipfile(path)


def _names_an_owner(lock: bytes, path: Path) -> bool:
    """Whether this is what a lock holds: nothing, LibreOffice's one line, or a name after its length, filled up."""
    if path.suffix.endswith("#") and lock.count(b",") >= 4 and lock.endswith(b";"):
        return True
    return not lock or (lock[0] <= _LONGEST_OWNER and (b"\0" in lock or lock.endswith(b" " * _LONGEST_OWNER)))


def _is_a_page(path: Path) -> bool:
    """Whether browsers and readers of PDF, which skip what they do not know, find something to show."""
    return re.search(rb"(?i)%PDF|<(html|body|div|p|h\d|table|svg|img|script|meta)[ >]", path.read_bytes()) is not None
