"""Which ballot files (选票录入表) are meant by what people name: files, single sheets, folders, patterns."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from tally.domain.command_line import argument
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import FEW, Problem, Problems, error
from tally.folder.roster import ROSTER
from tally.sheets.formats.approval_lists import LISTS
from tally.sheets.parquet import COLUMNAR
from tally.sheets.paths import SheetPath, answering, is_address, shown_path
from tally.sheets.workbook import DELIMITED, open_workbook

_MOST_ROOMS = 16
_LISTS = ("candidates.xlsx", ROSTER)
_OF_BALLOTS = frozenset({"票号", "○", "×", "赞成"})
WILD = frozenset("*?[")
SUFFIXES = DELIMITED | COLUMNAR | {".xlsx", ".xlsm", ".xls", ".xlsb", ".ods", ".et"}


def find_ballot_files(election: Election, paths: Sequence[str]) -> tuple[list[SheetPath], list[Problem]]:
    """Return the files that `paths` name, folders opened, in the order of the names they have in records.

    In a folder, and where a pattern fits them, the election's own files (candidates, roster) are no ballots.

    Problems: T350 a path without ballot files, T327 two files of one name, which no record or ruling could tell apart.
    """
    problems: list[Problem] = []
    first = _own(election)
    found = _files(paths, problems, first.values())
    shown = {target: shown_path(target.file, election.folder) for target in found}
    for target in found:
        other = first.setdefault(shown[target], target.file)
        if other is not target.file and other.resolve() != target.file.resolve():
            problems.append(of_one_name(target.file, other))
    return sorted(found, key=lambda target: (shown[target], target.part or "")), problems


def find_any_files(paths: Sequence[str]) -> tuple[list[SheetPath], list[Problem]]:
    """Return the files that `paths` name where there is no election, folders and patterns opened (T350)."""
    problems: list[Problem] = []
    return _files(paths, problems), problems


def _files(paths: Iterable[str], problems: list[Problem], own: Collection[Path] = ()) -> list[SheetPath]:
    found: dict[SheetPath, None] = {}
    for text in paths:
        if not text.strip():
            problems.append(error("T350", "“”", say("文件名是空的"), say("写上录入表的文件名")))
            continue
        try:
            if WILD & set(text) and not Path(text).exists():
                found |= dict.fromkeys(_matching(text, problems, own))
                continue
            target = SheetPath.parse(text)
        except Problems as refused:
            problems += refused.problems
            continue
        if not target.file.is_dir():
            found[target] = None
            continue
        inside = _inside(target.file, own)
        problems += [] if inside else [_no_files(target.file, text, own)]
        found.update(dict.fromkeys(SheetPath(path, target.sheet, target.area) for path in inside))
    return [one for one in found if not _is_a_list(one, own)] or list(found)


def _is_a_list(target: SheetPath, own: Collection[Path]) -> bool:
    """Whether a file is the election's list of people and no more, which a shell puts in for *.xlsx."""
    if not target.part and target.file.name in _LISTS and target.file.resolve() in map(Path.resolve, own):
        with suppress(Problems):
            book = open_workbook(target.file, target.file.name)
            return all(_OF_BALLOTS.isdisjoint(book.grid(name).texts) for name in book.sheet_names)
    return False


def _no_files(folder: Path, named: str, own: Collection[Path]) -> Problem:
    """Refuse a folder without ballot files (T350); those one step down are not taken unasked, some may be copies."""
    remedy = say("能读的文件：{suffixes}", suffixes=" ".join(sorted(SUFFIXES)))
    with suppress(OSError):
        rooms = sorted(path for path in folder.iterdir() if path.is_dir() and path.name not in ("out", "templates"))
        if below := [argument(str(room)) for room in rooms[:_MOST_ROOMS] if _inside(room, own)]:
            remedy = say(
                "下一层的文件夹里有；把要计的都写上：{folders}",
                folders=" ".join(below + ["…"] * bool(rooms[_MOST_ROOMS:])),
            )
    return error("T350", named, say("这个文件夹里没有录入表"), remedy)


def _own(election: Election) -> dict[str, Path]:
    """Return the election's own files by name; of a roster with nothing but the team the record does not speak."""
    names = [ROSTER, *(file.path for file in election.inputs)]
    return {name: election.folder / name for name in names if (election.folder / name).exists()}


