"""A team that is unlike the others in both entries (两份录入里都反常的一摞).

Two typists at one faulty sheet agree. Their agreed entry has all teams in one sheet, where none can be told from the
rest: so what a count asks of teams is asked when it is made.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from tally.counting.canvass import canvass_counts
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.double_entry.entry import Entry
from tally.records.questions.about_the_elected import of_the_teams


def unlike_in_both(election: Election, entries: Sequence[Entry]) -> Iterator[Problem]:
    """Warn of what is asked about the teams of the first entry and likewise of the second (T613)."""
    first, second = (_asked(election, entry) for entry in entries)
    for one in (one for one in first if one.found.template in {other.found.template for other in second}):
        yield warning("T613", one.place, say("两份录入都是这样：{found}", found=one.found), one.remedy)


def _asked(election: Election, entry: Entry) -> list[Problem]:
    """Count an entry as if it had all ballots: a row too many or too few is a difference, and was settled."""
    sizes = {key: sum(pile.count.ballots for pile in piles) for key, piles in entry.counts.items() if piles}
    contests = (replace(one, issued=None, collected=sizes[one.id]) for one in election.contests if one.id in sizes)
    with suppress(Problems):  # the count will say it
        return of_the_teams(canvass_counts(replace(election, contests=(*contests,)), entry.counts))
    return []
