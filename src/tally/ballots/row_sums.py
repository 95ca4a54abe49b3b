"""Columns in which a sheet adds up each ballot (已选、赞成数): they are neither a candidate's nor 张数."""

from __future__ import annotations

from tally.ballots.heading_words import HEADER_WITHIN, NEVER_READ, folded
from tally.domain.legend import WORDS, fold
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_ROW_SUM = regex(
    r"(不?赞成|不?同意|反对|弃权)[人票]?(个?数|合计)?|(选中|[已所]选|画|[画划打]?[○〇√×圈叉勾]的?|空[格白]?)[人票]?(个?数|合计)"
    r"|已选|[合小总共]计|总数"
)


def is_row_sum(grid: Grid, heading: str, column: int, rows: range) -> bool:
    """Tell whether a column holds how many each ballot chose: figures under a heading that says so."""
    return _ROW_SUM.fullmatch(heading) is not None and all_figures(grid, column, rows)


def row_sums(grid: Grid) -> set[int]:
    """Return the columns that add up each ballot, behind others of names or signs: 赞成 heads many kinds of table."""
    for row in grid.rows_with(lambda text: _ROW_SUM.fullmatch(folded(text)), HEADER_WITHIN, digits=False)[:1]:
        headings, below = [*map(folded, grid.row_texts(row))], range(row + 1, grid.rows)
        sums = {at for at, text in enumerate(headings) if text not in NEVER_READ and is_row_sum(grid, text, at, below)}
        ticked = {text for at, text in enumerate(headings) if at not in sums}
        sums = {at for at in sums if headings[at] not in ticked}  # else somebody's column of 赞成 without a tick
        marks = (at for at in sums if headings[at] in WORDS)  # the only one under somebody's name
        sums -= {at for at in marks if any(is_likely_name(folded(grid.text(up, at))) for up in range(row))}
        before = range(min(sums, default=0))
        signs = sum(fold(grid.text(row + 1, at)) in ("○", "×", "√") for at in before)
        a_ballot = any(fold(grid.text(row, at)) in ("○", "×", "√") for at in before)
        if (signs > 1 and not a_ballot) or sum(is_likely_name(headings[at]) for at in before) > 2:
            return sums
    return set()


def all_figures(grid: Grid, column: int, rows: range) -> bool:
    """Tell whether figures are all that stands below a heading, which may come again on each page."""
    own = grid.text(rows.start - 1, column).strip()
    cells = (grid.text(row, column).strip() for row in rows)
    return all(not cell or cell.isdecimal() or cell == own for cell in cells)
