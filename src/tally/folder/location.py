"""Which election a command is about: where its election.toml lies, seen from the files that the command line names."""

from __future__ import annotations

from codecs import BOM_UTF8
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from tally.domain.command_line import argument
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error
from tally.folder.election import FILE
from tally.settings.toml_file import called_like, misnamed, read_toml
from tally.sheets.paths import SheetPath, is_address

_MOST_BYTES = 1 << 20  # of what may be settings


def find_election(
    given: str | Path | None = None, named: str | Path | None = None, *, here_first: bool = False
) -> Path:
    """Return the election file: the one `given` (a file or a folder), else the nearest one at or above the first file
    `named`, else the one in the current folder, or above it where that is its out/.

    Raises `Problems`: T101 there is none, T127 there is one under another name, T124 the last two are there and are
    different elections (`here_first`: that of the current folder is meant).
    """
    if given:
        path = Path(given)
        found = path / FILE if path.is_dir() else path
        if found.is_file():
            return found
        raise Problems([_misnamed(found) or _missing([found])])
    here = Path(FILE)
    above = _nearest(named) if named else None
    if not here.is_file():
        if not named and Path.cwd().name == "out" and Path("..", FILE).is_file():
            return Path("..", FILE)
        if above is None:
            tried = [here, *([_folder_of(named) / FILE] if named else [])]
            raise Problems([next(filter(None, map(_misnamed, tried)), _missing(tried))])
        return above
    if named and not here_first and (misnamed_one := _misnamed_beside(named, here)):
        raise Problems([_two_elections(misnamed_one, here, str(named))])
    if above is None or here_first or above.samefile(here):
        return here
    if _lines(above) != _lines(here):
        raise Problems([_two_elections(above, here, str(named))])
    return above


def of_other_elections(election: Path, named: Iterable[str]) -> Iterator[Problem]:
    """Refuse files that lie nearer to a different election than to the one that was found by the first file (T124)."""
    for file in named:
        if (own := _misnamed_beside(file, election) or _nearest(file)) and _lines(own) != _lines(election):
            found = say(
                "有两个选举：离 {named} 最近的是 {above}，这次计的是 {here}", named=file, above=own, here=election
            )
            remedy = say(
                "是别的选举的票，不要给出；是这次选举的，写明：--election {folder}", folder=argument(election.parent)
            )
            yield error("T124", file, found, remedy)


def _misnamed_beside(named: str | Path, election: Path) -> Path | None:
    """Return the settings of another election that lie nearest to a file under a name like election.toml.txt."""
    if isinstance(named, str) and is_address(named):
        return None
    for path in _at_and_above(_folder_of(named)):
        if path.is_file() or election.resolve().is_relative_to(path.parent.resolve()):
            break
        with suppress(OSError):
            if like := [*map(path.with_name, called_like(path, f"{path.stem}.txt"))]:
                return next((one for one in like if _is_another(one, election)), None)
    return None


def _is_another(path: Path, election: Path) -> bool:
    """Whether a file holds settings, and other ones: a note on them, a comment or an encoding makes no election."""
    with suppress(Problems):
        if path.is_file() and path.stat().st_size <= _MOST_BYTES:
            tables = read_toml(path)[1]
            return "contest" in tables and "title" in tables and tables != read_toml(election)[1]
    return False


def _lines(path: Path) -> list[bytes]:
    """Return a file without what another computer's editor changes by only saving it."""
    return path.read_bytes().removeprefix(BOM_UTF8).splitlines()


def _misnamed(path: Path) -> Problem | None:
    return misnamed(path, f"{path.stem}.txt")


def _two_elections(above: Path, here: Path, named: str) -> Problem:
    files = {"named": named, "above": above, "here": here.absolute()}
    found = say("有两个选举：离 {named} 最近的是 {above}，当前目录里的是 {here}", **files)
    there = above.parent if above.name == FILE else above
    return error("T124", named, found, say("写明是哪一个：--election {above}，或 --election .", above=argument(there)))


def _folder_of(named: str | Path) -> Path:
    """Return the folder that a file as written on the command line (`file#sheet`) lies in, or the one it is."""
    path = named if isinstance(named, Path) else SheetPath.parse(named).file
    return path if path.is_dir() else path.parent


def _nearest(named: str | Path) -> Path | None:
    if isinstance(named, str) and is_address(named):
        return None
    return next((path for path in _at_and_above(_folder_of(named)) if path.is_file()), None)


def _at_and_above(folder: Path) -> Iterator[Path]:
    """Yield where an election file may lie, from a folder upwards, each written as short as it can be."""
    absolute = folder.resolve() if ".." in folder.parts else folder.absolute()
    for above in (absolute, *absolute.parents):
        yield above.relative_to(Path.cwd()) / FILE if above.is_relative_to(Path.cwd()) else above / FILE


def _missing(tried: list[Path]) -> Problem:
    found = say("没有找到选举文件 {file}", file=tuple(map(str, dict.fromkeys(tried))))
    remedy = say("用 --election 指明所在目录，或用 tally init 目录名 新建一个")
    if below := tuple(str(path.parent) for path in sorted(tried[0].parent.glob(f"*/{FILE}"))[:3]):
        remedy = say("下一层有选举目录：{folders}；{remedy}", folders=below, remedy=remedy)
    return error("T101", str(tried[0]), found, remedy)
