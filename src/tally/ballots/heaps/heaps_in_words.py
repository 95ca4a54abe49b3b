"""Rows that say in other words than 张数 that they are several ballots: `1-6` as 票号, 同样的6张 as a remark."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from tally.ballots.heading_words import BOOKKEEPING, NEVER_READ, NOTES, folded
from tally.ballots.headings import Headings
from tally.ballots.heaps.equal_ballots import times_or_nought
from tally.ballots.heaps.heap_sizes import MOST_KINDS
from tally.ballots.heaps.several_numbers import A_HEAP, several_numbers
from tally.ballots.suspicion import each
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.numerals import number_in_words
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.sheets.grid import Grid, Rows

_NUMBER = r"(\d{1,7}|[一两二三四五六七八九十]{1,3})"
_BALLOTS = regex(rf"(?<![第\d一二三四五六七八九十百]){_NUMBER}(?:张|份|票|人(?=都?这样[投选画]))")
_SAME = "同样|相同|一样|同上|下同|[同此]类|这样的|同此"
_AS_THIS, _ALIKE = (
    regex(f"(?<!录入|核对|复核|结果)({_SAME})"),
    regex(f"{_SAME}|^一式|一个样|^[本此这]一?行[算按是共]|重复|代表|一致|这样[投选画]"),
)
_UNREAD = NEVER_READ | BOOKKEEPING | NOTES
_SEVERAL = regex(rf"(?:共|计|合计|共计|有|以上|此票)*(?=[×xX*]|.*[张份票])[×xX*]?{_NUMBER}(?:张|份)?(?:选票|票)?")
_A_RUN = regex(rf"第?(\d{{1,7}})号?[-—–~至到]第?(\d{{1,7}})[号张]?(?:选?票)?[都均全]?(?:{_SAME}|同)")
_BESIDES = ("另", "还有", "其余")  # so many more than this one


def several_in_one(grid: Grid, headings: Headings, rows: Rows, numbers: Sequence[str]) -> list[Problem]:
    """Refuse rows whose 票号 (`1-6`) or remark (同样的6张) says that they are several ballots, and whose 张数 does not
    (T385). `numbers` are the 票号 of the rows."""
    said: dict[int, tuple[int, int, str]] = {}
    for column, heading in enumerate(grid.row_texts(headings.row)):
        if column == headings.remark or folded(heading) in _UNREAD:
            texts = {code: grid.texts[code] for code in grid.used(grid.codes[column, rows])}
            # Elsewhere than under 备注 a bare 40张 may be the size of a team's pile.
            meant = (code for code, text in texts.items() if column == headings.remark or _AS_THIS.search(text))
            if ballots := {code: several for code in meant if (several := several_in_remark(texts[code]))}:
                at_rows = zip(rows.tolist(), grid.codes[column, rows].tolist(), strict=True)
                said |= {row: (column, ballots[code], texts[code]) for row, code in at_rows if code in ballots}
        if folded(heading) in BOOKKEEPING:
            said |= _heaps_by_label(grid, column, rows)
    times = headings.of_ballot.get("times")
    if headings.number is not None:
        ranges = several_numbers(
            numbers, () if times is None else (times_or_nought(grid.text(row, times)) for row in rows)
        )
        sizes = {at: several_in_remark(text) for at, text in enumerate(numbers) if text.endswith("张")}
        ranges |= {at: size for at, size in sizes.items() if size and size != at + 1}  # else the second is 2张
        said |= {int(rows[at]): (headings.number, named, numbers[at]) for at, named in ranges.items()}
    wrong = [
        (row, column, ballots, text)
        for row, (column, ballots, text) in sorted(said.items())
        if (times_or_nought(grid.text(row, times)) if times is not None else 1)
        not in (ballots, ballots + text.startswith(_BESIDES))
        and not (_A_RUN.fullmatch(fold(text)) and _equal_rows(grid, headings, rows, row) >= ballots)
    ]
    return each(wrong, lambda row: _several(grid, times, *row))


def _equal_rows(grid: Grid, headings: Headings, rows: Rows, row: int) -> int:
    """Return how many rows running, this one among them, have its marks: each of them may have been typed."""
    at = int(np.searchsorted(rows, row))
    near = rows[max(at - MOST_KINDS, 0) : at + MOST_KINDS]
    cells = grid.codes[:, near][[*headings.candidates]]
    runs = np.cumsum(np.concatenate([[False], (cells[:, 1:] != cells[:, :-1]).any(axis=0)]))
    return int(np.count_nonzero(runs == runs[min(at, MOST_KINDS)]))


def _heaps_by_label(grid: Grid, column: int, rows: Rows) -> dict[int, tuple[int, int, str]]:
    """Return the rows of a column such as 组别 in which each has a label of its own, with a size: 第1摞14张."""
    codes = grid.codes[column, rows]
    if not 1 < len(rows) == len(grid.used(codes)) <= MOST_KINDS:
        return {}
    labels = ((row, A_HEAP.fullmatch(fold(grid.text(row, column)))) for row in rows.tolist())
    return {row: (column, int(heap["count"]), heap[0]) for row, heap in labels if heap}


def _several(grid: Grid, times: int | None, row: int, column: int, ballots: int, text: str) -> Problem:
    found = say("“{text}”像是说这一行有{count}张票", text=quoted(text), count=ballots + text.startswith(_BESIDES[:2]))
    remedy = say("几张同样的票录在一行的，加“张数”一列，填这一行有几张；只是一张的，改写这一格")
    if times is not None:
        found = say("{found}，“张数”却是{times}", found=found, times=grid.text(row, times).strip()[:20] or 1)
        remedy = say("再数一遍这几摞，改正“张数”或这一格")
    return error("T385", grid.place(row, column), found, remedy)


def several_in_remark(text: str) -> int:
    """Return of how many ballots a remark speaks as if they were one row, nought where it does not.

    >>> [several_in_remark(text) for text in ("同样的6张", "共 6 张", "×6", "六张相同", "第6张", "补录1张", "6")]
    [6, 6, 6, 6, 0, 0, 0]
    >>> [several_in_remark(text) for text in ("1-6号相同", "1-6号已核对")]
    [6, 0]
    """
    bare = fold(text)
    if run := _A_RUN.fullmatch(bare):
        return max(int(run[2]) - int(run[1]) + 1, 0)
    match = _SEVERAL.fullmatch(bare) or (_ALIKE.search(bare) and _BALLOTS.search(bare))
    number = match[1] if match else "1"
    ballots = int(number) if number.isdecimal() else number_in_words(number)
    return ballots if ballots > 1 else 0
