"""A team whose figures are those of all others with two columns exchanged, or with its signs the other way round.

Whatever people think, and whoever they choose together: where a share p of the ballots approves of one candidate and a
smaller share q of another one, d more ballots for the second than for the first are met by chance at most once in r to
the power of d times, r being the smaller of p/q and (1-q)/(1-p). So whole numbers decide. A team may have a mind of its
own; therefore it is told only if its figures fit those of all others, which agree, as soon as they are exchanged.
Where no third team shows that people agree, they must fit closely; and either may be wrong, so both are named.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from itertools import permutations

from tally.domain.count import Count
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THE_COLUMNS, CHECK_THE_KEYS, CHECK_THESE_BALLOTS

ONCE_IN = 1_000  # honest teams would differ so much less often
_MOST = 1_000  # ballots more that are reckoned with: they prove enough
_FEW = 5  # candidates: of so few any figures fit in some order
_SPREADS = 16  # the square of four: so many spreads apart, two shares are no more the same


@frozen
class Team:
    """The valid ballots of a team, and how many of them approve, and oppose, each candidate."""

    ballots: int
    approve: tuple[int, ...]
    oppose: tuple[int, ...] = ()

    def mirrored(self) -> Team:
        """Return the team as if its signs meant the contrary."""
        return Team(self.ballots, tuple(self.ballots - votes for votes in self.approve))

    def by_votes(self) -> Team:
        """Return the team's figures in the order of their size, which no order of its columns changes."""
        return Team(self.ballots, tuple(sorted(self.approve)))

    def rearranged(self) -> list[Team]:
        """Return the team as if all its columns had moved by one, either way, or were typed from the other end."""
        votes = self.approve
        return [Team(self.ballots, order) for order in (votes[1:] + votes[:1], votes[-1:] + votes[:-1], votes[::-1])]


@frozen
class Exchanged:
    """A team, by its index, and the candidates whose columns changed places; none where it is the signs."""

    team: int
    candidates: tuple[int, ...]


def exchanged(teams: Sequence[Team]) -> list[Exchanged]:
    """Return the teams whose figures are exchanged.

    >>> teams = [Team(50, (46, 40, 12)), Team(50, (44, 42, 15)), Team(50, (45, 41, 11))]
    >>> exchanged(teams), exchanged([*teams, Team(50, (45, 13, 40))]), exchanged([*teams, Team(50, (5, 9, 38))])
    ([], [Exchanged(team=3, candidates=(1, 2))], [Exchanged(team=3, candidates=())])
    """
    found = []
    total = _together(teams)
    for at, team in enumerate(teams):
        rest = _without(total, team)
        astray = [index for index, (apart, spread) in enumerate(differences(team, rest)) if apart > _SPREADS * spread]
        if not astray:
            continue
        limit = ONCE_IN * len(teams) * len(team.approve) ** 2
        others = [other for index, other in enumerate(teams) if index != at and other.ballots]
        moved = _contrary(team, rest, astray, limit)
        contrary = _is_mirrored(team, rest, limit)
        alike = fits if len(others) > 1 else fits_closely
        shuffled = len(team.approve) > _FEW and fits_closely(team.by_votes(), rest.by_votes())
        turned = [team.mirrored(), *([Team(team.ballots, team.oppose)] if team.oppose else [])]  # abstentions stay
        if contrary and any(alike(other, rest) for other in turned) and _agree(others):
            found.append(Exchanged(at, ()))
        elif moved and (alike(_put_in_order(team, rest, moved), rest) or shuffled) and _agree(others):
            found.append(Exchanged(at, moved))
        elif contrary and any(fits_closely(other, rest) for other in team.rearranged()) and _agree(others):
            found.append(Exchanged(at, tuple(range(len(team.approve)))))
    return found


def of_one_sign(teams: Sequence[Team]) -> Iterator[tuple[int, int]]:
    """Yield teams and candidates, by index, where every ballot says the same of one person on whom all other teams are
    divided, while their other figures fit.

    >>> [*of_one_sign([Team(50, (46, 25, 12)), Team(50, (44, 27, 15)), Team(50, (45, 0, 11))])]
    [(2, 1)]
    """
    total = _together(teams)
    for at, team in enumerate(teams):
        rest = _without(total, team)
        astray = [index for index, (apart, spread) in enumerate(differences(team, rest)) if apart > _SPREADS * spread]
        if len(astray) == 1 and team.approve[who := astray[0]] in (0, team.ballots):
            alike = rest.approve[who] if team.approve[who] else rest.ballots - rest.approve[who]
            divided = rest.ballots < 5 * alike < 4 * rest.ballots
            if divided and _beyond(rest.ballots, alike, min(team.ballots, _MOST), ONCE_IN**2):
                yield at, who


