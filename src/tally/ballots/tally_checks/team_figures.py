"""Teams' approvals beside the sum that is counted (汇总表里各组的一列): 姓名 | 一组 | 二组 | 赞成 | 不赞成.

Only the sum is a pile, and these columns seldom say how many ballots they are of. A team is missing or twice here all
the same.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, combinations, islice, product

from tally.ballots.other_team import team_called, teams_named
from tally.ballots.tally_checks.summary import Summary
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.sheets.table import Flaw

_TELLING = 4  # different figures in a column; two honest teams may well share fewer
_VOTES, _SQUARED_SPREADS = 6, 17  # by which a figure is off at least
_OF_NOUGHT = 12  # squared spreads: a line that was passed over is a likely slip
_BALLOTS = regex(r"(\d{1,4})张")
_A_BOX = 4  # ballots
_A_SLIP = 8  # approvals
OF_A_TEAM = regex("[组团箱]")  # the sum of such columns is held against the count as a recount is
_ADD_IT = say("漏了的，补上这一列，重新合计；本来没有的，不用改")
_COMPARE = say("对照两个组的纸质计票单；没有错的不用改")

_Figures = Mapping[int, Sequence[int]]  # the candidates' approvals, by the columns that have any


def team_figures(summary: Summary, seats: int) -> Iterator[Problem]:
    """Warn where the columns of a summary are not each team once (T322, T872), or lack a figure or do not add up
    (T857), or have one unlike the others' (T880)."""
    figures = {at: own for at in summary.teams if any(own := summary.approvals(at))}
    if empty := [*_left_empty(summary, figures)]:
        yield empty[0]
    elif len(figures) > 1:
        odd = chain(_not_filled_in(summary, figures), _unlike(summary, figures), _sums(summary, figures, seats))
        for kind in (_twice(summary, figures), _lacking(summary, figures), odd):
            yield from islice(kind, 1)
    yield from islice(_misadded(summary), 1)


def _left_empty(summary: Summary, figures: _Figures) -> Iterator[Problem]:
    """A form may have more columns than the hall has teams; then the others account for all ballots."""
    spare = summary.valid - sum(_ballots(summary, at) or max(own) for at, own in figures.items())
    for at in sorted(summary.teams.keys() - figures) if figures and spare >= _A_BOX else ():
        team, count = summary.teams[at], summary.valid - sum(map(max, figures.values()))
        found = say("“{team}”一列没有票数，其余各组的最高票数加起来又比有效票少{count}", team=team, count=count)
        yield warning("T872", summary.grid.place(summary.head, at), found, _ADD_IT)


def _twice(summary: Summary, figures: _Figures) -> Iterator[Problem]:
    teams = summary.teams
    for one, other in combinations(figures, 2):
        shared = [mine for mine, theirs in zip(figures[one], figures[other], strict=True) if mine == theirs]
        differing = len(summary.candidates) - len(shared)
        if teams[one] == teams[other] or (differing <= 2 and len({*shared}) >= _TELLING + bool(differing)):
            found = say("“{team}”一列与“{first}”一列同名，或票数几乎都相同", team=teams[other], first=teams[one])
            yield warning("T322", summary.grid.place(summary.head, other), found, _COMPARE)


def _lacking(summary: Summary, figures: _Figures) -> Iterator[Problem]:
    named = {team for at in figures for team in teams_named(summary.teams[at])}
    for team in sorted({(lower, kind) for number, kind in named for lower in range(min(named)[0], number)} - named):
        found = say("各组的票数里没有{team}的", team=team_called(*team))
        yield warning("T872", summary.grid.place(summary.head), found, _ADD_IT)


def _not_filled_in(summary: Summary, figures: _Figures) -> Iterator[Problem]:
    grid = summary.grid
    for (name, row), at in product(summary.candidates.items(), figures):
        if not grid.text(row, at).strip() or grid.flaws.get((row, at)) in (Flaw.STRUCK, Flaw.CROSSED):
            found = say("{name}在“{team}”的票数空着，或划掉了；计的是合计", name=name, team=summary.teams[at])
            yield warning("T857", grid.place(row, at), found, CHECK_THE_TALLY_SHEET)


