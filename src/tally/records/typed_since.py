"""What was done at the desk since it wrote `ballots.xlsx` (计票台后来的录入): commands count that file alone."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.ballot_numbers import in_short
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records import journal
from tally.records.lying_about import rooms
from tally.records.store import ENTRIES
from tally.records.typing_doubts import TypingDoubt

BALLOTS = "ballots.xlsx"
WRITTEN = "written.json"  # hashes: of the ballots.xlsx that the desk wrote, its typed ballots and sources; doubts
BY_HAND = "-改-"  # in the name of a typist's workbook that was put aside, for somebody had changed it
_TYPED_BY = ("-甲", "-乙", "-核对")  # how the names of the logs end that the desk reads


def written(folder: Path) -> dict[str, Any]:
    """Return what the desk last wrote; nothing where it never did."""
    try:
        return {**json.loads((folder / ENTRIES / WRITTEN).read_bytes())}
    except (OSError, ValueError, TypeError):
        return {}


def kept_doubts(folder: Path) -> list[TypingDoubt]:
    """Return what was open when the desk wrote its workbook."""
    kept = written(folder).get("doubts")
    return [*filter(None, map(TypingDoubt.parse, kept))] if isinstance(kept, list) else []


def open_at_the_desk(folder: Path, counted: Collection[str]) -> list[Problem]:
    """Warn of what was open when the desk wrote its workbook, where that is `counted`: saving it answers nothing."""
    return [doubt.problem() for doubt in kept_doubts(folder)] if BALLOTS in counted else []


def typed_since(folder: Path, counted: Collection[str]) -> list[Problem]:
    """Warn where the files `counted` lack what was typed at the desk, or changed in `entry/` later (T873)."""
    known, home = written(folder), folder / ENTRIES
    sources = known["sources"] if isinstance(known.get("sources"), dict) else {}
    if BALLOTS not in counted or "sha256" not in known:
        return _never_counted(home, sources)
    files = (path for path in home.iterdir() if path.suffix == ".jsonl" or path.name in sources or BY_HAND in path.name)
    later = sorted(f"{ENTRIES}/{path.name}" for path in files if journal.sha256(path) != sources.get(path.name))
    found = say("{files} 里后来的改动不在这一份里，没有计入", files=tuple(later))
    remedy = say("在计票台的“录入”页改好，再按“计票”；entry 里用表格软件改过的文件不读，用不着了就移走")
    return [*([warning("T873", BALLOTS, found, remedy)] if later else []), *_stray_logs(folder)]


def _never_counted(home: Path, sources: Mapping[str, str]) -> list[Problem]:
    """Warn of typists' logs that are in no workbook, beside ballots that were entered in another way."""
    logs = (path for path in sorted(home.glob("*.jsonl")) if path.stem.endswith(_TYPED_BY) and path.is_file())
    files = tuple(f"{ENTRIES}/{path.name}" for path in logs if journal.sha256(path) != sources.get(path.name))
    found = say("计票台里还录着选票，没有计入，也没有与所计的比较：{files}", files=files)
    remedy = say("要照它计的，甲录完以后在计票台按“计票”；只是试录的，把这些文件移出选举目录")
    return [warning("T873", ENTRIES, found, remedy)] if files else []


def _stray_logs(folder: Path) -> Iterator[Problem]:
    """Warn of typists' logs where, or as, the desk does not read them, as copying leaves them, if they hold more."""
    near = rooms(folder)
    homes = {*near, *(room / ENTRIES for room in near), *rooms(folder / ENTRIES), folder / ENTRIES / ENTRIES}
    found = sorted(path for home in homes for path in home.glob("*.jsonl") if path.is_file())
    typed = (path for path in found if path.parent.name.startswith(ENTRIES) or any(by in path.stem for by in _TYPED_BY))
    logs = {path: path.read_bytes() for path in typed}
    read = [logs[path] for path in logs if path.parent == folder / ENTRIES and path.stem.endswith(_TYPED_BY)]
    for path, content in logs.items():
        if not any(log.startswith(content) for log in read):
            remedy = say("核对哪一份是改好的；要计另一份的，重新计票")
            yield warning("T873", path.relative_to(folder).as_posix(), say("这个文件里可能也有选票，没有读入"), remedy)


def renumbered_rulings(folder: Path, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of rulings on a 票号 that has passed to another ballot since (T511)."""
    ruled = {(one["contest"], str(one["ballot"])) for one in record.get("rulings", ())}
    with suppress(Problems, KeyError):
        said = (
            [line["details"] for line in journal.read(folder / "out") if line["act"] == "renumbered"] if ruled else []
        )
        moved = {(one["contest"], number) for one in said for number in one.get("ruled", ())}
        offices = {one["id"]: one["office"] for one in record.get("contests", ())}  # a place's count has none
        for contest in sorted({contest for contest, _ in moved}):
            numbers = [number for of, number in ruled & moved if of == contest]
            yield from moved_rulings(offices.get(contest, contest), numbers)


def moved_rulings(office: str, numbers: Collection[str]) -> Iterator[Problem]:
    """Warn that the rulings on some 票号, if there are any, may be of other ballots by now (T511)."""
    if numbers:
        shown = in_short(sorted(numbers, key=lambda number: (len(number), number)), len(numbers))
        found = say("票号{ballot}裁定以后，票号挪动过：裁定可能落在了另一张票上", ballot=shown)
        yield warning("T511", office, found, say("对照选票核对这条裁定；不对的，收回再裁定"))
