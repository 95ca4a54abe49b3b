"""Teams' approvals beside the sum that is counted (汇总表里各组的一列): 姓名 | 一组 | 二组 | 赞成 | 不赞成.

Only the sum is a pile, so nothing that compares piles sees these columns. A team is missing or twice here all the same.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations, islice, product

from tally.ballots.layouts.tally_blocks import is_sum
from tally.ballots.layouts.team_pile import figure_in
from tally.ballots.other_team import ANOTHER_BOX, team_called, teams_named
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid
from tally.sheets.table import Flaw

_A_TEAM = regex(r"(组|团|箱|计票点|村|社区|支部|会场|片区?)(赞成|得票)?票?数?$")
_NO_APPROVALS = regex("不赞成|不同意|反对|弃权|无效|复[核点]|其中")
_TELLING = 4  # different figures in a column; two honest teams may well share fewer
_VOTES, _SQUARED_SPREADS = 6, 17  # by which a figure is off at least
_OF_NOUGHT = 12  # squared spreads: a line that was passed over is a likely slip
_MOST = 64  # teams


def team_figures(
    grid: Grid, rows: Mapping[str, int], written: Mapping[str, int], head: int, margin: Sequence[int]
) -> Iterator[Problem]:
    """Warn where the teams' columns in the `margin` are not each team once (T322, T872), or lack a figure in one of the
    candidates' `rows` (T857), or have one unlike the others' (T880), there or for somebody `written` in.
    Whether they add up is asked in `set_apart`."""
    teams = {
        at: text for at in margin[:_MOST] if _is_a_team(text := grid.text(head, at).strip() or grid.text(head - 1, at))
    }
    figures = {at: [figure_in(grid.text(row, at)[:40]) for row in rows.values()] for at in teams}
    figures = {at: own for at, own in figures.items() if any(own)}
    if len(figures) < 2:
        return
    for one, other in combinations(figures, 2):
        shared = [mine for mine, theirs in zip(figures[one], figures[other], strict=True) if mine == theirs]
        differing = len(rows) - len(shared)
        if teams[one] == teams[other] or (differing <= 2 and len({*shared}) >= _TELLING + bool(differing)):
            found = say("“{team}”一列与“{first}”一列同名，或票数几乎都相同", team=teams[other], first=teams[one])
            yield warning("T322", grid.place(head, other), found, say("对照两个组的纸质计票单；没有错的不用改"))
            break
    named = {team for at in figures for team in teams_named(teams[at])}
    lacking = {(lower, kind) for number, kind in named for lower in range(min(named)[0], number)} - named
    for team in sorted(lacking)[:1]:
        found = say("各组的票数里没有{team}的", team=team_called(*team))
        yield warning("T872", grid.place(head), found, say("漏了的，补上这一列，重新合计；本来没有的，不用改"))
    for (name, row), at in product(rows.items(), figures):
        if not grid.text(row, at).strip() or grid.flaws.get((row, at)) in (Flaw.STRUCK, Flaw.CROSSED):
            found = say("{name}在“{team}”的票数空着，或划掉了；计的是合计", name=name, team=teams[at])
            yield warning("T857", grid.place(row, at), found, say("对照签了字的计票单，改正抄错的数"))
            return
    rows = {**rows, **written}
    figures = {at: [figure_in(grid.text(row, at)[:40]) for row in rows.values()] for at in figures}
    for at, line, expected in islice(_unlike_the_others(figures), 1):
        name = [*rows][line]
        found = say(
            "{name}在“{team}”得{votes}票，照别的组的比例约是{expected}票，不像巧合",
            name=name,
            team=teams[at],
            votes=figures[at][line],
            expected=expected,
        )
        yield warning("T880", grid.place(rows[name], at), found, say("对照两个组的纸质计票单；没有错的不用改"))


def _unlike_the_others(figures: Mapping[int, Sequence[int]]) -> Iterator[tuple[int, int, int]]:
    """Yield column and line of the figures far from what the other teams would have, and that. A team's size is not
    written here: its best figure stands for it."""
    ballots = sum(map(max, figures.values()))
    for line, votes in enumerate(map(sum, zip(*figures.values(), strict=True))):
        for at, own in figures.items():
            size = max(own)
            off, variance = abs(own[line] * ballots - size * votes), size * (ballots - size) * votes * (ballots - votes)
            limit = _OF_NOUGHT if own[line] == 0 else _SQUARED_SPREADS
            if off >= _VOTES * ballots and off**2 * ballots > limit * variance:
                yield at, line, (votes - own[line]) * size // (ballots - size)


def _is_a_team(heading: str) -> bool:
    named = teams_named(heading) or _A_TEAM.search(heading) or ANOTHER_BOX.search(heading)
    return bool(named) and not _NO_APPROVALS.search(heading) and (bool(teams_named(heading)) or not is_sum(heading))