def _misadded(summary: Summary) -> Iterator[Problem]:
    """Yield sums that are not those of their columns, as most are, where `set_apart` does not look: of somebody
    written in, of the numbers of ballots, and beside columns of pages or places."""
    rows = (*summary.candidates.values(), *summary.written.values(), *summary.numbers.values())
    added = {row: sum(summary.figure(row, at) for at in summary.teams) for row in rows}
    wrong = [row for row in rows if added[row] not in (0, summary.figure(row, summary.sums))]
    elsewhere = summary.candidates.values() if all(map(OF_A_TEAM.search, summary.teams.values())) else ()
    for row in (row for row in wrong if row not in elsewhere and 2 * len(wrong) < len(rows)):
        found = say("合计写的是{told}，各组之和是{total}", told=summary.grid.text(row, summary.sums), total=added[row])
        yield warning("T857", summary.grid.place(row, summary.sums), found, CHECK_THE_TALLY_SHEET)


def _ballots(summary: Summary, column: int) -> int:
    """Return a team's valid ballots as its row 有效 or its heading says them; nought where neither does."""
    said, row = _BALLOTS.search(summary.teams[column]), summary.numbers.get("valid")
    return (0 if row is None else summary.figure(row, column)) or (int(said[1]) if said else 0)


def _sums(summary: Summary, figures: _Figures, seats: int) -> Iterator[Problem]:
    """Yield columns that add up to more than their ballots can give, or alone to far fewer. A team has the ballots
    that are said; at least those that its figures need, and at most those that the others leave."""
    figures = {
        at: (*own, *(summary.figure(row, at) for row in summary.written.values())) for at, own in figures.items()
    }
    least = {at: max(*own, -(-sum(own) // seats)) for at, own in figures.items()}
    unused = {at: seats * least[at] - sum(own) for at, own in figures.items()}
    spare = summary.valid - sum(least.values())
    for at in sorted(figures, key=lambda at: max(figures[at]) - least[at]):
        most, about = _ballots(summary, at) or least[at] + spare, {"team": summary.teams[at], "votes": sum(figures[at])}
        where = summary.grid.place(summary.head, at)
        if least[at] > most and 2 * abs(spare) < least[at]:  # else these are not just the teams of this sum
            found = say("“{team}”一列的赞成票共{votes}票，{ballots}张有效票投不出这些数", **about, ballots=most)
            yield warning("T857", where, found, CHECK_THE_TALLY_SHEET)
        elif (less := unused[at]) >= _A_SLIP + 4 * (sum(unused.values()) - less):
            found = say("“{team}”一列的赞成票共{votes}票，比选满少{less}票，别的组却几乎都选满了", **about, less=less)
            yield warning("T857", where, found, CHECK_THE_TALLY_SHEET)


def _unlike(summary: Summary, figures: _Figures) -> Iterator[Problem]:
    """Yield the figures far from what the other teams would have. A team's best figure stands for its size."""
    rows = {**summary.candidates, **summary.written}
    sizes = {at: max(summary.figure(row, at) for row in rows.values()) for at in figures}
    ballots = sum(sizes.values())
    for name, row in rows.items():
        votes = sum(summary.figure(row, at) for at in sizes)
        for at, size in sizes.items():
            own = summary.figure(row, at)
            off, variance = abs(own * ballots - size * votes), size * (ballots - size) * votes * (ballots - votes)
            if off >= _VOTES * ballots and off**2 * ballots > (_SQUARED_SPREADS if own else _OF_NOUGHT) * variance:
                found = say(
                    "{name}在“{team}”得{votes}票，照别的组的比例约是{expected}票，不像巧合",
                    name=name,
                    team=summary.teams[at],
                    votes=own,
                    expected=(votes - own) * size // (ballots - size),
                )
                yield warning("T880", summary.grid.place(row, at), found, _COMPARE)
