"""The running count of the ballots read aloud so far (唱票得票), carried on from one ballot to the next."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from tally.counting.kernel import count
from tally.desk.typed import TypedBallot
from tally.desk.typed_piles import pile_of, while_typing
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen

if TYPE_CHECKING:
    from tally.desk.entries import Entries

Votes = tuple[int, ...]


@frozen
class _Known:
    election: Election
    lines: int
    ballots: int
    votes: Votes


class CalledVotes:
    """Judges each ballot once; where one was typed again, or the election's files have changed, all of them anew."""

    def __init__(self) -> None:
        self._known: dict[str, _Known] = {}

    def of(self, election: Election, contest: Contest, entries: Entries) -> tuple[Votes, Votes]:
        """Return each candidate's approvals as the count has them, and those that the last ballot gave."""
        last = max(entries.lines, key=entries.lines.__getitem__, default=None)
        newest = _approvals(election, contest, entries, [] if last is None else [entries.ballots[last]])
        known = self._known.get(contest.id)
        stands = entries.count, len(entries.ballots)
        if known and known.election is election and stands == (known.lines, known.ballots):
            votes = known.votes
        elif known and known.election is election and stands == (known.lines + 1, known.ballots + 1):
            votes = tuple(map(sum, zip(known.votes, newest, strict=True)))
        else:
            votes = _approvals(election, contest, entries, entries.numbered)
        self._known[contest.id] = _Known(election, *stands, votes)
        return votes, newest


def _approvals(election: Election, contest: Contest, entries: Entries, ballots: Sequence[TypedBallot]) -> Votes:
    if entries.form is None or not ballots:
        return (0,) * len(contest.candidates)
    seen = while_typing(election)
    figures = count(pile_of(seen, contest, ballots, entries.form), contest, seen.method, seen.roster)
    return tuple(candidate.approve for candidate in figures.candidates)
