"""Cells that nobody reads and that set some ballots, or some candidate's figures, apart from the others.

Whatever a column is called, whoever writes something else beside a few rows than beside all the rest means something
by it: that these do not count, or count otherwise. So they are found by their place and not by their words.
"""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from tally.ballots.hand_spellings import are_strokes, in_figures
from tally.ballots.heading_words import BOOKKEEPING, HEADER_WITHIN, HINTS, NEVER_READ, folded
from tally.ballots.heaps.heaps_in_words import several_in_remark
from tally.ballots.layouts.layout import Part
from tally.ballots.layouts.tallies.number_labels import is_label
from tally.ballots.layouts.tallies.tally_blocks import IN_STROKES, Block, blocks_of
from tally.ballots.layouts.tallies.tally_cells import as_read
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.remarks import Cell, Pile
from tally.ballots.row_sums import row_sums
from tally.ballots.tally_checks.summary import team_columns
from tally.ballots.tally_checks.team_figures import OF_A_TEAM
from tally.ballots.unfollowed.harmless import is_harmless
from tally.ballots.unfollowed.unread_columns import for_other_ends
from tally.domain.election import Election
from tally.domain.legend import WORDS, Mark, fold
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_day
from tally.sheets.grid import Grid, Rows

_BESIDE_VOTES = regex(
    "[序编]号|名次|排[名序]|[率比%％]|年龄|出生|[合总共累]计|过半|半数|正字|页|[相之]差|差额|其中(?!无效|废|重复)|张数$"
)
_VOID_AS = ("有记号", "破损", "非本次选票", "无法辨认")  # 超选 is what the template hints itself
_A_FIGURE = regex(r"(?<![\d.:：/第])(?<!\w-)\d{1,6}(?![\d.:：/%％年月日时点名位次页组-])")


def set_apart(grid: Grid, parts: Sequence[Part], piles: Sequence[Pile], election: Election) -> dict[Cell, str]:
    """Return such cells of a sheet that was read in these `parts`, unless its layout has spoken of its columns."""
    if tallied := [(pile, part.contest) for part in parts for pile in part.tallied]:
        return _beside_figures(grid, whole=all(pile.ballots >= election.ballots_due(of) for pile, of in tallied))
    told = any(problem.code == "T885" for part in parts for problem in part.problems)
    return {} if told else _beside_ballots(grid, piles)


