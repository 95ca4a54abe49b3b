"""A season of elections (换届季): every election folder under a tree counted by itself, a line for each, and a sum.

Of a folder that is sealed the record is taken as it stands, and if asked for also where it was made from exactly the
files that stand there now. The sum tells who the elected are (结构): women, the young, minorities.
"""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from glob import escape
from pathlib import Path
from platform import node
from typing import Any

from tally.ballots.files.paths import SUFFIXES, open_elsewhere
from tally.ballots.notes.beside_lists import beside_candidates
from tally.ballots.notes.unused import Unused
from tally.ballots.rulings.rulings_file import left_in_folder, read_rulings
from tally.counting.canvass import FOR_PEOPLE
from tally.counting.engine import Engine, Load, here, run
from tally.domain.command_line import argument
from tally.domain.election import Election
from tally.domain.failure import failure_problem
from tally.domain.frozen import frozen
from tally.domain.installed import VERSION
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, warning
from tally.domain.regex import regex
from tally.folder.election import FILE, read_election
from tally.records import journal
from tally.records.afterwards.second_thoughts import not_counted, second_thoughts
from tally.records.atomic import SEAL
from tally.records.beside.other_files import not_made_use_of, other_files
from tally.records.count_election import count_election
from tally.records.places.partial import remark_of
from tally.records.publish import is_published, publish
from tally.records.questions.look_first import look_first
from tally.records.sealed.seal_check import check_seal
from tally.records.seasons.as_before import as_before, ballots_before
from tally.records.seasons.make_up import NOBODY, MakeUp, make_up
from tally.records.seasons.sent_again import figures_twice, left_outside, votes_twice, which_vote
from tally.records.store import FILE as RECORD
from tally.records.store import read_record
from tally.settings.toml_file import misnamed
from tally.sheets.parquet import sha256_of

BALLOTS = "ballots"
OUT = "out"
_MISNAMED = regex(r"(?i)election ?([(（]\d+[)）])?\.toml(\.txt)?")
NOT_ENTERED = frozenset({OUT, "__pycache__"})
WORST = ("refused", "void", "further_vote", "revote", "complete")
A_FOLDER = 1 << 19  # bytes of ballots that take as long as all else that an election's folder takes
USUAL = 10  # folders with an entry of one name: then it is a habit of the season, and said once
_SHARED = say("选举目录放在各台机器同一路径的共享卷上；或不用集群，改用 --workers")


def ballots_in(folder: Path, name: str = BALLOTS) -> list[Path]:
    """Return an entry of an election folder by convention: the folder of that name (ballots/), and files so named."""
    whole = folder / name
    inside = [whole] if whole.is_dir() or (whole.suffix.lower() in SUFFIXES and whole.is_file()) else []
    files = (path for path in folder.glob(f"{escape(name)}.*") if path.suffix.lower() in SUFFIXES)
    return [*inside, *sorted(files)]


def sealed_record(election: Election, second: str | None) -> tuple[dict[str, Any], tuple[Problem, ...]] | None:
    """Return the record of a sealed folder, which can be counted no more, and what is to be said of it; None where
    nothing is sealed, or where the record does not stand on the two entries asked for.

    Raises `Problems` where the seal does not hold. T636 (a warning): files of ballots that came later.
    """
    out = election.folder / OUT
    if not (out / SEAL).is_file():
        return None
    problems = check_seal(out, election.folder / FILE)[1]
    if broken := errors_among(problems):
        raise Problems(broken)
    record = read_record(out / RECORD)
    if second is not None and record["entry"] != "double":
        return None
    known = {file["path"] for file in record["inputs"]}
    files = [path.relative_to(election.folder).as_posix() for path in _entry_files(election.folder, BALLOTS)]
    found, remedy = say("封存以后增加的选票文件，没有计入"), say("核对它从哪里来；确需计入的，先启封")
    late = [path for path in files if path not in known]
    others = (problem for problem in problems if problem.place not in late)
    return record, (*others, *(warning("T636", path, found, remedy) for path in late))


