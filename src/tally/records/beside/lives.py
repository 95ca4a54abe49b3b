"""Bars in the lives of the candidates (简历、奖惩), which no rule reads: a probation, a death, an arrest.

A life is full of such words that are long past or about others. So they count only where it ends with them.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from datetime import date
from itertools import chain

from tally.domain.election import Election
from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.folder.bars import LONGEST, SHORT, is_undone
from tally.folder.probation import just_joined, lasting
from tally.names.normalise import name_key
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_MOST_BYTES, _SHEETS = 1 << 18, 64
_OF_A_BAR = regex("预备|留[党置]|去世|病故|死亡|逮捕|判刑|党籍|双开|转出")
_BEFALLS = regex(
    r"^(?:[\d年月日.\-/ ]|[已于]|不幸|因[病公]|因车祸)*(去世|病故|死亡)$"
    "|(?:被|受到?|给予).{0,12}?(留置(?!看护|场所|中心|保障|管理|专班)|逮捕|判刑|开除党籍|双开)(?:处分|措施|至今)?$"
    r"|^(?:[\d年月日.\-/ ]|[已于])*党?(组织关系已?经?转出)$"
)
_JOINED, _HEADINGS = regex("入党(时间|年月|日期)"), 5  # rows
_NOTED = 2  # clauses: 因涉嫌受贿被留置，接受调查
_ENDS = regex("解除|恢复|撤销|释放|平反|重新入党|任")


def barred_in_lives(election: Election, people: Collection[str]) -> Iterator[tuple[str, str, str]]:
    """Yield the rows of the lists of candidates that bar some of these `people`: where, whom by key, and the words."""
    for path in sorted({election.folder / file.path for file in election.inputs if file.role == "candidates"}):
        with suppress(Problems, OSError):
            if path.stat().st_size <= _MOST_BYTES:
                book = open_workbook(path, path.name)
                for sheet in book.sheet_names[:_SHEETS]:
                    yield from _in_a_sheet(book.table(sheet), people, election.date)


def _in_a_sheet(sheet: Table, people: Collection[str], day: date) -> Iterator[tuple[str, str, str]]:
    joined = [
        (at, text) for texts in sheet.rows[:_HEADINGS] for at, text in enumerate(texts) if _JOINED.fullmatch(text)
    ]
    for row, texts in enumerate(sheet.rows):
        bars = (lasting(text, day) or last_event(text) for text in texts if _OF_A_BAR.search(text))
        new = (f"{head}{sheet.text(row, at)}" for at, head in joined[:1] if just_joined(sheet.text(row, at), day))
        if words := next(filter(None, chain(bars, new)), ""):
            names = (name_key(text) for text in texts if len(text) <= SHORT)
            yield from ((sheet.place(row), name, words) for name in names if name in people)


def last_event(life: str) -> str:
    """Return the bar with which a life ends, "" where it goes on or the bar is somebody else's.

    >>> [*map(last_event, ("2019年任副镇长。2026年11月因病去世。", "照顾病故战友的父母", "父亲病故", "从未被逮捕"))]
    ['去世', '', '', '']
    """
    clauses = [clause.strip() for clause in re.split("[，,。；;\n（）()]", life[-LONGEST:]) if clause.strip()]
    for clause in reversed(clauses[-_NOTED:]):
        if (said := _BEFALLS.search(clause)) and not is_undone(clause[: said.start(said.lastindex or 0)]):
            return said[said.lastindex or 0]
        if _ENDS.search(clause):
            break
    return ""
