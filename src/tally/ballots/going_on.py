"""Ballots that go on beyond a gap (接着录的票), without headings of their own.

A table of votes, which is left out, is made of numbers, names and words such as 赞成 or 废票; and so are ballots that
were typed in words. They are told apart by whether they fit the headings of the ballots before them.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise

import numpy as np
import numpy.typing as npt

from tally.ballots.heading_words import BOOKKEEPING, COUNTING, folded
from tally.ballots.layouts.layout import WITHIN, kind_of, stands
from tally.ballots.layouts.lists.names import headings_of_names
from tally.ballots.next_table import tables_abreast
from tally.domain.election import Contest
from tally.domain.problem import Problem
from tally.domain.regex import regex
from tally.sheets.annotations import is_total
from tally.sheets.grid import Flags, Grid

FIGURE = regex(r"\d[\d,.]*%?|\d+/\d+")
_HEADS_A_LIST = regex(
    "(?!.*[组箱页])(?!.*[票计][人员]).*(姓名|候选人|名次|排名|[当落]选|过半|得票|票数|结果|统计|汇总)"
)
_OF_A_BALLOT = regex("(是否)?([有无]效票?|废票|作废|不?赞成|不?同意|反对|弃权)")  # headings
_AN_ANSWER = regex("[是否]|[有无]效|废票|作废")
_MOST = 32  # stretches of rows, and rows beside a table, that are looked at
_WIDEST = 256  # columns
_DIGITS = regex(r"\d+")


def last_ballot(grid: Grid, head: int, contests: Sequence[Contest]) -> int:
    """Return the last row that fits the headings in row `head`. A list of the elected may fit too; but it is short,
    stands under words of its own, and its numbers do not run on."""
    figures = _figures(grid)
    headings = grid.row_texts(head)
    numbers = [at for at, text in enumerate(headings) if _numbers_rows(text)]
    fit = np.flatnonzero(_fitting(grid, head, numbers, figures, contests))
    headed = np.asarray(grid.told(_HEADS_A_LIST.match)[grid.codes].any(axis=0) & ~figures.any(axis=0))
    fit = fit[~headed[fit]]  # a trial may have taken such a heading for somebody
    last, people = head, max((len(one.candidates) for one in contests), default=0)
    for stretch in _stretches(fit[fit > head])[-_MOST:]:
        anew = all(_value(grid.text(stretch[0], at)) <= max(_value(grid.text(last, at)), 1) for at in numbers)
        if not (anew and len(stretch) <= people and headed[last + 1 : stretch[0]].any()):
            last = stretch[-1]
    return last


def _fitting(grid: Grid, head: int, numbers: list[int], figures: Flags, contests: Sequence[Contest]) -> Flags:
    """Mark the rows with a 票号 and anything beside it, or with a candidate under a heading over names, that have
    no votes: figures, totals and candidates stand only where a heading asks for them."""
    row, lists = headings_of_names(grid)
    headings, for_names = grid.row_texts(head), [*lists] if row == head else []
    has_figures = np.count_nonzero(figures[:, head + 1 : head + 3], axis=1)  # as the first ballots show: 已选, 行
    for_figures = {at for at, text in enumerate(headings) if text and has_figures[at] and not stands(text, contests)}
    for_figures.update(
        numbers, (at for at, text in enumerate(headings) if kind_of(text) == "times" or folded(text) in BOOKKEEPING)
    )
    others = [at for at in range(grid.columns) if at not in for_figures]
    for_marks = [at for at in others if at not in for_names and kind_of(headings[at]) != "remark"]
    named = grid.told(lambda text: stands(text, contests))[grid.codes]
    votes = figures[others].any(axis=0) | (named | grid.told(is_total)[grid.codes])[for_marks].any(axis=0)
    numbered = figures[numbers].any(axis=0) & grid.codes[others].any(axis=0)
    return np.asarray((numbered | named[for_names].any(axis=0)) & ~votes)


def last_column(grid: Grid, head: int, contests: Sequence[Contest]) -> int:
    """Return the last column beyond an empty one that says something of single ballots, -1 where none does: words
    without a figure under 废票 or 不赞成, or one candidate again and again without votes behind the name."""
    islands = _stretches(np.flatnonzero(grid.codes[:_WIDEST].any(axis=1)))[1:]
    figures, named = _figures(grid)[:, head + 1 :], grid.told(lambda text: stands(text, contests))
    for island in reversed(islands):
        for at in reversed(island):
            cells = grid.codes[at, head + 1 :]
            alone = cells[(cells != 0) & ~figures[island].any(axis=0)]
            answers = named | grid.told(_AN_ANSWER.fullmatch) if _OF_A_BALLOT.fullmatch(grid.text(head, at)) else None
            voteless = cells[named[cells] & ~figures[at : island[-1] + 1].any(axis=0)]
            if (answers is not None and answers[alone].any()) or np.bincount(voteless).max(initial=0) > 2:
                return at
    return -1


def _figures(grid: Grid) -> Flags:
    return np.asarray(np.array([FIGURE.fullmatch(text.strip()) is not None for text in grid.texts])[grid.codes])


def _value(text: str) -> int:
    return int(text[:9]) if text.isdecimal() else 0


def _numbers_rows(heading: str) -> bool:
    return kind_of(heading) == "number" or folded(heading) in COUNTING


def _stretches(lines: npt.NDArray[np.intp]) -> list[list[int]]:
    return [one.tolist() for one in np.split(lines, np.flatnonzero(np.diff(lines) > 1) + 1) if len(one)]


def going_on_beside(grid: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Refuse rows to the right of a table, beyond an empty column, that are made like its own (T332)."""
    islands = _stretches(np.flatnonzero(grid.codes[:_WIDEST, :WITHIN].any(axis=1)))
    for left, right in (pair for pair in pairwise(islands[:2]) if 1 < len(pair[1]) <= len(pair[0])):
        rows = np.flatnonzero(grid.codes[right].any(axis=0))[:_MOST].tolist()
        number = next((nth for nth, at in enumerate(left) if _numbers_rows(grid.text(rows[0] - 1, at))), None)
        cells = [[grid.text(row, at).strip() for row in rows] for at in right]
        if number is None or number >= len(right) - 1 or len({*cells[number]} - {""}) < len(rows):
            continue
        own = [{grid.text(row, at).strip() for row in range(rows[0], rows[0] + _MOST)} for at in left]
        if _made_alike(cells, own, number, contests):
            yield tables_abreast(grid.place(rows[0], right[0]))


def _made_alike(
    cells: Sequence[Sequence[str]], own: Sequence[set[str]], number: int, contests: Sequence[Contest]
) -> bool:
    """Whether columns of `cells` hold what a table's `own` do. All candidates once, from 1, are only a key."""
    alike = [_are_like(new, known, contests) for new, known in zip(cells, own, strict=False)]
    if any(_names_somebody(text, contests) for column in cells for text in column):
        lists = [sorted(who.name for who in one.candidates) for one in contests if one.candidates[2:]]
        return all(alike) and not (cells[number][0] == "1" and sorted(cells[-1]) in lists)
    marks, known = ({""}.union(*columns[number + 1 :]) for columns in (cells, own))
    return len(cells) == len(own) and all(alike[: number + 1]) and marks <= known


def _are_like(cells: Sequence[str], known: set[str], contests: Sequence[Contest]) -> bool:
    """Whether cells hold what a column is `known` to, but for other candidates and other digits."""

    def form(text: str) -> object:
        return _names_somebody(text, contests) or _DIGITS.sub("0", text)

    return {*map(form, cells)} <= {"", *map(form, known)}


def _names_somebody(text: str, contests: Sequence[Contest]) -> bool:
    return any(text.startswith(who.key) for one in contests for who in one.candidates)