def unchanged_record(election: Election, second: str | None) -> dict[str, Any] | None:
    """Return the record that stands there if it was made from exactly the files that stand there now, and holds
    all that a count would say."""
    try:
        record = read_record(election.folder / OUT / RECORD)
        kept = {(file["path"], file["sha256"]) for file in record["inputs"]}
        now = {(file.path, file.sha256) for file in election.inputs}
        entries = [BALLOTS, *([second] if second is not None else [])]
        for path in (file for name in entries for file in _entry_files(election.folder, name)):
            shown = path.relative_to(election.folder).as_posix()
            now.add((shown, sha256_of(path, shown)))
        if (election.folder / "rulings.toml").exists():
            now.add(("rulings.toml", sha256_of(election.folder / "rulings.toml", "rulings.toml")))
        paths = [str(path) for name in entries for path in ballots_in(election.folder, name)]
        unread = [*read_rulings(election).problems, *left_in_folder(election, ()), *open_elsewhere(election, paths)]
        out = election.folder / OUT
        same = kept == now and is_published(record, out) and journal.counted_by(out, record["check_code"]) == VERSION
    except (Problems, OSError, KeyError, TypeError):
        return None
    return record if same and not errors_among(unread) and not journal.was_asked(out, record["check_code"]) else None


def _entry_files(folder: Path, name: str) -> Iterator[Path]:
    for path in ballots_in(folder, name):
        if path.is_dir():
            yield from (
                file
                for file in path.iterdir()
                if file.suffix.lower() in SUFFIXES and not file.name.startswith(("~$", "."))
            )
        else:
            yield path


@frozen
class Line:
    """One election folder's line in the table. `status` is that of its least decided contest, or refused.

    A `preliminary` vote and a `rehearsal` fill no seat: their seats and elected are nought. The seats of a later vote
    are those that its first vote left open, and are counted there. An `unchanged` folder (`--resume`) and a `sealed`
    one are not counted: their figures are those of the record that stands there.
    """

    folder: str
    unit: str
    status: str
    seats: int = 0
    elected: int = 0
    make_up: MakeUp = NOBODY
    check_code: str = ""
    problems: tuple[Problem, ...] = ()
    needs_people: bool = False
    unchanged: bool = False
    sealed: bool = False
    ballots: int = 0
    preliminary: bool = False
    rehearsal: bool = False
    doubtful: bool = False  # rulings may yet elect others
    vote: tuple[str, ...] = ()  # what tells it from every other vote
    figure_codes: tuple[str, ...] = ()
    unused: tuple[Unused, ...] = ()
    to_look_at: tuple[Message, ...] = ()  # ballots of a single entry that decide a seat, if they were mistyped

    @property
    def refused(self) -> bool:
        """Whether the folder could not be counted."""
        return self.status == "refused"


@frozen
class Season:
    """All lines by folder, and what is to be said of them together."""

    lines: tuple[Line, ...]
    problems: tuple[Problem, ...] = ()

    @property
    def make_up(self) -> MakeUp:
        """Return the make-up of all elected."""
        return sum((line.make_up for line in self.lines), NOBODY)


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
    return Line(line.folder, line.unit, "refused", problems=(error("T919", line.folder, found, _SHARED),))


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


