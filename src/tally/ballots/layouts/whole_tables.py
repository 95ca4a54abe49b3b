"""Whole tables next to one another (各自完整的并排表): each under its office, an empty column between them.

They share nothing, not even their rows: each has its own 票号 or 张数, its own length, its own foot.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import filterfalse

import numpy as np

from tally.ballots.heading_words import BOOKKEEPING, COUNTING, WRITE_IN, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.arranging import cut
from tally.ballots.layouts.layout import WITHIN, Part, Setting, kind_of
from tally.ballots.layouts.office_titles import committees_in, titled
from tally.ballots.layouts.stacked import INSIDE
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.ballots.layouts.tallies.tally_sheet import tally_sheet
from tally.domain.election import Contest
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_ANOTHER_VOTE = regex("书记|常委|预选|推荐")
_OF_A_BALLOT = frozenset({"number", "times", "void", "remark"})  # in one table alone, these may be meant for all


def whole_tables(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Read each table as if it were a sheet; none unless all that the sheet holds is such tables, made alike."""
    edges = np.flatnonzero(np.diff(grid.codes.any(axis=1), prepend=False, append=False)).reshape(-1, 2).tolist()
    if not 1 < len(edges) <= len(contests):
        return []
    tables = {}
    for table in (cut(grid, 0, grid.rows, range(*ends)) for ends in edges):
        if contest := _office_over(table, contests):
            tables[contest.id] = contest, cut(table, 0, _length(table), range(table.columns))
    if len(tables) < len(edges) or len({_own_columns(table) for _, table in tables.values()}) > 1:
        return []
    found = [_parts(table, contest, setting) for contest, table in tables.values()]
    return [part for parts in found for part in parts] if all(found) else []


def _parts(table: Grid, contest: Contest, setting: Setting) -> list[Part]:
    if blocks_of(table):
        return tally_sheet(table, [contest], setting)
    found = next(filter(None, (layout(table, [contest], setting) for layout in INSIDE)), list[Part]())
    return [part if part.layout == "transposed" else replace(part, layout="side-by-side") for part in found]


def _length(table: Grid) -> int:
    return int(np.flatnonzero(table.codes.any(axis=0))[-1]) + 1


def _office_over(table: Grid, contests: Sequence[Contest]) -> Contest | None:
    words = [*table.words_within(WITHIN)]
    named = {one.id: one for text in words if (one := titled(text, contests))}
    committees = committees_in("|".join(filterfalse(_ANOTHER_VOTE.search, words)))  # the layouts test the names
    named = named or {one.id: one for one in contests if committees & committees_in(one.office)}
    return named.popitem()[1] if len(named) == 1 else None


def _own_columns(table: Grid) -> frozenset[str]:
    texts = [table.texts[code] for code in table.used(table.codes)]
    written_in = any(map(is_write_in, texts)) and not blocks_of(table)  # a tally sheet has them only if there are any
    kept = (heading for heading in map(folded, texts) if heading in COUNTING or heading in BOOKKEEPING)  # 序号, 组别
    return _OF_A_BALLOT.intersection(map(kind_of, texts)).union(kept, [WRITE_IN] * written_in)
