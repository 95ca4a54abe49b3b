"""Single ballots under the headings of a tally sheet (姓名、赞成、不赞成): refused for what they are."""

from __future__ import annotations

from collections.abc import Iterator

from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.sheets.grid import Grid

_TICKS = frozenset({"", *"√○×10"})


def like_figures(grid: Grid) -> Iterator[Problem]:
    """Refuse answers under 另选他人, and a ticked row for each name on each ballot (T331)."""
    for row in grid.rows_with(lambda text: kind_of(text) == "person", WITHIN, digits=False)[:1]:
        kinds = [*map(kind_of, grid.row_texts(row))]
        at = kinds.index("person")
        if kinds[at + 1 : at + 2] != ["approve"] or "oppose" not in kinds[at:]:
            return
        if "另选" in grid.text(row - 1, at) and "approve" in kinds[:at]:
            remedy = say("改成两列：“另选他人1”写姓名，“另选他人1符号”写 赞成、不赞成 或 弃权；表头只写在上面一行")
            yield error("T331", grid.place(row - 1, at), say("另选他人也分成了赞成、不赞成几栏，读不了"), remedy)
        elif "number" in kinds and _is_ticked(grid, row, at):
            found = say("每张票的每名候选人占一行，又分成了赞成、不赞成几栏，读不了")
            remedy = say("把这几栏并成一列，表头写“符号”，各格写 赞成、不赞成 或 弃权")
            yield error("T331", grid.place(row, at + 1), found, remedy)


def _is_ticked(grid: Grid, row: int, people: int) -> bool:
    """Whether the same people come again and again, and no figure stands beside them."""
    rows = range(row + 1, grid.rows)[:WITHIN]
    beside = [(name, fold(grid.text(at, people + 1))) for at in rows if (name := grid.text(at, people))]
    return 2 * len(dict(beside)) < len(beside) and all(sign in _TICKS for _, sign in beside)
