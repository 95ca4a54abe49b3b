"""Ballots that a scanner read (扫描件): counted as they lie in `scan/`, open boxes shown to people as pictures."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING

from tally.ballots.rulings.rulings_file import SHEET, open_lines, read_rulings
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.desk.desk import FIRST
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, warning
from tally.domain.ruling import Ruling
from tally.records.store import SCANS
from tally.sheets.workbook import open_workbook

if TYPE_CHECKING:
    from tally.desk.desk import Desk

BALLOTS = "ballots.xlsx"


def scanned_ballots(desk: Desk, election: Election) -> Path | None:
    """Return the workbook that `tally scan` made, where nobody typed ballots of its contests instead."""
    path = desk.folder / SCANS / BALLOTS
    typed = [contest for contest in election.contests if desk.typed(contest, FIRST).ballots]
    if not path.exists():
        return None
    read = scanned_contests(desk, election) if typed else ()
    return path if not typed or (read and all(contest not in read for contest in typed)) else None


def scanned_contests(desk: Desk, election: Election) -> tuple[Contest, ...]:
    """Return the contests of which the scan has more pages than were typed: one committee's ballots may be scanned and
    the other's typed, of which one has strayed into the stack."""
    pages = _pages(desk)
    return tuple(one for one in election.contests if pages[one.office] > len(desk.typed(one, FIRST).ballots))


def _pages(desk: Desk) -> Counter[str]:
    """Return how many pages were scanned of each office."""
    with suppress(Problems):
        if SCANNED_PAGES in (book := open_workbook(desk.folder / SCANS / BALLOTS, BALLOTS)).sheet_names:
            return Counter(chain(*book.table(SCANNED_PAGES).rows))
    return Counter()


def scanned_and_typed(desk: Desk, election: Election, refused: Sequence[Problem]) -> list[Problem]:
    """Return why a count was `refused`, but for numbers that stand twice because a typed contest is in the scan too:
    that is said instead (T847). To number each file by itself, as the command advises, would count both."""
    pages = _pages(desk) if scanned_ballots(desk, election) else Counter()
    both = tuple(one.office for one in election.contests if pages[one.office] and desk.typed(one, FIRST).ballots)
    others = [problem for problem in refused if not (both and problem.code == "T355")]
    found = say("{offices}的票既在计票台录了，扫描的文件里也有", offices=both)
    remedy = say("只能留一份：用表格软件删去这份文件里这种选票的各行，或在录入页删去录的票，再按“计票”")
    return [*[error("T847", f"{SCANS}/{BALLOTS}", found, remedy)] * (len(others) < len(refused)), *others]


def scan_left_out(desk: Desk, election: Election) -> Iterator[Problem]:
    """Say that a scan is not counted because something was typed (T873): people type the sheet that it lacked."""
    if (desk.folder / SCANS / BALLOTS).exists() and not scanned_ballots(desk, election):
        found = say("扫描的选票没有计入：计票台里录了票，就只计录入的")
        remedy = say("只是补几张的，在录入页把它们删去（按两次 Delete），改为补扫，或用表格软件补在这份文件里")
        yield warning("T873", f"{SCANS}/{BALLOTS}", found, remedy)


def open_boxes(desk: Desk, election: Election) -> list[Ruling]:
    """Return the boxes that the machine left to people and nobody has decided yet."""
    path = scanned_ballots(desk, election)
    if path is None:
        return []
    book = open_workbook(path, f"{SCANS}/{BALLOTS}")
    sheets = [book.table(SHEET)] if SHEET in book.sheet_names else []
    return open_lines(election, sheets, read_rulings(election).rulings)


def picture_of(folder: Path, contest: str, ballot: str, column: str) -> bytes | None:
    """Return the picture of a box; a name and its sign are on one."""
    from tally.scanning.pictures import box_name, read_picture

    return read_picture(folder, box_name(contest, ballot, column.removesuffix("符号")))
