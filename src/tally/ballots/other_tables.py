"""Several tables on one sheet (一张工作表里的几张表): ballots that the layout which was recognised has not read.

The first layout that knows a sheet takes it. So whatever it leaves is cut at its empty rows and columns, and each piece
is offered to all layouts again.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain, islice

import numpy as np
import numpy.typing as npt

from tally.ballots.heading_words import NEVER_READ
from tally.ballots.layouts.arranging import cut
from tally.ballots.layouts.layout import WITHIN, Setting, stands
from tally.ballots.layouts.tallies.tally_blocks import Block, blocks_of
from tally.ballots.notes.unused_text import lines_read
from tally.ballots.remarks import Pile
from tally.ballots.total_rows import is_called_total
from tally.ballots.which_layout import parts_of
from tally.domain.election import Contest
from tally.domain.legend import WORDS, fold
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error
from tally.domain.regex import regex
from tally.sheets.annotations import is_result
from tally.sheets.grid import Codes, Flags, Grid

_MARKS = frozenset({*"○×√01是否", *WORDS})
_NO_BALLOT = regex("示例|样[例票]|票样|过半|当选|核对|是否")
_A_SIGN = regex(r"(?i)[○×√*+12a-z是]|true|\d\d?([,、]\d\d?)+")  # any typist's, or the numbers of those chosen
_SIGNS = 24  # cells, besides each team's number and its void ballots
_PIECES = 4  # at each end
_LISTS, _A_LIST = 4, 200  # rows of names, more than a result has; characters of one
_FEWEST = 2  # ballots: one may be an example


def ballots_beside_figures(grid: Grid, contests: Sequence[Contest], setting: Setting) -> int | None:
    """Return the row in which a table of single ballots begins, where another table has people and their votes."""
    codes = _without_figures(grid, blocks_of(grid))
    rest = replace(grid, codes=codes)
    tables = ((band.start, table) for band in _runs(codes.any(axis=0)) for table in _pieces(rest, band))
    some = ((row, one) for row, one in tables if one.filled() < grid.filled())
    return next((row for row, one in some if _layout(one, contests, setting) or _lists_names(one, contests)), None)


def signs_beside_figures(grid: Grid, contests: Sequence[Contest]) -> bool:
    """Tell whether much of what a tally sheet has besides its figures is signs: ballots that no layout can read."""
    if not (blocks := blocks_of(grid)):
        return False
    codes = _without_figures(grid, blocks)
    for block in blocks:  # ticks in a candidate's own row are about that person
        rows, people = range(block.row, block.end), block.columns["person"]
        codes[:, [row for row in rows if (name := grid.text(row, people)) and stands(name, contests)]] = 0
    texts = ((code, fold(grid.texts[code])) for code in grid.used(codes))
    signs = grid.among([code for code, text in texts if text in WORDS or _A_SIGN.fullmatch(text)])[codes].sum()
    return bool(signs >= _SIGNS + 2 * len(blocks) and 5 * signs > 2 * np.count_nonzero(codes))


def _without_figures(grid: Grid, blocks: Sequence[Block]) -> Codes:
    codes = grid.codes.copy()
    for block in blocks:
        codes[min(block.columns.values()) : max(block.columns.values()) + 1, block.row : block.end] = 0
    return codes


def ballots_left_over(grid: Grid, piles: Sequence[Pile], layout: str, setting: Setting) -> Iterator[Problem]:
    """Refuse a further table of the same contests' ballots round those that a `layout` has read (T858)."""
    if not any(pile.batch.ballots for pile in piles):
        return
    rows, columns = _read(grid, piles)
    contests, bands = [pile.contest for pile in piles], _runs(grid.codes.any(axis=0) & ~rows)
    bands += [band[:-heads] for band in bands for heads in (1, 2) if rows[band.stop : band.stop + 1].any()]
    pieces = (table for band in bands for table in _pieces(grid, band))
    around = (
        table
        for table in pieces
        if _layout(table, contests, setting) or _lists_names(table, setting.contests or contests)
    )
    worked_out = grid.told(NEVER_READ.__contains__)[grid.codes[:, :WITHIN]].any(axis=1)  # 已选, 提示
    beside = (cut(grid, 0, WITHIN, run) for run in _runs(~columns & ~worked_out) if len(run) > 1)
    # A layout knows its own kind of columns, and need not take a mark from each.
    abreast = (table for table in beside if _layout(table, contests, setting) not in ("", layout))
    for table in islice(chain(around, abreast), 1):
        remedy = say("是选票的，连表头移到另一个文件，一起计票；不是的，删去")
        yield error("T858", table.place(0, 0), say("这里还有一张排法不同的录入表，读不到"), remedy)


