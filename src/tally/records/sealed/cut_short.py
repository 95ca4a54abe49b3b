"""Files that a copy or a download did not finish (没有拷完的文件): nobody has edited them."""

from __future__ import annotations

from pathlib import Path
from zipfile import is_zipfile

from tally.domain.message import say

CUT_SHORT = say("文件是空的，或损坏了，打不开：多半是没有拷完")


def is_cut_short(path: Path) -> bool:
    """Whether a file is empty, or begins as a package or a PDF does and lacks their end."""
    content = path.read_bytes()
    if content.startswith(b"PK"):
        return not is_zipfile(path)
    return not content or (content.startswith(b"%PDF") and b"%%EOF" not in content)
