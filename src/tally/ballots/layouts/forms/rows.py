"""Rows that a clerk has added to an export or wiped in it (添的、清空的行): a form fills every row alike."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

import numpy as np

from tally.ballots.ballot_rows import blank_between, empty_row
from tally.ballots.foot import above_foot
from tally.ballots.layouts.layout import last_filled
from tally.ballots.suspicion import each
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

_A_FIGURE = regex(r"[共计x×*]?\d{1,3}[票张人份名]?")
_FEW = 4  # rows for each one that is unlike the rest


def no_answers(
    grid: Grid, heading: int, asked: Collection[int], noted: Collection[int], number: int | None
) -> list[Problem]:
    """Refuse rows that nobody has handed in, and that would be blank ballots: empty ones (T336) and labels (T343).
    Warn of those that have a number and lack the time which the others have (T684)."""
    rows = np.arange(heading + 1, last_filled(grid, range(grid.columns)) + 1, dtype=np.int64)
    rows, _ = above_foot(grid, rows, number, asked)
    filled = ~grid.marked(grid.blank(), range(grid.columns), rows)
    cells, flawed = filled.sum(axis=0), {row for row, _ in grid.flaws}
    lone = zip(rows[cells == 1].tolist(), filled[:, cells == 1].argmax(axis=0).tolist(), strict=True)
    alone = [(row, at) for row, at in lone if at in noted or (noted and at == number)]
    labels = [cell for cell in alone if not any(map(str.isdecimal, grid.text(*cell)))]
    if number is None and 0 in noted:  # a signature in the place of a time, and no answer
        worded = grid.told(is_remark)[grid.codes[0, rows]]
        unasked = worded & ~filled[[*asked]].any(axis=0)
        labels = sorted({*labels, *((row, 0) for row in rows[unasked].tolist())})
    timed = 2 * np.count_nonzero(filled[[*noted]].any(axis=0)) > len(rows)
    numbered = [row for row, at in alone if timed and at == number and (row, at) not in labels]
    return [
        *each([row for row in rows[cells == 0].tolist() if row not in flawed], lambda row: empty_row(grid, row)),
        *each([cell for cell in labels if cell[1] in (0, number)], lambda cell: _label(grid, *cell)),
        *blank_between(grid, number or 0, numbered),
    ]


def _label(grid: Grid, row: int, column: int) -> Problem:
    found = say("这一行只写着“{text}”，不像交上来的票", text=grid.text(row, column).strip()[:20])
    return error("T343", grid.place(row, column), found, say("不是选票的，删去这一行；是空白票的，备注写“空白票”"))


def answers_astray(grid: Grid, heading: int, noted: Collection[int], contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of a few ticks, small figures or lists of candidates among the times, sources and senders (T885)."""
    keys = [who.key for contest in contests for who in contest.candidates]

    def is_an_answer(text: str) -> bool:
        return bool(_A_FIGURE.fullmatch(text)) or (not text.isascii() and len({key for key in keys if key in text}) > 1)

    for column in sorted(noted):
        codes = grid.codes[column, heading + 1 :]
        texts = {code: grid.texts[code] for code in grid.used(codes)}
        rows = np.flatnonzero(grid.among([code for code in texts if is_an_answer(texts[code])])[codes]) + heading + 1
        figures = np.count_nonzero(grid.among([code for code in texts if texts[code].isdecimal()])[codes])
        if len(rows) and _FEW * max(len(rows), int(figures)) <= len(codes):
            cells = tuple(grid.address(row, column) for row in rows[:3].tolist())
            found = say("这一列不读，却有{count}格像是符号、姓名或张数：{cells}", count=len(rows), cells=cells)
            yield warning(
                "T885",
                grid.place(heading, column),
                found,
                say("错了列的，把这几行对准表头；是张数的，另加“张数”一列；是合计的，删去这几行"),
            )
