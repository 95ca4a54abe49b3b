"""Which workbooks round a count are looked into (旁边的表格): the hall waits, so only the small ones."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from math import inf
from pathlib import Path

from tally.ballots.files.paths import SUFFIXES
from tally.ballots.rulings.rulings_file import SHEETS
from tally.domain.problem import Problems
from tally.domain.recorded import Record
from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.folder.roster import ROSTER
from tally.records import journal
from tally.records.beside.other_results import latest_first
from tally.records.lying_about import CORRECTED, filled_in, put_by_people, rooms, saved_above
from tally.records.store import ENTRIES
from tally.records.typed_since import BY_HAND, written
from tally.records.vote_chain import OUT
from tally.sheets.formats.stored import StoredWorkbook
from tally.sheets.formats.xlsx import LARGE_GRID, Spreadsheet
from tally.sheets.small_files import is_small
from tally.sheets.workbook import open_workbook

LATER = regex("再次投票|另行选举|重新[投选]")
_OF_FIGURES = regex("计票单|报告单")
# Votes alone in a file of another name may be a box that came late.
HAND_COUNT = regex("唱票|手工|统计|汇总|结果|当选|复[核点]|核对")
_MOST = 2_000_000  # cells of all that are nearly empty: about a second


def workbooks_beside(record: Record, folder: Path, known: Collection[str], *, outside: bool) -> list[Path]:
    """Return the small workbooks in the folder and among its ballots, but for those that a count has read as they are
    now and whose place later files have taken. Only whoever counts looks `outside`: a record may lead anywhere."""
    files = [file["path"] for file in record["inputs"] if file["role"] == "ballots"]
    own = {folder / name for name in (ROSTER, *known, *(file["path"] for file in record["inputs"]))}
    read, before = {file["sha256"] for file in record["inputs"]}, set[str]()
    with suppress(OSError):
        away = {(folder / file).parent for file in files if outside and ".." in file}
        homes = {*rooms(folder), *((folder / file).parent for file in files if ".." not in file)}
        homes |= {home for home in away if not (home / ELECTION).exists()}
        found = put_by_people(folder, homes - {folder / OUT}, SUFFIXES) | put_by_people(folder, [folder / OUT], SHEETS)
        found.update(_with_the_first_vote(record, folder) if outside else ())
        desks = written(folder).get("sources") or {}  # a typist may have used a spreadsheet program beside the desk
        if desks or not any((folder / ENTRIES).glob("*.json*")):
            typed = put_by_people(folder, [folder / ENTRIES], SHEETS)
            found |= {path for path in typed if path.name not in desks and BY_HAND not in path.name}
        found = {*found, *filled_in(folder, SHEETS)} - own | saved_above(folder, files)
        with suppress(Problems, KeyError, AttributeError, TypeError):  # no journal, or not as it was written
            # What the desk has put aside was only in its way: nobody has said that it is the worse entry.
            lines = journal.read(folder / OUT) if found and not desks else ()
            before.update(*(line["inputs"].values() for line in lines if line.get("act") == "loaded"))
        small = (path for path in latest_first(found) if is_small(path))
        latest = max((path.stat().st_mtime for file in files if (path := folder / file).is_file()), default=inf)
        return [
            path
            for path in small
            if (digest := journal.sha256(path)) not in read
            and (digest not in before or path.stat().st_mtime > latest or CORRECTED.search(path.stem))
        ]
    return []


def _with_the_first_vote(record: Record, folder: Path) -> Iterator[Path]:
    """Yield the hand counts of a second vote that were saved where the day's other files are."""
    found = (path for path in left_with_the_congress(record, folder, SHEETS) if LATER.search(path.stem))
    return (path for path in found if HAND_COUNT.search(path.stem) or _OF_FIGURES.search(path.stem))


def left_with_the_congress(record: Record, folder: Path, kinds: Collection[str]) -> Iterator[Path]:
    """Yield the files in the first vote's folder, and in its `next/`, that are called after a later vote, and
    corrections that were saved there after its count."""
    for before in (folder / one["path"] for one in record["inputs"] if one["role"] == "previous"):
        if (home := before.parent.parent).resolve().parent.name != "next":  # there they are that vote's own
            for path in sorted(put_by_people(folder, [home, home / "next"], kinds)):
                with suppress(OSError):
                    since = CORRECTED.search(path.stem) and path.stat().st_mtime > before.stat().st_mtime
                    yield from [path] if since or LATER.search(path.stem) or "全会" in path.stem else ()


def too_wide(paths: Iterable[Path]) -> list[Path]:
    """Return those that a cell in a far corner makes too slow to read, after the ones before them."""
    left, found = _MOST, []
    for path in (path for path in paths if path.suffix.lower() in (".xlsx", ".xlsm", ".et", ".xls", ".ods")):
        with suppress(Problems):
            book = open_workbook(path, path.name)
            if isinstance(book, Spreadsheet | StoredWorkbook) and (cells := book.reach()) > LARGE_GRID:
                found += [path] if cells > left else []
                left -= cells if cells <= left else 0
    return found
