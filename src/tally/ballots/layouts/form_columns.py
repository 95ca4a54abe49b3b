"""Columns beside a form's questions that are of one contest's paper only, though the whole row is read for each."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.headings import COUNTING, folded, is_write_in
from tally.ballots.layouts.layout import kind_of
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.sheets.grid import Grid


def of_which_contest(
    grid: Grid, row: int, filled: Sequence[int], asked: Sequence[int], *, several: bool
) -> Iterator[Problem]:
    """Refuse columns of which nobody can tell whose they are (T331): a `filled` one that has a twin, however empty; and
    where a row holds `several` contests, names written in, void reasons, and other 票号 amid the columns `asked`."""
    kinds = [*map(kind_of, grid.row_texts(row))]
    unsure = {at for at in filled if kinds[at] in ("void", "times") and kinds.count(kinds[at]) > 1}
    if several:
        unsure |= {at for at in filled if _is_on_the_paper(grid.text(row, at))} | _other_numbers(grid, row, asked)
    for column in sorted(unsure):
        found = say("分不清这一列是哪一种选票的：{text}", text=grid.text(row, column).strip()[:20])
        yield error("T331", grid.place(row, column), found, say("每种选票各用一张工作表，以所选职务为名"))


def _is_on_the_paper(heading: str) -> bool:
    known = BALLOT_COLUMNS.get(kind_of(heading))
    return known.on_the_paper if known else is_write_in(heading)


def _other_numbers(grid: Grid, row: int, asked: Sequence[int]) -> set[int]:
    """A ruling would meet another ballot by each."""
    headings = enumerate(map(folded, grid.row_texts(row)[: asked[-1]]))
    numbers = [at for at, text in headings if "票号" in text or text in COUNTING or kind_of(text) == "number"]
    cells = grid.codes[:, row + 1 :]
    return {at for at in numbers if at > asked[0] and (cells[at] != cells[numbers[0]]).any()}
