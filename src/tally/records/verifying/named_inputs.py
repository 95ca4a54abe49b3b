"""The files that a record names (计票用的文件): where they lie now, and whether they are as they were counted."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path, PurePath, PurePosixPath
from typing import Any

from tally.counting.canvass import void_before_counting
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, refuse, warning
from tally.double_entry.compare import compare
from tally.double_entry.entry import read_entry
from tally.folder.election import FILE, read_election
from tally.folder.previous import named_files
from tally.records import journal
from tally.records.as_recorded import as_recorded
from tally.records.atomic import SEAL
from tally.records.originals import FILE as ORIGINALS
from tally.records.originals import laid_out, lying_at, original
from tally.records.places.next_door import next_door
from tally.records.publish import out_folder
from tally.records.resaved.handled import is_handling, with_handling
from tally.records.resaved.saved_again import (
    SEE_SIGNED,
    changed_since,
    dressed_since,
    listed,
    shown_digest,
    sorted_since,
)
from tally.records.store import FILE as RECORD
from tally.records.store import as_typed, leads_out
from tally.sheets.shown.appearance import but_for


def election_of(path: Path, record: Mapping[str, Any]) -> Path:
    """Return the election file that a record belongs to: beside the folder it lies in, or beside itself."""
    name = next((Path(entry["path"]).name for entry in record["inputs"] if entry["role"] == "election"), FILE)
    folder = path.resolve().parent
    return next((path for path in (folder.parent / name, folder / name) if path.is_file()), folder.parent / name)


def located(entry: Mapping[str, Any], folder: Path, beside: Path) -> Path | None:
    """Return where an input lies now: seen from the election's folder, beside the record, here, or where the election
    file says; the file as it was counted before one that merely has its name. None when nowhere."""
    path = PurePosixPath(entry["path"])
    if (outside := lying_at(entry, folder)) != entry["path"]:
        return folder / outside if (folder / outside).is_file() else None
    near = folder / path if (folder / path).is_file() else beside / path  # readers unpack the originals there
    places = [folder / path] if leads_out(entry["path"]) else [near]
    # Where the command is typed, a file of that name may be another vote's.
    if not leads_out(entry["path"]) and Path(path).is_file() and _sha256(Path(path)) == entry["sha256"]:
        places.append(Path(path))
    places += [folder / file for file in named_files(folder / FILE) if PurePath(file).name == path.name]
    found = [file for file in dict.fromkeys(places) if file.is_file()]
    same = (file for file in found if _sha256(file) == entry["sha256"]) if len(found) > 1 else iter(found)
    return next(same, found[0] if found else next_door(entry, folder, beside))


def _sha256(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def ballot_files(record: Mapping[str, Any], folder: Path, beside: Path) -> list[str]:
    """Return the ballot files of a record as the command line takes them. Raises `Problems` (T606, T607)."""
    files = {number: located(entry, folder, beside) for number, entry in enumerate(record["inputs"])}
    needed = {number: file for number, file in files.items() if file or record["inputs"][number]["role"] != "previous"}
    refuse(input_problems(record, needed, beside))
    return inputs_of(record, "ballots", files)


def input_problems(record: Mapping[str, Any], files: Mapping[int, Path | None], beside: Path) -> list[Problem]:
    """Say which of these inputs are gone (T606) or not as they were counted (T607), and which were merely saved again
    (T860, a warning); `beside` is the record's folder."""
    problems = []
    for number, file in files.items():
        entry = record["inputs"][number]
        if file is None:
            found = say("找不到计票时用的这个文件")
            remedy = say("放回原处（从选举目录看的位置），或用 --election 指明选举目录")
            if original(entry["path"], entry["sha256"], beside) is not None:
                remedy = say("计票时的原件在 {kept} 里，取出来放回原处", kept=f"{beside.name}/{ORIGINALS}")
            if (outside := lying_at(entry, beside.resolve().parent)) != entry["path"]:
                found = say("这个文件在选举目录以外（{place}），没有一起拷来", place=outside)
            elif moved := _moved_to(entry, beside.resolve().parent):
                found = say("这个文件改了名字或位置，现在是 {file}，内容没有变化", file=moved)
                remedy = say("改回原来的名字和位置，再复核")
            elif journal.purged(out_folder(beside / RECORD)).get(entry["path"]) == entry["sha256"]:
                found, remedy = say("届满后已销毁（日志有记载），不能再重数"), say("核对其余的文件：tally seal --check")
            problems.append(error("T606", entry["path"], found, remedy))
        elif _sha256(file) != entry["sha256"]:
            problems.append(_changed_input(record, entry, file, beside))
    return problems


