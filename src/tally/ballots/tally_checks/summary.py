"""A summary (汇总表): a tally sheet with its teams' approvals beside the sums, 姓名 | 东村 | 西村 | 机关 | 赞成.

A team may be called anything. So columns are teams' where they add up to the approvals; names decide where none do.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import combinations

import numpy as np

from tally.ballots.layouts.tallies.tally_cells import figure_in
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.other_team import A_PLACE, ANOTHER_BOX, teams_named
from tally.domain.count import Tallied
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_A_TEAM = regex(rf"(组|团|箱|计票点|{A_PLACE}|第.{{1,2}}[页摞批])(赞成|得票)?票?数?$")
_NO_APPROVALS = regex("不赞成|不同意|反对|弃权|无效|复[核点]|其中")
_MOST = 64  # columns, and rows, that are tried


Cell = tuple[int, int]


@frozen
class Summary:
    """Where a summary's figures stand: the row of headings, the teams' headings by column, the column of the `sums`;
    the rows of `candidates` and of those `written` in, by name, and of the `numbers` of ballots (领回, 有效, 无效)."""

    grid: Grid
    head: int
    teams: Mapping[int, str]
    sums: int
    candidates: Mapping[str, int]
    written: Mapping[str, int]
    numbers: Mapping[str, int]
    valid: int

    def figure(self, row: int, column: int) -> int:
        """Return the number in a cell; nought where there is none."""
        return figure_in(self.grid.text(row, column)[:40].removesuffix("张"))

    def approvals(self, column: int) -> tuple[int, ...]:
        """Return a column's figures of the candidates."""
        return tuple(self.figure(row, column) for row in self.candidates.values())


def summary_of(
    grid: Grid, pile: Tallied, contest: Contest, cells: Mapping[str, Cell], margin: Sequence[int]
) -> Summary | None:
    """Return a pile as a summary; None where no team has a column in its `margin`. `cells` are `cells_by_place`."""
    found = {what: cells[where] for what, where in pile.places.items() if where in cells}
    own = {who.name: found[who.key, "approve"] for who in contest.candidates if (who.key, "approve") in found}
    if not own or len(own) < len(contest.candidates) or not min(own.values())[0]:
        return None
    (top, sums), candidates = min(own.values()), {name: row for name, (row, _) in own.items()}
    approvals = {row: who.approve for row, who in zip(candidates.values(), pile.count.candidates, strict=True)}
    rows = {what: row for what, (row, column) in found.items() if column == sums}
    written = {name: rows[key, "approve"] for key, name in pile.count.spellings.items() if (key, "approve") in rows}
    numbers = {kind: row for (who, kind), row in rows.items() if not who}
    teams = team_columns(grid, top - 1, margin, approvals)
    return Summary(grid, top - 1, teams, sums, candidates, written, numbers, pile.count.valid) if teams else None


def with_its_teams(grid: Grid, pile: Tallied, contest: Contest) -> Tallied:
    """Return the one pile of a sheet with the approvals of the teams whose columns add up to its figures."""
    cells = cells_by_place(grid)
    read = {cells[where][1] for (who, _), where in pile.places.items() if who and where in cells}
    summary = summary_of(grid, pile, contest, cells, [at for at in range(grid.columns) if at not in read])
    votes = {team: summary.approvals(at) for at, team in summary.teams.items()} if summary else {}
    adds_up = [*map(sum, zip(*votes.values(), strict=True))] == [who.approve for who in pile.count.candidates]
    return replace(pile, summed=votes) if adds_up and len(votes) > 1 else pile


def cells_by_place(grid: Grid) -> dict[str, Cell]:
    """Return row and column of each filled cell, by the address that a pile keeps of it."""
    return {grid.place(row, at): (row, at) for at, row in zip(*map(list, grid.codes.nonzero()), strict=True)}


def team_columns(grid: Grid, head: int, margin: Sequence[int], approvals: Mapping[int, int]) -> dict[int, str]:
    """Return the headings of the teams, boxes or pages in the `margin`, by column. `approvals` are by row."""
    headings = {at: grid.text(head, at).strip() or grid.text(head - 1, at) for at in margin[:_MOST]}
    headings = {at: text for at, text in headings.items() if _may_be_a_team(text)}
    named = [at for at, text in headings.items() if _is_called_so(text)]
    adding = _adding_up(grid, [*headings], approvals) if len(named) < len(headings) > 1 else []
    return {at: headings[at] for at in sorted({*named, *adding})}


def _adding_up(grid: Grid, columns: Sequence[int], approvals: Mapping[int, int]) -> list[int]:
    """Return the neighbouring columns whose sum is the approvals in most rows; none where one column alone is."""
    rows = [row for row, votes in approvals.items() if votes][:_MOST]
    figures = {at: [figure_in(grid.text(row, at)[:9]) for row in rows] for at in columns}
    filled = [at for at in columns if any(figures[at])]
    so_far = np.cumsum([[0] * len(rows), *(figures[at] for at in filled)], axis=0)
    sums = np.array([approvals[row] for row in rows])
    spans = combinations(range(len(so_far)), 2)
    fitting = {span: int(np.count_nonzero(so_far[span[1]] - so_far[span[0]] == sums)) for span in spans}
    first, last = max(fitting, key=lambda span: (fitting[span], span[0] - span[1]), default=(0, 0))
    return filled[first:last] if last - first > 1 and 2 * fitting[first, last] > max(len(rows), 2) else []


def _may_be_a_team(heading: str) -> bool:
    return bool(heading) and not _NO_APPROVALS.search(heading) and (bool(teams_named(heading)) or not is_sum(heading))


def _is_called_so(heading: str) -> bool:
    return bool(teams_named(heading) or _A_TEAM.search(heading) or ANOTHER_BOX.search(heading))
