"""What an earlier scan left: its workbook, with all that people corrected and decided since. Pages are added to it."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain, count
from pathlib import Path

from tally.ballots.ballot_numbers import in_short
from tally.ballots.heading_words import COVER, NEVER_READ
from tally.ballots.rulings.rulings_file import FILE, open_lines, read_rulings
from tally.ballots.rulings.rulings_file import SHEET as RULINGS
from tally.ballots.total_rows import is_called_total
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.counting.twice.scanned_twice import of_workbook
from tally.documents.entries.ballot_sheets import sheet_title
from tally.documents.entries.entry_cover import SIGNATURES
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, refuse, warning
from tally.domain.text_width import quoted
from tally.records.vote_chain import seen_from
from tally.scanning.pages import PageAt, in_order
from tally.scanning.pictures import other_scans, pictures_beside, read_pictures
from tally.scanning.reading import TRACED, PageKind, PageRead
from tally.scanning.workbook import PAGE_HEADINGS, Lines, Sheets, headings_of
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_TRACES = "笔迹"
_RULING_COLUMNS = 6  # before the picture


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
    rulings = tuple(tuple(line[:_RULING_COLUMNS]) for line in tables.get(RULINGS, ())[1:] if any(line))
    columns = len(PAGE_HEADINGS) - 1
    pages = tuple(
        (*line, *[""] * columns)[:columns] for line in tables.get(SCANNED_PAGES, ())[1:] if any(line[:columns])
    )
    signed = tuple(text for line in tables.get(COVER, ()) for text in line if text.startswith(SIGNATURES))
    return Sheets(rows, rulings, pages, signed)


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
            if any(heading not in map(str.strip, sheet.rows[0]) for heading in own[name]):
                yield from _other_headings(sheet, known)
                known |= {at for at, text in enumerate(sheet.rows[0]) if text}
            rows = ((number, row) for number, row in enumerate(sheet.rows) if number and row)
            cells |= {(number, at) for number, row in rows for at, text in enumerate(row) if text and at not in known}
        if name in (RULINGS, SCANNED_PAGES):
            cells |= _written_beside(sheet, _RULING_COLUMNS if name == RULINGS else len(PAGE_HEADINGS) - 1)
        if name not in (*own, RULINGS, COVER, SCANNED_PAGES) and any(map(any, sheet.rows)):
            cells = {(0, 0)}
        yield from (error("T832", sheet.place(*at), found, remedy) for at in sorted(cells))


def _other_headings(sheet: Table, known: Collection[int]) -> Iterator[Problem]:
    remedy = say("名单里改正了姓名的，表头也改成一样；换了人的，用 --replace 再读")
    for at, text in enumerate(sheet.rows[0]):
        if text and at not in known:
            yield error("T832", sheet.place(0, at), say("“{text}”不是现在的表头", text=quoted(text)), remedy)


def _written_beside(sheet: Table, columns: int) -> set[tuple[int, int]]:
    """Return the cells right of so many columns, and the rows of the sheet 页 that are no page's."""
    rows = [*enumerate(sheet.rows)][1:]
    cells = {(number, at) for number, row in rows for at, text in enumerate(row) if text and at >= columns}
    strange = (number for number, row in rows if any(row) and not "".join(row[1:2]).isdecimal())
    return cells | {(number, 0) for number in strange if sheet.sheet.strip() == SCANNED_PAGES}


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
