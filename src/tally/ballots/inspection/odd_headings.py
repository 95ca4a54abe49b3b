"""Headings that stand apart from the candidates' (与众不同的表头), where no list says who those are.

A clerk gives somebody written in a column of his own, or has one twice. It elects nobody, but proves the margin.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise, takewhile

from tally.ballots.headings import Headings, read_headings
from tally.domain.election import Contest
from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_NUMBERED = regex(r"[(（]?\d{1,2}\D")  # a heading
_ONCE_MORE = regex(r"(.+?\D)[._]?\d")  # what tables and exports make of a heading that is there already
_OVER_THEM = regex(r"[^表单]{0,8}候选人[^表单]{0,12}")  # and no title of the sheet
_FEW = 2  # columns


def odd_headings(grid: Grid, contest: Contest) -> Iterator[tuple[str, Message]]:
    """Yield the names of the one or two candidates whose headings do, each with how."""
    headings, _ = read_headings(grid, contest)
    if headings is None:
        return
    texts = [grid.text(headings.row, column).strip() for column in headings.candidates]
    yield from behind_a_gap(grid, contest)
    for who in _the_rest(contest, len([*takewhile(_NUMBERED.match, texts)])):
        yield who, say("别人都有序号，最后的“{name}”没有", name=who)
    closing = [headings.of_ballot[kind] for kind in ("remark", "void") if kind in headings.of_ballot]
    before = sum(all(column < last for last in closing) for column in headings.candidates)
    for who in _the_rest(contest, before):
        yield who, say("“{name}”排在“备注”或“整票无效”的后面，与别人不在一起", name=who)
    for who in _the_rest(contest, _under_one_title(grid, headings)):
        yield who, say("别人都在一个合并的表头下面，“{name}”不在", name=who)
    for text in texts:
        if (again := _ONCE_MORE.fullmatch(text)) and again[1] in texts:
            yield text, say("“{name}”像是“{first}”一列又来了一遍", name=text, first=again[1])


def behind_a_gap(grid: Grid, contest: Contest) -> Iterator[tuple[str, Message]]:
    """Yield likewise the last one or two whom other columns part from all the rest; in a turned sheet, other rows."""
    headings, _ = read_headings(grid, contest)
    lines = [sum(grid.cell_of(headings.row, column)) for column in headings.candidates] if headings else []
    steps = [after - before for before, after in pairwise(lines)]
    together = len([*takewhile(lambda step: step <= steps[0], steps)]) + 1
    for who in _the_rest(contest, together) if lines else ():
        yield who, say("“{name}”排在最后，与别的候选人之间隔开了", name=who)


def _the_rest(contest: Contest, alike: int) -> list[str]:
    """Return who follows the candidates whose headings are `alike`, if those are most."""
    rest = contest.candidates[alike:]
    return [who.name for who in rest] if len(rest) <= min(_FEW, alike // 2) else []


def _under_one_title(grid: Grid, headings: Headings) -> int:
    """Return how many candidates, from the first on, stand under a cell 候选人 that is merged over them."""
    for area in grid.merged:
        if area.last_row != headings.row - 1 or area.first_column != min(headings.candidates):
            continue
        title, beside = (grid.text(area.first_row, column) for column in (area.first_column, area.last_column + 1))
        if _OVER_THEM.fullmatch("".join(title.split())) and not _OVER_THEM.fullmatch(beside.strip()):
            return sum(column <= area.last_column for column in headings.candidates)
    return 0
