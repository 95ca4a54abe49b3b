"""Originals that a reader has unpacked (解开的原件), as he is told to: they are no strangers in a sealed folder."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path, PurePath
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, info
from tally.records import journal
from tally.records.store import FILE, REPLACED, read_record


def without_originals(
    problems: Iterable[Problem], record: Mapping[str, Any], out: Path, root: Path
) -> Iterator[Problem]:
    """Say of added files, and of folders that hold nothing else, that they are the originals (T867, a remark)."""
    for one in problems:
        strange = one.code in ("T636", "T867") and one.severity is Severity.WARNING
        paths = [path for home in (out, root) for path in _all_in(home / one.place)] if strange else []
        if paths and all(path.is_file() and _is_original(path, record, out) for path in paths):
            yield info("T867", one.place, say("与计票时的原件完全相同（多半是从 counted.zip 解开的）"))
        else:
            yield one


def _is_original(path: Path, record: Mapping[str, Any], out: Path) -> bool:
    """Whether a file is an input of the record beside which it lies: in replaced/, of the one that was replaced."""
    kept = next((folder for folder in path.parents if folder.parent == out / REPLACED), None)
    with suppress(Problems):
        inputs = (read_record(kept / FILE) if kept else record)["inputs"]
        return (path.name, journal.sha256(path)) in {(PurePath(one["path"]).name, one["sha256"]) for one in inputs}
    return False


def _all_in(path: Path) -> list[Path]:
    """Return a file, or all that a folder holds; an empty folder says something by its name, a link leads anywhere."""
    inner = [*path.iterdir()] if path.is_dir() and not path.is_symlink() else []
    return [one for below in inner for one in _all_in(below)] or ([path] if path.exists() else [])