def _inside(folder: Path, own: Collection[Path]) -> list[Path]:
    """Return the files of a folder that may hold ballots; the election's `own` are none."""
    home, theirs = folder.resolve(), {path.resolve() for path in own}
    files = (path for path in folder.iterdir() if path.suffix.lower() in SUFFIXES and _is_ballots(path))
    return sorted(path for path in files if (path.resolve() if path.is_symlink() else home / path.name) not in theirs)


def ballot_files_beside(election: Election, files: Iterable[str], *, below: bool = False) -> set[str]:
    """Return the other files in the folders of some ballot files, or also right `below` a folder of ballots, that
    may hold ballots; all as records name them."""
    given = {election.folder / file for file in files}
    known = {*_own(election).values(), *given}
    folders = {path.parent for path in given if path.is_file()}
    folders |= {path for folder in folders - {election.folder} if below for path in folder.iterdir() if path.is_dir()}
    others = {path for folder in folders for path in folder.iterdir() if path.suffix.lower() in SUFFIXES} - known
    linked = {path.resolve() for path in known} if others else ()
    return {shown_path(path, election.folder) for path in others if _is_ballots(path) and path.resolve() not in linked}


def open_elsewhere(election: Election, paths: Sequence[str]) -> list[Problem]:
    """Return what `still_open` says of the ballot files that `paths` name."""
    return still_open(_files(paths, [], _own(election).values()), election.folder)


def still_open(targets: Iterable[SheetPath], folder: Path) -> list[Problem]:
    """Say which ballot files are open in a spreadsheet program (T924): what was not saved yet is not in them.

    Excel and WPS keep `~$ballots.xlsx` or `.~ballots.xlsx` beside an open file, LibreOffice `.~lock.ballots.xlsx#`.
    """
    files = [*dict.fromkeys(target.file for target in targets if isinstance(target.file, Path))]
    locked = {home for home in {file.parent for file in files} if _may_hold_locks(home)}
    locks = {}
    for file in (file for file in files if file.parent in locked):
        beside = (f"~${file.name}", f"~${file.name[2:]}", f".~{file.name}", f".~lock.{file.name}#")
        if lock := next((name for name in beside if name != file.name and file.with_name(name).is_file()), None):
            locks[file] = lock
    names = [*dict.fromkeys(locks.values())]
    found = say("正在别的程序里打开，没有保存的内容不在文件里")
    remedy = say("保存并关闭，再计票；早已关闭的，删去旁边的 {lock}", lock=(*names[:FEW], *["…"] * (len(names) > FEW)))
    return [error("T924", shown_path(file, folder), found, remedy) for file in locks]


def _may_hold_locks(folder: Path) -> bool:
    try:
        return any("~" in name for name in os.listdir(folder))  # noqa: PTH208 - no path is made of thousands of names
    except OSError:
        return False


def _matching(pattern: str, problems: list[Problem], own: Collection[Path]) -> list[SheetPath]:
    """Return the ballot files that a pattern names, for shells that hand it on as it was typed; the election's `own`
    are none."""
    import glob

    if is_address(pattern):
        start = min(pattern.find(sign) for sign in WILD if sign in pattern)
        folder = pattern[:start].rpartition("/")[0]
        paths = sorted(answering(folder).glob(pattern[len(folder) + 1 :]))
    else:
        paths = [Path(name) for name in sorted(glob.glob(pattern, recursive=True))]  # noqa: PTH207 - absolute too
    readable = SUFFIXES | LISTS  # a folder has other files of these too, the program's own records among them
    files = [path for path in paths if path.suffix.lower() in readable and _is_ballots(path)]
    theirs = {path.resolve() for path in own}
    matching = [SheetPath(path) for path in files if path.resolve() not in theirs]
    if not matching:
        problems.append(error("T350", pattern, say("没有与此相符的文件"), say("核对文件名和所在文件夹")))
    return matching


def _is_ballots(path: Path) -> bool:
    return path.is_file() and not path.name.startswith(("~$", "."))


def of_one_name(path: Path, first: Path) -> Problem:
    """Return the problem of two files that nobody can tell apart by their names (T327)."""
    return error(
        "T327",
        str(path),
        say("与 {first} 同名，记录里分不出是哪一个", first=str(first)),
        say("改一个文件名，或把它们都放进选举目录"),
    )
