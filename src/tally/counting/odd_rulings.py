"""Rulings that are followed and asked about (可疑的裁定): they overrule what was clear, or miss what they meant."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from tally.ballots.ballot_numbers import in_short
from tally.counting.writeins import WriteInRules, Written
from tally.domain.ballot import VOID_REASONS, Batch, Choice, Marks, VoidReason, WriteIn
from tally.domain.election import Contest
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.ruling import ReadAs, Ruling
from tally.names.namesakes import keys_meant, written_in

_ABOVE = 4  # rows of titles and headings, by which the number of a row exceeds the 票号 in it
_ANSWERS = "不?赞成|不?同意|反对|弃权|[○×]|无效|作废|不[计算]|[划涂][掉去]"
_APPROVES = ("赞成", "同意", "○")


def name_though_clear(
    ruled: Sequence[Ruling], contest: Contest, names: Sequence[WriteIn], written: Written, rules: WriteInRules
) -> Iterator[Problem]:
    """Say whose vote a ruling takes or gives where a name written in, and its sign, were clear. Without a roster,
    reading one character otherwise mends a spelling, unless people have confirmed the name as it is written."""
    for ruling, name in ((one, name) for one in ruled for name in names if name.position == one.position):
        gives, takes = False, name.key in written.counted
        if ruling.read_as in (ReadAs.APPROVE, ReadAs.COUNT):
            gives, takes = rules.chooses(name) is Choice.OTHER, False
        elif ruling.read_as is ReadAs.NAME:
            meant = written_in(ruling.name, contest).key
            confirmed = name.key in keys_meant(contest.eligible) and meant != name.key
            takes &= rules.roster is None and (confirmed or len({*name.key} - {*meant}) > 1)
        if gives:
            found = say("票号{ballot}另选的{name}本来不算赞成，裁定给了这一票", ballot=ruling.ballot, name=name.name)
        elif takes:
            found = say("票号{ballot}另选的{name}本来清楚，裁定拿掉了这一票", ballot=ruling.ballot, name=name.name)
        else:
            continue
        yield warning("T397", ruling.place, found, say("核对票号，尤其是重新编过号的；没有错的，不用改"))


def void_though_clear(ruling: Ruling, contest: Contest, marks: Marks, written: Written) -> list[Problem]:
    """Ask about a ruling that voids a ballot for its marks where these are clear, as when ballots were numbered anew.
    Whether a ballot is damaged, marked or of another form no mark tells."""
    on_paper = ruling.void in (VoidReason.DAMAGED, VoidReason.MARKED, VoidReason.WRONG_FORM)
    doubtful = (
        any(Mark(int(mark)).doubtful for mark in marks)
        or np.count_nonzero(marks == Mark.APPROVE) + len(written.chosen) > contest.seats
    )
    if ruling.read_as is not ReadAs.VOID or on_paper or doubtful or written.doubtful:
        return []
    found = say("票号{ballot}的符号都清楚，裁定却是整票无效：{reason}", ballot=ruling.ballot, reason=ruling.reason)
    return [warning("T397", ruling.place, found, say("核对票号，尤其是重新编过号的；没有错的，不用改"))]


def valid_anyway(batch: Batch, contest: Contest, by_ballot: Mapping[int, Sequence[Ruling]]) -> Iterator[Problem]:
    """Ask about a ballot ruled valid that nothing spoke against, where one just above it is void and has no ruling: the
    row's number was taken for the 票号."""
    for ballot, (ruling, *more) in by_ballot.items():
        marks, named = batch.marks[:, ballot], any(name.ballot == ballot for name in batch.write_ins)
        clear = (marks < Mark.ILLEGIBLE).all() and np.count_nonzero(marks == Mark.APPROVE) <= contest.seats
        near = range(max(ballot - _ABOVE, 0), ballot)
        void = [at for at in near if batch.void[at] and at not in by_ballot]
        if (
            ruling.read_as is ReadAs.VALID
            and clear
            and void
            and batch.numbers
            and not (more or named or batch.void[ballot])
        ):
            found = say(
                "票号{ballot}本来就有效，这条裁定不起作用；旁边的票号{void}仍是无效票",
                ballot=ruling.ballot,
                void=batch.numbers[void[-1]],
            )
            yield warning("T399", ruling.place, found, say("写的是行号的，改成票号；确是那几张票的，不用改"))


