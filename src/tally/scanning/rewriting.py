"""What people put into the workbook of a scan that writing it anew (`--add`) would lose: then nothing is written."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from tally.ballots.heading_words import COVER, HINTS, NEVER_READ
from tally.ballots.rulings.rulings_file import SHEET as RULINGS
from tally.ballots.total_rows import is_called_total
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.documents.entries.ballot_sheets import sheet_title
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.text_width import quoted
from tally.scanning.workbook import PAGE_HEADINGS, headings_of
from tally.sheets.table import Table

RULING_COLUMNS = 6  # before the picture
_WORKED_OUT = (*HINTS, "赞成", "不赞成", "弃权")  # beside the ballots, by the workbook itself
Cells = set[tuple[int, int]]


def would_be_lost(election: Election, sheets: Mapping[str, Table]) -> Iterator[Problem]:
    """Yield what is struck out, commented on, coloured or hidden, what is written where no ballot is read, and
    headings that are not those of now (T832)."""
    found = say("--add 会重写录入表，这里划掉的字、批注、颜色、隐藏的行或另写的内容留不下来")
    remedy = say("先照它改好符号、“整票无效”或“备注”，再去掉它；或把补扫的写成另一个文件：--out")
    own = {sheet_title(contest): contest for contest in election.contests}
    for name, sheet in sheets.items():
        cells = {*sheet.comments, *(at for at, flaw in sheet.untrusted.items() if not flaw.lost)}
        cells |= {(row, 0) for row in sheet.hidden_rows}
        if name in own and sheet.rows:
            yield from _other_headings(sheet, own[name])
            cells |= {*sheet.shapes, *_beside_the_ballots(sheet, headings_of(own[name]))}
        elif name in (RULINGS, SCANNED_PAGES):
            cells |= _written_beside(sheet, RULING_COLUMNS if name == RULINGS else len(PAGE_HEADINGS) - 1)
            cells |= _first_of_rows({at for at in sheet.colours if at[0]})
        elif name == COVER:
            cells |= {*sheet.shapes}
        elif any(map(any, sheet.rows)) or sheet.shapes:
            cells = {(0, 0)}
        yield from (error("T832", sheet.place(*at), found, remedy) for at in sorted(cells))


def _other_headings(sheet: Table, contest: Contest) -> Iterator[Problem]:
    """Yield names that are not the list's. Or that their order is not: boxes may have been read by their places."""
    texts, headings = [text.strip() for text in sheet.rows[0]], headings_of(contest)
    names = [candidate.name for candidate in contest.candidates]
    if not {*headings} <= {*texts}:
        remedy = say("名单里改正了姓名的，表头也改成一样；换了人的，用 --replace 再读")
        for at, text in enumerate(sheet.rows[0]):
            if text and text.strip() not in (*headings, *NEVER_READ):
                yield error("T832", sheet.place(0, at), say("“{text}”不是现在的表头", text=quoted(text)), remedy)
    elif (then := [text for text in texts if text in names]) != names:
        found = say("候选人的次序在上次扫描以后改过；先读的票是照这个次序读的：{names}", names=(*then,))
        remedy = say("与选票上的次序不同的，用 --replace 全部再读；相同的，把补扫的写成另一个文件：--out")
        yield error("T832", sheet.place(0, texts.index(then[0])), found, remedy)


def _beside_the_ballots(sheet: Table, headings: Sequence[str]) -> Cells:
    """Return the cells of people's own columns, their words in those that the workbook works out, and their colours."""
    texts = [text.strip() for text in sheet.rows[0]]
    read = {at for at, text in enumerate(texts) if text in headings or (text and not {*headings} <= {*texts})}
    worked_out = {at for at, text in enumerate(texts) if text in NEVER_READ}
    rows = [*enumerate(sheet.rows)][1:]
    ballots = {number for number, row in rows if not any(map(is_called_total, row[:2]))}

    def is_kept(row: int, column: int, text: str) -> bool:
        if column in worked_out or (column in read and row not in ballots):
            return text.isdecimal() or text in _WORKED_OUT or is_called_total(text)
        return column in read

    written = ((number, at, text.strip()) for number, row in rows for at, text in enumerate(row))
    cells = {(row, column) for row, column, text in written if text and not is_kept(row, column, text)}
    return cells | _first_of_rows(
        {(row, at) for row, at in sheet.colours if row in ballots and at in read - worked_out}
    )


def _first_of_rows(cells: Cells) -> Cells:
    return {*dict(sorted(cells, reverse=True)).items()}


def _written_beside(sheet: Table, columns: int) -> Cells:
    """Return the cells right of so many columns, and the rows of the sheet 页 that are no page's."""
    rows = [*enumerate(sheet.rows)][1:]
    cells = {(number, at) for number, row in rows for at, text in enumerate(row) if text and at >= columns}
    strange = (number for number, row in rows if any(row) and not "".join(row[1:2]).isdecimal())
    return cells | {(number, 0) for number in strange if sheet.sheet.strip() == SCANNED_PAGES}
