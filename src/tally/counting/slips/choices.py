"""Whom the ballots of a pile choose (所选的人), valid or not: candidates by index, those written in by key."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from tally.counting.slips.why_withheld import ANYBODY
from tally.counting.writeins import WriteInRules
from tally.domain.ballot import Batch, Choice, WriteIn
from tally.domain.election import Contest, Method
from tally.domain.frozen import frozen
from tally.domain.legend import Mark


@frozen
class Choices:
    """A pile, with the `names` written in by ballot."""

    batch: Batch
    contest: Contest
    rules: WriteInRules
    names: Mapping[int, Sequence[WriteIn]]

    @classmethod
    def of(cls, batch: Batch, contest: Contest, method: Method) -> Choices:
        """Gather the names of each ballot; any of them is taken as written."""
        names: dict[int, list[WriteIn]] = {}
        for name in batch.write_ins:
            names.setdefault(name.ballot, []).append(name)
        return cls(batch, contest, WriteInRules.of(contest, method, None), names)

    def having(self, ballot: int, *marks: Mark) -> list[int]:
        """Return the candidates who have one of some marks."""
        return [at for at, one in enumerate(self.batch.marks[:, ballot].tolist()) if one in marks]

    def approved(self, ballot: int) -> list[int]:
        """Return the candidates whom a ballot approves."""
        return self.having(ballot, Mark.APPROVE)

    def chosen(self, ballot: int) -> list[int | str]:
        """Return all who use up a choice: nobody does so twice (w6, w7)."""
        names = (one.key for one in self.names.get(ballot, ()) if self.rules.chooses(one) is Choice.APPROVED)
        return [*self.approved(ballot), *(key for key in dict.fromkeys(names) if key not in self.rules.printed)]

    def passed_over(self, ballot: int) -> list[int | str]:
        """Return who might have had a choice that is left: also anybody whose name was not typed."""
        return [*self.having(ballot, Mark.OPPOSE, Mark.ABSTAIN), ANYBODY]

    def meant(self, name: WriteIn) -> list[int | str]:
        """Return whom a name would add to those chosen."""
        people: Sequence[int | str] = self.rules.printed.get(name.key) or (name.key,)
        return [who for who in people if who not in self.chosen(name.ballot)]

    def in_doubt(self, ballot: int) -> list[int | str]:
        """Return whom rulings might add, where there is room; nobody where nothing can be read (b5)."""
        if self.room(ballot) < 1 or len(self.having(ballot, Mark.ILLEGIBLE)) == len(self.batch.marks):
            return []
        cells = self.having(ballot, *(mark for mark in Mark if mark.doubtful))
        return [*cells, *(who for name in self.names.get(ballot, ()) for who in self.meant(name))]

    def room(self, ballot: int) -> int:
        """Return how many more a ballot might choose; below nought it has chosen too many."""
        return self.contest.seats - len(self.chosen(ballot))

    def counts(self, ballot: int, more: int = 0) -> bool:
        """Whether a ballot is valid, also with so many `more` choices."""
        return not self.batch.void[ballot] and self.room(ballot) >= more
