"""Originals that a reader has unpacked (解开的原件), as he is told to: they are no strangers in a sealed folder."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path, PurePath
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, Severity, info
from tally.records import journal


def without_originals(
    problems: Iterable[Problem], record: Mapping[str, Any], out: Path, root: Path
) -> Iterator[Problem]:
    """Say of added files, and of folders that hold nothing else, that they are the originals (T867, a remark)."""
    inputs = {(PurePath(file["path"]).name, file["sha256"]) for file in record["inputs"]}
    for one in problems:
        strange = one.code in ("T636", "T867") and one.severity is Severity.WARNING
        paths = [path for home in (out, root) for path in _all_in(home / one.place)] if strange else []
        if paths and all(path.is_file() and (path.name, journal.sha256(path)) in inputs for path in paths):
            yield info("T867", one.place, say("与计票时的原件完全相同（多半是从 counted.zip 解开的）"))
        else:
            yield one


def _all_in(path: Path) -> list[Path]:
    """Return a file, or all that a folder holds; an empty folder says something by its name, a link leads anywhere."""
    inner = [*path.iterdir()] if path.is_dir() and not path.is_symlink() else []
    return [one for below in inner for one in _all_in(below)] or ([path] if path.exists() else [])
