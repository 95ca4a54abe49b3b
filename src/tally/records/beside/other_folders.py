"""Copies of an election's folder that a count touched and did not follow (另一份选举目录), as on a memory stick.

A second laptop brings its whole folder. The count reads one folder's settings, lists and rulings, and writes there.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from filecmp import cmp
from functools import cache
from itertools import chain, islice
from pathlib import Path
from typing import Any

from tally.ballots.files.versions import called
from tally.ballots.rulings.rulings_file import FILE as RULINGS
from tally.domain.command_line import argument
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.folder.election import FILE
from tally.folder.roster import ROSTER
from tally.records import journal
from tally.records.beside.other_results import elects_others
from tally.records.store import FILE as RECORD
from tally.records.store import parse_record
from tally.records.vote_chain import OUT, seen_from

_FOLDERS = 16  # a trial may be run on somebody's desktop
_WHICH = say("核对哪一份是改好的；要计另一份的，重新计票")


def other_folders(election: Election, record: Mapping[str, Any], places: Iterable[Path] = ()) -> Iterator[Problem]:
    """Warn where the current folder is a copy of the one that was used, and of settings, lists and rulings that differ
    there, beside ballots from elsewhere, or in the folders of counting `places` (T873)."""
    outside = [file["path"] for file in record["inputs"] if file["role"] == "ballots" and file["path"][:3] == "../"]
    with suppress(OSError):
        own, here = election.folder.resolve(), Path.cwd()
        homes = [(own / path).resolve().parent for path in outside] + [path.resolve() for path in places]
        if here != own and _content(here / FILE) == _content(own / FILE):
            found = say(
                "这里也有这次选举的 election.toml；这一次按 {folder} 计，记录也写在那里", folder=election.folder
            )
            yield warning("T873", FILE, found, say("要按这里的名单和裁定计、在这里打印的，加 --election . 再计票"))
            homes.append(here)
        round_ = [home for home in dict.fromkeys((here, own.parent)) if not (home / FILE).exists()]
        for loose in (home / name for home in round_ for name in (RULINGS, "裁定.xlsx", "candidates.xlsx")):
            unread = f"../{loose.name}" not in {file["path"] for file in record["inputs"]}
            if unread and _content(loose) not in (None, _content(own / loose.name)) and not loose.is_relative_to(own):
                found = say("不在选举目录里，没有读入")
                yield warning("T873", str(loose), found, say("是这次选举改好的，移到 election.toml 旁边再计票"))
        names = dict.fromkeys((FILE, RULINGS, ROSTER, *(file.path for file in election.inputs)))
        for home in (home for home in dict.fromkeys(homes) if _is_apart(home, own)):
            for name in (name for name in names if _content(home / name) not in (None, _content(own / name))):
                found = say("与计票所用的选举目录里的不同，没有读入")
                yield warning("T873", str(home / name), found, _WHICH)


def _is_apart(home: Path, own: Path) -> bool:
    """Whether a folder is neither the election's nor merely one round it: a copy may have been put inside the other."""
    return not own.is_relative_to(home) or (home != own and (home / FILE).exists())


