"""What a scan becomes: an ordinary entry workbook (录入表), with the doubts as open lines of the sheet 裁定.

A sheet 页 accounts for every page. Rows, lines and pages of an earlier scan stay as people left them.
"""

from __future__ import annotations

import io
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import field, replace
from typing import TYPE_CHECKING, Any

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING, VOID_HEADING
from tally.ballots.heading_words import COVER, SIGN, WRITE_IN
from tally.ballots.remarks import BLANK_BALLOT
from tally.ballots.rulings.rulings_file import PICTURE, UNSURE
from tally.ballots.rulings.rulings_file import SHEET as RULINGS
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.counting.twice.scanned_twice import DIGEST, FILE, OFFICE, PAGE, SAME_STROKES
from tally.documents.entries.entry_cover import carry_over
from tally.documents.entries.entry_workbook import open_entry
from tally.documents.workbooks import fit, keep_text, workbook_bytes
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.records.beside.since_the_scan import FOUND, as_read
from tally.scanning.pictures import box_name, page_name
from tally.scanning.reading import UNCLEAR, PageKind
from tally.scanning.stack import Ballot, Stack
from tally.scanning.strays import WHOLE

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

ILLEGIBLE = "无法辨认"
RULED_BY = "监票人"
WRITTEN_ON = "格子以外有笔迹，看图认定"
PAGE_HEADINGS = (FILE, PAGE, OFFICE, NUMBER_HEADING, FOUND, "怎么办", SAME_STROKES, DIGEST, PICTURE)
_BOX_HIGH, _PAGE_HIGH, _WIDE = 62, 150, 160  # points a picture is high in its row, and pixels wide at most
_OF_A_BALLOT = regex("[重废效不未错票选]")  # in a file's name; under 备注 it would be taken for a remark on the ballot
_PICTURE_WIDTH = 24
Lines = tuple[tuple[str, ...], ...]


@frozen
class Sheets:
    """The workbook's content as texts: rows of each contest with their headings first, rulings, pages."""

    rows: Mapping[str, Lines] = field(default_factory=dict)
    rulings: Lines = ()
    pages: Lines = ()
    cover: Lines = ()

    def ballots(self, contest: Contest) -> Lines:
        """Return a contest's rows that have more than a 票号."""
        return tuple(row for row in self.rows.get(contest.id, ())[1:] if any(row[1:]))

    def numbers_read(self, contest: Contest) -> set[str]:
        """Return the 票号 that pages of a contest were given, also where people have deleted the row since."""
        return {number for _, _, office, number, *_ in self.pages if office == contest.office}

    def last_number(self, contest: Contest) -> int:
        """Return the greatest 票号 in use. None is given twice: rulings on a deleted row would hit another sheet."""
        used = (row[0] for row in self.rows.get(contest.id, ()))
        ruled = (line[1] for line in self.rulings if line[0] == contest.office)
        return max(map(int, filter(str.isdecimal, (*used, *ruled, *self.numbers_read(contest)))), default=0)


def headings_of(contest: Contest) -> tuple[str, ...]:
    """Return the columns of a contest's sheet that a scan fills in, or people correct."""
    names = (candidate.name for candidate in contest.candidates)
    places = (f"{WRITE_IN}{at}{what}" for at in range(1, contest.writein_boxes + 1) for what in ("", SIGN))
    return (NUMBER_HEADING, *names, *places, VOID_HEADING, REMARK_HEADING)


def sheets_of(election: Election, stack: Stack, earlier: Sheets) -> Sheets:
    """Return what stands in the workbook once a stack is added to what was there."""
    rows, rulings = {}, list(earlier.rulings)
    for contest in election.contests:
        ballots = stack.ballots.get(contest.id, ())
        before = earlier.rows.get(contest.id, (headings_of(contest),))
        rows[contest.id] = (*before, *(_row(contest, ballot) for ballot in ballots))
        rulings += [line for ballot in ballots for line in _doubts(contest, ballot)]
    read = [*_pages(election, stack)]
    again = {line[:2] for line in read}
    pages = (*(line for line in earlier.pages if line[:2] not in again), *read)
    return Sheets(rows, tuple(rulings), pages, earlier.cover)


def _columns(contest: Contest) -> dict[str, str]:
    """Return by box of the form the column that it goes into; candidates stand on the ballot by number."""
    return {str(at): candidate.name for at, candidate in enumerate(contest.candidates, start=1)}


