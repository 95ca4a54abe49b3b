"""What a sheet before the vote holds besides the cells that are read (没有读入的内容), where it may undo a row.

People note a change beside the figure, add a column for the second count, or hide the row: none of it is followed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from tally.domain.message import say
from tally.domain.problem import SHOWN, Problem, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.columns import Rows
from tally.folder.leaving_words import GONE, denies, leaving, speaks_against
from tally.names.normalise import normalise
from tally.sheets.annotations import is_total
from tally.sheets.table import Table

_NOTES = regex("备注|说明|结果|状态|资格|情况|(?i:remark|note)")
_UNDOES = regex(
    "落选|[未没不]有?[能予]?当选|[未没]有?过半|被差|差额?[掉下]|作废|选举无效|[未没]有?[计算][入在]|漏[计记算]|已故"
    "|离[会场]|退[席场]|早退|提前(离开|走|返?回)|[未没不]有?参加(选举|投票)|代[签到领投]|替[签到会]"
)
_CORRECTS = regex(  # in a note; titles and signatures have these words too
    r"^等额|重新?选|实际?[为有是只]|实际.{1,3}[名人]|应为|更正|复[核点查]\D{0,6}\d|^\d+[名人票]$|终止|\w[^\W年时一现当]代$"
)
_A_NOTE = regex(r"(备?注|说明)\s*[:：]")
_ASKS_IF_GONE = regex("离[会场开]|退[席场]|早退")
_ASKS_IF_COUNTS = regex("(是否|有无)?有?(当选|选举权)(与?否)?")
_YES, _NO = regex("[是有√1]|已?当选|(?i:yes)"), regex("[0否无未/—-]+")
_LATER = regex("[(（]?(复[核点查]|[更修订]正|核[实对]|正式|实际|实有|最终|.{1,4}后的?)[)）]?")
_OF_THE_PAST = regex("[上历往]一?届|曾|履历|简历")
_LONGEST = 200  # characters that are looked at


def unread(table: Table, sheet: Rows, settled: Collection[int] = (), *, nameless: bool = False) -> Iterator[Problem]:
    """Warn of words (T885), later columns (T885), totals (T776) and hidden rows (T348), but not for rows that are
    `settled` otherwise. A record that must stay `nameless` gets the cells of the words only."""
    if sheet.rows:
        yield from _words(table, sheet, settled, nameless)
        yield from (*_later_columns(table, sheet), *_totals(table, sheet), *hidden_rows(table, sheet, settled))


def hidden_rows(table: Table, sheet: Rows, settled: Collection[int] = ()) -> Iterator[Problem]:
    """Warn of rows that are read and not seen (T348)."""
    if rows := [row.number for row in sheet.rows if row.number in table.hidden_rows and row.number not in settled]:
        found = say("有{count}行被隐藏，仍然计入了", count=len(rows))
        yield warning("T348", table.place(rows[0]), found, say("不该计入的，删去那一行；只是筛选的，不用改"))


def _words(table: Table, sheet: Rows, settled: Collection[int], nameless: bool) -> Iterator[Problem]:
    if cells := [
        (at, words) for at, heading, text in _texts(table, sheet, settled) if (words := _undoing(text, heading))
    ]:
        shown = ((table.place(*at).rpartition(" › ")[2], words) for at, words in cells[:SHOWN])
        notes = tuple(cell if nameless else f"{cell}“{quoted(words)}”" for cell, words in shown)
        found = say("有{count}处文字，没有照它改：{notes}", count=len(cells), notes=notes)
        remedy = say("说的是有人不该算、数字改了的，改正那一行；无关的，不用改")
        yield warning("T885", table.place(*cells[0][0]), found, remedy)


def _texts(table: Table, sheet: Rows, settled: Collection[int]) -> Iterator[tuple[tuple[int, int], str, str]]:
    """Yield each text that is not read with its cell and heading; brackets behind a name are a note too."""
    read, rows = {*sheet.columns.values()}, {row.number for row in sheet.rows}
    for row in (row for row in range(len(table.rows)) if row != sheet.header and row not in settled):
        for column, text in enumerate(text.strip()[:_LONGEST] for text in table.rows[row]):
            if row not in rows:
                yield (row, column), "备注" if _A_NOTE.match(text) else "", text
            elif column not in read:
                yield (row, column), table.text(sheet.header, column).strip(), text
            elif column == sheet.columns.get("name"):
                yield (row, column), "备注", normalise(text).note


def _undoing(text: str, heading: str) -> str:
    """Return a text if it may undo something; under a heading for notes more words do than elsewhere."""
    if not text or _OF_THE_PAST.search(heading + text):
        return ""
    if (counts := _ASKS_IF_COUNTS.fullmatch(heading)) or leaving(heading) or _ASKS_IF_GONE.search(heading):
        return "" if (_YES if counts else _NO).fullmatch(text) else f"{heading}：{text}"
    noted = _NOTES.search(heading) and (denies(text) or _CORRECTS.search(text))
    return text if noted or speaks_against(text) or _UNDOES.search(text) or GONE.search(text) else ""


def _later_columns(table: Table, sheet: Rows) -> Iterator[Problem]:
    """Warn of a column called after one that is read, 复核票数 or 选举（复点）, that says something else."""
    headings = ["".join(text.split()) for text in table.rows[sheet.header]]
    own = {headings[at]: at for at in sheet.columns.values()}
    for column, heading in enumerate(headings):
        bare = _LATER.sub("", heading, count=1)
        if heading in own or bare == heading or (other := own.get(bare, own.get(f"{bare}数"))) is None:
            continue
        for row in sheet.rows:
            if table.text(row.number, column).strip() not in ("", table.text(row.number, other).strip()):
                found = say("“{heading}”一列与读入的“{other}”不同，没有读入", heading=heading, other=headings[other])
                remedy = say("这一列才对的，把它的内容填到“{other}”一列", other=headings[other])
                yield warning("T885", table.place(row.number, column), found, remedy)
                break


def total_row(table: Table, sheet: Rows) -> int | None:
    """Return the one row of totals; of several nobody knows which rows each adds up."""
    others = {*range(sheet.header + 1, len(table.rows))} - {row.number for row in sheet.rows}
    totals = [row for row in others if any(map(is_total, table.rows[row]))]
    return totals[0] if len(totals) == 1 else None


def _totals(table: Table, sheet: Rows) -> Iterator[Problem]:
    """Warn where the total is not the sum of the rows: one of the two was corrected or mistyped."""
    if (row := total_row(table, sheet)) is None:
        return
    for key, column in sheet.columns.items():
        texts = [table.text(row, column).strip(), *(one[key].strip() for one in sheet.rows)]
        if all(text.isdecimal() and len(text) < 10 for text in texts):
            written, *each = map(int, texts)
            values = {"heading": table.text(sheet.header, column), "written": written, "total": sum(each)}
            if written != sum(each):
                found = say("“{heading}”的合计写的是{written}，各行加起来是{total}", **values)
                yield warning("T776", table.place(row, column), found, say("对照原来的单子，核对这一列"))