def without_ballots(grid: Grid, piles: Sequence[Pile]) -> Grid:
    """Return a sheet in which the rows of the piles' ballots, and their headings, are empty."""
    rows, _ = _read(grid, piles)
    return replace(grid, codes=grid.codes * ~(rows | np.roll(rows, -1)))


def _read(grid: Grid, piles: Sequence[Pile]) -> tuple[Flags, ...]:
    return tuple(np.any(flags, axis=0) for flags in zip(*(lines_read(grid, pile) for pile in piles), strict=True))


def _pieces(grid: Grid, band: range) -> Iterator[Grid]:
    """Yield what stands between empty columns in a band of rows."""
    for columns in _runs(grid.codes[:, band.start : band.stop].any(axis=1)) if len(band) > _FEWEST else ():
        yield cut(grid, band.start, band.stop, columns)


def _runs(flags: npt.ArrayLike) -> list[range]:
    edges = np.flatnonzero(np.diff(flags, prepend=False, append=False)).reshape(-1, 2).tolist()
    return [range(*run) for run in (*edges[:_PIECES], *edges[_PIECES:][-_PIECES:])]


def _layout(table: Grid, contests: Sequence[Contest], setting: Setting) -> str:
    """Return the layout that finds ballots, however faulty: a slip in them must not hand the sheet to their sums."""
    words = "".join("".join(table.words_within(WITHIN)).split())
    if not any(who.key in words for contest in contests for who in contest.candidates[:WITHIN]):
        return ""
    with suppress(Problems):
        for part in parts_of(table, contests, replace(setting, layout="")):
            arranged = part.grid or table
            if part.layout != "tally-sheet":
                rows = map(arranged.row_texts, range(1, min(arranged.rows, WITHIN)))
                return part.layout if sum(_is_a_ballot(row, part.contest) for row in rows) >= _FEWEST else ""
    return ""


def _lists_names(table: Grid, contests: Sequence[Contest]) -> bool:
    """Tell whether row after row has candidates' names written out and little else: no layout takes these without
    their 票号."""

    def is_a_list(text: str) -> bool:
        bare = "".join(text[:_A_LIST].split())
        named = ([who.key for who in one.candidates[:WITHIN] if who.key in bare] for one in contests)
        return any(keys[1:] and len(bare) < sum(len(key) + 1 for key in keys) for keys in named)

    rows = map(table.row_texts, range(min(table.rows, WITHIN)))
    return sum(any(map(is_a_list, row)) and not _NO_BALLOT.search("".join(row)) for row in rows) >= _LISTS


def _is_a_ballot(texts: Sequence[str], contest: Contest) -> bool:
    label = "" if texts[0] in WORDS else texts[0]
    if is_result(label) or is_called_total(label) or _NO_BALLOT.search(label):
        return False
    marks = sum(fold(text) in _MARKS for text in texts)
    listed = any(sum(who.key in text for who in contest.candidates[:WITHIN]) > 1 for text in texts)
    figures = sum(text.isdecimal() and text not in _MARKS for text in texts[1:])
    return listed or marks > 2 * figures or any(fold(text) in ("○", "×") for text in texts)