def _row(contest: Contest, ballot: Ballot) -> tuple[str, ...]:
    columns = _columns(contest)
    written = {columns.get(box, box): ILLEGIBLE if sign == UNCLEAR else sign for box, sign in ballot.read.signs.items()}
    page = ballot.read.page
    place = str(replace(page, shown=f"…{page.file.suffix}").name if _OF_A_BALLOT.search(page.shown) else page.name)
    written[NUMBER_HEADING] = str(ballot.number)
    marked = any(sign for box, sign in ballot.read.signs.items() if box != WHOLE)
    written[REMARK_HEADING] = place if marked else f"{BLANK_BALLOT}；{place}"
    return tuple(written.get(heading, "") for heading in headings_of(contest))


def _doubts(contest: Contest, ballot: Ballot) -> Iterator[tuple[str, ...]]:
    columns = _columns(contest)
    # a name before its sign: where nobody was written in, 不计入 settles both
    for box, sign in sorted(ballot.read.signs.items(), key=lambda one: (one[0] == WHOLE, one[0].endswith(SIGN))):
        if sign == UNCLEAR:
            why = WRITTEN_ON if box == WHOLE else UNSURE
            yield contest.office, str(ballot.number), columns.get(box, box), "", RULED_BY, why


def _pages(election: Election, stack: Stack) -> Iterator[tuple[str, ...]]:
    offices = {contest.id: contest.office for contest in election.contests}
    numbers = {id(ballot.read): ballot for ballots in stack.ballots.values() for ballot in ballots}
    for read in stack.pages:
        ballot = numbers.get(id(read))
        same = "、".join(str(page.name) for page in ballot.same) if ballot else ""
        found, remedy = ("" if one is None else str(one) for one in (read.found, read.remedy))
        if read.kind is PageKind.BLANK:
            found = "空白的背面"
        elif ballot:
            found = as_read({name: read.signs[box] for box, name in _columns(election.contest(read.contest)).items()})
        number = str(ballot.number) if ballot else ""
        page = read.page
        yield page.shown, str(page.number), offices.get(read.contest, ""), number, found, remedy, same, page.digest


def pictures_of(election: Election, stack: Stack) -> dict[str, bytes]:
    """Return the pictures of a stack by name."""
    found = {}
    for contest in election.contests:
        columns = _columns(contest)
        for ballot in stack.ballots.get(contest.id, ()):
            for box, picture in ballot.read.pictures.items():
                found[box_name(contest.id, str(ballot.number), columns.get(box, box))] = picture
    for read in stack.of(PageKind.ASIDE):
        if "" in read.pictures:
            found[page_name(read.page.shown, read.page.number)] = read.pictures[""]
    return found


def scan_workbook(election: Election, sheets: Sheets, pictures: Mapping[str, bytes]) -> bytes:
    """Return the workbook's file, with each picture beside its line."""
    workbook = open_entry(election, sheets.rows)
    carry_over(workbook[COVER], sheets.cover)
    ids = {contest.office: contest.id for contest in election.contests}
    rulings = workbook[RULINGS]
    rulings.cell(1, 7, PICTURE).font = rulings["A1"].font.copy()
    names = [box_name(ids.get(line[0], line[0]), line[1], line[2]) for line in sheets.rulings]
    _fill(rulings, sheets.rulings, [pictures.get(name) for name in names], "G", _BOX_HIGH)
    pages = workbook.create_sheet(SCANNED_PAGES)
    for at, heading in enumerate(PAGE_HEADINGS, start=1):
        pages.cell(1, at, heading).font = rulings["A1"].font.copy()
        pages.column_dimensions[chr(64 + at)].width = 44 if heading in ("情况", "怎么办") else 18
    shown = [pictures.get(page_name(line[0], int(line[1]))) for line in sheets.pages]
    _fill(pages, sheets.pages, shown, "I", _PAGE_HIGH)
    pages.freeze_panes = "A2"
    return workbook_bytes(workbook, formulas=True)


def _fill(
    sheet: Worksheet, lines: Iterable[Sequence[str]], pictures: Sequence[bytes | None], column: str, usual: int
) -> None:
    from openpyxl.drawing.image import Image
    from openpyxl.styles import Alignment

    sheet.column_dimensions[column].width = _PICTURE_WIDTH
    for row, (line, picture) in enumerate(zip(lines, pictures, strict=True), start=2):
        for at, text in enumerate(line, start=1):
            cell: Any = sheet.cell(row, at, int(text) if text.isdecimal() else fit(text) or None)
            cell.alignment = Alignment(vertical="center", wrap_text=True)
            keep_text(cell)
        if picture is not None:
            drawn, high = Image(io.BytesIO(picture)), _PAGE_HIGH if WHOLE in line else usual
            share = min(_WIDE / drawn.width, high * 4 / 3 / drawn.height)
            drawn.width, drawn.height = round(drawn.width * share), round(drawn.height * share)
            sheet.add_image(drawn, f"{column}{row}")
            sheet.row_dimensions[row].height = high + 2
