"""Doubtful ballots as questions (存疑选票): one place after another, each reading with its effect, as people decide."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence

from tally.counting.doubtful import Reason, Waiting
from tally.documents.explaining.doubtful import (
    OF_ANY_NAME,
    WORDS,
    ContestInDoubt,
    effect_of,
    read_as_words,
    readings_of,
)
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import NOTHING, Message, say
from tally.domain.ruling import ReadAs, Ruling

SEEN = {Mark.APPROVE: "approve", Mark.OPPOSE: "oppose", Mark.ABSTAIN: "abstain", Mark.SETTLED: "settled"}


@frozen
class Answer:
    """One reading: as `rulings.toml` writes it, in words, what it changes, and whether others would be elected."""

    read_as: str
    words: Message
    effect: Message = NOTHING
    elects_others: bool = False


@frozen
class Question:
    """One place on one ballot. `cells` are the ballot's signs as far as they are clear, `names` what is written in;
    `matters` says whether the ballot could change who is elected, None before that can be reckoned."""

    contest: str
    office: str
    ballot: str
    column: str
    why: Message
    matters: bool | None
    handed_on: bool
    answers: Sequence[Answer]
    is_name: bool
    cells: Sequence[str] = ()
    names: Sequence[str] = ()
    together: bool = False  # whether all doubtful ballots of its contest could

    @property
    def place(self) -> tuple[str, str, str]:
        """Return which place it is about."""
        return self.contest, self.ballot, self.column


def questions(
    election: Election, contests: Sequence[ContestInDoubt], boxes: Sequence[Ruling], handed_on: Container[str]
) -> list[Question]:
    """Return what is asked, in the order in which it is decided: what could change the result first, what was handed
    on to the chief scrutineer last. `boxes` of a scan are asked about even where no count can be made yet."""
    found = [
        question
        for contest in contests
        for ballot in contest.waiting
        for question in _of_ballot(contest, ballot, handed_on)
    ]
    known = {question.place for question in found}
    found += [one for one in (_of_box(election, box, handed_on) for box in boxes) if one.place not in known]
    return sorted(found, key=lambda question: (question.handed_on, question.matters is False))


def _of_box(election: Election, box: Ruling, handed_on: Container[str]) -> Question:
    contest = next(contest for contest in election.contests if contest.id == box.contest)
    is_name = box.position is not None and not box.column.endswith("符号")
    signs = (ReadAs.APPROVE, ReadAs.OPPOSE, ReadAs.ABSTAIN, ReadAs.UNCLEAR)
    readings = (ReadAs.UNCLEAR, ReadAs.DROP) if is_name else signs  # a fold may look like a name
    answers = [Answer(reading.value, WORDS[reading]) for reading in readings]
    why = say("机器没有读准")
    if box.whole:
        answers = [Answer(ReadAs.VALID.value, say("有效")), Answer(ReadAs.VOID.value, say("无效"))]
        why = say("格子以外有笔迹")
    waits = f"{contest.id} {box.ballot}" in handed_on
    return Question(contest.id, contest.office, box.ballot, box.column, why, None, waits, answers, is_name)


def _of_ballot(contest: ContestInDoubt, ballot: Waiting, handed_on: Container[str]) -> Iterator[Question]:
    about = contest.result.contest
    marks = [Mark(mark) for mark in ballot.batch.marks[:, ballot.at].tolist()]
    names = [write_in.name for write_in in ballot.batch.write_ins if write_in.ballot == ballot.at]
    for reason in ballot.reasons:
        yield Question(
            about.id,
            about.office,
            ballot.number,
            contest.heading(reason.column),
            reason.words,
            ballot.could_change if contest.finished else None,
            f"{about.id} {ballot.number}" in handed_on,
            _answers(contest, ballot, reason),
            reason.rule in OF_ANY_NAME,
            [SEEN.get(mark, "doubtful") for mark in marks],
            names,
            contest.result.could_change,
        )


def _answers(contest: ContestInDoubt, ballot: Waiting, reason: Reason) -> list[Answer]:
    return [
        Answer(
            f"name:{reading.name}" if reading.read_as is ReadAs.NAME else reading.read_as.value,
            read_as_words(reading),
            effect_of(reading, contest, brief=True),
            reading.elected is not None and contest.finished,
        )
        for reading in readings_of(reason, ballot)
    ]
