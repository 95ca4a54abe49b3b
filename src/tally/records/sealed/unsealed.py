"""What lies in a sealed folder and is held by no seal (不在封存之内的).

Programs leave files, and `verify` itself writes into the journal, so none of this accuses anybody. But no list of
harmless names stays harmless: whatever the other checks pass over is named here.
"""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path

from tally.domain.message import say
from tally.domain.problem import Problem, info, place
from tally.records import journal
from tally.records.atomic import WRITING
from tally.records.seal import ELECTION, files_beside, made_files, own_files
from tally.records.signature import SUFFIX

_ROUTINE = ("verified", "reported", "prepared")  # what follows a seal in due course
_TOKEN = re.compile(r"[\w.:+/-]*", re.ASCII)  # a key, a code, a time, a version
_OUR_LOCKS = (journal.LOCK, WRITING, ".desk.lock")  # they stay, empty
_SIGNATURE = 64  # bytes
_OF_VOTES = re.compile("[选票]")


def unsealed(
    root: Path, out: Path, listed: Collection[str], lines: Sequence[journal.Line], sealed: int
) -> Iterator[Problem]:
    """Name (T867, remarks) what no manifest lists and no check speaks of, and the journal's lines after the one that
    `sealed`, if they say more than that somebody verified, printed or went on to the next vote."""
    found = say("不在封存之内，没有人担保（系统和软件自己也会留下这些）：名称和里面的话都不能当作结果")
    yield from (info("T867", name, found) for name in passed_over(root, out, listed))
    for number, line in enumerate(lines[sealed:], sealed + 1):
        if not _is_routine(line, out):
            later = say("封存以后记下的一次打印、导出、复核或准备下一次投票；不在封存之内，里面写的名称不能当作结果")
            usual = line.get("act") in (*_ROUTINE, "exported")
            yield info("T867", place(journal.FILE, f"{number}行"), later if usual else found)


def passed_over(root: Path, out: Path, listed: Collection[str] = ()) -> list[str]:
    """Return the files and empty folders of an election that a seal would leave out, and that are not `listed`.

    A folder that holds nothing else is named as a whole, and a Mac's companions of other files by their number.
    """
    known = {root / name for name in (*listed, *made_files(out, root), *files_beside(root, out, links=True))}
    checked = (file for file in own_files(out) if file.name != journal.LOCK and not _is_no_signature(file))
    known |= {root / out.name / file.name for file in checked}
    left: list[Path] = []
    for top, folders, files in os.walk(root):
        left += [Path(top)] if not folders and not files else []
        apart = {name for name in folders if Path(top, name, ELECTION).is_file() and Path(top, name) != root / out.name}
        known |= {Path(top, name) for name in apart}  # other elections answer for themselves
        folders[:] = sorted({*folders} - apart)
        left += (path for name in sorted(files) if (path := Path(top, name)) not in known and not _is_our_lock(path))
    holding = {root, *(folder for path in known for folder in path.parents)}
    tops = (next(one for one in (path, *path.parents) if one.parent in holding) for path in left)
    return _in_short(root, list(dict.fromkeys(tops)))


def _is_our_lock(path: Path) -> bool:
    return path.name in _OUR_LOCKS and path.is_file() and not path.stat().st_size


def _is_no_signature(path: Path) -> bool:
    return path.suffix == SUFFIX and path.is_file() and path.stat().st_size != _SIGNATURE


def _in_short(root: Path, paths: Sequence[Path]) -> list[str]:
    alike: dict[Path, list[Path]] = {}
    for path in paths:
        companion = path.name.startswith("._") and (path.parent / path.name[2:]).exists()
        alike.setdefault(path.with_name("._*") if companion else path, []).append(path)
    return [
        f"{pattern.relative_to(root).as_posix()} ×{1 + len(more)}"
        if more
        else first.relative_to(root).as_posix() + "/" * first.is_dir()
        for pattern, (first, *more) in alike.items()
    ]


def _is_routine(line: journal.Line, out: Path) -> bool:
    files = {path.name for path in out.iterdir()}
    words = own_words({key: value for key, value in line.items() if key != "user"})
    return line.get("act") in _ROUTINE and files.issuperset(words) and not _OF_VOTES.search(str(line.get("user")))


def own_words(value: object) -> Iterator[str]:
    """Yield the texts in what was read from JSON that are more than keys, codes and times.

    >>> list(own_words({"check_code": "7K3M-Q9ZT", "holds": True, "papers": ["D16.txt", "丁四当选"]}))
    ['丁四当选']
    """
    if isinstance(value, dict | list | tuple):
        for part in value.items() if isinstance(value, dict) else value:
            yield from own_words(part)
    elif isinstance(value, str) and not _TOKEN.fullmatch(value):
        yield value
