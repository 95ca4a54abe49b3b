"""What an earlier scan left: its workbook, with all that people corrected and decided since. Pages are added to it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain, count
from pathlib import Path

from tally.ballots.ballot_numbers import in_short
from tally.ballots.heading_words import COVER
from tally.ballots.rulings.rulings_file import FILE, open_lines, read_rulings
from tally.ballots.rulings.rulings_file import SHEET as RULINGS
from tally.ballots.total_rows import is_called_total
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.counting.twice.scanned_twice import of_workbook
from tally.documents.entries.ballot_sheets import sheet_title
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, refuse, warning
from tally.records.vote_chain import seen_from
from tally.scanning.pages import PageAt, in_order
from tally.scanning.pictures import other_scans, pictures_beside, read_pictures
from tally.scanning.reading import TRACED, PageKind, PageRead
from tally.scanning.rewriting import RULING_COLUMNS, would_be_lost
from tally.scanning.workbook import PAGE_HEADINGS, Lines, Sheets, headings_of
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_TRACES = "笔迹"


def read_earlier(election: Election, path: Path) -> Sheets:
    """Return what stands in the workbook of an earlier scan; raises `Problems` where it cannot be read, or people
    put something into it that the workbook written anew would not hold (T832)."""
    workbook = open_workbook(path, path.name)
    sheets = {name.strip(): workbook.table(name) for name in workbook.sheet_names}
    refuse(would_be_lost(election, sheets))
    tables = {name: sheet.rows for name, sheet in sheets.items()}
    rows = {}
    for contest in election.contests:
        lines = tables.get(sheet_title(contest), ())
        rows[contest.id] = (headings_of(contest), *_ballots(contest, lines))
    rulings = tuple(tuple(line[:RULING_COLUMNS]) for line in tables.get(RULINGS, ())[1:] if any(line))
    columns = len(PAGE_HEADINGS) - 1
    pages = tuple(
        (*line, *[""] * columns)[:columns] for line in tables.get(SCANNED_PAGES, ())[1:] if any(line[:columns])
    )
    return Sheets(rows, rulings, pages, tables.get(COVER, ()))


def other_rulings(election: Election, workbook: Path, *, moved: bool) -> Iterator[Problem]:
    """Warn of rulings that answer no box of a scan that is replaced (T832). They may be of its ballots, which are
    numbered anew, or of other files, and rulings.toml is `moved` or stays as a whole."""
    boxes = {(line.contest, line.ballot) for line in open_lines(election, _rulings_in(workbook), ())}
    others = (one for one in read_rulings(election).rulings if (one.contest, one.ballot) not in boxes)
    if numbers := [*dict.fromkeys(f"{election.contest(one.contest).office}{one.ballot}" for one in others)]:
        if moved:
            found = say("对{numbers}号票的裁定，也随上次的扫描移走了", numbers=in_short(numbers))
        else:
            found = say("票号已经重编，对{numbers}号票的裁定却还在，可能落到别的票上", numbers=in_short(numbers))
        yield warning("T832", FILE, found, say("还要的裁定都要在 rulings.toml 里；扫描的票，照“页”表写现在的票号"))


def _rulings_in(path: Path) -> list[Table]:
    with suppress(Problems):
        workbook = open_workbook(path, path.name)
        return [workbook.table(name) for name in workbook.sheet_names if name == RULINGS]
    return []


def decided_elsewhere(election: Election, path: Path) -> int:
    """Return how many open boxes of a scan's workbook were decided in rulings.toml, as the desk does it."""
    sheets = _rulings_in(path) if (election.folder / FILE).exists() else []
    return len(open_lines(election, sheets, ())) - len(open_lines(election, sheets, read_rulings(election).rulings))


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
        files[name], called[page.digest] = page.digest, name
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


def traced(kept: Mapping[str, bytes], workbook: str = "") -> Iterator[PageRead]:
    """Yield the ballots that `traces_of` kept, in the order of their pages; those of another `workbook` by its name."""
    import numpy as np

    names = (name.split("/", 3) for name in kept if name.startswith(f"{_TRACES}/"))
    for parts in sorted(names, key=lambda parts: (in_order(Path(parts[3])), int(parts[2]))):
        _, contest, number, file = parts
        page = PageAt(Path(file), int(number), of_workbook(workbook, file))
        numbers = np.frombuffer(kept["/".join(parts)], "<f2")
        trace = numbers[1:].reshape(-1, TRACED, TRACED)
        yield PageRead(page, PageKind.BALLOT, contest, trace=trace, wide=float(numbers[0]))


def of_other_scans(election: Election, workbook: Path, pages: Sequence[PageAt]) -> tuple[list[PageRead], list[Problem]]:
    """Return the ballots in the workbooks of other scans, with which some `pages` are to be compared. Where one has
    read their very file, that is said once (T833)."""
    ballots, said, digests = list[PageRead](), list[Problem](), {page.digest for page in pages}
    for book in other_scans(workbook, election):
        shown, again = seen_from(book, election.folder), set[str]()
        with suppress(Problems):
            lines = open_workbook(book, shown).table(SCANNED_PAGES).rows
            again = {line[0] for line in lines if not digests.isdisjoint(line)}
        if again:
            found = say("{files} 在这一份里已经读过", files=in_short(sorted(again)))
            said.append(
                warning("T833", shown, found, say("同一批票只计一次；再读一遍是为了核对的，用 tally reconcile"))
            )
        ballots += (
            read for read in traced(read_pictures(pictures_beside(book)), shown) if str(read.page.file) not in again
        )
    return ballots, said


def _ballots(contest: Contest, lines: Lines) -> list[tuple[str, ...]]:
    if not lines:
        return []
    at = {heading.strip(): column for column, heading in enumerate(lines[0])}
    rows = (
        tuple(line[at[heading]] if at.get(heading, len(line)) < len(line) else "" for heading in headings_of(contest))
        for line in lines[1:]
    )
    return [row for row in rows if any(row) and not is_called_total(row[0])]  # also 补1, or one without a 票号
