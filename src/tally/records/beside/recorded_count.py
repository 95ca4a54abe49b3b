"""The count that other files are held against (所计的选票): its record, and its ballots, read again when needed."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from tally.ballots.ballot_numbers import in_short
from tally.ballots.other_team import are_other_teams
from tally.counting.canvass import ranked_people
from tally.counting.decide import decide
from tally.counting.pile_count import PileCount
from tally.counting.piles import Counted, Scope, read_piles
from tally.domain.count import AnyPile, Count
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem
from tally.domain.recorded import Record
from tally.records.beside.each_mended import mixtures
from tally.records.beside.other_results import other_people
from tally.records.beside.parts import (
    recorded_piles,
)
from tally.records.store import as_typed

MOST_FILES = 8  # sheets of one workbook that are looked into
OTHERS = say("这里的选票没有计入，或与所计的不同")
UNREAD = say("这个文件里可能也有选票，没有读入")
REMEDY = say("是漏计的，和其他录入表一起计票；是更正，改进所计的那一份；用不着的，移出选举目录")


class RecordedCount:
    """A record and the `files` that it was counted from; they are read again only where a part lies beside them."""

    def __init__(self, record: Record, election: Election) -> None:
        self.record, self.election = record, election
        counted = (file for file in record["inputs"] if file["role"] == "ballots")
        self.files = [as_typed(file, election.folder / file["path"]) for file in counted]

    @cached_property
    def away(self) -> bool:
        """Whether some of the files stayed at their counting places."""
        files = (self.election.folder / file["path"] for file in self.record["inputs"] if file["role"] == "ballots")
        return "contests" in self.record and not all(file.is_file() for file in files)

    @cached_property
    def counted(self) -> Counted:
        """The piles as they were typed; as the record has them where the files are `away`."""
        if self.away:
            return recorded_piles(self.record)
        return read_piles(self.election, self.files, scope=Scope.ENTRY)

    def ruled(self) -> list[AnyPile]:
        """Return the ballots with the rulings applied."""
        piles = self.counted.batches if self.away else self._kept.adjudicated(self.election)
        return [pile for some in piles.values() for pile in some]

    @cached_property
    def _kept(self) -> Counted:
        scope = Scope.ELECTION if "contests" in self.record else Scope.PLACE
        return read_piles(self.election, self.files, keep=True, scope=scope)

    def elects(self, kept: Record, total: Count, shown: str) -> Iterator[Problem]:
        """Warn where other figures of a contest elect other people than the record has `kept` (T873)."""
        people = ranked_people(self.election, self.election.contest(kept["id"]), total)
        elected = decide(people, kept["places"], kept["majority"]["need"]).elected
        names = [kept["candidates"][who]["name"] if isinstance(who, int) else total.spellings[who] for who in elected]
        said = other_people(kept, names, shown)
        counted = (file["path"] for file in self.record["inputs"] if file["role"] == "ballots")
        further = all(are_other_teams(shown, path) for path in counted)  # then it is hardly a version of ours
        return (replace(one, remedy=REMEDY) for one in said) if further else said

    def elects_in_part(self, kept: Record, piles: Sequence[PileCount], shown: str) -> Iterator[Problem]:
        """Warn where only some of the ballots in which another version differs would elect other people (T873)."""
        mixed = mixtures(total_of(kept, piles), piles, lambda: self.counted.piles.get(kept["id"], ()), kept["seats"])
        for numbers, figures in mixed:
            for one in self.elects(kept, figures, shown):
                found = say(
                    "这一份的票号{numbers}与所计的不同；两份各改了几张的，关系到{names}是否当选",
                    numbers=in_short(numbers),
                    names=one.found.values["names"],
                )
                yield replace(one, found=found, remedy=say("对照这几张选票，改进所计的那一份；用不着的，移出选举目录"))


def total_of(kept: Record, piles: Iterable[PileCount]) -> Count:
    """Return the sum of some piles of a recorded contest."""
    return sum((pile.count for pile in piles), Count.zero(kept["id"], len(kept["candidates"])))


def is_whole(total: Count, kept: Record) -> bool:
    """Whether some piles are an entry of the whole contest."""
    return bool(10 * total.ballots >= 9 * kept["ballots"]["collected"])  # a second typist may have skipped some