def _together(teams: Sequence[Team]) -> Team:
    columns = zip(*(team.approve for team in teams), strict=True)
    return Team(sum(team.ballots for team in teams), tuple(map(sum, columns)))


def _without(total: Team, team: Team) -> Team:
    approve = tuple(votes - mine for votes, mine in zip(total.approve, team.approve, strict=True))
    return Team(total.ballots - team.ballots, approve)


def _contrary(team: Team, rest: Team, astray: Sequence[int], limit: int) -> tuple[int, ...]:
    """Return which of some candidates stand in the contrary order to another one of them, beyond chance."""
    moved: set[int] = set()
    for more, less in permutations(astray, 2):
        ahead = min(team.approve[less] - team.approve[more], _MOST)
        high, low = rest.approve[more], rest.approve[less] + 1
        if ahead > 0 and high > low:
            by_approvals = _beyond(high, low, ahead, limit)
            if by_approvals and _beyond(rest.ballots - low + 1, rest.ballots - high + 1, ahead, limit):
                moved |= {more, less}
    return tuple(sorted(moved))


def _is_mirrored(team: Team, rest: Team, limit: int) -> bool:
    """Whether some candidate's ballots say the contrary of all others, beyond chance."""
    for votes, total in zip(team.approve, rest.approve, strict=True):
        yes, no = total, rest.ballots - total
        ahead = min(abs(team.ballots - 2 * votes), _MOST)
        if (yes > no) == (2 * votes < team.ballots) and _beyond(max(yes, no), min(yes, no) + 1, ahead, limit):
            return True
    return False


def _beyond(more: int, less: int, ballots: int, limit: int) -> bool:
    return bool(more**ballots > limit * less**ballots)


def _put_in_order(team: Team, rest: Team, moved: Sequence[int]) -> Team:
    """Return the team with the figures of these candidates in the order that they have elsewhere."""
    approve = list(team.approve)
    votes = sorted(team.approve[at] for at in moved)
    for at, number in zip(sorted(moved, key=lambda at: rest.approve[at]), votes, strict=True):
        approve[at] = number
    return Team(team.ballots, tuple(approve))


def _agree(teams: Sequence[Team]) -> bool:
    total = _together(teams)
    return all(fits(team, _without(total, team)) for team in teams)


def fits(team: Team, rest: Team) -> bool:
    """Whether no candidate's share differs from that of the others by more than chance often gives."""
    return all(apart <= _SPREADS * spread for apart, spread in differences(team, rest))


def fits_closely(team: Team, rest: Team) -> bool:
    """Whether all shares together differ no more than those of two piles from one box mostly do."""
    return sum(Fraction(*difference) for difference in differences(team, rest)) <= 2 * len(team.approve)


def differences(team: Team, rest: Team) -> Iterator[tuple[int, int]]:
    """Yield how far each candidate's shares are apart, and their spread: both squared, in one measure."""
    both = team.ballots + rest.ballots
    for mine, theirs in zip(team.approve, rest.approve, strict=True):
        apart = (mine * rest.ballots - theirs * team.ballots) * (both + 2)
        likely = (mine + theirs + 1) * (both - mine - theirs + 1)
        yield apart**2, team.ballots * rest.ballots * both * likely


def exchange_problems(contest: Contest, piles: Sequence[tuple[str, Count]]) -> list[Problem]:
    """Warn of named piles that seem to have columns exchanged (T880) or signs that mean the contrary (T881), or one
    column filled down (T883). A pile that is in doubt throughout has no votes to compare yet."""
    piles = [(name, count) for name, count in piles if count.doubt.ballots < count.ballots]
    teams = [
        Team(count.valid, tuple(one.approve for one in count.candidates), tuple(one.oppose for one in count.candidates))
        for _, count in piles
    ]
    problems = []
    named = [name for name, count in piles if count.valid]
    of_two = len(named) == 2
    for one in exchanged(teams)[: 1 if of_two else None]:
        name = piles[one.team][0]
        if one.candidates:
            names = tuple(contest.candidates[at].name for at in one.candidates)
            found = say("{names}的得票与其余各摞对调了，不像巧合：这一摞的列可能错了位", names=names)
            problems.append(warning("T880", name, found, CHECK_THE_COLUMNS))
        else:
            found = say("这一摞的赞成与不赞成同其余各摞恰好相反，不像巧合：符号可能录反了")
            problems.append(warning("T881", name, found, CHECK_THE_KEYS))
        if of_two:
            either = say("{found}（只有两摞，也可能错在 {other}）", found=found, other=named[named[0] == name])
            problems[-1] = replace(problems[-1], found=either)
    for team, who in () if problems or not teams else of_one_sign(teams):
        found = say(
            "这一摞每张票对{name}都一样，其余各摞却不是，不像巧合：可能是拖下来的", name=contest.candidates[who].name
        )
        problems.append(warning("T883", piles[team][0], found, CHECK_THESE_BALLOTS))
    return problems
