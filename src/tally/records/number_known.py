"""The number collected (收回张数) that somebody has counted already, where a count is refused for want of it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from tally.domain.election import Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems
from tally.records.store import FILE, read_record
from tally.records.unfinished_settings import unread_collected
from tally.records.vote_chain import OUT


def with_number_known(election: Election, problems: Sequence[Problem]) -> list[Problem]:
    """Point to where the number stands before people are sent to count the box again (T507)."""
    hint = next(_hints(election), None) if any(one.code == "T507" for one in problems) else None
    return [
        replace(one, remedy=say("{first}；{then}", first=hint, then=one.remedy)) if hint and one.code == "T507" else one
        for one in problems
    ]


def _hints(election: Election) -> Iterator[Message]:
    if lines := unread_collected(election):
        yield say("election.toml 第{lines}行的 collected 前面有 #，没有读入：是清点的张数的，删去行首的 #", lines=lines)
    unsaid = {contest.id for contest in election.contests if contest.collected is None}
    with suppress(Problems):
        counted = {one["id"]: one["ballots"] for one in read_record(election.folder / OUT / FILE)["contests"]}
        given = [key for key, ballots in counted.items() if key in unsaid and ballots.get("collected_from") == "given"]
        if options := " ".join(f"--collected {key}={counted[key]['collected']}" for key in given):
            yield say("上一次计票用的是 {options}，还是这一箱票的，照样写上", options=options)
