"""What people get when two entries are compared: a sheet to settle on, the agreed entry, a table."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from tally.ballots.rulings.rulings_file import SHEET as RULINGS
from tally.ballots.rulings.rulings_file import holds_rulings
from tally.ballots.which_sheets import AGREEMENT
from tally.documents.entries.ballot_sheets import cell_value, sheet_title
from tally.documents.layout import table
from tally.documents.printed_sheets import print_on_a4
from tally.documents.workbooks import workbook_bytes
from tally.domain.election import Election, InputFile
from tally.domain.message import Message, Translate, say
from tally.domain.text_width import wrapped
from tally.double_entry import agreed as double_entry
from tally.double_entry.carried_rulings import renumbered
from tally.double_entry.compare import AnyMatched, Comparison
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Entry
from tally.double_entry.look_up import how_to_find, whole_ballots
from tally.double_entry.reconcile import Matched
from tally.double_entry.settlement import Agreed
from tally.double_entry.settlement_sheet import COLUMNS, HOW, SHEET, TITLE, cells
from tally.double_entry.team_entry import MatchedTeams

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

HEADINGS = (
    say("选票类别"),
    say("票号"),
    say("差异"),
    say("列"),
    say("甲录入"),
    say("乙录入"),
    say("甲位置"),
    say("乙位置"),
)
KIND_WORDS = {
    Difference.CELL: say("内容不同"),
    Difference.MISSING_IN_A: say("甲没有这张票"),
    Difference.MISSING_IN_B: say("乙没有这张票"),
    Difference.TWICE: say("重复录入"),
    Difference.SWAPPED: say("次序对调"),
}
_LINE = 14  # points
_LONE = 5  # whole ballots whose marks are told on the screen
_WIDTHS = {"number": 6, "contest": 12, "ballot": 13, "kind": 14, "column": 36, "a": 12, "b": 12, "a_cell": 18,
           "b_cell": 18, "settled": 12, "by": 12}  # fmt: skip


class _Line:
    def __init__(self, found: Found, translate: Translate) -> None:
        shown = found.as_json()
        self.contest, self.kind = found.contest.office, KIND_WORDS[found.kind].render(translate)
        self.ballot, self.column, self.a, self.b = found.paper, *(shown[key] for key in ("column", "a", "b"))
        self.a_cell, self.b_cell = shown["a_cell"], shown["b_cell"]


def on_screen(found: Sequence[Found], translate: Translate) -> str:
    """Return differences of all contests in one table."""
    lines = [_Line(finding, translate) for finding in found]
    headings = [heading.render(translate) for heading in HEADINGS]
    return table(headings, lines, ("contest", "ballot", "kind", "column", "a", "b", "a_cell", "b_cell"))


def summary(compared: Comparison) -> list[Message]:
    """Say how much was compared, how many differences there are, and which files that holds for."""
    said = [_counted(one) for one in compared.matched]
    if not compared.differences:
        said.append(say("两份录入一致。"))
    said += _hints(compared)
    whole = _to_look_at(compared)
    told = [*{(one.contest.id, str(whole[id(one)])): one for one in compared.differences if id(one) in whole}.values()]
    said += (say("  {place}：{texts}", place=one.contest.office, texts=whole[id(one)]) for one in told[:_LONE])
    said += [say("  其余的写在核对单上（--out）")] if told[_LONE:] else []
    names = (say("甲录入"), say("乙录入"))
    return said + [
        say("{which} {path}  SHA-256 {sha256}", which=which, path=file.path, sha256=file.sha256)
        for which, entry in zip(names, compared.entries, strict=True)
        for file in entry.files
    ]


def _hints(compared: Comparison) -> list[Message]:
    hints = (hint for one in compared.matched if isinstance(one, Matched) for hint in how_to_find(one))
    return [*{str(hint): hint for hint in hints}.values()]


def _to_look_at(compared: Comparison) -> dict[int, Message]:
    """Return what to compare with the papers for each difference, by its `id`, that is a whole ballot."""
    ballots = (one for one in compared.matched if isinstance(one, Matched))
    return {id(found): words for one in ballots for found, _, words in whole_ballots(one)}


def _counted(any_matched: AnyMatched) -> Message:
    known = {"office": any_matched.contest.office, "differences": len(any_matched.differences)}
    if isinstance(any_matched, MatchedTeams):
        return say("{office}：核对计票单{count}张，差异{differences}处", count=len(any_matched.pairs), **known)
    ballots = max((sum(one.times for one in side if one) for side in zip(*any_matched.pairs, strict=True)), default=0)
    return say("{office}：核对{count}张，差异{differences}处", count=ballots, **known)


def sheet_to_settle(election: Election, compared: Comparison) -> bytes:
    """Return the workbook to print, settle on beside the ballots and hand back with `--apply`."""
    from openpyxl import Workbook
    from openpyxl.styles import Font
    from openpyxl.worksheet.datavalidation import DataValidation

    workbook = Workbook()
    sheet = workbook.worksheets[0]
    sheet.title = SHEET
    sheet.append((f"{election.title}　{TITLE}",))
    for name, entry in zip("甲乙", compared.entries, strict=True):
        for file in entry.files:
            sheet.append((name, None, None, file.path, None, None, None, file.sha256))
            sheet.cell(sheet.max_row, 8).font = Font(size=8)
    sheet.append((HOW,))
    for hint in _hints(compared):
        sheet.append((str(hint),))
    head = sheet.max_row + 1
    _row(sheet, head, [column.headings[0] for column in COLUMNS])
    differences, whole = compared.differences, _to_look_at(compared)
    for at, difference in enumerate(differences):
        line = cells(difference, at) | {"column": str(whole.get(id(difference), difference.heading))}
        _row(sheet, head + 1 + at, [line[column.key] for column in COLUMNS])
    _row(sheet, head + len(differences) + 3, ["", "录入人（甲）：", "", "", "录入人（乙）：", "", "", "监票人："])
    choices = DataValidation(type="list", formula1='"甲,乙,空"', allow_blank=True, errorStyle="warning")
    settled = chr(ord("A") + [column.key for column in COLUMNS].index("settled"))
    choices.add(f"{settled}{head + 1}:{settled}{head + max(len(differences), 1)}")
    sheet.add_data_validation(choices)
    _dress(sheet, head, head + len(differences))
    return workbook_bytes(workbook)


def _dress(sheet: Worksheet, head: int, last: int) -> None:
    from openpyxl.styles import Alignment, Border, Font, PatternFill, Side

    thin = Side(style="thin")
    for number, row in enumerate(sheet.iter_rows(min_row=head, max_row=last), start=head):
        room = zip(row, (_WIDTHS[column.key] - 2 for column in COLUMNS), strict=True)
        lines = max(len(wrapped(str(cell.value or ""), wide)) for cell, wide in room)
        sheet.row_dimensions[number].height = _LINE * lines + _LINE // 2  # not every program fits a row to its text
        for cell in row:
            cell.border = Border(thin, thin, thin, thin)
            cell.alignment = Alignment(horizontal="center", vertical="center", wrap_text=True)
    for cell in sheet[head]:
        cell.font = Font(bold=True)
        cell.fill = PatternFill("solid", fgColor="D9D9D9")
    sheet["A1"].font = Font(bold=True, size=14)
    for at, column in enumerate(COLUMNS):
        sheet.column_dimensions[chr(ord("A") + at)].width = _WIDTHS[column.key]
    sheet.freeze_panes = f"A{head + 1}"
    print_on_a4(sheet, f"{head}:{head}")


def agreed_entry(entries: Sequence[Entry], settled: InputFile, agreed: Sequence[Agreed]) -> bytes:
    """Return the workbook of the agreed entry, with the first entry's rulings and what it was made from."""
    from openpyxl import Workbook
    from openpyxl.styles import Font

    workbook = Workbook()
    workbook.remove(workbook.worksheets[0])
    for agreement in agreed:
        title = sheet_title(agreement.contest)
        sheet = workbook.create_sheet(agreement.contest.id if title in workbook.sheetnames else title)
        for number, row in enumerate(agreement.rows, start=1):
            _row(sheet, number, row)
        for cell in sheet[1]:
            cell.font = Font(bold=True)
        sheet.freeze_panes = "B2"
    carried = {place: new for agreement in agreed for place, new in agreement.carried.items()}
    for table_ in entries[0].sheets:
        if holds_rulings(table_.sheet):
            sheet = workbook.create_sheet(RULINGS)  # further ones are numbered
            for number, row in enumerate(renumbered(table_, carried), start=1):
                _row(sheet, number, row)
    kept = workbook.create_sheet(AGREEMENT)
    for row in double_entry.certificate(entries, settled, agreed):
        kept.append(row)
    kept.column_dimensions["B"].width, kept.column_dimensions["C"].width = 30, 70
    return workbook_bytes(workbook)


def _row(sheet: Worksheet, number: int, texts: Sequence[str]) -> None:
    for at, text in enumerate(texts, start=1):
        value = cell_value(text)
        if value is not None:
            sheet.cell(number, at, value)
