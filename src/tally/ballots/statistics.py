"""Tables of votes that somebody made beside the ballots (旁边的统计表): they add up what is there, and may be old.

Such a table is parted from the ballots by an empty column or row, or has names where 票号 stood. It is left out,
which is said; a sheet that holds nothing but figures is a tally sheet.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cache

import numpy as np

from tally.ballots.going_on import FIGURE, going_on_beside, last_ballot, last_column
from tally.ballots.layouts.arranging import cut
from tally.ballots.layouts.layout import WITHIN, Setting, best_contest, keys_of, kind_of
from tally.ballots.layouts.like_figures import like_figures
from tally.ballots.layouts.lists.names import headings_of_names
from tally.ballots.layouts.long import headings_of
from tally.ballots.layouts.tallies.number_labels import NUMBERS, number_said
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.ballots.other_tables import ballots_beside_figures, signs_beside_figures
from tally.ballots.remarks import speaks_of_ballots
from tally.ballots.tall_ballots import further_rows
from tally.ballots.unfollowed.routine_words import is_routine
from tally.ballots.unfollowed.unread_words import not_followed
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, refuse
from tally.domain.regex import regex
from tally.names.normalise import find_person
from tally.sheets.annotations import is_remark, is_total
from tally.sheets.grid import Codes, Flags, Grid

_LABEL = regex(r".{0,12}(得票|票数|统计|计票|结果|名次|排名|[应当]选|落选|过半|[赞成对同意权效]率|百分比).{0,8}")
_MOST_GAPS = 32
_A_LABEL = 5  # characters, at most
_HEADS = frozenset({"person", "approve", "oppose", "abstain", "unclear"})
_YES_OR_NO = frozenset({"是", "否"})


def ballots_head(grid: Grid, contests: Sequence[Contest]) -> int | None:
    """Return the row that heads single ballots: 票号 with candidates beside it, or with a column of names or signs."""
    for row in grid.rows_with(lambda text: kind_of(text) == "number", WITHIN, digits=False):
        if best_contest(grid.row_texts(row), contests) is not None:
            return row
    names, _ = headings_of_names(grid)
    head = headings_of(grid)[0] if names is None else names
    return None if head in {block.row for block in blocks_of(grid)} else head


def without_statistics(grid: Grid, contests: Sequence[Contest], setting: Setting) -> tuple[Grid, list[Problem]]:
    """Return the sheet without tables of votes to the right of its ballots, above and below them, and what is said
    (T318). Raises `Problems`: T515 where a tally sheet stands beside the ballots and cannot be told apart, T331 where
    ballots only look like one, T332 where they go on to the right."""
    refuse(like_figures(grid))
    refuse(() if setting.profile else going_on_beside(grid, contests))
    head = ballots_head(grid, contests)
    if head is None and not setting.profile and grid.told(lambda text: kind_of(text) == "person").any():
        head = ballots_beside_figures(grid, contests, setting)
        refuse(_with_a_tally_sheet(grid) if head is None and signs_beside_figures(grid, contests) else ())
    if head is None:
        return grid, []
    problems = []
    above = np.flatnonzero(~grid.codes[:, :head].any(axis=0)).tolist()
    if above and _adds_up(grid, grid.codes[:, : above[-1]], contests):
        problems.append(_left_out(grid, grid.codes, 0, 0))
        grid, head = cut(grid, above[-1], grid.rows, range(grid.columns)), head - above[-1]
    columns = _gaps(~np.asarray(grid.codes.any(axis=1)))
    tables = (column for column in columns if _adds_up(grid, grid.codes[column:], contests))
    right = _first_behind(tables, lambda: last_column(grid, head, contests))
    if right is not None:
        problems += (_left_out(grid, grid.codes[right:], 0, right), *_noted_in_it(grid, right, head, contests))
        grid = cut(grid, 0, grid.rows, range(right))
    tables = (row for row in _breaks(grid, head, contests) if _adds_up(grid, grid.codes[:, row:], contests))
    below = _first_behind(tables, lambda: last_ballot(grid, head, contests))
    if below is not None:
        problems.append(_left_out(grid, grid.codes[:, below:], below, 0))
        grid = cut(grid, 0, below, range(grid.columns))
    refuse(_with_a_tally_sheet(grid))
    return grid, problems


def _noted_in_it(grid: Grid, right: int, head: int, contests: Sequence[Contest]) -> list[Problem]:
    """Warn of sentences in a table to the right (T885): in the rows of ballots nobody else looks for any."""
    names = [name for one in contests for name in (one.office, *(who.name for who in one.candidates))]
    codes = grid.codes[right:, head + 1 :]
    used = (code for code in grid.used(codes) if len(grid.texts[code]) > _A_LABEL)
    noted = grid.among([code for code in used if not is_routine(grid.texts[code], names)])
    cells = ((head + 1 + row, right + column) for column, row in np.argwhere(noted[codes])[:_MOST_GAPS].tolist())
    return not_followed(grid, {grid.cell_of(*cell): grid.text(*cell) for cell in cells})


def _first_behind(tables: Iterator[int], end_of_ballots: Callable[[], int]) -> int | None:
    """Return where the first table behind the ballots begins. Most sheets have none, and their end is not sought."""
    end = cache(end_of_ballots)
    return next((start for start in tables if start > end()), None)


def _with_a_tally_sheet(grid: Grid) -> Iterator[Problem]:
    for block in blocks_of(grid)[:1]:
        found = say("这张工作表里既有逐张选票，又有计票的数，分不清计哪一种")
        remedy = say("把计票的表移到别的文件；要计的是计票单，移走逐张的选票")
        yield error("T515", grid.place(block.row), found, remedy)


def _gaps(empty: Flags) -> list[int]:
    """Return where the last stretches of empty rows or columns begin; for each, all behind it is looked through."""
    first: list[int] = np.flatnonzero(np.diff(empty, prepend=False) & empty)[-_MOST_GAPS:].tolist()
    return first


def _breaks(grid: Grid, head: int, contests: Sequence[Contest]) -> list[int]:
    """Return the rows below the `head` in which another table may begin: the empty ones, and the first that has 姓名 or
    a candidate under 票号."""
    empty = ~np.asarray(grid.codes.any(axis=0))
    empty[: head + 1] = empty[further_rows(grid)] = False
    rows = np.array(_gaps(empty), dtype=np.int64)
    number = next((at for at, text in enumerate(grid.row_texts(head)) if kind_of(text) == "number"), None)
    if number is not None and not grid.text(grid.rows - 1, number).isdecimal():
        named = grid.told(lambda text: kind_of(text) == "person" or _is_candidate(text, contests))
        rows = np.union1d(rows, np.flatnonzero(named[grid.codes[number, head + 1 :]])[:1] + head + 1)
    return [row for row in rows[rows > head].tolist() if not _goes_on(grid, row, contests)]


def _goes_on(grid: Grid, gap: int, contests: Sequence[Contest]) -> bool:
    """Whether the rows on both sides of a gap are a number and names: ballots with a name in each cell."""
    sides = (gap - 1, gap + int(grid.codes[:, gap:].any(axis=0).argmax()))
    return all(
        grid.text(row, 0).isdecimal() and any(_is_candidate(text, contests) for text in grid.row_texts(row) if text)
        for row in sides
    )


def _is_candidate(text: str, contests: Sequence[Contest]) -> bool:
    return any(find_person(text, keys_of(contest)) is not None for contest in contests)


def _adds_up(grid: Grid, codes: Codes, contests: Sequence[Contest]) -> bool:
    """Tell whether cells hold nothing but figures and what these are of, figures in no row without such a label."""
    texts = {code: grid.texts[code].strip() for code in grid.used(codes)}
    figures = [code for code, text in texts.items() if FIGURE.fullmatch(text)]
    labels = [code for code, text in texts.items() if text and code not in figures and _is_label(text, contests)]
    if not figures or not labels or len(figures) + len(labels) < sum(map(bool, texts.values())):
        return False
    return bool((np.isin(codes, labels).any(axis=0) | ~np.isin(codes, figures).any(axis=0)).all())


def _is_label(text: str, contests: Sequence[Contest]) -> bool:
    return (
        kind_of(text) in _HEADS
        or text in _YES_OR_NO
        or _LABEL.fullmatch(text) is not None
        or is_total(text)
        or (is_remark(text) and not speaks_of_ballots(text))
        or any(number_said(text, kind) is not None for kind in NUMBERS)
        or _is_candidate(text, contests)
    )


def _left_out(grid: Grid, codes: Codes, row: int, column: int) -> Problem:
    first = np.argwhere(codes.T)[0].tolist()
    found = say("选票旁边的统计表没有读入，票数从选票算")
    return info("T318", grid.place(row + first[0], column + first[1]), found)
