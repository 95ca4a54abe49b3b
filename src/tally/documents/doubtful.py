"""The list of doubtful ballots, on the screen and as JSON: where, why, what each reading would change."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from tally.ballots.ballot_numbers import in_short
from tally.counting.canvass import ContestResult
from tally.counting.doubtful import Reading, Reason, Waiting
from tally.domain.ballot import Batch
from tally.domain.frozen import frozen
from tally.domain.message import Message, Translate, say
from tally.domain.ruling import ReadAs
from tally.sheets.table import address

WORDS: Mapping[ReadAs, Message] = {
    ReadAs.APPROVE: say("赞成"),
    ReadAs.OPPOSE: say("不赞成"),
    ReadAs.ABSTAIN: say("弃权"),
    ReadAs.UNCLEAR: say("部分无效"),
    ReadAs.COUNT: say("计入"),
    ReadAs.DROP: say("不计入"),
}
OF_ANY_NAME = ("w5", "w8", "w9")  # where another name than those suggested may be meant


@frozen
class ContestInDoubt:
    """One contest and its ballots that wait; `finished` says whether all its ballots were there."""

    result: ContestResult
    waiting: Sequence[Waiting]
    finished: bool = True

    @property
    def names(self) -> dict[int | str, str]:
        """Return everybody's name: candidates by index, others by key."""
        names: dict[int | str, str] = {
            at: candidate.name for at, candidate in enumerate(self.result.contest.candidates)
        }
        return names | dict(self.result.count.spellings if self.result.count else {})

    def heading(self, column: str) -> str:
        """Return a column as people know it."""
        return next((candidate.name for candidate in self.result.contest.candidates if candidate.key == column), column)


def as_json(contests: Sequence[ContestInDoubt], translate: Translate) -> list[dict[str, Any]]:
    """Return every contest with its ballots that wait; approvals that change by name."""
    return [
        {
            "contest": contest.result.contest.id,
            "office": contest.result.contest.office,
            "doubtful": len(contest.waiting),
            "could_change_result": contest.result.could_change,
            "ballots": [_ballot(ballot, contest, translate) for ballot in contest.waiting],
        }
        for contest in contests
    ]


def _ballot(ballot: Waiting, contest: ContestInDoubt, translate: Translate) -> dict[str, Any]:
    return {
        "ballot": ballot.number,
        "pile": ballot.batch.name,
        "could_change_result": ballot.could_change,
        "reasons": [
            {
                "column": contest.heading(reason.column),
                "cell": _cell(ballot.batch, ballot.at, reason.column),
                "rule": reason.rule,
                "why": reason.words.render(translate),
            }
            for reason in ballot.reasons
        ],
        "readings": [
            {
                "column": contest.heading(reading.column),
                "read_as": f"name:{reading.name}" if reading.name else reading.read_as.value,
                "changes": {contest.names.get(who, str(who)): votes for who, votes in reading.changes.items()},
                "void": reading.void,
                "elected": None
                if reading.elected is None
                else [contest.names.get(who, str(who)) for who in reading.elected],
            }
            for reading in ballot.readings
        ],
    }


def on_screen(contests: Sequence[ContestInDoubt], translate: Translate) -> str:
    """Return the ballots that wait, a block each, contest by contest."""
    blocks = []
    for contest in contests:
        verdict = (
            say("可能改变当选结果") if contest.result.could_change else say("存疑之处无论怎样裁定都不改变当选结果")
        )
        head = say(
            "【{office}】待裁定{ballots}张，{verdict}",
            office=contest.result.contest.office,
            ballots=len(contest.waiting),
            verdict=verdict,
        )
        nothing = say("【{office}】没有待裁定的选票", office=contest.result.contest.office)
        blocks.append((head if contest.waiting else nothing).render(translate))
        alike: dict[str, list[Waiting]] = {}
        for ballot in contest.waiting:  # equal ballots, or one sign on all of them, are one question
            alike.setdefault("\n".join(_lines([ballot], contest, translate, cells=False)), []).append(ballot)
        blocks += ["\n".join(_lines(ballots, contest, translate)) for ballots in alike.values()]
    return "\n\n".join(blocks)


def _lines(
    ballots: Sequence[Waiting], contest: ContestInDoubt, translate: Translate, *, cells: bool = True
) -> list[str]:
    """Return what is asked of ballots that wait for the same reasons; the cells are those of the first."""
    ballot = ballots[0]
    weight = say("这一张可能改变当选结果") if ballot.could_change else say("这一张不改变当选结果")
    if ballots[1:] and not ballot.could_change and contest.result.could_change:
        weight = say("单看一张不改变当选结果，几张加起来可能改变")
    figures = {"pile": ballot.batch.name, "weight": weight}
    numbers = in_short([waiting.number for waiting in ballots]) if ballot.number and cells else say("（无票号）")
    head = say("票号{ballot}　{pile}　{weight}", ballot=numbers, **figures)
    if len(ballots) > 1:
        head = say("票号{ballot}（共{count}张）　{pile}　{weight}", ballot=numbers, count=len(ballots), **figures)
    lines = [head.render(translate)]
    for reason in ballot.reasons:
        why = say(
            "  {cell} “{column}”：{why}（{rule}）",
            cell=_cell(ballot.batch, ballot.at, reason.column) if cells else "",
            column=contest.heading(reason.column),
            why=reason.words,
            rule=reason.rule,
        )
        lines.append(why.render(translate))
        lines += [_reading(reading, contest).render(translate) for reading in readings_of(reason, ballot)]
        if reason.rule in OF_ANY_NAME:
            lines.append(say("    也可认定为别的姓名：name:某某").render(translate))
    return lines


def readings_of(reason: Reason, ballot: Waiting) -> list[Reading]:
    """Return what a place may be read as, with what each reading changes."""
    readings = [reading for reading in ballot.readings if reading.column == reason.column]
    return [reading for reading in readings if reading.read_as in reason.choices or reading.name in reason.names]


def _reading(reading: Reading, contest: ContestInDoubt) -> Message:
    return say("    认定为{read_as}：{effect}", read_as=read_as_words(reading), effect=effect_of(reading, contest))


def read_as_words(reading: Reading) -> Message:
    """Return what a place would be read as, as people say it."""
    return say("姓名：{name}", name=reading.name) if reading.name else WORDS[reading.read_as]


def effect_of(reading: Reading, contest: ContestInDoubt, *, brief: bool = False) -> Message:
    """Return what a reading changes: whose votes, whether the ballot becomes void, and who would be elected.

    In `brief`, a void ballot does not name all who lose its vote.
    """
    names = contest.names
    changes = tuple(f"{names.get(who, who)}{votes:+d}" for who, votes in reading.changes.items())
    effect: Message = Message("{changes}", {"changes": changes}) if changes else say("得票不变")
    if reading.void:
        effect = say("超选，整票无效") if brief else say("超选，整票无效：{changes}", changes=effect)
    if reading.elected is not None and contest.finished:
        elected = tuple(names.get(who, str(who)) for who in reading.elected)
        effect = say("{effect}；当选改为：{elected}", effect=effect, elected=elected or say("无人"))
    return effect


def _cell(batch: Batch, at: int, column: str) -> str:
    return address(*batch.cell(at, column))
