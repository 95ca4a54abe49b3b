"""Headings that stand among the ballots: repeated on the next page, or sorted in with them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Sequence

import numpy as np

from tally.ballots.ballot_numbers import number_key
from tally.ballots.heading_words import folded
from tally.ballots.suspicion import each
from tally.domain.message import say
from tally.domain.problem import Problem, error, info
from tally.domain.regex import regex
from tally.names.normalise import normalise
from tally.sheets.grid import Grid, Rows

_A_PAGE = regex(r"第[\d一二三四五六七八九十]{1,3}页")


def without_headings(grid: Grid, rows: Rows, number: int | None, marks: Collection[int]) -> tuple[Rows, list[Problem]]:
    """Leave out rows that say what the heading above the ballots says, as where printed pages were pasted together,
    and right above them those that say what stands above it or nothing (which may be a ballot without 票号)."""
    if not len(rows) or not rows[0] or not marks:
        return rows, []
    heading, column = int(rows[0]) - 1, min(marks)
    wanted, here = folded(grid.text(heading, column)), grid.codes[column, rows]
    alike = [code for code in grid.used(here) if folded(grid.texts[code]) == wanted]
    again: list[int] = []
    for row in rows[grid.among(alike)[here]].tolist() if wanted and not wanted.isdecimal() else ():
        same = 0
        while same <= heading and _says_the_same(grid, row - same, heading - same):
            if number is None and not any(grid.row_texts(row - same)):
                break
            same += 1
        while number is not None and row - same > heading and not any(map(str.strip, grid.row_texts(row - same))):
            same += 1
        again += range(max(row - same, heading) + 1, row + 1)
    if not again:
        return rows, []
    said = say("有{count}行重复的表头，没有当作选票", count=len(again))
    return rows[~np.isin(rows, again)], [info("T318", grid.place(again[0]), said)]


def _says_the_same(grid: Grid, row: int, heading: int) -> bool:
    """Brackets matter where they alone tell columns apart: 张伟（东村）, 甲一（赞成）."""
    times = Counter(map(folded, grid.row_texts(heading)))
    return all(
        _on_any_page(one) == _on_any_page(other)
        and (times[folded(one)] < 2 or normalise(one).note == normalise(other).note)
        for one, other in zip(grid.row_texts(row), grid.row_texts(heading), strict=True)
    )


def _on_any_page(text: str) -> str:
    return _A_PAGE.sub("第页", folded(text)) if "页" in text else folded(text)


def ballots_above(
    grid: Grid, heading: int, number: int | None, columns: Sequence[int], reads: Callable[[str], bool] = bool
) -> list[Problem]:
    """Refuse rows above the headings that read like ballots (T330): a 票号 in its column, and marks, nothing but marks,
    under the candidates. Without a 票号 at least half of them have one."""

    def like_a_ballot(row: int) -> bool:
        texts = [text for column in columns if (text := grid.text(row, column).strip())]
        if not texts or not all(map(reads, texts)):
            return False
        if number is None:
            return 2 * len(texts) >= len(columns)
        return isinstance(number_key(grid.text(row, number)), int)

    return each(
        [row for row in range(heading) if like_a_ballot(row)],
        lambda row: error(
            "T330",
            grid.place(row),
            say("这一行像是选票，却在表头（第{row}行）的上面", row=grid.row_number(heading)),
            say("多半是连表头一起排了序；把表头移回选票的上面"),
        ),
    )
