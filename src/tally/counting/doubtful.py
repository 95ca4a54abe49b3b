"""Doubtful ballots (存疑选票): why each waits for a ruling, what each reading changes, and whether it elects others."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.counting.canvass import ContestResult, ranked_people
from tally.counting.decide import could_change, decide
from tally.counting.kernel import count, doubtful_ballots, judge_all, void_reasons
from tally.counting.rulings import settle
from tally.counting.strangers import Suggestions
from tally.counting.writeins import WriteInRules
from tally.domain.ballot import Batch, Choice, WriteIn
from tally.domain.count import Count
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.outcome import Outcome, Ranked
from tally.domain.ruling import ReadAs, Ruling

Changes = Mapping[int | str, int]

_CELLS = {
    Mark.CONFLICT: ("c5", say("同一格有两种符号")),
    Mark.ILLEGIBLE: ("c9", say("符号辨认不清")),
    Mark.FOREIGN: ("c7", say("不是规定的符号")),
}
_MARKS = (ReadAs.APPROVE, ReadAs.OPPOSE, ReadAs.ABSTAIN, ReadAs.UNCLEAR)


@frozen
class Reason:
    """Why a ballot waits: the place (a candidate's key or a heading), the rule, the words, what it may be read as; of a
    name the names it may be read as, which are suggestions: it may be read as any other too."""

    column: str
    rule: str
    words: Message
    choices: tuple[ReadAs, ...]
    candidate: int | None = None
    position: int | None = None
    names: tuple[str, ...] = ()


@frozen
class Reading:
    """One ruling that could be made: whose approvals change by how much, whether the ballot becomes void, and whether,
    everything else as it stands, others would be elected (None: the same), and who would be `tied` for the seats left
    then. `name` is what a name is read as."""

    column: str
    read_as: ReadAs
    changes: Changes
    void: bool
    elected: tuple[int | str, ...] | None
    name: str = ""
    tied: tuple[int | str, ...] = ()


@frozen
class Waiting:
    """A ballot that waits for a ruling. `could_change` is by bounds: any readings of this ballot alone."""

    batch: Batch
    at: int
    reasons: tuple[Reason, ...]
    readings: tuple[Reading, ...]
    could_change: bool

    @property
    def number(self) -> str:
        """Return the 票号, "" where the ballots have none."""
        return self.batch.numbers[self.at] if self.batch.numbers else ""


def waiting_ballots(election: Election, result: ContestResult, batches: Sequence[Batch]) -> list[Waiting]:
    """Return a contest's ballots that wait for a ruling, pile by pile. `batches` have rulings applied."""
    total = result.count
    if total is None:
        return []
    contest = result.contest
    rules = WriteInRules.of(contest, election.method, election.roster)
    names = Suggestions(election, contest, total)
    found = []
    for batch in batches:
        written = judge_all(batch, rules)
        for at in doubtful_ballots(batch, void_reasons(batch, contest.seats, written), written).tolist():
            alone = _alone(batch, at)
            reasons = tuple(
                replace(reason, names=names.of(reason.rule, reason.position, alone))
                for reason in _reasons(alone, contest, rules)
            )
            before = count(alone, contest, election.method, election.roster)
            readings = tuple(
                _reading(election, result, total, alone, before, reason, read_as, name)
                for reason in reasons
                for read_as, name in (
                    *((choice, "") for choice in reason.choices),
                    *((ReadAs.NAME, name) for name in reason.names),
                )
            )
            found.append(Waiting(batch, at, reasons, readings, _could_change(election, result, total, before)))
    return found


def _alone(batch: Batch, at: int) -> Batch:
    """Return a pile of this ballot alone, numbered 1."""
    names = tuple(replace(write_in, ballot=0) for write_in in batch.write_ins if write_in.ballot == at)
    return Batch(batch.contest, batch.name, batch.marks[:, [at]], batch.void[[at]], names, ("1",))


def _reasons(ballot: Batch, contest: Contest, rules: WriteInRules) -> Iterator[Reason]:
    for index, mark in enumerate(ballot.marks[:, 0].tolist()):
        if Mark(mark).doubtful:
            rule, words = _CELLS[Mark(mark)]
            yield Reason(contest.candidates[index].key, rule, words, _MARKS, candidate=index)
    judged = judge_all(ballot, rules).get(0)
    if judged is None:
        return
    counted = {*judged.counted, *judged.dropped}
    opposed = int(np.count_nonzero(ballot.marks == Mark.OPPOSE))
    clearest = {**dict.fromkeys(judged.possible, Choice.DOUBTFUL), **dict.fromkeys(judged.chosen, Choice.APPROVED)}
    seen: set[str] = set()
    for write_in in ballot.write_ins:
        outdone = (
            write_in.key in clearest and rules.chooses(write_in) is not clearest[write_in.key]
        )  # w7: another position says more
        if not (write_in.ruled or outdone or write_in.key in seen):
            yield from _of_name(write_in, ballot, contest, rules, write_in.key in counted, opposed)
            seen |= {write_in.key} if write_in.key else set()


def _of_name(
    write_in: WriteIn, ballot: Batch, contest: Contest, rules: WriteInRules, is_counted: bool, opposed: int
) -> Iterator[Reason]:
    name, sign = f"{WRITE_IN}{write_in.position}", f"{WRITE_IN}{write_in.position}{SIGN}"
    choice = rules.chooses(write_in)
    if not write_in.key:
        yield Reason(name, "w5", say("姓名辨认不清"), (ReadAs.UNCLEAR,), position=write_in.position)
    elif write_in.key in rules.printed:
        for index in rules.printed[write_in.key]:
            if ballot.marks[index, 0] in (Mark.OPPOSE, Mark.ABSTAIN):
                words = say("票上印有的候选人又写在另选他人栏，本人一格不是赞成")
                yield Reason(contest.candidates[index].key, "w6", words, _MARKS[:3], candidate=index)
    elif choice is Choice.DOUBTFUL:
        yield Reason(
            sign, "c5", say("姓名旁的符号不能确定"), (ReadAs.APPROVE, ReadAs.UNCLEAR), position=write_in.position
        )
    elif choice is Choice.APPROVED and not is_counted and (opposed or not rules.needs_oppose):
        if rules.settled(write_in.key):
            yield Reason(
                name, "w3", say("另选他人的人数多于×的个数"), (ReadAs.COUNT, ReadAs.DROP), position=write_in.position
            )
        elif (rules.roster or {}).get(write_in.key):
            yield Reason(name, "w8", say("名册上有几个人同名"), (ReadAs.COUNT, ReadAs.DROP), position=write_in.position)
        else:
            yield Reason(name, "w9", say("名册上没有这个姓名"), (ReadAs.COUNT, ReadAs.DROP), position=write_in.position)


def _reading(
    election: Election,
    result: ContestResult,
    total: Count,
    alone: Batch,
    before: Count,
    reason: Reason,
    read_as: ReadAs,
    name: str,
) -> Reading:
    contest = result.contest
    place = (reason.candidate, reason.position)
    ruling = Ruling(contest.id, "1", reason.column, read_as, "", "", "", *place, name)
    batch = settle(alone, contest, election.method, election.roster, [ruling]).batch
    after = count(batch, contest, election.method, election.roster)
    changes = _changes(before, after)
    now = _outcome(election, result, total, {})
    then = _outcome(election, result, total, changes)
    elected = None if set(now.elected) == set(then.elected) else then.elected
    return Reading(reason.column, read_as, changes, after.void > 0, elected, name, then.tied)


def _approvals(count: Count) -> dict[int | str, int]:
    approvals: dict[int | str, int] = {index: figures.approve for index, figures in enumerate(count.candidates)}
    approvals.update(count.write_ins)
    return approvals


def _changes(before: Count, after: Count) -> Changes:
    first, second = _approvals(before), _approvals(after)
    gaps = {person: second.get(person, 0) - first.get(person, 0) for person in {**first, **second}}
    return {person: gap for person, gap in gaps.items() if gap}


def _outcome(election: Election, result: ContestResult, total: Count, changes: Changes) -> Outcome:
    people = {
        person.person: person.approve for person in ranked_people(election, result.contest, _named(total, changes))
    }
    ranked = [Ranked(person, votes + changes.get(person, 0)) for person, votes in people.items()]
    return decide(ranked, result.places, result.need)


def _named(total: Count, changes: Changes) -> Count:
    """Give persons whom only a reading would name their place among the names written in."""
    return replace(total, write_ins={**{change: 0 for change in changes if isinstance(change, str)}, **total.write_ins})


def _could_change(election: Election, result: ContestResult, total: Count, before: Count) -> bool:
    doubt = before.doubt
    named = _named(total, doubt.most)
    people = ranked_people(election, result.contest, named)
    known = {person.person for person in people}
    most = {person: change for person, change in doubt.most.items() if person in known}
    return could_change(people, result.places, result.need, doubt.least, most, doubt.unnamed)
