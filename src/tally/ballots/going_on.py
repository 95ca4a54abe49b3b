"""Ballots that go on beyond a gap (接着录的票), without headings of their own.

A number and a name make a ballot where names are written out, and also a line in a table of votes, which is left out.
They are told apart by whether they fit the headings of the ballots before them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

import numpy as np

from tally.ballots.headings import COUNTING, folded
from tally.ballots.layouts.layout import WITHIN, kind_of, stands
from tally.ballots.layouts.names import headings_of_names
from tally.ballots.next_table import tables_abreast
from tally.domain.election import Contest
from tally.domain.problem import Problem
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_MOST = 32  # stretches of rows, and rows beside a table, that are looked at
_WIDEST = 256  # columns
_DIGITS = regex(r"\d+")


def last_ballot(grid: Grid, head: int, contests: Sequence[Contest], heads_a_table: Callable[[str], object]) -> int:
    """Return the last row that fits headings over names: it has a 票号, a candidate under such a heading, and figures
    only where a heading asks for them. A list of the elected looks the same, but is short and under its own words."""
    row, lists = headings_of_names(grid)
    if row != head:
        return head
    headings = grid.row_texts(head)
    figures = np.array([text.strip().isdecimal() for text in grid.texts])[grid.codes]
    no_figures = [at for at, text in enumerate(headings) if at in lists or not text.strip()]
    named = grid.told(lambda text: stands(text, contests))[grid.codes[[*lists]]].any(axis=0)
    fit = np.flatnonzero(figures[[*map(kind_of, headings)].index("number")] & named & ~figures[no_figures].any(axis=0))
    headed = np.asarray(grid.told(heads_a_table)[grid.codes].any(axis=0) & ~figures.any(axis=0))
    last, people = head, max((len(one.candidates) for one in contests), default=0)
    for stretch in np.split(fit, np.flatnonzero(np.diff(fit) > 1) + 1)[-_MOST:] if len(fit) else ():
        if len(stretch) > people or not headed[last + 1 : stretch[0]].any():
            last = max(last, int(stretch[-1]))
    return last


def going_on_beside(grid: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Refuse rows to the right of a table, beyond an empty column, that are made like its own (T332)."""
    used = np.flatnonzero(grid.codes[:_WIDEST, :WITHIN].any(axis=1))
    left, *others = np.split(used, np.flatnonzero(np.diff(used) > 1) + 1)
    for right in (columns for columns in others[:1] if 1 < len(columns) <= len(left)):
        rows = np.flatnonzero(grid.codes[right].any(axis=0))[:_MOST].tolist()
        headings = [grid.text(rows[0] - 1, at) for at in left]
        number = next(
            (at for at, text in enumerate(headings) if kind_of(text) == "number" or folded(text) in COUNTING), None
        )
        cells = [[grid.text(row, at).strip() for row in rows] for at in right]
        if number is None or number >= len(right) - 1 or len({*cells[number]} - {""}) < len(rows):
            continue
        named = any(_names_somebody(text, contests) for column in cells for text in column)
        own = ({grid.text(row, at).strip() for row in range(rows[0], rows[0] + _MOST)} for at in left)
        pairs = enumerate(zip(cells, own, strict=False))
        alike = (_are_like(new, known, contests, exactly=at > number and not named) for at, (new, known) in pairs)
        if (named or len(right) == len(left)) and all(alike):
            yield tables_abreast(grid.place(rows[0], int(right[0])))


def _are_like(cells: Sequence[str], known: set[str], contests: Sequence[Contest], *, exactly: bool) -> bool:
    """Whether cells hold what a column is `known` to: `exactly` that, or other candidates and other digits."""

    def form(text: str) -> object:
        return text if exactly else _names_somebody(text, contests) or _DIGITS.sub("0", text)

    return {*map(form, cells)} <= {"", *map(form, known)}


def _names_somebody(text: str, contests: Sequence[Contest]) -> bool:
    return any(text.startswith(who.key) for one in contests for who in one.candidates)
