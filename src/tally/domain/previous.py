"""An earlier vote that this one follows (承接的选举): what its record says of each contest."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from tally.domain.frozen import frozen
from tally.domain.kinds import Kind, Stage
from tally.domain.outcome import Status
from tally.domain.people import Candidate


@frozen
class Standing:
    """A person who stood or was written in: `key` compares, `eligible` is false for a name that was struck out."""

    key: str
    name: str
    approve: int | None
    eligible: bool = True


@frozen
class EarlierVote:
    """One contest of an earlier vote. `elected` are the elected of that vote, `before` those of the votes before it.

    `formal_seats` are those of the formal vote that a 预选 is held for, whatever was left for this round of it.

    These, and the `tied`, map a name's key to the person. Persons of one name have keys with what tells them apart:
    “王明（一中）”.
    """

    id: str
    office: str
    kind: Kind | None
    seats: int
    status: Status
    open_seats: int
    standing: tuple[Standing, ...]
    printed: frozenset[str]
    elected: Mapping[str, Candidate]
    tied: Mapping[str, Candidate]
    before: Mapping[str, Candidate]
    margin_holds: bool
    formal_seats: int = 0
    withdrawn: tuple[str, ...] = ()  # the names of those who withdrew, unless it was decided that their votes count
    undecided: int = 0  # doubtful ballots, where a ruling on them could still change who is elected

    @property
    def members(self) -> Mapping[str, Candidate]:
        """Everybody elected to this body so far, by key."""
        return {**self.before, **self.elected}

    def key_of(self, candidate: Candidate) -> str:
        """Return the key under which a candidate of a later vote stands here, or would: with 区分 among namesakes."""
        bare, _, note = candidate.key.partition("（")
        if bare not in self.namesakes:
            return bare
        told = candidate.distinction or note.removesuffix("）") or candidate.note
        return f"{bare}（{told}）" if told else bare

    @property
    def namesakes(self) -> frozenset[str]:
        """Return the names that several persons here have."""
        keys = {*(standing.key for standing in self.standing), *self.members}
        return frozenset(key.partition("（")[0] for key in keys if "（" in key)

    def by_votes(self) -> tuple[Standing, ...]:
        """Return everybody who may still be elected, from most approvals to fewest (W10, W12)."""
        rest = (standing for standing in self.standing if standing.eligible and standing.key not in self.members)
        return tuple(sorted(rest, key=lambda standing: -(standing.approve or 0)))


@frozen
class Previous:
    """The record a vote follows, verified by its check code. `preliminary`: it chose candidates only (预选).

    `complete` are the bodies all of whose seats were filled there or earlier, as its record has them, with everybody
    elected in the order in which they are posted. `votes` are what a report tells of every vote so far, this one last;
    `waiting` the bodies with open seats. `beside` are the records of other votes on these, whether held yet or not;
    `built_on` those that this one took up.
    """

    record: str
    check_code: str
    unit: str
    rules: str
    mode: str
    stage: Stage
    preliminary: bool
    contests: Mapping[str, EarlierVote]
    complete: tuple[Mapping[str, Any], ...] = ()
    votes: tuple[Mapping[str, Any], ...] = ()
    waiting: tuple[Mapping[str, Any], ...] = ()
    beside: tuple[str, ...] = ()
    built_on: tuple[str, ...] = ()

    def as_named_then(self, candidate: Candidate) -> Candidate:
        """Return a candidate with the note that told them from a namesake, who need not stand again (w8)."""
        name = f"{candidate.name}（{candidate.distinction or candidate.note}）"
        names = {who.name for vote in self.contests.values() for who in vote.standing}
        names |= {who.name for vote in self.contests.values() for who in vote.members.values()}
        return replace(candidate, name=name) if name in names else candidate
