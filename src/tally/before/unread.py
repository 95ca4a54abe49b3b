"""Words in a sheet of delegates or of their units that no column reads (没有读入的话), and that may undo a row."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from tally.domain.message import say
from tally.domain.problem import SHOWN, Problem, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.columns import Rows
from tally.folder.leaving_words import denies, leaving, speaks_against
from tally.sheets.table import Table

_NOTES = regex("备注|说明|结果|状态|资格|情况|(?i:remark|note)")
_UNDOES = regex(
    "落选|[未没不]有?[能予]?当选|[未没]有?过半|被差|差额?[掉下]|实际?[为有是只]|实际.{1,3}[名人]|应为|更正|作废|选举无效|重新?选"
)
_ELECTED = regex("是|√|1|已?当选|(?i:yes)")
_OF_THE_PAST = regex("[上历往]一?届|曾|履历|简历")
_NOBODY = frozenset({"0", "否", "无", "-", "—", "/"})
_LONGEST = 200  # characters that are looked at


def unread_words(table: Table, sheet: Rows, settled: Collection[int] = ()) -> Iterator[Problem]:
    """Warn once of all such cells (T885), but for those in rows that are `settled` otherwise."""
    read, rows = {*sheet.columns.values()}, {row.number for row in sheet.rows}
    cells = [
        (row, column, words)
        for row, texts in enumerate(table.rows if sheet.rows else ())
        for column, text in enumerate(texts)
        if text and row != sheet.header and row not in settled and not (row in rows and column in read)
        if (words := _undoing(text.strip()[:_LONGEST], table.text(sheet.header, column) if row in rows else ""))
    ]
    if cells:
        notes = tuple(f"{table.place(*at).rpartition(' › ')[2]}“{quoted(words)}”" for *at, words in cells[:SHOWN])
        found = say("有{count}处文字，没有照它改：{notes}", count=len(cells), notes=notes)
        remedy = say("说的是退出、落选或改了人数的，改正那一行：名册里只留当选的人；无关的，不用改")
        yield warning("T885", table.place(*cells[0][:2]), found, remedy)


def _undoing(text: str, heading: str) -> str:
    """Return a text if it may undo something; under a heading for notes fewer words do than elsewhere."""
    if not text or _OF_THE_PAST.search(heading + text):
        return ""
    if heading.strip() in ("是否当选", "当选", "当选否", "当选与否"):
        return "" if _ELECTED.fullmatch(text) else f"{heading}：{text}"
    if leaving(heading):
        return "" if text in _NOBODY else f"{heading}：{text}"
    against = denies(text) if _NOTES.search(heading) else speaks_against(text)
    return text if against or _UNDOES.search(text) else ""
