"""What people did to the ballots of a scan (扫描以后改的、补的): the papers say of all that a machine read them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import product

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_file import SCANNED_PAGES
from tally.ballots.ballot_numbers import in_short
from tally.ballots.layouts.layout import is_of
from tally.counting.twice.scanned_twice import OFFICE
from tally.domain.election import Contest, Election
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, place, warning
from tally.domain.recorded import Record
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

FOUND = "情况"  # the heading in the sheet 页 under which stands what was read
_READ_AS, _EMPTY, _UNCLEAR = "读作 ", "－", "?"


def as_read(signs: Sequence[str]) -> str:
    """Return how the sheet 页 keeps the candidates' signs of a ballot.

    >>> as_read(["○", "", "?"])
    '读作 ○－?'
    """
    return _READ_AS + "".join(sign or _EMPTY for sign in signs)


def since_the_scan(election: Election, record: Record) -> Iterator[Problem]:
    """Warn of plain signs that were overwritten, and of ballots that no page gave (T834)."""
    files = [file for file in record["inputs"] if file["role"] == "ballots"]
    typed = sum(file.get("ballots", 0) for file in files)
    with suppress(Problems, OSError):  # a place has kept its workbook
        for name in dict.fromkeys(file["path"] for file in files if file["path"].endswith(".xlsx")):
            book = open_workbook(election.folder / name, name)
            pages = [*_lines(book.table(SCANNED_PAGES))] if SCANNED_PAGES in book.sheet_names else []
            for contest, sheet in product(election.contests, book.sheet_names if pages else ()):
                rows = _scanned_rows(book.table(sheet), pages, contest) if is_of(sheet, contest) else {}
                typed -= len(rows)
                if changed := [number for number, differs in rows.items() if differs]:
                    found = say("票号{numbers}的符号与扫描读到的不同，按表里现在的计", numbers=in_short(changed))
                    remedy = say("“页”表写着读到的符号；照原票改正的，不用改；不是的，改回来")
                    yield warning("T834", place(name, sheet), found, remedy)
        if typed > 0:
            found = say("有{count}张票不是扫描读出的，只录入了一遍；文书上仍写“机器识别”", count=typed)
            yield warning("T834", files[0]["path"], found, say("宣布以前，请另一人对照原票核一遍这几张"))


def _scanned_rows(table: Table, pages: Sequence[Mapping[str, str]], contest: Contest) -> dict[str, bool]:
    """Return the 票号 of the rows that came from a page, and whether each was changed."""
    read = {page.get(NUMBER_HEADING): page.get(FOUND, "") for page in pages if page.get(OFFICE) == contest.office}
    numbered = ((row.get(NUMBER_HEADING, ""), row) for row in _lines(table))
    return {number: _differs(row, read[number], contest) for number, row in numbered if number in read}


def _lines(table: Table) -> Iterator[dict[str, str]]:
    """Yield the rows below the headings, by heading."""
    rows = iter(table.rows)
    headings = next((row for row in rows if NUMBER_HEADING in row), ())
    return (dict(zip(headings, map(str.strip, row), strict=False)) for row in rows)


def _differs(row: Mapping[str, str], found: str, contest: Contest) -> bool:
    """Whether a row has another sign than one that was plain; earlier versions kept none."""
    signs = zip(contest.candidates, found.removeprefix(_READ_AS), strict=False) if found.startswith(_READ_AS) else ()
    return any(sign != _UNCLEAR and fold(row.get(who.name, sign) or _EMPTY) != fold(sign) for who, sign in signs)
