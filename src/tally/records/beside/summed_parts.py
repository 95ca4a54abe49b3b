"""Figures that were counted (汇总表、全场的计票单) held against the teams' own files, which were not."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain, combinations, islice

from tally.ballots.other_team import are_other_teams, teams_named
from tally.counting.pile_count import PileCount
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THE_TALLY_SHEET

_TELLING = 4  # different figures, which two honest teams may share


def against_the_sum(
    parts: Sequence[PileCount], teams: Sequence[PileCount], counted: Sequence[PileCount], contest: Contest
) -> Iterator[Problem]:
    """Warn once where the `parts` beside a count of figures contradict it (T857) or repeat each other (T322).
    `teams` are the parts that can be added: one of each team."""
    only_figures = not any(pile.seen and pile.read for pile in counted)
    others = chain(_written_in(teams, counted), _twice(teams)) if only_figures else ()
    return islice(chain(_miscopied(parts, counted, contest), others), 1)


def _miscopied(parts: Sequence[PileCount], counted: Sequence[PileCount], contest: Contest) -> Iterator[Problem]:
    """Yield where a team's column has another figure than its file, or than its files together."""
    for team, column in (one for summary in counted for one in summary.summed.items()):
        own = [*{pile.count.candidates: pile for pile in parts if _is_of(pile, team)}.values()]
        pieces = [pile for pile in own if 5 * pile.count.valid <= 4 * max(column) and _is_within(pile, column)]
        wholes = [[pile] for pile in own if all(pile is not piece for piece in pieces)]
        complete = pieces and sum(pile.count.valid for pile in pieces) >= max(column)
        for first, *rest in wholes or ([pieces] if complete else []):
            count = sum((pile.count for pile in rest), first.count)
            for who, typed, noted in zip(contest.candidates, column, count.candidates, strict=False):
                if typed != noted.approve:
                    found = say(
                        "这里{name}是{noted}票，录入的是{typed}票", name=who.name, noted=noted.approve, typed=typed
                    )
                    yield warning("T857", "、".join(pile.name for pile in (first, *rest)), found, CHECK_THE_TALLY_SHEET)


def _is_of(pile: PileCount, team: str) -> bool:
    called = pile.team or pile.name
    return teams_named(called) == teams_named(team) if teams_named(team) else len(team) > 1 and team in called


def _is_within(pile: PileCount, column: Sequence[int]) -> bool:
    return all(own.approve <= votes for own, votes in zip(pile.count.candidates, column, strict=False))


def _written_in(teams: Sequence[PileCount], counted: Sequence[PileCount]) -> Iterator[Problem]:
    """Yield where some teams alone have more votes written in than all have in the count, however names are spelt."""
    noted, typed = (sum((Counter(pile.count.write_ins) for pile in some), Counter[str]()) for some in (teams, counted))
    for key, _ in (noted - typed).most_common(1) if noted.total() > typed.total() else ():
        holding = [pile for pile in teams if key in pile.count.write_ins]
        name = holding[0].count.spellings[key]
        found = say("这里{name}是{noted}票，录入的是{typed}票", name=name, noted=noted[key], typed=typed[key])
        yield warning("T857", "、".join(pile.name for pile in holding), found, CHECK_THE_TALLY_SHEET)


def _twice(teams: Sequence[PileCount]) -> Iterator[Problem]:
    for one, other in combinations(teams, 2):
        same = one.count.candidates == other.count.candidates and len({*one.count.candidates}) > _TELLING
        if same and are_other_teams(one.team or one.name, other.team or other.name):
            first, second = sorted((one.name, other.name))
            found = say("每个数都与 {first} 的相同；所计的合计要是由它们加成的，一摞票就算了两遍", first=first)
            yield warning("T322", second, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))
