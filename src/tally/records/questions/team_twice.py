"""One team with two tally sheets (一个组有两份计票单), in two files or at two places, whatever their figures.

Places may each number their teams from 1. So a team is asked about only where it alone is there twice, and its number
cannot have come about in that way.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from pathlib import PurePosixPath

from tally.ballots.other_team import in_one_spelling, team_called, teams_named
from tally.counting.canvass import ContestResult, Pile
from tally.counting.twice.counted_again import of_one_size
from tally.counting.twice.rows_twice import COPY
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.records.questions.at_stake import votes_of, within_reach

Team = tuple[int, str]
_OF_ANY = regex("[计唱]票[单表]|录入表?")
_WHICH = say("是同一摞票又数了一遍的，只留一份，看是不是少了别的组；是两摞的，不用改")


def team_twice(result: ContestResult) -> Iterator[Problem]:
    """Ask about the one team that has two piles of a size, one of them a tally sheet, where it decides (T322)."""
    piles: dict[Team, list[Pile]] = defaultdict(list)
    for pile in result.piles:
        if len(teams := teams_named(pile.name)) == 1:
            piles[min(teams)].append(pile)
    twice = [team for team, own in piles.items() if own[1:]]
    if result.count is None or len(twice) != 1 or len(piles[team := twice[0]]) != 2:
        return
    first, second = piles[team]
    once = [number for number, kind in piles if kind == team[1] and number != team[0]]
    odd = once and (min(once) < team[0] or _file(first).parent == _file(second).parent)
    if odd and _may_be_one(first, second) and within_reach(result, votes_of(result.count), second.count.valid):
        found = say(
            "{team}在 {first} 已有一份，别的组都只有一份；两份都已计入", team=team_called(*team), first=first.name
        )
        yield warning(COPY, second.name, found, _WHICH)


def _file(pile: Pile) -> PurePosixPath:
    return PurePosixPath(pile.name.partition(" › ")[0])


def _may_be_one(one: Pile, other: Pile) -> bool:
    """Names that say more than the team (机关二组, 二组续) tell piles apart; single ballots have 票号 for that."""
    steps = (step for pile in (one, other) for step in (_file(pile).stem, *pile.name.split(" › ")[1:]))
    called = {in_one_spelling(_OF_ANY.sub("", step)) for step in steps if teams_named(step)}
    return len(called) == 1 and not (one.seen and other.seen) and of_one_size(one.count, other.count)
