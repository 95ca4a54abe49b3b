"""What people did to the ballots of a scan (扫描以后改的、补的): the papers say of all that a machine read them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import zip_longest
from pathlib import PurePath

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_numbers import in_short
from tally.ballots.unfollowed.harmless import is_commonplace
from tally.ballots.which_sheets import AGREEMENT, SCANNED_PAGES
from tally.counting.twice.scanned_twice import DIGEST, FILE, OFFICE, PAGE, SAME_STROKES
from tally.domain.election import Contest, Election
from tally.domain.legend import Legend, read_mark
from tally.domain.message import Message, say
from tally.domain.problem import SHOWN, Problem, Problems, place, warning
from tally.domain.recorded import Record
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.sheets.parquet import COLUMNAR
from tally.sheets.table import Flaw, Table
from tally.sheets.workbook import Workbook, open_workbook

FOUND = "情况"  # the heading in the sheet 页 under which stands what was read
_READ_AS, _EMPTY, _UNCLEAR = "读作 ", "－", "?"
_AS_READ = regex(rf"{_READ_AS}([^、○×√?－]{{1,40}}[○×√?－]、?)+")
_OF_THE_SCAN = (FILE, PAGE, OFFICE, NUMBER_HEADING, FOUND, SAME_STROKES, DIGEST)
_SHEETS = 8  # that are looked at


def as_read(signs: Mapping[str, str]) -> str:
    """Return how the sheet 页 keeps a ballot's signs, by name: the list may be put into another order later.

    >>> as_read({"王小满": "○", "白露": "", "李清明": "?"})
    '读作 王小满○、白露－、李清明?'
    """
    return _READ_AS + "、".join(name + (sign or _EMPTY) for name, sign in signs.items())


def since_the_scan(election: Election, record: Record) -> Iterator[Problem]:
    """Warn of plain signs that were overwritten, and of ballots that no page gave and nobody typed twice (T834); and of
    notes in the list of pages (T885)."""
    files = [file for file in record["inputs"] if file["role"] == "ballots"]
    typed = {file["path"]: sum(one.get("ballots", 0) for one in files if one["path"] == file["path"]) for file in files}
    for name in (name for name in typed if PurePath(name).suffix.lower() not in COLUMNAR):
        with suppress(Problems, OSError):
            ballots, typed[name] = typed[name], 0  # where a place has kept its workbook, nothing is known
            book = open_workbook(election.folder / name, name)
            yield from _noted_beside_pages(book.table(SCANNED_PAGES)) if SCANNED_PAGES in book.sheet_names else ()
            for contest in election.contests if SCANNED_PAGES in book.sheet_names else ():
                where, rows = _scanned_rows(book, contest, election.method.legend)
                ballots -= len(rows)
                if changed := [number for number, differs in rows.items() if differs]:
                    found = say("票号{numbers}的符号与扫描读到的不同，按表里现在的计", numbers=in_short(changed))
                    yield warning(
                        "T834", where, found, say("“页”表写着读到的符号；照原票改正的，不用改；不是的，改回来")
                    )
            typed[name] = 0 if AGREEMENT in book.sheet_names else max(ballots, 0)
    for name in [name for name, ballots in typed.items() if ballots][:1]:
        found = say("有{count}张票不是扫描读出的，只录入了一遍；文书上仍写“机器识别”", count=sum(typed.values()))
        yield warning("T834", name, found, say("宣布以前，请另一人对照原票核一遍这几张"))


def _noted_beside_pages(pages: Table) -> Iterator[Problem]:
    """Warn of what people wrote or struck out in the row of a ballot's page: the count does not look there."""
    head = next((at for at, row in enumerate(pages.rows) if NUMBER_HEADING in row), len(pages.rows))
    headings = pages.rows[head] if pages.rows[head:] else ()
    struck = {row for (row, _), flaw in pages.untrusted.items() if flaw in (Flaw.STRUCK, Flaw.CROSSED)}
    comments = {row: text for (row, _), text in pages.comments.items()}
    notes: dict[str, str | Message] = {}
    for at, row in enumerate(pages.rows[head + 1 :], head + 1):
        own = (text for heading, text in zip_longest(headings, row, fillvalue="") if heading not in _OF_THE_SCAN)
        added = _AS_READ.sub("", pages.text(at, headings.index(FOUND))) if FOUND in headings else ""
        words = " ".join(filter(None, map(str.strip, (added, *own, comments.get(at, "")))))
        if (number := pages.text(at, headings.index(NUMBER_HEADING))) and (at in struck or not is_commonplace(words)):
            notes[number] = say("划了线") if at in struck else f"“{quoted(words)}”"
    if notes:
        found = say(
            "票号{numbers}的一行另有记号或文字，计票时没有照它改：{notes}",
            numbers=in_short([*notes]),
            notes=(*dict.fromkeys(notes.values()),)[:SHOWN],
        )
        remedy = say("关系到票怎样算的，在选票那张工作表里改符号或填“整票无效”；只是记一笔的，不用改")
        yield warning("T885", place(pages.file, pages.sheet), found, remedy)


def _scanned_rows(book: Workbook, contest: Contest, legend: Legend) -> tuple[str, dict[str, bool]]:
    """Return where a contest's ballots stand, the 票号 of those that came from a page, and whether each was changed.
    Where people have rearranged the sheet, every page is taken for a row as it was."""
    pages = (page for page in _lines(book.table(SCANNED_PAGES)) if page.get(OFFICE) == contest.office)
    read = {page.get(NUMBER_HEADING, ""): page.get(FOUND, "") for page in pages}
    for sheet in sorted(book.sheet_names[:_SHEETS], key=lambda sheet: sheet != contest.office):
        rows = [*_lines(book.table(sheet))]
        if rows and all(who.name in rows[0] for who in contest.candidates):
            own = (row for row in rows if row[NUMBER_HEADING] in read)
            changed = {row[NUMBER_HEADING]: _differs(row, read[row[NUMBER_HEADING]], legend) for row in own}
            return place(book.shown, sheet), changed
    return book.shown, dict.fromkeys(read, False)


def _lines(table: Table) -> Iterator[dict[str, str]]:
    """Yield the rows below the headings, by heading."""
    rows = iter(table.rows)
    headings = next((row for row in rows if NUMBER_HEADING in row), ())
    return (dict(zip_longest(headings, map(str.strip, row[: len(headings)]), fillvalue="")) for row in rows)


def _differs(row: Mapping[str, str], found: str, legend: Legend) -> bool:
    """Whether a row says something else than a sign that was plain; earlier versions kept none."""
    kept = found.removeprefix(_READ_AS).split("、") if found.startswith(_READ_AS) else ()
    signs = (
        (row[one[:-1]], one[-1].replace(_EMPTY, ""))
        for one in kept
        if one[1:] and one[:-1] in row and one[-1] != _UNCLEAR
    )
    return any(read_mark(now, legend, "doubtful") != read_mark(then, legend, "doubtful") for now, then in signs)
