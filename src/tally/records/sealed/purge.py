"""What is kept how long, and what goes after the term (销毁): single ballots go, results stay.

Records, papers, the manifest and the journal are kept for good. What says how single ballots were filled in (entry
workbooks, scans, lists and exports of ballots, the proof workbook) goes when the term is over, and the journal says so.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.records import compared_files, journal, originals
from tally.records.seal import files_beside
from tally.records.store import ENTRIES, REPLACED, SCANS, leads_out

TERM_YEARS = 5
OF_SINGLE_BALLOTS = (
    "ballots.csv",
    "ballots-shuffled.csv",
    "cast-vote-records.json",
    "proof.xlsx",
    "audit-sample.xlsx",
    originals.FILE,
    compared_files.FILE,
)
ROLES = ("ballots", "second")


def due(record: Mapping[str, Any], years: int = TERM_YEARS) -> date:
    """Return the day from which single ballots may go: so many years after the election.

    >>> due({"election": {"date": "2024-02-29"}}).isoformat()
    '2029-03-01'
    """
    day = date.fromisoformat(record["election"]["date"])
    try:
        return day.replace(year=day.year + years)
    except ValueError:  # 29 February
        return date(day.year + years, 3, 1)


def purgeable(record: Mapping[str, Any], folder: Path, root: Path) -> list[Path]:
    """Return the files that say how single ballots were filled in and are still there.

    A file elsewhere that merely has the name of an input is another's; so is one outside the folder that has changed.
    """
    entries = [entry for entry in record["inputs"] if entry["role"] in ROLES]
    inputs = [path / entry["path"] for entry in entries for path in (root, folder) if not leads_out(entry["path"])]
    outside = [(root / entry["path"], entry["sha256"]) for entry in entries if leads_out(entry["path"])]
    inputs += [path for path, sha256 in outside if path.is_file() and journal.sha256(path) == sha256]
    folders = [folder, *sorted(folder.glob(f"{REPLACED}/*/"))]
    made = [path / name for path in folders for name in OF_SINGLE_BALLOTS]
    made += [path for kept in (ENTRIES, SCANS) for path in sorted((root / kept).rglob("*"))]
    return list(dict.fromkeys(path for path in (*inputs, *_compared(record, folder, root), *made) if path.is_file()))


def _compared(record: Mapping[str, Any], folder: Path, root: Path) -> list[Path]:
    """Return the files in the election's folder that are, to the byte, entries that were reconciled."""
    with suppress(Problems, OSError, LookupError, AttributeError, TypeError):  # no journal, or not as it was written
        lines = (line for line in journal.read(folder) if line["details"].get("what") == "entries")
        hashes = {digest for line in lines for digest in line["inputs"].values()}
        names = {*files_beside(root, folder)} - {file["path"] for file in record["inputs"]} if hashes else ()
        return [root / name for name in sorted(names) if journal.sha256(root / name) in hashes]
    return []


def purge(record: Mapping[str, Any], folder: Path, root: Path, today: date, by: str) -> list[Path]:
    """Delete what may go; the journal's line with the names and hashes is written first.

    Raises `Problems`: T647 before the day it is due, T640 where the journal cannot be written (nothing goes then).
    """
    day = due(record)
    if today < day:
        found = say("保存期到{day}为止，今天是{today}，还不能销毁", day=day.isoformat(), today=today.isoformat())
        raise Problems([error("T647", str(folder), found, say("届满以后再做；核对计算机的日期"))])
    paths = purgeable(record, folder, root)
    hashes = {_shown(path, root): journal.sha256(path) for path in paths}
    problem = journal.append(folder, [journal.Act("purged", hashes, {"by": by, "due": day.isoformat()})])
    if problem is not None and problem.code == "T639":
        raise Problems([error("T640", problem.place, problem.found, problem.remedy)])
    for path in paths:
        path.unlink()
    return paths


def _shown(path: Path, root: Path) -> str:
    try:
        return path.resolve().relative_to(root.resolve()).as_posix()
    except ValueError:
        return path.name
