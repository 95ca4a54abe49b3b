"""How close a result was, in words that need no explanation: on the announcement (D22), for `audit` and `explain`."""

from __future__ import annotations

from collections.abc import Iterator

from tally.domain.message import Message, say
from tally.domain.recorded import Part
from tally.records.questions.split_votes import deciding_spellings
from tally.records.sampling.vote_margin import places
from tally.records.vote_chain import preliminary


def closeness(contest: Part, record: Part) -> tuple[Message, ...]:
    """Return what the person elected with the fewest votes could lose, and what the next one lacked.

    >>> people = [{"name": "甲", "approve": 9, "elected": True}, {"name": "乙", "approve": 8, "elected": False}]
    >>> contest = {"majority": {"need": 6}, "seats": 1, "candidates": people, "write_ins": []}
    >>> contest["outcome"] = {"status": "complete", "elected": ["甲"], "tied": []}
    >>> [str(sentence) for sentence in closeness(contest, {"election": {"stage": "formal"}})]
    ['甲9票当选，乙8票没有当选，相差1票：甲少1张赞成票即票数相等，少2张即换人。']

    Who lacks the majority by one vote may lack more for a seat.

    >>> [*map(str, closeness({**contest, "majority": {"need": 9}}, {"election": {"stage": "formal"}}))][1]
    '乙8票没有当选，与甲相差1票：多1张赞成票即票数相等，多2张即换人。'

    Where a seat was given up for want of it, the majority is all that was lacking.

    >>> [*map(str, closeness({**contest, "seats": 2, "majority": {"need": 9}}, {"election": {"stage": "formal"}}))][1]
    '乙8票没有当选，到9票还差1票。'

    Whoever has as many votes as one of these is named too.

    >>> more = {**contest, "candidates": [*people, {"name": "丁", "approve": 8, "elected": False}]}
    >>> str(closeness(more, {"election": {"stage": "formal"}})[1])
    '丁也是8票，与乙一样。'

    Where others are tied, they and not half of those present are what the last one elected must stay ahead of.

    >>> people = [{"name": "丙", "approve": 19, "elected": True}, *({**one, "elected": False} for one in people)]
    >>> people[2]["approve"], contest["seats"] = 9, 2
    >>> contest |= {"candidates": people, "outcome": {"status": "revote", "elected": ["丙"], "tied": ["甲", "乙"]}}
    >>> [str(sentence) for sentence in closeness(contest, {"election": {"stage": "formal"}})][1]
    '丙19票当选：少10张赞成票即和他们票数相等，少11张即不能当选。'
    """
    return tuple(_sentences(contest, preliminary(record)))


def _sentences(contest: Part, nominating: bool) -> Iterator[Message]:
    if contest["outcome"]["status"] in ("void", "open"):
        return
    tied = contest["outcome"]["tied"]
    people = [one for one in (*contest["candidates"], *contest["write_ins"]) if one.get("eligible") is not False]
    elected = [one for one in people if one["elected"]]
    others = [one for one in people if not one["elected"] and one["name"] not in tied]
    elected, others = ([*map(_as_called, some)] for some in (elected, others))
    last = min(elected, key=lambda one: one["approve"], default=None)
    following = max(others, key=lambda one: one["approve"], default=None)
    yield from _distances(contest, last, following, nominating)
    least = last["approve"] if last and len(elected) == places(contest) else contest["majority"]["need"] or 1
    for one in (one for one in contest["write_ins"] if one.get("eligible") is False and one["approve"] >= least):
        values = {"name": one["name"], "votes": one["approve"], "reason": one["reason"]}
        yield say("另选他人{name}得{votes}票，不能当选：{reason}。", **values)
    for named, among in ((last, elected), (following, others)):
        if named and (names := tuple(one["name"] for one in among if one["approve"] == named["approve"])[1:]):
            yield say("{names}也是{votes}票，与{name}一样。", names=names, votes=named["approve"], name=named["name"])
    yield from (say("{found}；现在是按两个人计的。", found=found) for found in deciding_spellings(contest))


def _as_called(person: Part) -> Part:
    return {**person, "name": say("{name}（已退出）", name=person["name"])} if person.get("withdrawn") else person


def _distances(contest: Part, last: Part | None, following: Part | None, nominating: bool) -> Iterator[Message]:
    need, tied = contest["majority"]["need"], contest["outcome"]["tied"]
    people = (*contest["candidates"], *contest["write_ins"])
    won = say("列为正式候选人") if nominating else say("当选")
    level = next((one["approve"] for one in people if one["name"] in tied), None)
    if level is not None:
        yield say("{names}同为{votes}票：谁再多1张赞成票，谁就排在前面。", names=tuple(tied), votes=level)
    if last is not None and level is not None:
        lead = last["approve"] - level
        figures = {"last": last["name"], "votes": last["approve"], "lead": lead, "more": lead + 1}
        yield say("{last}{votes}票{won}：少{lead}张赞成票即和他们票数相等，少{more}张即不能{won}。", won=won, **figures)
    elif last is not None and following is not None and following["approve"] >= (need or 0):
        lead = last["approve"] - following["approve"]
        yield say(
            "{last}{votes}票{won}，{next}{fewer}票没有{won}，相差{lead}票：{last}少{lead}张赞成票即票数相等，少{more}张即换人。",
            last=last["name"],
            votes=last["approve"],
            won=won,
            next=following["name"],
            fewer=following["approve"],
            lead=lead,
            more=lead + 1,
        )
        return
    elif last is not None and need is not None:
        figures = {"last": last["name"], "votes": last["approve"], "need": need, "less": last["approve"] - need + 1}
        yield say("{last}{votes}票{won}，至少要{need}票：少{less}张赞成票即不能{won}。", won=won, **figures)
    enough = need if level is None else level
    full = len(contest["outcome"]["elected"]) >= places(contest)
    if following is not None and last is not None and full:
        # Every seat is taken, and none was given up: the majority alone would have won nothing.
        lacks = last["approve"] - following["approve"]
        figures = {"next": following["name"], "votes": following["approve"], "last": last["name"], "lacks": lacks}
        yield say(
            "{next}{votes}票没有{won}，与{last}相差{lacks}票：多{lacks}张赞成票即票数相等，多{more}张即换人。",
            won=won,
            more=lacks + 1,
            **figures,
        )
    elif following is not None and enough is not None:
        figures = {"next": following["name"], "votes": following["approve"], "lacks": enough - following["approve"]}
        yield say("{next}{votes}票没有{won}，到{enough}票还差{lacks}票。", won=won, enough=enough, **figures)
