"""An office with other seats (应选名额) than it is counted for, in the 选举办法 or on a report of the count."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from tally.domain.election import Contest, Election
from tally.domain.kinds import Stage
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.folder.seats_said import for_office, other_seats


def other_seats_in(texts: Sequence[str], where: str, election: Election) -> Iterator[Problem]:
    """Warn of each such office in a first formal vote (T878); other votes have seats of their own."""
    for contest in election.contests if election.stage is Stage.FORMAL and not election.previous else ():
        yield from against_its_seats(for_office(texts, contest.office), where, contest)


def against_its_seats(said: Iterable[tuple[str, int]], where: str, contest: Contest) -> Iterator[Problem]:
    """Warn of words, each with the seats that they give, unless any agree with a contest's (T878)."""
    if text := other_seats(said, [contest.seats]):
        figures = {"text": text, "office": contest.office, "seats": contest.seats}
        found = say("这里写着“{text}”，{office}却按应选{seats}名计", **figures)
        yield warning("T878", where, found, say("对照选举办法，核对应选名额和候选人"))