def count_folder(root: Path, folder: Path, second: str | None, resume: bool, told: Sequence[str]) -> Line:
    """Count one folder, whatever becomes of it. Of some files in it people are `told` for the whole season."""
    name = folder.relative_to(root).as_posix()
    unit, taken_over = "", list[Problem]()
    try:
        if not folder.exists():
            raise Problems([error("T919", node(), say("那里看不到这个选举目录"), _SHARED)])
        if os.access(folder, os.R_OK | os.X_OK) and (renamed := misnamed(folder / FILE)):
            raise Problems([renamed])
        election = read_election(folder / FILE)
        unit = election.unit or election.title
        sealed = sealed_record(election, second)
        if sealed is not None:
            return replace(_as_it_stands(name, election, *sealed), sealed=True)
        record = unchanged_record(election, second) if resume else None
        if record is not None:
            beside = not_counted(election, record, told)
            others = other_files(election, record, {*told, *(one.place for one in beside)})
            return replace(_as_it_stands(name, election, record, beside), unchanged=True, unused=(*others,))
        paths = [str(path) for path in ballots_in(folder)] or ballots_before(folder)
        election, compared, taken_over = as_before(election)
        canvass, record = count_election(election, paths, (_second(folder, second) or compared) if paths else [])
        thoughts = second_thoughts(canvass, record, told=told)
        _, remarks = publish(record, folder / OUT, election, paths, typed=canvass.typed, asked=bool(thoughts))
        said = (*canvass.remarks, *remarks, *thoughts, *taken_over)
        line = _line(name, election, record, said, needs_people=canvass.needs_people)
        odd = tuple(look_first(canvass, thoughts)) if record["entry"] == "single" else ()
        return replace(
            line,
            unused=(*not_made_use_of(canvass, thoughts, record), *beside_candidates(canvass.election)),
            to_look_at=odd,
        )
    except Problems as refused:
        return Line(name, unit, "refused", problems=(*map(_for_a_season, refused.problems), *taken_over))
    except Exception as failure:
        return Line(name, unit, "refused", problems=(failure_problem(failure, name),))


def _for_a_season(problem: Problem) -> Problem:
    """Say what to put into the folder, where a single count would be told on its command line."""
    if problem.code == "T356":
        return replace(problem, remedy=say("把录入表放进这个选举目录：叫 ballots.xlsx，或都放在 ballots 文件夹里"))
    if problem.code != "T507":
        return problem
    in_the_file = say("和 --all 一起计的，写在这个目录的 election.toml 里：[[contest]] 下面写 collected = 张数")
    return replace(problem, remedy=say("{one}；{rest}", one=problem.remedy, rest=in_the_file))


def _second(folder: Path, second: str | None) -> list[str]:
    """Return the second entry of a folder, none where none is asked for; raises `Problems` (T350) without one."""
    found = [str(path) for path in ballots_in(folder, second)] if second is not None else []
    if second is not None and not found:
        remedy = say("放进文件或文件夹 {name}；只录了一份的，另外计票，不写 --second", name=second)
        raise Problems([error("T350", folder.name, say("没有第二份录入“{name}”", name=second), remedy)])
    return found


def _as_it_stands(name: str, election: Election, record: Mapping[str, Any], said: Sequence[Problem] = ()) -> Line:
    remarks = [*said, *map(remark_of, record["problems"])]
    return _line(name, election, record, remarks, needs_people=_needs_people(record))


def _needs_people(record: Mapping[str, Any]) -> bool:
    undecided = any(
        contest["outcome"]["status"] != "complete" or contest["doubtful"]["could_change_result"]
        for contest in record["contests"]
    )
    return undecided or any(problem["code"] in FOR_PEOPLE for problem in record["problems"])


def _line(
    name: str,
    election: Election,
    record: Mapping[str, Any],
    problems: Sequence[Problem],
    *,
    needs_people: bool,
) -> Line:
    contests = record["contests"]
    rehearsal = record["election"]["mode"] == "rehearsal"
    electing = [] if election.preliminary or rehearsal else contests
    return Line(
        name,
        election.unit or election.title,
        min((contest["outcome"]["status"] for contest in contests), key=WORST.index),
        0 if _is_later(election) else sum(contest["seats"] for contest in electing),
        sum(len(contest["outcome"]["elected"]) for contest in electing),
        sum((make_up(election, contest) for contest in electing), NOBODY),
        record["check_code"],
        tuple(problem for problem in problems if problem.severity is not Severity.INFO),
        needs_people,
        ballots=sum(file.get("ballots", 0) for file in record["inputs"]),
        preliminary=election.preliminary,
        rehearsal=rehearsal,
        doubtful=any(contest["doubtful"]["could_change_result"] for contest in contests),
        vote=() if rehearsal else which_vote(election),
        figure_codes=tuple(contest["figure_code"] for contest in electing if contest.get("figure_code")),
    )


def _is_later(election: Election) -> bool:
    return election.previous is not None and not election.previous.preliminary
