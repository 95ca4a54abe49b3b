"""Teams' approvals beside the sum that is counted (汇总表里各组的一列): 姓名 | 一组 | 二组 | 赞成 | 不赞成.

Only the sum is a pile, and these columns seldom say how many ballots they are of. A team is missing or twice here all
the same.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import combinations, islice, product

from tally.ballots.layouts.tally_blocks import is_sum
from tally.ballots.layouts.team_pile import figure_in
from tally.ballots.other_team import ANOTHER_BOX, team_called, teams_named
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid
from tally.sheets.table import Flaw

_A_TEAM = regex(r"(组|团|箱|计票点|村|社区|支部|会场|片区?|第.{1,2}[页摞批])(赞成|得票)?票?数?$")
_NO_APPROVALS = regex("不赞成|不同意|反对|弃权|无效|复[核点]|其中")
_TELLING = 4  # different figures in a column; two honest teams may well share fewer
_VOTES, _SQUARED_SPREADS = 6, 17  # by which a figure is off at least
_OF_NOUGHT = 12  # squared spreads: a line that was passed over is a likely slip
_BALLOTS = regex(r"(\d{1,4})张")
_A_BOX = 4  # ballots
_A_SLIP = 8  # approvals
_MOST = 64  # teams


def team_figures(
    grid: Grid,
    rows: Mapping[str, int],
    written: Mapping[str, int],
    head: int,
    margin: Sequence[int],
    *,
    seats: int,
    valid: int,
) -> Iterator[Problem]:
    """Warn where the teams' columns in the `margin` are not each team once (T322, T872), or lack a figure in one of the
    candidates' `rows` (T857), or have one unlike the others' (T880), there or for somebody `written` in.
    Whether they add up is asked in `set_apart` and `added_up`."""
    teams = team_columns(grid, head, margin)
    figures = {at: [figure_in(grid.text(row, at)[:40]) for row in rows.values()] for at in teams}
    figures = {at: own for at, own in figures.items() if any(own)}
    # A form may have more columns than the hall has teams; then the others account for all ballots.
    if figures and (spare := valid - sum(map(max, figures.values()))) >= _A_BOX:
        for at in sorted(teams.keys() - figures)[:1]:
            found = say(
                "“{team}”一列没有票数，其余各组的最高票数加起来又比有效票少{count}", team=teams[at], count=spare
            )
            yield warning("T872", grid.place(head, at), found, say("漏了的，补上这一列，重新合计；本来没有的，不用改"))
            return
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
        return
    for at, found in islice(_sums(figures, teams, seats, valid), 1):
        yield warning("T857", grid.place(head, at), found, say("对照签了字的计票单，改正抄错的数"))


def team_columns(grid: Grid, head: int, margin: Sequence[int]) -> dict[int, str]:
    """Return the headings in the `margin` that name teams, boxes or pages, by column."""
    headings = {at: grid.text(head, at).strip() or grid.text(head - 1, at) for at in margin[:_MOST]}
    return {at: text for at, text in headings.items() if _is_a_team(text)}


def added_up(
    grid: Grid, sums: Mapping[str, tuple[int, int]], written: Container[str], head: int, margin: Sequence[int]
) -> Iterator[Problem]:
    """Warn of a sum that is not that of its columns, as most are (T857), where `set_apart` does not look: for somebody
    `written` in, and beside columns of pages."""
    teams = team_columns(grid, head, margin)
    added = {name: sum(figure_in(grid.text(row, at)[:9]) for at in teams) for name, (row, _) in sums.items()}
    wrong = [name for name, cell in sums.items() if added[name] not in (0, figure_in(grid.text(*cell)))]
    pages = any("页" in team for team in teams.values())
    for name in [name for name in wrong if (pages or name in written) and 2 * len(wrong) < len(sums)][:1]:
        found = say("合计写的是{told}，各组之和是{total}", told=grid.text(*sums[name]), total=added[name])
        yield warning("T857", grid.place(*sums[name]), found, say("对照签了字的计票单，改正抄错的数"))


def _sums(
    figures: Mapping[int, Sequence[int]], teams: Mapping[int, str], seats: int, valid: int
) -> Iterator[tuple[int, Message]]:
    """Yield columns that add up to more than their ballots can give, or alone to far fewer. A team has the ballots
    that its heading says; at least those that its figures need, and at most those that the others leave."""
    least = {at: max(*own, -(-sum(own) // seats)) for at, own in figures.items()}
    unused = {at: seats * least[at] - sum(own) for at, own in figures.items()}
    spare = valid - sum(least.values())
    for at in sorted(figures, key=lambda at: max(figures[at]) - least[at]):
        said = _BALLOTS.search(teams[at])
        most, about = int(said[1]) if said else least[at] + spare, {"team": teams[at], "votes": sum(figures[at])}
        if least[at] > most and 2 * abs(spare) < least[at]:  # else these are not just the teams of this sum
            yield at, say("“{team}”一列的赞成票共{votes}票，{ballots}张有效票投不出这些数", **about, ballots=most)
        elif unused[at] >= _A_SLIP + 4 * (sum(unused.values()) - unused[at]):
            yield (
                at,
                say(
                    "“{team}”一列的赞成票共{votes}票，比选满少{less}票，别的组却几乎都选满了", **about, less=unused[at]
                ),
            )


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
