"""Whether a workbook that was changed after sealing still holds its ballots (逐张对照), also without its original.

The seal holds every ballot once more, in `counted.zip`, `ballots.csv` or the proof workbook.
A reader's own sums round the table keep a sheet from being counted, so only the cells where the ballots stood are read.
"""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path, PurePath
from typing import Any, TypeVar

from tally.ballots.ballot_columns import NUMBER_HEADING, VOID_HEADING
from tally.ballots.which_sheets import no_such_sheet
from tally.documents.exports import proof
from tally.documents.exports.proof_workbook import proof_workbook
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, errors_among, place
from tally.domain.recorded import Record
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records import originals, understood
from tally.records.as_recorded import as_recorded
from tally.records.atomic import SEAL
from tally.records.resaved.saved_again import SHOWN, CellChange, listed
from tally.records.seal import as_sealed
from tally.records.store import as_typed
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.table import address
from tally.sheets.workbook import TABLES, Workbook, open_workbook

_Piles = TypeVar("_Piles")
_PLACE = re.compile(r"(.*?)(?: › (.*))? (\d+行|[A-Z]+列)")


@frozen
class _Ballot:
    office: str
    file: str
    sheet: str
    line: str
    number: str
    cells: Mapping[str, str]


def with_ballots_compared(problems: Sequence[Problem], record: Record, root: Path, out: Path) -> list[Problem]:
    """Add to what is said of files of ballots that differ (T607, T860) which of their ballots do.

    What such a file is refused for then becomes a part of that sentence: it is one change, and nobody is to mend it.
    """
    files = {file["path"] for file in record["inputs"] if file["role"] == "ballots"}
    changed = {one.place for one in errors_among(problems) if one.code == "T607" and one.place in files}
    refused = [one for one in errors_among(problems) if one.code.startswith(("T3", "T8")) and _file(one) in changed]
    unread = {*map(_file, refused)} | {*originals.missing(record, out)}
    if any(one.code == "T608" for one in problems):  # among cells that sorting has changed, those that matter are lost
        unread |= changed
    differing = [one for one in problems if one.code in ("T607", "T860")]
    open_ones = [one for one in differing if one.place in unread and one.place in files]
    others = any(one.place not in files for one in errors_among(differing))  # new settings would pass for new ballots
    if others or not open_ones or not (out / SEAL).is_file():
        return [*problems]
    with suppress(Problems, OSError):
        if both := _then_and_now(record, root, out):
            name, then, now = both
            left = (one for one in problems if one not in refused)
            return [_told(one, name, then, now, refused) if one in open_ones else one for one in left]
    return [*problems]


def _file(problem: Problem) -> str:
    return problem.place.partition(" › ")[0]


def _told(
    problem: Problem, source: str, then: Iterable[_Ballot], now: Iterable[_Ballot], refused: Iterable[Problem]
) -> Problem:
    name = PurePath(problem.place).name
    old, new = (_by_number(one for one in side if one.file == name) for side in (then, now))
    if not old:  # figures of teams, and no single ballots
        return problem
    counts = Counter(one.office for one in old.values())
    what: object = tuple(say("{count}张选票没有变化（{office}）", count=n, office=key) for key, n in counts.items())
    if changes := tuple(_changes(old, new)):
        what = say("选票改过：{changes}", changes=listed(changes))
    found = say("{found}。与封存的 {source} 逐张对照，{what}", found=problem.found, source=source, what=what)
    if places := tuple(one.place.partition(" › ")[2] for one in refused if _file(one) == problem.place):
        few = (*places[:SHOWN], "…") if places[SHOWN:] else places
        found = say("{found}。选票以外多了内容，没有当作选票：{places}", found=found, places=few)
    restore = say("恢复计票时的原件：从 counted.zip 或备份取回；不要照这份改")
    return replace(problem, found=found, remedy=restore if problem.code == "T607" else problem.remedy)


def _by_number(ballots: Iterable[_Ballot]) -> dict[tuple[object, ...], _Ballot]:
    """Return ballots by what they are found by; a row that stands for several is there as often."""
    found, seen = dict[tuple[object, ...], _Ballot](), Counter[tuple[object, ...]]()
    for one in ballots:
        key = one.office, one.sheet, one.number or one.line
        seen[key] += 1
        found[*key, seen[key]] = one
    return found


