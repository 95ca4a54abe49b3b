"""Candidates who were told from the names on the ballots (从选票认出的候选人), and not from headings or a list.

Such a sheet has whoever was written down. A name misspelt or written in is one more; and where only exceptions were
typed, somebody whom nobody opposed is one less.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from tally.ballots.inspection.contests_seen import ContestSeen
from tally.ballots.inspection.files_seen import PartSeen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.names.normalise import name_key

_SELDOM = 10  # a candidate is named on more than one ballot in so many
_SHOWN = 5


def inferred_people(contest: ContestSeen, parts: Sequence[PartSeen]) -> Iterator[Message]:
    """Say, of honest ballots too, that only they tell who stood: somebody written in on many of them leaves no trace,
    and one look at a ballot paper settles it."""
    own = _of(contest, parts)
    mentions = _mentions(contest, own)
    last = min(contest.candidates, key=mentions.__getitem__)
    if own and all(part.mentions and not part.by_exception for part in own) and mentions[last] < contest.ballots:
        yield say(
            "{office}的{count}名候选人是从各票写的姓名里认出的，写得最少的是{name}（{votes}张）："
            "对照一张选票，看是不是正好这{count}名。",
            office=contest.office,
            count=len(contest.candidates),
            name=last,
            votes=mentions[last],
        )


def _of(contest: ContestSeen, parts: Sequence[PartSeen]) -> list[PartSeen]:
    keys = {*map(name_key, contest.candidates)}
    return [part for part in parts if keys.issuperset(map(name_key, part.candidates))]


def _mentions(contest: ContestSeen, own: Sequence[PartSeen]) -> Counter[str]:
    """Return on how many ballots each candidate is named, however the teams spell them."""
    mentions, listed = Counter[str](), {name_key(name): name for name in contest.candidates}
    for name, times in (one for part in own for one in part.mentions.items()):
        mentions[name if name in contest.candidates else listed.get(name_key(name), name)] += times
    return mentions


def unsure_people(contest: ContestSeen, parts: Sequence[PartSeen], where: str) -> Iterator[Problem]:
    """Warn where a contest's candidates may be others than its ballot had (T894, T281)."""
    keys = Counter(map(name_key, contest.candidates))
    own = _of(contest, parts)
    odd = {name: how for part in own for name, how in part.apart}
    odd |= {name: say("“{name}”一列常常空着，与别人不同", name=name) for part in own for name in part.added}
    for name, how in odd.items():
        found = say("{how}，已算作一名候选人，也算进了差额", how=how, name=name)
        remedy = say(
            "没有印在选票上的，删去这一列，已有 candidates.xlsx 的也从里面删去；另选的人逐票填在“另选他人1”一列"
            "。印着的，不用改"
        )
        yield warning("T281", where, found, remedy)
    if not all(part.mentions for part in own):  # some sheet has them as headings
        return
    remedy = say("对照一张选票：候选人不同的，建选举目录，在 candidates.xlsx 里照选票改好再计；相同的，不用改")
    mentions = _mentions(contest, own)
    for key in (key for key, bearers in keys.items() if bearers > 1):
        alike = tuple(name for name in contest.candidates if name_key(name) == key)
        if sum(mentions[name] for name in alike) <= contest.ballots:  # else some ballot has both
            yield warning(
                "T894", where, say("{names}算作了不同的候选人；是同一个人的，票就分开了", names=alike), remedy
            )
    seldom = [name for name in contest.candidates if _SELDOM * mentions[name] <= contest.ballots]
    if any(part.by_exception for part in own):
        found = say(
            "{office}：有的票只写了例外，候选人却只能从写到的姓名里认。没有人写到的候选人不在里面，"
            "另选的人也会算成候选人；现在是{count}名：{names}",
            office=contest.office,
            count=len(contest.candidates),
            names=contest.candidates[: 4 * _SHOWN],
        )
        yield warning("T894", where, found, remedy)
    elif seldom and contest.is_of_people:
        names = tuple(say("{name}{votes}票", name=name, votes=mentions[name]) for name in seldom[:_SHOWN])
        found = say("{office}：{names}，也算作了候选人；可能是写错的姓名或另选的人", office=contest.office, names=names)
        yield warning("T894", where, found, remedy)
