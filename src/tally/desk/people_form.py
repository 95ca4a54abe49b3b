"""The candidates as a table to fill in on the page (候选人), written into the workbook where they stand."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.desk.answers import Answers
from tally.desk.people_rows import keep_spaces, put_people, text_of
from tally.documents.folders.scaffold import candidate_headings
from tally.domain.frozen import frozen
from tally.domain.problem import Problems
from tally.records.atomic import replaced_atomically
from tally.sheets.workbook import open_workbook

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

NAMES = frozenset({"姓名", "候选人姓名", "候选人", "name", "Name"})
ALWAYS = 7  # columns that are shown even while they are empty: up to 备注
EMPTY_ROWS, MOST_ROWS, MOST_TITLES = 3, 200, 20


@frozen
class Sheet:
    """What the page shows: headings and rows by column; `file` names a list that other programs are for."""

    headings: Mapping[int, str]
    rows: Sequence[Mapping[int, str]]
    file: str = ""


def sheet_of(folder: Path, contest: Mapping[str, Any]) -> Sheet:
    """Return a contest's sheet of candidates, with empty rows to type into."""
    from openpyxl import load_workbook

    file, _, name = str(contest.get("candidates", "")).partition("#")
    if not (folder / file).is_file():
        return _shown(candidate_headings(), [], contest)
    if Path(file).suffix != ".xlsx" or _is_drawn_on(folder / file):
        return Sheet({}, (), file)
    workbook = load_workbook(folder / file, data_only=True)
    sheet = workbook[name] if name in workbook.sheetnames else workbook.worksheets[0]
    head = _head(sheet)
    headings = [text_of(cell.value) for cell in sheet[head]]
    rows = [list(map(text_of, row)) for row in sheet.iter_rows(min_row=head + 1, values_only=True) if any(row)]
    return _shown(headings if any(headings) else candidate_headings(), rows, contest)


def fingerprint(folder: Path, contests: Sequence[Mapping[str, Any]]) -> str:
    """Return a text that is another as soon as one of the lists is."""
    rows = [_filled(sheet_of(folder, contest).rows) for contest in contests]
    return sha256(repr(rows).encode()).hexdigest()[:16]


def _shown(headings: Sequence[str], rows: Sequence[Sequence[str]], contest: Mapping[str, Any]) -> Sheet:
    shown = {
        column: heading
        for column, heading in enumerate(headings)
        if heading and (column < ALWAYS or any(row[column] for row in rows))
    }
    wanted = max(len(rows), int(contest.get("seats", 0)) + 2) + EMPTY_ROWS
    empty = [""] * len(headings)
    return Sheet(shown, [{column: row[column] for column in shown} for row in (*rows, *[empty] * (wanted - len(rows)))])


def write_people(folder: Path, contests: Sequence[Mapping[str, Any]], answers: Answers) -> None:
    """Write what the page sent, cell by cell; every other sheet, column and format of the workbook stays, and so do
    empty rows that part its people. A list that was only looked at is not saved: a count knows it by its bytes."""
    from openpyxl import Workbook, load_workbook

    for at, contest in enumerate(contests):
        sent = _sent(answers, at)
        file, _, name = str(contest["candidates"]).partition("#")
        there = (folder / file).is_file()
        if not sent or (shown := sheet_of(folder, contest)).file or _filled(sent) == _filled(shown.rows) != []:
            continue
        workbook = load_workbook(folder / file, rich_text=True) if there else Workbook()
        sheet = workbook[name] if name in workbook.sheetnames else workbook.create_sheet(name or None)
        head = _head(sheet)
        if not any(cell.value for cell in sheet[head]):
            for column, heading in enumerate(candidate_headings(), start=1):
                sheet.cell(head, column, heading)
        put_people(sheet, head, sent, next((at for at, text in shown.headings.items() if text in NAMES), 0))
        for one in workbook.worksheets:
            keep_spaces(one)
        with replaced_atomically(folder / file) as temporary:
            workbook.save(temporary)


def _is_drawn_on(path: Path) -> bool:
    """Whether a workbook has text boxes, lines or pictures: saving here would drop them, or leave them behind."""
    with suppress(Problems):
        book = open_workbook(path, path.name)
        return any(book.table(name).shapes for name in book.sheet_names)
    return False


def _filled(rows: Sequence[Mapping[int, str]]) -> list[Mapping[int, str]]:
    return [row for row in rows if any(row.values())]


def _sent(answers: Answers, contest: int) -> list[dict[int, str]]:
    """Return the rows that the page sent for a contest, those without anything in them last."""
    rows: dict[int, dict[int, str]] = {}
    for path, text in answers.items():
        place = path.split(".")
        if len(place) == 3 and all(part.isdecimal() and len(part) < 4 for part in place) and int(place[0]) == contest:
            rows.setdefault(int(place[1]), {})[int(place[2])] = text.strip()
    return sorted(rows.values(), key=lambda row: not any(row.values()))[:MOST_ROWS]


def _head(sheet: Worksheet) -> int:
    """Return the row of the headings, below whatever title stands above them."""
    rows = sheet.iter_rows(max_row=MOST_TITLES, values_only=True)
    return next((number for number, row in enumerate(rows, start=1) if {text_of(value) for value in row} & NAMES), 1)
