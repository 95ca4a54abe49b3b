"""Where the elections of a season lie under a tree (选举目录), and where each has its ballots."""

from __future__ import annotations

import os
from collections.abc import Iterator
from glob import escape
from pathlib import Path

from tally.ballots.files.paths import SUFFIXES
from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.domain.regex import regex
from tally.folder.election import FILE
from tally.records.vote_chain import OUT

BALLOTS = "ballots"
_MISNAMED = regex(r"(?i)election ?([(（]\d+[)）])?\.toml(\.txt)?")
NOT_ENTERED = frozenset({OUT, "__pycache__"})


def ballots_in(folder: Path, name: str = BALLOTS) -> list[Path]:
    """Return an entry of an election folder by convention: the folder of that name (ballots/), and files so named."""
    whole = folder / name
    inside = [whole] if whole.is_dir() or (whole.suffix.lower() in SUFFIXES and whole.is_file()) else []
    files = (path for path in folder.glob(f"{escape(name)}.*") if path.suffix.lower() in SUFFIXES)
    return [*inside, *sorted(files)]


def entry_files(folder: Path, name: str) -> Iterator[Path]:
    """Yield the files of such an entry, without those that an office suite keeps beside an open one."""
    for path in ballots_in(folder, name):
        if path.is_dir():
            yield from (
                file
                for file in path.iterdir()
                if file.suffix.lower() in SUFFIXES and not file.name.startswith(("~$", "."))
            )
        else:
            yield path


def election_folders(root: Path) -> list[Path]:
    """Return the election folders under a tree, in order; what was generated (out/) is not entered.

    A folder that cannot be opened is among them: it may hold an election, and counting it says why it is not counted.

    Raises `Problems` (T480) when there is none.
    """
    found = sorted(_folders(root))
    if not found:
        raise Problems(
            [error("T480", str(root), say("这个文件夹下没有选举目录"), say("每个选举目录里须有 {file}", file=FILE))]
        )
    return found


def _folders(root: Path) -> Iterator[Path]:
    entered = {os.path.realpath(root)}
    closed: list[Path] = []
    for directory, inside, files in os.walk(
        root, followlinks=True, onerror=lambda refused: closed.append(Path(refused.filename))
    ):
        sent = any(map(_MISNAMED.fullmatch, files)) and any(name.startswith(("candidates", "候选人")) for name in files)
        if FILE in (*files, *inside) or f"{FILE}.txt" in files or sent:
            yield Path(directory)
        inside[:] = [name for name in sorted(inside) if _is_entered(name, Path(directory), entered)]
    yield from (path for path in closed if path != root)


def _is_entered(name: str, directory: Path, entered: set[str]) -> bool:
    """Whether a folder is looked into: nothing made by `tally` or hidden, each one once, whatever links lead there."""
    whole = os.path.realpath(directory / name)
    if name in NOT_ENTERED or name.startswith(".") or name == FILE or whole in entered:
        return False
    entered.add(whole)
    return True
