"""Teams' files that lie beside a count and were not used (各组的那一份): added up, or each in place of its own."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import product
from operator import attrgetter

from tally.ballots.other_team import teams_named
from tally.counting.pile_count import PileCount
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.recorded import Record
from tally.records.beside.parts import Part, each_team_once, is_close, may_be_further, nearest, of_numbered_teams
from tally.records.beside.recorded_count import REMEDY, RecordedCount, is_whole, total_of
from tally.records.beside.summed_parts import against_the_sum


def against_the_parts(count: RecordedCount, met: Sequence[Part]) -> Iterator[Problem]:
    """Yield what the parts that were `met` have against the record: all teams together, or one in its own place."""
    for kept in count.record.get("contests", ()):
        counted = count.counted.piles[kept["id"]] if met else ()
        parts = [(shown, pile) for shown, pile in met if pile.contest == kept["id"]]
        yield from [*_of_one_form(count, kept, parts, counted)] or _of_all_teams(count, kept, of_numbered_teams(parts))


def _of_one_form(
    count: RecordedCount, kept: Record, parts: Sequence[Part], counted: Sequence[PileCount]
) -> Iterator[Problem]:
    """Single ballots and tally sheets may be of the same teams, and of two versions either may be the right one."""
    for seen, some in product((True, False), (parts, parts[::-1])):
        alike = [part for part in some if part[1].seen is seen]
        teams = each_team_once(alike, kept["ballots"]["collected"])
        every, once = (sorted((pile for _, pile in of), key=attrgetter("name")) for of in (alike, teams))
        contest = count.election.contest(kept["id"])
        yield from [*_of_teams(count, kept, teams, counted)] or against_the_sum(every, once, counted, contest)


def _of_all_teams(count: RecordedCount, kept: Record, teams: Sequence[Part]) -> Iterator[Problem]:
    """Warn where the teams, in whichever form each counted, have more ballots than were counted, or elect others."""
    total, files = total_of(kept, (pile for _, pile in teams)), "、".join(sorted({shown for shown, _ in teams}))
    if teams[1:] and total.ballots > (collected := kept["ballots"]["collected"]):
        figures = {"office": kept["office"], "teams": total.ballots, "count": collected}
        found = say("这几个组的{office}选票共{teams}张，所计的只有{count}张：可能少算了一个组", **figures)
        yield warning("T873", files, found, say("对照各组的表，查所计的那一份漏了哪个组；或直接计各组的表"))
    elif len({pile.seen for _, pile in teams}) > 1 and is_whole(total, kept):
        yield from count.elects(kept, total, files)


def _of_teams(
    count: RecordedCount, kept: Record, teams: Sequence[Part], counted: Sequence[PileCount]
) -> Iterator[Problem]:
    if len(teams) > 1 and is_whole(total := total_of(kept, (pile for _, pile in teams)), kept):
        yield from count.elects(kept, total, "、".join(sorted({shown for shown, _ in teams})))
        return
    for shown, pile in teams:
        further = may_be_further(pile, counted)
        own = None if further and teams_named(pile.team or pile.name) else nearest(pile, counted)
        instead = (pile, *(other for other in counted if other is not own))
        if own and (said := [*count.elects(kept, total_of(kept, instead), shown)]):
            yield from said
        elif (
            further
            and not (own and is_close(pile, own))
            and any(count.elects(kept, total_of(kept, (pile, *counted)), shown))
        ):
            yield warning("T873", shown, say("这里的票如果还没有计入，加上以后当选的人不同"), REMEDY)