def copies_beside(election: Election, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of what was changed later in a copy of the folder that lies next to it, 柳溪镇 - 副本, or else of a later
    count there that elects others (T873); so of a copy that was brought into the folder, whatever it is called."""
    names = dict.fromkeys((*(file["path"] for file in record["inputs"] if file["path"][:3] != "../"), RULINGS, ROSTER))
    counted = {file["sha256"] for file in record["inputs"] if file["role"] == "ballots"}
    with suppress(OSError):
        own = election.folder.resolve()
        for home in sorted(path for path in own.parent.iterdir() if _is_a_copy(path.name, own)):
            found = say("旁边这份选举目录里的是后来保存的，与所计的不同，没有读入")
            later = (name for name in names if _is_later(home / name, own / name))
            later = (name for name in later if journal.sha256(home / name) not in counted)  # at a counting place
            said = [warning("T873", f"../{home.name}/{name}", found, _WHICH) for name in later]
            yield from said or _counted_there(home, own, [own / name for name in names], record)
        for home in _brought_in(own):
            shown, found = home.relative_to(own) / RULINGS, say("与计票所用的选举目录里的不同，没有读入")
            ruled = _content(home / RULINGS) not in (None, _content(own / RULINGS))
            ruled = ruled and _content(home / FILE) == _content(own / FILE)
            said = [warning("T873", shown.as_posix(), found, _WHICH)] if ruled else []
            yield from [*_counted_there(home, own, [own / name for name in names], record)] or said


def _brought_in(own: Path) -> list[Path]:
    """Return the election folders one or two steps inside another, but for the votes that follow it."""
    settings = chain(own.glob(f"*/{FILE}"), own.glob(f"*/*/{FILE}"))
    homes = (path.parent for path in islice(settings, _FOLDERS))
    return sorted(home for home in homes if home.relative_to(own).parts[0] not in (OUT, "next"))


def _counted_there(home: Path, own: Path, inputs: Iterable[Path], record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of a later count in a copy: a memory stick gives all files the same time, but a count has its own. One that
    was brought inside speaks whatever the clocks say, unless it was made here too, as that of an old backup was."""
    with suppress(Problems, OSError):
        later = all(_is_later(home / OUT / RECORD, file) for file in inputs)
        if later or home.is_relative_to(own):
            other = parse_record(home / OUT / RECORD)[0]
            anothers = later or not journal.counted_by(own / OUT, other["check_code"])
            if anothers and other["election"] == record["election"]:
                yield from elects_others(record, other, seen_from(home, own))


def _is_a_copy(name: str, own: Path) -> bool:
    """Whether a folder of some name next to an election's is called a version of it, or after it with its settings."""
    if name == own.name or (mine := _called(own.name)) not in name or not (own.parent / name / FILE).is_file():
        return False
    return _called(name) == mine or (not name.isascii() and cmp(own.parent / name / FILE, own / FILE, shallow=False))


@cache
def _called(folder: str) -> str:
    return called(f"{folder}.folder")  # whatever follows a point in its name is no ending


def taken_into_a_folder(files: Iterable[str]) -> Iterator[Problem]:
    """Warn of a trial's files of which `init` has made a copy that was changed since: the work goes on there (T873)."""
    for file in map(Path, [*files][:_FOLDERS]):
        for settings in sorted({*Path().glob(f"*/{FILE}"), *file.parent.glob(f"*/{FILE}")})[:_FOLDERS]:
            with suppress(Problems, OSError, KeyError, AttributeError, TypeError):  # no journal, or not as written
                if copy := _changed_copy(file, settings.parent):
                    found = say("试算的是原来的文件；选举目录里的 {copy} 后来改过，改动没有计入", copy=copy.as_posix())
                    remedy = say("计改过的那一份：tally count {file}", file=argument(copy.as_posix()))
                    yield warning("T873", file.as_posix(), found, remedy)


def _changed_copy(file: Path, folder: Path) -> Path | None:
    for line in (line for line in journal.read(folder / OUT) if line["act"] == "copied"):
        copy = folder / line["details"]["path"]
        if any((folder / source).resolve() == file.resolve() for source in line["inputs"]):
            return copy if _is_later(copy, file) and journal.sha256(copy) != line["details"]["sha256"] else None
    return None


def _is_later(path: Path, counted: Path) -> bool:
    """Whether a file differs from one that was counted, or that is not there, and was saved after it."""
    later = path.is_file() and (not counted.is_file() or path.stat().st_mtime > counted.stat().st_mtime)
    return later and not (counted.is_file() and cmp(path, counted, shallow=False))


def _content(path: Path) -> bytes | None:
    return path.read_bytes() if path.is_file() else None
