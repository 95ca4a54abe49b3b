"""Somebody who leads the committee or is proposed to, and not even chosen by half (书记人选没有过半数).

Electors may do that. But marks that stand under the wrong names look just the same, and then no figure is odd in
itself. Those who count know which it is as soon as they look at one ballot, so this is a sentence and no warning.
"""

from __future__ import annotations

from collections.abc import Iterator

from tally.counting.canvass import ContestResult
from tally.domain.kinds import Kind
from tally.domain.message import Message, say
from tally.domain.offices import leading_office, leads_as
from tally.domain.regex import regex

_SECRETARY = regex(r"(?![原曾])(\w{0,8}(镇|乡|街道))?党工?委书记")  # who leads it now; a village may have a 党委 too


def losing_leaders(result: ContestResult) -> Iterator[Message]:
    """Yield one sentence on the first such candidate who has not withdrawn, where enough others have a majority."""
    contest, count = result.contest, result.count
    if count is None or sum(2 * one.approve > count.valid for one in count.candidates) < result.places:
        return
    for who, figures in zip(contest.candidates, count.candidates, strict=True):
        if 2 * figures.approve > count.valid or who.name in (contest.withdrawn or ()):
            continue
        if office := leads_as(contest, who) or leading_office(who.post, ("书记",), contest.kind):
            yield say(
                "看几张{office}原票：{post}人选{name}只有{votes}票。符号与表头错了列、录反了方向，也是这个样子。",
                office=contest.office,
                post=office,
                name=who.name,
                votes=figures.approve,
            )
            return
        if contest.kind is Kind.DW and (held := _SECRETARY.match(who.position)):
            yield say(
                "看几张{office}原票：{position}{name}只有{votes}票。符号与表头错了列、录反了方向，也是这个样子。",
                office=contest.office,
                position=held[0],
                name=who.name,
                votes=figures.approve,
            )
            return