def void_once_more(batch: Batch, by_ballot: Mapping[int, Sequence[Ruling]]) -> Iterator[Problem]:
    """Ask about a ballot ruled void for the reason for which one just above it is typed void, and has no ruling: the
    row's number was taken for the 票号, and one ballot is void twice over."""
    for ballot, ruling in ((at, one) for at, ruled in by_ballot.items() for one in ruled if one.read_as is ReadAs.VOID):
        near = (at for at in range(max(ballot - _ABOVE, 0), ballot) if batch.void[at] and at not in by_ballot)
        alike = [at for at in near if VOID_REASONS[batch.void[at] - 1] is ruling.void]
        if alike and batch.numbers and not batch.void[ballot]:
            numbers = {"ballot": ruling.ballot, "void": batch.numbers[alike[-1]]}
            found = say("票号{ballot}裁定为无效；旁边的票号{void}录入时已因同一原因无效，却没有裁定", **numbers)
            yield warning("T397", ruling.place, found, say("写的是行号的，改成票号；确是那几张票的，不用改"))


def void_by_its_row(batch: Batch, by_ballot: Mapping[int, Sequence[Ruling]]) -> Iterator[Problem]:
    """Ask about ballots ruled void where formulas give the 票号: those stay behind when rows are sorted or put in, and
    no mark shows that such a ruling has come to lie on another ballot."""
    void = [
        one for at, ruled in by_ballot.items() for one in ruled if one.read_as is ReadAs.VOID and not batch.void[at]
    ]
    if void and batch.numbered_by_formula:
        numbers = in_short([one.ballot for one in void])
        found = say("票号{numbers}裁定为无效；票号是公式，裁定以后排过序、增删过行的，已经是另一张票", numbers=numbers)
        yield warning("T397", void[0].place, found, say("对照选票核对这几行，再把票号一列粘贴为数值"))


def meant_for_a_cell(marks: Marks, contest: Contest, by_ballot: Mapping[int, Sequence[Ruling]]) -> Iterator[Problem]:
    """Ask about a ballot ruled valid for a reason that gives a candidate another answer than the cell has."""
    for ballot, ruling in (
        (at, one) for at, ruled in by_ballot.items() for one in ruled if one.read_as is ReadAs.VALID
    ):
        said = (
            (at, words) for at, words in _said_of_each(ruling.reason, contest) if marks[at, ballot] < Mark.ILLEGIBLE
        )
        others = (at for at, words in said if (words in _APPROVES) != (marks[at, ballot] == Mark.APPROVE))
        if (at := next(others, None)) is not None:
            name = contest.candidates[at].name
            found = say(
                "票号{ballot}裁定整张票有效，“{name}”一格仍照录入的计，与理由不同", ballot=ruling.ballot, name=name
            )
            yield warning("T399", ruling.place, found, say("要改这一格的，“列”写姓名，“认定为”写赞成、不赞成或弃权"))


def _said_of_each(reason: str, contest: Contest) -> Iterator[tuple[int, str]]:
    """Yield the candidates whom a reason names, by index, with the last answer in it; of several, in their clause."""
    people = list(enumerate(contest.candidates))
    several = sum(who.name in reason for _, who in people) > 1
    for clause in re.split("[，,、；;]", reason) if several else [reason]:
        named, said = [at for at, who in people if who.name in clause], re.findall(_ANSWERS, clause)
        if len(named) == 1 and said:
            yield named[0], said[-1]
