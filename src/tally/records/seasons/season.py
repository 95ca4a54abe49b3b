"""A season of elections (换届季): every election folder under a tree counted by itself, a line for each, and a sum.

Of a folder that is sealed the record is taken as it stands, and if asked for also where it was made from exactly the
files that stand there now. The sum tells who the elected are (结构): women, the young, minorities.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path

from tally.ballots.files.paths import SUFFIXES
from tally.counting.engine import Engine, Load, here, run
from tally.domain.command_line import argument
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.records.seasons.folders import BALLOTS, ballots_in, election_folders
from tally.records.seasons.line import ON_A_SHARED_VOLUME, Line, count_folder
from tally.records.seasons.make_up import NOBODY, MakeUp
from tally.records.seasons.sent_again import figures_twice, left_outside, votes_twice
from tally.records.store import FILE as RECORD
from tally.records.vote_chain import OUT

A_FOLDER = 1 << 19  # bytes of ballots that take as long as all else that an election's folder takes
USUAL = 10  # folders with an entry of one name: then it is a habit of the season, and said once


@frozen
class Season:
    """All lines by folder, and what is to be said of them together."""

    lines: tuple[Line, ...]
    problems: tuple[Problem, ...] = ()

    @property
    def make_up(self) -> MakeUp:
        """Return the make-up of all elected."""
        return sum((line.make_up for line in self.lines), NOBODY)


def count_season(
    root: Path,
    second: str | None = None,
    resume: bool = False,
    engine: Engine = here,
    watch: Callable[[int, int, int], None] | None = None,
) -> Season:
    """Count every election folder under `root` and write its record into its own out/; a bad one spoils no other.

    With `second` the ballots of each folder must agree with the second entry of that name in it. With `resume` a folder
    whose record was made from exactly the files that stand there now, by this version, is not counted again. Of a
    sealed folder the record is taken as it is, if nothing was changed since.
    """
    root = root.absolute()  # workers may stand in other folders
    folders = election_folders(root)
    unused = _unused_entries(folders, second)
    done: list[int] = []

    def tell(line: Line) -> None:
        done.append(line.ballots)
        if watch is not None:
            watch(len(done), len(folders), sum(done))

    with engine(Load(len(folders), sum(_size(folder) + A_FOLDER for folder in folders))) as executor:
        lines = run(executor, count_folder, [(root, folder, second, resume, (*unused,)) for folder in folders], tell)
    twice = votes_twice([(line.folder, line.vote, line.check_code) for line in lines])
    alike = figures_twice((line.folder, line.unit, line.figure_codes) for line in lines)
    said = (*unused.values(), *twice, *alike, *left_outside(root, folders))
    return Season(tuple(_written_here(root, line) for line in lines), said)


def _unused_entries(folders: Sequence[Path], second: str | None) -> dict[str, Problem]:
    """Return a warning (T873) for each name under which many folders hold an entry that is not counted."""
    files: list[Path] = []
    for folder in folders:
        with suppress(OSError):  # counting it says what is wrong
            files += (Path(path.name) for path in folder.glob(f"{BALLOTS}[!.]*"))
    found = Counter(file for file in files if file.suffix.lower() in SUFFIXES and second not in (file.name, file.stem))
    return {
        file.name: warning(
            "T873",
            file.name,
            say("{count}个选举目录里有这个文件，这一次都没有读", count=count),
            say("是第二份录入的，加 --second {name} 核对；是改好的，换下 ballots 再计", name=argument(file.stem)),
        )
        for file, count in sorted(found.items())
        if count >= USUAL
    }


def _written_here(root: Path, line: Line) -> Line:
    """Return the line, refused where its record was written on another machine only (T919)."""
    if line.refused or _holds(root / line.folder / OUT / RECORD, line.check_code):
        return line
    found = say("记录没有写在这里，写在了计票的那台机器上")
    return Line(line.folder, line.unit, "refused", problems=(error("T919", line.folder, found, ON_A_SHARED_VOLUME),))


def _holds(record: Path, check_code: str) -> bool:
    try:
        return check_code.encode() in record.read_bytes()
    except OSError:
        return False


def _size(folder: Path) -> int:
    try:
        return sum(path.stat().st_size for path in ballots_in(folder) if path.is_file())
    except OSError:  # counting it says what is wrong
        return 0
