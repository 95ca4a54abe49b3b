"""What an earlier scan left: its workbook, with all that people corrected and decided since. Pages are added to it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, count
from pathlib import Path

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_file import SCANNED_PAGES
from tally.ballots.headings import COVER, NEVER_READ
from tally.ballots.rulings.rulings_file import FILE, open_lines, read_rulings
from tally.ballots.rulings.rulings_file import SHEET as RULINGS
from tally.documents.entries.ballot_sheets import sheet_title
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, refuse, warning
from tally.scanning.pages import PageAt
from tally.scanning.reading import TRACED, PageKind, PageRead
from tally.scanning.workbook import PAGE_HEADINGS, Lines, Sheets, headings_of
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_TRACES = "笔迹"


def read_earlier(election: Election, path: Path) -> Sheets:
    """Return what stands in the workbook of an earlier scan; raises `Problems` where it cannot be read, or people
    put something into it that the workbook written anew would not hold (T832)."""
    workbook = open_workbook(path, path.name)
    sheets = {name.strip(): workbook.table(name) for name in workbook.sheet_names}
    refuse(_would_be_lost(election, sheets))
    tables = {name: sheet.rows for name, sheet in sheets.items()}
    rows = {}
    for contest in election.contests:
        lines = tables.get(sheet_title(contest), ())
        rows[contest.id] = (headings_of(contest), *_ballots(contest, lines))
    rulings = tuple(tuple(line[:6]) for line in tables.get(RULINGS, ())[1:] if any(line[:6]))
    columns = len(PAGE_HEADINGS) - 1
    pages = tuple(
        (*line, *[""] * columns)[:columns] for line in tables.get(SCANNED_PAGES, ())[1:] if any(line[:columns])
    )
    return Sheets(rows, rulings, pages)


def _would_be_lost(election: Election, sheets: Mapping[str, Table]) -> Iterator[Problem]:
    """Yield what is struck out, commented on or hidden among ballots and rulings, and people's own columns."""
    found = say("--add 会重写录入表，这里划掉的字、批注、隐藏的行或另写的内容留不下来")
    remedy = say("先照它改好符号、“整票无效”或“备注”，再去掉它；或把补扫的写成另一个文件：--out")
    own = {sheet_title(contest): headings_of(contest) for contest in election.contests}
    for name, sheet in sheets.items():
        cells = {*sheet.comments, *(at for at, flaw in sheet.untrusted.items() if not flaw.lost)}
        cells |= {(row, 0) for row in sheet.hidden_rows}
        if name in own and sheet.rows:
            known = {at for at, text in enumerate(sheet.rows[0]) if text.strip() in (*own[name], *NEVER_READ)}
            rows = ((number, row) for number, row in enumerate(sheet.rows) if number and row)
            cells |= {(number, at) for number, row in rows for at, text in enumerate(row) if text and at not in known}
        if name not in (*own, RULINGS, COVER, SCANNED_PAGES) and any(map(any, sheet.rows)):
            cells = {(0, 0)}
        yield from (error("T832", sheet.place(*at), found, remedy) for at in sorted(cells))


def decided_elsewhere(election: Election, path: Path) -> list[Path]:
    """Return the file of rulings if boxes of this scan were decided in it: a new scan numbers the ballots anew."""
    try:
        workbook = open_workbook(path, path.name)
        sheets = [workbook.table(name) for name in workbook.sheet_names if name == RULINGS]
    except Problems:
        return []
    left = open_lines(election, sheets, read_rulings(election).rulings)
    return [election.folder / FILE] if left != open_lines(election, sheets, ()) else []


def new_pages(pages: Sequence[PageAt], earlier: Sheets, *, again: bool) -> tuple[list[PageAt], list[Problem]]:
    """Return the pages that were not read before, and say which were (T833).

    A file is known by its content, whatever it is called now; another of the same name gets a number. With `again`
    pages set aside are tried once more.
    """
    digests = {page.shown: page.digest for page in pages}
    files = {line[0]: line[-1] or digests.get(line[0], "") for line in earlier.pages}
    called = {digest: name for name, digest in files.items()}
    done = {(name, number) for name, number, _, _, _, remedy, *_ in earlier.pages if not (again and remedy)}
    new, left = [], []
    for page in pages:
        names = chain([page.shown], (f"{page.shown} ({at})" for at in count(2)))
        name = called.get(page.digest) or next(one for one in names if files.get(one, page.digest) == page.digest)
        files[name] = page.digest
        if (name, str(page.number)) in done:
            left.append(page.shown)
        else:
            new.append(replace(page, shown=name))
            done.add((name, str(page.number)))
    found, remedy = say("这个文件已经读过，没有再读"), say("要从头读起，用 --replace")
    return new, [warning("T833", file, found, remedy) for file in dict.fromkeys(left)]


def traces_of(ballots: Iterable[PageRead]) -> dict[str, bytes]:
    """Return the size and the pen's path of ballots, to be kept with the pictures for the scans that follow."""
    import numpy as np

    return {
        f"{_TRACES}/{read.contest}/{read.page.number}/{read.page.shown}": np.r_[read.wide, read.trace.ravel()]
        .astype("<f2")
        .tobytes()
        for read in ballots
        if read.trace is not None
    }


def traced(kept: Mapping[str, bytes]) -> Iterator[PageRead]:
    """Yield the ballots of earlier scans, as far as `traces_of` kept them."""
    import numpy as np

    for name, content in kept.items():
        if name.startswith(f"{_TRACES}/"):
            _, contest, number, file = name.split("/", 3)
            page, numbers = PageAt(Path(file), int(number), file), np.frombuffer(content, "<f2")
            trace = numbers[1:].reshape(-1, TRACED, TRACED)
            yield PageRead(page, PageKind.BALLOT, contest, trace=trace, wide=float(numbers[0]))


def _ballots(contest: Contest, lines: Lines) -> list[tuple[str, ...]]:
    if not lines:
        return []
    at = {heading.strip(): column for column, heading in enumerate(lines[0])}
    number = at[NUMBER_HEADING]
    held = [line for line in lines[1:] if len(line) > number and line[number].isdecimal()]
    return [
        tuple(line[at[heading]] if at.get(heading, len(line)) < len(line) else "" for heading in headings_of(contest))
        for line in held
    ]