def _moved_to(entry: Mapping[str, Any], root: Path) -> str:
    """Return under what other name an input lies in the election's folder or one just below it, "" under none."""
    suffix = PurePath(entry["path"]).suffix
    for file in sorted((*root.glob("*"), *root.glob("*/*"))) if (root / FILE).is_file() else ():
        with suppress(OSError):
            if file.suffix == suffix and file.is_file() and _sha256(file) == entry["sha256"]:
                return file.relative_to(root).as_posix()
    return ""


def _ballots_by_kind(
    record: Mapping[str, Any], entry: Mapping[str, Any], beside: Path, changed: Path | None = None
) -> tuple[Message, ...]:
    """Say how many ballots of each kind an unchanged input holds; the record has only their sum, which nobody knows.

    Of a file that was `changed` it is said only if each of its ballots is read as it was.
    """
    with laid_out(record, beside) as kept, suppress(Problems):
        if kept is not None:
            election = as_recorded(read_election(election_of(kept / "out" / RECORD, record)), record)
            files = (kept / entry["path"], *([changed] if changed else []))
            read, *now = (read_entry(election, [as_typed(entry, one)], void_before_counting(election)) for one in files)
            if any(compare(election, read, one).differences for one in now):
                return ()
            return tuple(
                say("{count}张选票没有变化（{office}）", count=count, office=contest.office)
                for contest in election.contests
                if (count := sum(pile.ballots for pile in read.piles(contest)))
            )
    return ()


def _shows_as_sealed(entry: Mapping[str, Any], file: Path, beside: Path) -> bool:
    """Whether an input shows what the manifest says it did, which tells where its original is lost."""
    with suppress(OSError, ValueError, LookupError, TypeError, RecursionError):
        return bool(json.loads((beside / SEAL).read_bytes())["shown"][entry["path"]] == shown_digest(file) != "")
    return False


def _changed_input(record: Mapping[str, Any], entry: Mapping[str, Any], file: Path, beside: Path) -> Problem:
    changes = changed_since(entry, file, beside)
    of_ballots = "ballots" in entry and changes is not None
    kinds = _ballots_by_kind(record, entry, beside, file if changes else None) if of_ballots else ()
    if is_handling(entry, changes):
        same = say("文件重新保存过，{kinds}", kinds=kinds) if kinds else say("文件重新保存过，内容没有变化")
        same = but_for(same, dressed_since(entry, file, beside))
        return warning("T860", entry["path"], *with_handling(same, changes or (), sorted_since(entry, file, beside)))
    if original(entry["path"], entry["sha256"], beside) is None:
        if _shows_as_sealed(entry, file, beside):
            return warning("T860", entry["path"], say("文件重新保存过，内容没有变化"), SEE_SIGNED)
        found = say("文件与计票时的不同（SHA-256 不符）；没有原样留存的原件，分不清是改过，还是只重新保存过")
        remedy = say("从备份取回；没有备份的，选票与封存的验算表 proof.xlsx 逐张对照；确需改动的，重新计票并说明更正")
        return error("T607", entry["path"], found, remedy)
    remedy = say(
        "计票时的原件在 {kept} 里，照它恢复；确需改动的，重新计票并说明更正", kept=f"{beside.name}/{ORIGINALS}"
    )
    if changes is None:
        return error("T607", entry["path"], say("文件与计票时的不同（SHA-256 不符）"), remedy)
    found = say("计票以后改动过：{changes}", changes=listed(changes))
    if kinds:
        found = say("{found}。逐张读下来，{kinds}", found=found, kinds=kinds)
    return error("T607", entry["path"], found, remedy)


def inputs_of(record: Mapping[str, Any], role: str, files: Mapping[int, Path | None]) -> list[str]:
    """Return the files of one role as the command line takes them (`file#sheet`)."""
    return [as_typed(entry, files[number]) for number, entry in enumerate(record["inputs"]) if entry["role"] == role]
