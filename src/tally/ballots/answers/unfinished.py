"""Answers that were begun and never handed in (未提交的答卷): some forms export them with the others."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.answers.moments import moment_in
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_BEGUN = regex("开始(答题|答卷|填写|作答)?时间|starttime")
_ENDED = regex("(提交|完成|结束)(答题|答卷|填写|作答)?时间|(completion|submission|submit)time")
_NAMED = 6  # rows


def never_handed_in(grid: Grid, headings: Sequence[str]) -> Iterator[Problem]:
    """Warn of rows that have the time when they were begun and not that of their end, which others have (T886).

    `headings` are those of the first row, folded. A paper ballot that somebody added has neither time.
    """
    begun, ended = ([at for at, text in enumerate(headings) if kind.fullmatch(text)] for kind in (_BEGUN, _ENDED))
    if not (begun and ended):
        return
    opened = [row for row, text in enumerate(grid.column_texts(begun[0], 1), 1) if moment_in(text)]
    rows = [row for row in opened if not any(map(str.isdecimal, grid.text(row, ended[0])))]
    if 0 < len(rows) < len(opened):
        found = say(
            "有{count}行只有开始的时间，像是没有提交，都已计入：{rows}",
            count=len(rows),
            rows=tuple(map(grid.address, rows[:_NAMED])),
        )
        yield warning("T886", grid.place(0, ended[0]), found, say("没有提交的，由监票人决定，删去那几行"))