def _changes(old: Mapping[Any, _Ballot], new: Mapping[Any, _Ballot]) -> Iterator[CellChange]:
    for key, ballot in {**old, **new}.items():
        name = say("票号{ballot}", ballot=ballot.number) if ballot.number else ballot.line
        where = say("{pile} {ballot}", pile=ballot.office, ballot=name)
        if key not in old or key not in new:
            there: tuple[Message, Message] = say("有"), say("没有")
            yield CellChange(where, *(there if key in old else there[::-1]))
            continue
        for column in {**old[key].cells, **new[key].cells}:
            before, after = (side[key].cells.get(column, "") for side in (old, new))
            if before != after:
                yield CellChange(say("{pile} {ballot}", pile=where, ballot=column), before, after)


def _then_and_now(record: Record, root: Path, out: Path) -> tuple[str, list[_Ballot], list[_Ballot]] | None:
    """Return the sealed list's name, its ballots, and those that the files hold now, listed alike."""
    election = as_recorded(read_election(root / ELECTION), record)
    if listing := _sealed_list(election, record, out):
        then = _of_list(listing[1], election)
        piles = _read(understood.piles_as_read, election, record, then)
        return listing[0], then, _of_list(understood.as_csv(election, piles), election)
    if (path := out / proof.FILE).is_file() and as_sealed(path):
        then = _of_proof(open_workbook(path, path.name))
        again = proof_workbook(election, record, _read(understood.piles_as_counted, election, record, then))
        return path.name, then, _of_proof(Spreadsheet(again, path.name, ""))
    return None


def _sealed_list(election: Election, record: Record, out: Path) -> tuple[str, bytes] | None:
    """Return whence, and the ballots without their rulings, as `ballots.csv` lists them."""
    with originals.laid_out(record, out) as kept:
        if kept is not None:
            piles = _read(understood.piles_as_read, replace(election, folder=kept), record, ())
            return originals.FILE, understood.as_csv(election, piles)
    path = out / understood.FILE
    return (path.name, path.read_bytes()) if path.is_file() and as_sealed(path) else None


def _read(
    reader: Callable[[Election, Sequence[str]], _Piles], election: Election, record: Record, then: Sequence[_Ballot]
) -> _Piles:
    files = [(one, election.folder / one["path"]) for one in record["inputs"] if one["role"] == "ballots"]
    try:
        return reader(election, [as_typed(entry, path) for entry, path in files])
    except Problems as refused:
        unread = {one.place.partition(" › ")[2] for one in refused.problems}
    parts = ([*_areas(path, then, unread)] or [as_typed(entry, path)] for entry, path in files)
    return reader(election, [area for part in parts for area in part])


def _areas(path: Path, then: Sequence[_Ballot], unread: Container[str]) -> Iterator[str]:
    """Yield the cells of each sheet down to its last ballot, and to the right as far as its headings are read."""
    own = [] if path.suffix.lower() in TABLES else [one for one in then if one.file == path.name]
    own = own if all(one.line.endswith("行") for one in own) else []
    for sheet in dict.fromkeys(one.sheet for one in own):
        rows, book = [int(one.line[:-1]) for one in own if one.sheet == sheet], open_workbook(path, path.name)
        if sheet not in book.sheet_names:
            raise Problems([no_such_sheet(path.name, sheet, book.sheet_names)])
        above = book.table(sheet).rows[: min(rows) - 1]
        headed = ((row, at) for row, cells in enumerate(above) for at, text in enumerate(cells) if text.strip())
        right = max((at for row, at in headed if place(sheet, address(row, at)) not in unread), default=0)
        yield f"{path}#{sheet}!A1:{address(max(rows) - 1, right)}"


def _of_list(content: bytes, election: Election) -> list[_Ballot]:
    offices = {contest.id: contest.office for contest in election.contests}
    (_, *headings), *rows = csv.reader(io.StringIO(content.decode("utf-8-sig")))
    return [_ballot(offices.get(contest, contest), headings, cells) for contest, *cells in rows]


def _of_proof(book: Workbook) -> list[_Ballot]:
    ballots = []
    for name in book.sheet_names[1:]:
        headings, *rows = book.table(name).rows
        if VOID_HEADING in headings:  # else tally sheets
            typed = headings[: headings.index(VOID_HEADING) + 1]  # formulas follow
            ballots += [_ballot(name.partition(" ")[2], typed, row) for row in rows]
    return ballots


def _ballot(office: str, headings: Sequence[str], row: Sequence[str]) -> _Ballot:
    cells = {heading: text for heading, text in zip(headings, row, strict=False) if text}
    file, sheet, at = read.groups("") if (read := _PLACE.fullmatch(cells.pop(understood.PLACE, ""))) else ("", "", "")
    return _Ballot(office, PurePath(file).name, sheet, at, cells.pop(NUMBER_HEADING, ""), cells)
