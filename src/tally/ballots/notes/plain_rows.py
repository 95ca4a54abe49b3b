"""A sheet of totals (汇总、统计) without its table: the figures are compared, and the rest is words like any."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import compress

import numpy as np

from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.tallies.number_labels import is_label
from tally.ballots.total_rows import is_called_total
from tally.ballots.weighty_words import weight
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_result
from tally.sheets.grid import Grid

_MOST = 200  # rows, and cells of one
_ADDED = 3  # lines
_NARROW = 8  # cells; a wider row tells of a life
_SIGNS = frozenset("○×")  # below a list, and beside nobody's name, they are a note on ballots
_OF_THE_VOTE = regex("票|候选|选举|另有|录")
_PLAIN = regex(r"[\d.]*[%票]?|[正止下丅丁T一 ]+|[未不]?(当选|过半数?)|落选|[是否/—-]|序号|第?\w{1,2}组")


def _is_plain(text: str, people: Container[str]) -> bool:
    """Whether a cell is one that every table of totals has: a name among `people` (keys), a figure, a heading."""
    if _PLAIN.fullmatch(text.strip()) or name_key(text) in people:
        return True
    return kind_of(text) not in ("", "number") or is_label(text) or is_called_total(text) or is_result(text)


def _is_a_plain_row(texts: Sequence[str], people: Container[str]) -> bool:
    """Whether the filled cells of a row are a line of such a table."""
    named = any(name_key(text) in people for text in texts)
    return len(texts) > 1 and (named or not texts[0].isdecimal()) and all(_is_plain(text, people) for text in texts)


def standing_out(grid: Grid, rows: Sequence[int], people: Container[str], *, private: bool) -> Iterator[list[str]]:
    """Yield what some rows have that is no part of a table: a text alone, the row of a candidate that fills other
    cells than the rest or stands once more, and words of weight. Of a `private` list no row is yielded whole."""
    cells = [{at: text for at, text in enumerate(grid.row_texts(row)[:_MOST]) if text.strip()} for row in rows]
    of_people = [any(name_key(text) in people for text in row.values()) for row in cells]
    shapes = Counter(map(tuple, compress(cells, of_people)))
    prose = 2 * sum(len(row) == 1 for row in cells) > len(cells) and not private
    below = next((at for at in range(1, len(rows))[: -_ADDED - 1 : -1] if rows[at] > rows[at - 1] + 1), len(rows))
    again, plain = _once_more(cells, people), [_is_a_plain_row([*row.values()], people) for row in cells]
    for at, (row, named) in enumerate(zip(cells, of_people, strict=True)):
        texts = [*row.values()]
        running = prose and at < below  # what follows the last empty row of a text was added to it
        lone = len(texts) == 1 and not (running or is_likely_name(texts[0]) or texts[0].isascii())
        odd = named and shapes.total() > 2 and (at in again or shapes[tuple(row)] == 1) and 1 < len(texts) <= _NARROW
        odd |= len(texts) > 1 and not plain[at] and 3 * sum(plain) >= 2 * len(cells)  # among rows of figures
        weighty = (text for text in texts if weight(text) and not _PLAIN.fullmatch(text))
        marks = at >= below and not _SIGNS.isdisjoint(texts) and not any(map(is_likely_name, texts))
        if lone or marks or (odd and not private):
            yield texts
        elif said := [text for text in weighty if not private or _OF_THE_VOTE.search(text)]:
            yield [*(text for text in texts if name_key(text) in people), *said]


def _once_more(rows: Sequence[Mapping[int, str]], people: Container[str]) -> list[int]:
    """Return which rows have a figure for somebody who has one further up, where few do."""
    first: dict[str, int] = {}
    again = []
    for at, row in enumerate(rows):
        name = next((key for key in map(name_key, row.values()) if key in people), "")
        if name and any(map(str.isdecimal, row.values())) and first.setdefault(name, at) != at:
            again.append(at)
    return again if 2 * len(again) < len(first) else []


def without_plain_rows(grid: Grid, people: Container[str]) -> Grid:
    """Return a sheet in which those rows are empty, down to any heading 票号; of a person's row that says more, the
    name and the words are left."""
    codes = grid.codes.copy()
    for row in np.flatnonzero(codes.any(axis=0))[:_MOST].tolist():
        cells = {at: text for at, text in enumerate(grid.row_texts(row)[:_MOST]) if text.strip()}
        named = {at for at, text in cells.items() if name_key(text) in people}
        if any("票" in text and kind_of(text) == "number" for text in cells.values()):
            break
        if _is_a_plain_row([*cells.values()], people):
            codes[[*cells], row] = 0
        elif named:
            codes[[at for at, text in cells.items() if at not in named and _is_plain(text, people)], row] = 0
    return replace(grid, codes=codes)
