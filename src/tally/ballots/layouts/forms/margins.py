"""What people add round a form's questions: lines above the headings, and the columns that any ballot sheet has.

Those columns are handed on with the marks, so that they are read and checked as in a sheet typed ballot by ballot.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import islice, pairwise

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.form_headings import noted_columns
from tally.ballots.heading_words import BOOKKEEPING, CHECKED, COUNTING, VALID, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.arranging import cut
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.office_titles import OFFICE, titled
from tally.ballots.row_sums import is_row_sum
from tally.ballots.team_column import is_team_heading
from tally.domain.election import Contest
from tally.domain.legend import fold
from tally.domain.regex import regex
from tally.names.normalise import normalise
from tally.sheets.grid import Grid

_ABOVE = 3  # lines of several cells
_A_LINE = regex(r"[\d\s/.:年月日-]+[张人名票号]?|.{2,8}[:：].*")  # a figure, a day, or 单位：…
_HEADS_TOO = regex("[赞同反弃]|[划差]掉|另选")
_NAMES_AN_OFFICE = regex(OFFICE)


def row_of_questions(grid: Grid) -> int | None:
    """Return the first row of several cells, or the headings below it where it is only a line such as 单位：…."""
    filled = ((row, [*filter(None, map(str.strip, grid.row_texts(row)))]) for row in range(min(WITHIN, grid.rows)))
    lines = [*islice(((row, texts) for row, texts in filled if texts[1:]), _ABOVE + 1)]
    for row, texts in lines:
        headings = [*map(folded, texts)]
        if "number" in map(kind_of, texts) or COUNTING.intersection(headings) or noted_columns(headings):
            return row if any(map(_NAMES_AN_OFFICE.search, texts)) else lines[0][0]
        labelled = (_A_LINE.fullmatch(text) or before.endswith((":", "：")) for before, text in pairwise(texts))
        if texts[0].isdecimal() or not all(labelled) or any(map(_HEADS_TOO.search, texts[texts[1].isdecimal() :])):
            break
    return lines[0][0] if lines else None


def is_an_export(grid: Grid) -> bool:
    """Whether a sheet has the columns that a form adds: a time and more, such as a source or who answered."""
    row = row_of_questions(grid)
    return row is not None and len(noted_columns([*map(folded, grid.row_texts(row))])) > 1


def from_its_headings(grid: Grid) -> Grid:
    """Return an export without the title and the lines that somebody has put above it; any other sheet as it is."""
    row = row_of_questions(grid)
    exported = row and noted_columns([*map(folded, grid.row_texts(row))])
    return cut(grid, row, grid.rows, range(grid.columns)) if row and exported else grid


def of_the_ballot(heading: str) -> bool:
    """Tell whether a column says something of each ballot besides its number and marks: 整票无效, 张数, 另选他人."""
    return kind_of(heading) in BALLOT_COLUMNS.keys() - {"number"} or is_write_in(heading)


def own_columns(grid: Grid, row: int, asked: Mapping[int, Contest], contest: Contest) -> dict[int, str]:
    """Return the columns that bear a contest's office (党委委员-另选他人) or check its ballots (已选, 复核), each with
    its plain heading. `asked` has the contest of every column of answers."""
    alone, below = all(one is contest for one in asked.values()), range(row + 1, grid.rows)
    found = {}
    for at, text in enumerate(map(str.strip, grid.row_texts(row))):
        if at in asked or not grid.codes[at, row + 1 :].any():
            continue
        rest = text.removeprefix(contest.office).lstrip("-_—:： \n")
        heading, named = (
            folded(rest),
            text.startswith(contest.office) or titled(normalise(text).note, [contest]) is contest,
        )
        behind = asked.get(at - 1) is contest and _fits(grid.column_texts(at, row + 1), contest)
        # 小计 may be a number of ballots, and words under 有效 the form's own verdict: `unused_columns` shows those.
        sums = (named or heading != "小计") and is_row_sum(grid, heading, at, below)
        ticked_off = heading in VALID | CHECKED and all(
            fold(cell) in "√×" for cell in {*grid.column_texts(at, row + 1)}
        )
        if (
            (named and of_the_ballot(rest))
            or (sums and (named or alone or behind))
            or ticked_off
            or (is_team_heading(heading) and heading in BOOKKEEPING)
        ):
            found[at] = rest
    return found


def _fits(sums: Sequence[str], contest: Contest) -> bool:
    """Whether sums are mostly small enough for one contest: the last column may add up both."""
    return 2 * sum(len(text) < 4 and text.isdecimal() and int(text) <= contest.seats for text in sums) > len(sums)
