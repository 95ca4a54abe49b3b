"""The list of doubtful ballots, on the screen and as JSON: where, why, what each reading would change."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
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
_FOREIGN = "c7"
_PATIENCE = 80  # lines
_RUNS_THROUGH = 10  # cells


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


def on_screen(contests: Sequence[ContestInDoubt], translate: Translate, *, whole: bool = True) -> str:
    """Return the ballots that wait, a block each, contest by contest. Unless the `whole` is asked for, a long list
    gives one block to a sign that runs through a pile."""
    blocks = []
    for contest in contests:
        verdict = (
            say("可能改变当选结果")
            if contest.result.could_change
            else say("存疑之处无论怎样裁定都不改变当选结果（整张票认定为无效的另算）")
        )
        head = say(
            "【{office}】待裁定{ballots}张，{verdict}",
            office=contest.result.contest.office,
            ballots=len(contest.waiting),
            verdict=verdict,
        )
        nothing = say("【{office}】没有待裁定的选票", office=contest.result.contest.office)
        blocks.append((head if contest.waiting else nothing).render(translate))
        listed = _blocks(contest.waiting, contest, translate)
        too_long = not whole and sum(block.count("\n") for block in listed) > _PATIENCE
        blocks += _in_brief(contest, translate) if too_long else listed
    return "\n\n".join(blocks)


def blank_rulings(contests: Sequence[ContestInDoubt], *, per_file: bool) -> Iterator[str]:
    """Yield the lines of rulings.toml for each place that waits, those that matter first, with what people decide left
    empty. A ballot without 票号 cannot be ruled on."""
    for contest in sorted(contests, key=lambda one: not one.result.could_change):
        for ballot in sorted((one for one in contest.waiting if one.number), key=lambda one: not one.could_change):
            which = {"contest": contest.result.contest.id, "ballot": ballot.number}
            which |= {"file": ballot.batch.name} if per_file else {}
            for column in dict.fromkeys(reason.column for reason in ballot.reasons):
                values = which | {"column": contest.heading(column), "read_as": "", "by": "", "reason": ""}
                lines = (f"{key} = {json.dumps(text, ensure_ascii=False)}" for key, text in values.items())
                yield "\n".join(("[[ruling]]", *lines))


def _blocks(waiting: Sequence[Waiting], contest: ContestInDoubt, translate: Translate) -> list[str]:
    alike: dict[str, list[Waiting]] = {}
    for ballot in waiting:  # equal ballots, or one sign on all of them, are one question
        alike.setdefault("\n".join(_lines([ballot], contest, translate, cells=False)), []).append(ballot)
    return ["\n".join(_lines(ballots, contest, translate)) for ballots in alike.values()]


def _in_brief(contest: ContestInDoubt, translate: Translate) -> Iterator[str]:
    """Yield a block for each pile with many signs that the method does not know, then all else that is asked."""
    cells = Counter(one.batch.name for one in contest.waiting for reason in one.reasons if reason.rule == _FOREIGN)
    numbers: dict[str, list[str]] = {pile: [] for pile, count in cells.items() if count >= _RUNS_THROUGH}
    rest = []
    for ballot in contest.waiting:
        left = tuple(one for one in ballot.reasons if one.rule != _FOREIGN or ballot.batch.name not in numbers)
        if left != ballot.reasons:
            numbers[ballot.batch.name].append(ballot.number)
        rest += [replace(ballot, reasons=left)] if left else []
    for pile, some in numbers.items():
        weight = say("共{count}格不是规定的符号（c7）；每一格和各种认定：加 --verbose", count=cells[pile])
        figures = {"ballot": in_short(some) if some[0] else say("（无票号）"), "count": len(some), "pile": pile}
        yield say("票号{ballot}（共{count}张）　{pile}　{weight}", **figures, weight=weight).render(translate)
    yield from _blocks(rest, contest, translate)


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
        if tied := tuple(names.get(who, str(who)) for who in reading.tied):
            effect = say("{effect}；{tied}票数相等", effect=effect, tied=tied)
    return effect


def _cell(batch: Batch, at: int, column: str) -> str:
    return address(*batch.cell(at, column))
