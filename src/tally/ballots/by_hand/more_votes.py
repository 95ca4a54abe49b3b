"""A summary (汇总表) that gives everybody more votes than all ballots counted do: a team or a box was left out."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from operator import sub

from tally.ballots.by_hand.figures import Noted
from tally.ballots.by_hand.labels import WITHHELD, are_votes, is_other_list
from tally.ballots.other_team import teams_named
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex

_NOT_ADDED = regex("[复再重累]|[合小总]计")  # in the heading of a team's column


def beyond_the_ballots(
    noted: Sequence[Noted], contest: Contest, votes: Sequence[int], ballots: int, void: int
) -> Iterator[Problem]:
    """Warn of each sheet whose total, or whose teams together, have more than the `votes` on so many `ballots`, of
    which a hand count may include the `void` ones (T857). A sheet that has these votes too is of no other ballots,
    unless it adds a column of its own to them."""
    remedy = say("对照各组的计票单，查找漏掉的组或票箱，核对实到人数和收回张数")
    for sheet in dict.fromkeys(one.grid.place() for one in noted if not is_other_list(one.grid)):
        lines = [one for one in noted if one.grid.place() == sheet and len({*one.figures}) > 1]
        lines = [one for one in lines if one.kind not in WITHHELD and not one.is_a_share]
        written = {one.cell: one for one in reversed(lines)}.values()  # behind them come the sums of several
        has_them = any(_are_near(one.figures, votes) and not teams_named(one.heading) for one in written)
        recounts = sum([*one.figures] == [*votes] for one in written)
        parts = [[*one.figures] for one in written if _may_be_a_box(one, votes, void)]
        totals = [(one.place, one.figures) for one in lines if are_votes(one.heading)]
        for where, said in (*totals, *_of_the_teams(lines)):
            more = [*map(sub, said, votes)]
            if [*said] == [recounts * got for got in votes]:
                continue
            if more in parts or (not has_them and _are_more(said, votes, ballots, void)):
                at = max(range(len(more)), key=lambda who: (more[who] > 0, said[who]))
                values = {
                    "name": contest.candidates[at].name,
                    "noted": said[at],
                    "ballots": ballots,
                    "typed": votes[at],
                }
                found = say(
                    "照这张表{name}共{noted}票，所计的{ballots}张选票里是{typed}票；别人的也多，像是还有票没有计",
                    **values,
                )
                yield warning("T857", where, found, remedy)
                break


def _of_the_teams(lines: Sequence[Noted]) -> Iterator[tuple[str, list[int]]]:
    """Yield the sheet with the sums of its teams' columns, each team once."""
    teams: dict[tuple[int, str], Noted] = {}
    for one in lines:
        if len(named := teams_named(one.heading)) == 1 and not _NOT_ADDED.search(one.heading):
            teams.setdefault(named.pop(), one)
    if len(teams) > 1:
        yield lines[0].grid.place(), [*map(sum, zip(*(one.figures for one in teams.values()), strict=True))]


def _may_be_a_box(noted: Noted, votes: Sequence[int], void: int) -> bool:
    """Whether figures may be those of other ballots: not the `votes` again, a few differences, or the `void` ones."""
    if _are_near(noted.figures, votes) or 2 * sum(got > 0 for got in noted.figures) < len(votes):
        return False
    return max(noted.figures) > void or "箱" in noted.heading or bool(teams_named(noted.heading))


def _are_near(said: Sequence[int], votes: Sequence[int]) -> bool:
    return 20 * sum(map(abs, map(sub, said, votes))) <= sum(votes)


def _are_more(said: Sequence[int], votes: Sequence[int], ballots: int, void: int) -> bool:
    """Whether figures are shared out like the votes, and more than all ballots can give, or a tenth above theirs."""
    more = [*map(sub, said, votes)]
    apart = sum(abs(one * sum(votes) - other * sum(said)) for one, other in zip(said, votes, strict=True))
    alike = min(more) >= 0 and 4 * apart <= sum(said) * sum(votes)
    return alike and max(more) > void and (max(said) > ballots or 10 * sum(more) > sum(votes))
