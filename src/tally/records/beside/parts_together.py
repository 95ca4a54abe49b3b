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
from tally.records.beside.parts import Part, each_team_once, is_close, may_be_further, nearest
from tally.records.beside.recorded_count import REMEDY, RecordedCount, is_whole, total_of
from tally.records.beside.summed_parts import against_the_sum


def against_the_parts(count: RecordedCount, met: Sequence[Part]) -> Iterator[Problem]:
    """Yield what the parts that were `met` have against the record: all teams together, or one in its own place."""
    for kept in count.record.get("contests", ()):
        counted = count.counted.piles[kept["id"]] if met else ()
        parts = [(shown, pile) for shown, pile in met if pile.contest == kept["id"]]
        # Single ballots and tally sheets may be of the same teams, and of two versions either may be the right one.
        for seen, some in product((True, False), (parts, parts[::-1])):
            alike = [part for part in some if part[1].seen is seen]
            teams = each_team_once(alike, kept["ballots"]["collected"])
            every, once = (sorted((pile for _, pile in of), key=attrgetter("name")) for of in (alike, teams))
            contest = count.election.contest(kept["id"])
            yield from [*_of_teams(count, kept, teams, counted)] or against_the_sum(every, once, counted, contest)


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