def _beside_ballots(grid: Grid, piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return the cells of unread columns in which at most a quarter of the ballots have anything but the usual,
    or anything but what a column that is read has."""
    if not piles or any(pile.across or not pile.batch.ballots for pile in piles):
        return {}
    top, left = grid.cell_of(0, 0)
    read = {column - left for pile in piles for column in _read(pile)}
    unread = [column for column in range(grid.columns) if column not in read]
    if not unread:
        return {}
    rows = np.unique(np.concatenate([pile.cells[0].ravel() for pile in piles])) - top
    above = range(max(rows[0] - HEADER_WITHIN, 0), rows[0])
    known = {at for row in above for at in for_other_ends(grid.row_texts(row))} | row_sums(grid)
    found: dict[Cell, str] = {}
    signs = grid.told(lambda text: fold(text) in ("○", "×", *_VOID_AS))
    for column in known.intersection(unread) if signs.any() else ():  # a row that was typed one column off
        astray = rows[signs[grid.codes[column, rows]]].tolist()
        if 4 * len(astray) <= len(rows):
            found |= {grid.cell_of(row, column): grid.text(row, column) for row in astray}
        elif {"○", "×"} <= {fold(grid.text(row, column)) for row in astray}:  # somebody who is called like a heading
            found |= {grid.cell_of(row, column): grid.text(row, column) for row in above if grid.codes[column, row]}
    for column in {at for row in above for at in unread if grid.text(row, at) in NEVER_READ}:
        found |= _typed_over(grid, rows, column)
    for column in (column for column in unread if column not in known):
        codes = grid.codes[column, rows]
        expected = (np.bincount(codes).argmax(), *(grid.codes[at, rows] for at in read if 0 <= at < grid.columns))
        others = rows[min((codes != usual for usual in expected), key=np.count_nonzero)].tolist()
        texts = {row: grid.text(row, column) for row in others} if 4 * len(others) <= len(rows) else {}
        found |= {grid.cell_of(row, column): text for row, text in texts.items() if not is_plain(text)}
    return found | {cell: text for pile in piles for cell, text in _slipped_out(grid, pile, unread).items()}


def _slipped_out(grid: Grid, pile: Pile, unread: Sequence[int]) -> dict[Cell, str]:
    """Return the lists of candidates beside ballots that approve nobody, be they ever so many: answers that lie one
    column off. Where others have such a list as well, it is another question."""
    rows = pile.cells[0][0] - grid.cell_of(0, 0)[0]
    nobody = ~(pile.batch.marks == int(Mark.APPROVE)).any(axis=0)
    if not nobody.any():
        return {}
    names = [who.name for who in pile.contest.candidates]
    lists = grid.told(lambda text: sum(name in text for name in names) >= min(pile.contest.seats, 2))
    listed = ((column, lists[grid.codes[column, rows]]) for column in unread)
    cells = ((row, column) for column, has in listed if not has[~nobody].any() for row in rows[has].tolist())
    return {grid.cell_of(*cell): grid.text(*cell) for cell in cells}


def _typed_over(grid: Grid, rows: Rows, column: int) -> dict[Cell, str]:
    """Return the words beside a few ballots in a column that the entry workbook works out itself."""
    words = grid.told(
        lambda text: not text.isascii() and text not in HINTS and (several_in_remark(text) or not is_plain(text))
    )
    some = rows[words[grid.codes[column, rows]]].tolist()
    if 4 * len(some) > len(rows):  # somebody's own formula, or a name that many have written in
        names = {code for code in grid.used(grid.codes[column, some]) if is_likely_name(grid.texts[code])}
        some = [row for row in some if grid.codes[column, row] in names]
    return {grid.cell_of(row, column): grid.text(row, column) for row in some}


def _read(pile: Pile) -> list[int]:
    origin = pile.batch.origin
    return [*pile.batch.columns.values()] if origin is None else np.unique(origin.columns).tolist()


def is_plain(text: str) -> bool:
    """Whether a text beside a ballot is known to leave it as it is."""
    return not is_a_mark(text) and (is_harmless(text) or is_day(text))


def is_a_mark(text: str) -> bool:
    """Whether a text is an answer on a ballot, as a sign or a word."""
    return fold(text) in ("○", "×", *WORDS)


def _beside_figures(grid: Grid, *, whole: bool) -> dict[Cell, str]:
    """Return the unread cells of a tally sheet that give a candidate a figure which is none of those read; columns of
    teams or boxes must add up to the approvals. Full columns that mostly agree with the `whole` count are a recount
    of it, and held against its result elsewhere (`by_hand.results`)."""
    blocks = blocks_of(grid)
    found: dict[Cell, str] = {}
    for block in blocks:
        abreast = [other for other in blocks if other.row == block.row]
        read = {column for other in abreast for column in other.columns.values()}
        people = {row: own for row in range(block.row + 1, block.end) if (own := _figures(grid, row, abreast))}
        rows = [row for row in people if not any(map(is_label, grid.row_texts(row)))]
        columns = [at for at in range(grid.columns) if at not in read and _may_hold_votes(grid, block.row, at)]
        approvals = {row: sum(_said(grid, row, [other.columns["approve"] for other in abreast])) for row in rows}
        named = team_columns(grid, block.row, columns, approvals) if len(abreast) == 1 else {}
        teams = [at for at in columns if at in named or OF_A_TEAM.search(_heading(grid, block.row, at))]
        columns = [at for at in columns if not (teams and is_sum(_heading(grid, block.row, at)))]  # of some teams
        others = {
            (at,): [row for row in rows if {*_said(grid, row, [at])} - people[row]]
            for at in columns
            if at > block.columns["person"] and at not in teams and any(any(_said(grid, row, [at])) for row in rows)
        }
        apart = [row for row in rows if sum(_said(grid, row, teams)) not in (0, approvals[row])]
        for some, lines in (*others.items(), (teams, apart)):
            full = all(grid.text(row, at).isdecimal() for row in rows for at in some)
            alike = sum(sum(_said(grid, row, some)) == approvals[row] for row in rows)
            if not (whole and full and 2 * alike > len(rows)):
                cells = ((row, at) for row in lines for at in some if _said(grid, row, [at]))
                found |= {grid.cell_of(*cell): f"{grid.text(block.row, cell[1])} {grid.text(*cell)}" for cell in cells}
    return found


def _heading(grid: Grid, row: int, column: int) -> str:
    """Return a column's heading; where it has none, what stands above."""
    return folded(grid.text(row, column)) or folded(grid.text(max(row - 1, 0), column))


def _may_hold_votes(grid: Grid, row: int, column: int) -> bool:
    heading = _heading(grid, row, column)
    drawn = IN_STROKES.search(grid.text(row, column)) or "正字" in grid.text(row, column)
    return not (heading in BOOKKEEPING or _BESIDE_VOTES.search(heading) or drawn)


def _said(grid: Grid, row: int, columns: Sequence[int]) -> list[int]:
    texts = (grid.text(row, column).strip() for column in columns)
    drawn = (in_figures(text) if "正" in text and are_strokes(text) else text for text in texts)
    return [int(figure) for text in drawn for figure in _A_FIGURE.findall(text)]


def _figures(grid: Grid, row: int, blocks: Sequence[Block]) -> set[int]:
    """Return the figures of a person's row, team by team, with their sums; none for another row."""
    teams = [
        [as_read(grid, one, kind, grid.text(row, at)) for kind, at in one.columns.items() if kind != "person"]
        for one in blocks
    ]
    if not all(text.isdecimal() and len(text) < 10 for team in teams for text in team):
        return set()
    figures = [[*map(int, team)] for team in teams]
    sums = [*map(sum, zip(*figures, strict=False))]
    return {figure for line in (*figures, sums) for figure in (*line, sum(line))}
