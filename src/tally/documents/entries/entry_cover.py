"""The cover of the entry workbook (封面): what is typed, by whom, the numbers that must agree, the signs."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from tally.ballots.heading_words import COVER
from tally.ballots.unfollowed.routine_words import HELP, VERDICTS
from tally.documents.printed_sheets import print_on_a4
from tally.documents.workbooks import keep_text
from tally.domain.election import Contest, Election
from tally.domain.regex import regex
from tally.domain.text_width import text_width

if TYPE_CHECKING:
    from openpyxl import Workbook
    from openpyxl.worksheet.worksheet import Worksheet

HEADINGS = ("选票类别", "应选", "候选人", "应到", "实到", "发出", "收回", "已录入", "有效", "无效", "核对")
_OFFICE = 20
_TO_FILL = ("应到", "实到", "发出", "收回", "有效", "无效")

_SIGNATURES = ("录入人：", "复核人：", "监票人：", "第　　份录入　共　　份")
_SIGNED, _TITLE = 4, "　选票录入表"
_DATED = regex(r"　\d{4}-\d\d-\d\d$")


def add_cover(workbook: Workbook, election: Election, sheets: Sequence[tuple[Contest, str, str, int, int]]) -> None:
    """Add the cover. `sheets` are contest, sheet title, letter of 票号, first and last row of ballots."""
    sheet = workbook.create_sheet(COVER)
    rehearsal = "演练　" if election.mode == "rehearsal" else ""
    _write(sheet, 1, 1, f"{rehearsal}{election.title}{_TITLE}")
    _write(sheet, 2, 1, f"{election.unit}　{election.date.isoformat()}")
    for at, words in enumerate(_SIGNATURES):
        _write(sheet, _SIGNED, 1 + 3 * at, words)
    head = 6
    for at, heading in enumerate(HEADINGS, start=1):
        _write(sheet, head, at, heading)
    for row, one in enumerate(sheets, start=head + 1):
        _contest(sheet, row, election, *one)
    row = head + len(sheets) + 2
    legend = election.method.legend
    for word, signs in (("赞成", legend.approve), ("不赞成", legend.oppose), ("弃权", legend.abstain)):
        _write(sheet, row, 1, word)
        _write(sheet, row, 2, " 或 ".join(sign or "（空白）" for sign in signs))
        row += 1
    for number, line in enumerate(HELP, start=1):
        _write(sheet, row + number, 1, f"{number}. {line}")
    _dress(sheet, head, head + len(sheets))


def carry_over(sheet: Worksheet, earlier: Sequence[Sequence[str]]) -> None:
    """Put what people wrote on an `earlier` cover on this one: in its place, or at the foot where that is taken.
    The title and the figures that the election file has are those of now."""
    own = {str(cell.value) for row in sheet.iter_rows() for cell in row} | {*VERDICTS, "相符"}
    texts = ((row, at, text) for row, line in enumerate(earlier, start=1) for at, text in enumerate(line, start=1))
    displaced = []
    for row, column, text in (one for one in texts if one[2].strip()):
        there = sheet.cell(row, column).value
        if text.isdecimal():
            if there is None:
                _write(sheet, row, column, int(text))
        elif text in own or text.endswith(_TITLE) or _DATED.search(text):
            continue
        elif there is None or there in _SIGNATURES:
            _write(sheet, row, column, text)
        else:
            displaced.append(text)
    for row, text in enumerate(displaced, start=sheet.max_row + 1):
        _write(sheet, row, 1, text)


def _write(sheet: Worksheet, row: int, column: int, value: str | int) -> None:
    """Write what is no formula of the program's own."""
    keep_text(sheet.cell(row, column, value))


def _contest(
    sheet: Worksheet, row: int, election: Election, contest: Contest, title: str, number: str, first: int, last: int
) -> None:
    attendance = election.attendance
    known: dict[str, str | int | None] = {
        "选票类别": contest.office,
        "应选": contest.seats,
        "候选人": len(contest.candidates),
        "应到": attendance.entitled,
        "实到": attendance.present,
        "发出": contest.issued,
        "收回": contest.collected,
    }
    for column, heading in enumerate(HEADINGS, start=1):
        value = known.get(heading)
        if value is not None:
            _write(sheet, row, column, value)
    sheet.row_dimensions[row].height = 16 * -(-text_width(contest.office) // (_OFFICE - 2))
    at = {heading: f"{chr(65 + column)}{row}" for column, heading in enumerate(HEADINGS)}
    quoted = title.replace("'", "''")
    sheet[at["已录入"]] = f"=COUNTA('{quoted}'!{number}{first}:{number}{last})"
    uncollected, untyped, unsorted, unequal, too_many = VERDICTS
    sheet[at["核对"]] = (
        f'=IF({at["收回"]}="","{uncollected}",IF({at["已录入"]}<>{at["收回"]},"{untyped}",'
        f'IF(COUNT({at["有效"]},{at["无效"]})<2,"{unsorted}",'
        f'IF({at["有效"]}+{at["无效"]}<>{at["收回"]},"{unequal}",'
        f'IF(AND({at["实到"]}<>"",{at["收回"]}>{at["实到"]}),"{too_many}","相符")))))'
    )


def _dress(sheet: Worksheet, head: int, last: int) -> None:
    from openpyxl.styles import Alignment, Border, Font, PatternFill, Side

    thin = Side(style="thin")
    fill = PatternFill("solid", fgColor="FFF2CC")
    for column, heading in enumerate(HEADINGS, start=1):
        for row in range(head, last + 1):
            cell = sheet.cell(row, column)
            cell.border = Border(thin, thin, thin, thin)
            cell.alignment = Alignment(horizontal="center", vertical="center", wrap_text=True)
            if row == head:
                cell.font = Font(bold=True)
            elif heading in _TO_FILL:
                cell.fill = fill
    sheet["A1"].font = Font(bold=True, size=16)
    for at, heading in enumerate(HEADINGS):
        sheet.column_dimensions[chr(65 + at)].width = {"选票类别": _OFFICE, "核对": 20}.get(heading, 9)
    print_on_a4(sheet, "1:1")
