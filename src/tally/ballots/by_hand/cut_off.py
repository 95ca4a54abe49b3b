"""The cut-off (当选线) before anything is counted: it tells whether a figure matters, and elects nobody."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from tally.ballots.remarks import Pile
from tally.domain.ballot import Choice
from tally.domain.count import AnyPile, Tallied, ahead
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.kinds import Stage
from tally.rules.struck_out import ineligible


def approvals_written_in(election: Election, contest: Contest, piles: Iterable[AnyPile]) -> Counter[str]:
    """Return the votes of those written in, by key, before any ruling."""
    signs = (Choice.APPROVED, *[Choice.UNMARKED] * (election.method.writein_unmarked == "approve"))
    votes = Counter[str]()
    for pile in piles:
        if isinstance(pile, Tallied):
            votes.update(pile.count.write_ins)
        elif pile.write_ins:
            void = Pile(contest, pile).void
            votes.update(one.key for one in pile.write_ins if one.key and one.choice in signs and not void[one.ballot])
    return votes


@frozen
class CutOff:
    """A contest, with the votes of those `written_in`: they may take a seat from a candidate."""

    election: Election
    contest: Contest
    written_in: Mapping[str, int]

    @classmethod
    def of(cls, election: Election, contest: Contest, piles: Iterable[AnyPile] = ()) -> CutOff:
        """Gather the names written in on some piles, as they were typed."""
        votes = approvals_written_in(election, contest, piles)
        standing = [(key, got) for key, got in votes.most_common() if not ineligible(election, contest, key)]
        return cls(election, contest, dict(standing[: contest.seats]))

    def need(self, present: int | None = None) -> int:
        """Return the least approvals that elect, if so many are `present`; by default, as the election says."""
        attendance = self.election.attendance
        bases = {"entitled": attendance.entitled, "all": attendance.everyone}
        base = bases.get(self.election.method.majority_base or "") or present or attendance.present or 0
        return 1 if self.election.stage is Stage.REVOTE else base // 2 + 1

    def passing(self, votes: Sequence[int], present: int | None = None) -> set[int]:
        """Return the people, by index, whom so many votes elect; the candidates come first."""
        struck = {at for at in range(len(self.contest.candidates)) if ineligible(self.election, self.contest, at)}
        standing = {at: got for at, got in enumerate((*votes, *self.written_in.values())) if at not in struck}
        return {at for at in ahead(standing, self.contest.seats, self.need(present)) if at < len(votes)}

    def concerned(self, votes: Sequence[int], other: Sequence[int]) -> list[int]:
        """Return whose election depends on which figures are right."""
        return sorted(self.passing(votes) ^ self.passing(other))
