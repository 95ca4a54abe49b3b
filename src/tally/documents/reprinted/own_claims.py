"""What a paper from an election's own template says of the result that the record does not (自备模板说错的话).

Wording is free and no program can judge all of it, so every line of its own is quoted. What it can judge is what a
line says of votes and of who is elected, and in any wording whom a paper picks out.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any
from unicodedata import normalize

from tally.domain.regex import regex

_CELL = regex(r"(?<=\|)\d+(?=票?(?:\||$))")
_RECEIVED = regex(r"(?:同志|赞成|[(:,共获得票数为])*(\d+)[票张]")
_BEFORE = regex(r"\D*(\d{1,9})票(?:的是|的有|:)?")
_BALLOTS = regex(r"(?<![\d.差多少])\d{2,}(?=[票张])")
_DENIED = regex("(未|未能|没有|不能|不)当选|落选|(当选|选举|结果)(无效|作废)")
_AFFIRMED = regex(r"(?<!否)当选(为|人(?!数)|名单|[:|]|$)")
_OF_THE_OTHERS = regex("[未不没落]|相等|相同|同为|再次|重新|另行|候选|not|tie|vote")
_NUMBERS = {"应到": "entitled", "实到": "present", "应选": "seats", "发出": "issued", "收回": "collected",
            "有效": "valid", "无效": "invalid"}  # fmt: skip
_NUMBER = regex(rf"({'|'.join(_NUMBERS)})(?:会|代表|党员|名额|[选票人张数的共为:|])*(\d+)(?=[名人张票]|\||$)")
_A_RULE = regex(r"[的时者则],|如(?!下)|若|凡|否|□|[多少]于|不足|相等|半数")
_UNDONE = regex(r"(?:选举|结果|名单|当选)(?:资格|[均已被系属为:]|宣布)*(?:无效(?!票)|作废|有误|取消|撤销)|重新选举")
_FIGURES = "一二三四五六七八九十"
_BY_PLACE = regex(rf"(?:序号|第(?=.\d?[名位号行]))(\d\d?|[{_FIGURES}])")
Person = Mapping[str, Any]


def _bare(text: str) -> str:
    return "".join(normalize("NFKC", text).split())


def false_claims(lines: Sequence[str], built_in: Collection[str], record: Mapping[str, Any]) -> Iterator[str]:
    """Yield the `lines` that give somebody other votes or another outcome than the record and the program's own paper
    do, or have a number of ballots that is in neither."""
    people: dict[str, list[Person]] = {}
    for contest in record["contests"]:
        for one in (*contest["candidates"], *contest["write_ins"]):
            outcome = {"elected": one["name"] in contest["outcome"]["elected"]}
            people.setdefault(_bare(one["name"]), []).append({**one, **outcome})
    ours = [_bare(line) for line in built_in]
    known = set(re.findall(r"\d+", f"{ours}{record['contests']}{record['attendance']}"))
    # Another person's votes right behind a name; small numbers are places in a list.
    votes = {str(one["approve"]) for some in people.values() for one in some if (one.get("approve") or 0) > len(people)}
    names = re.compile(f"({'|'.join(map(re.escape, sorted(people, key=len, reverse=True))) or '(?!)'})")
    for line in lines:
        false = not known.issuperset(_BALLOTS.findall(_bare(line)))
        for sentence in re.split("[。;]", _bare(line)):
            false |= _false_of_nobody(sentence, record, ours)
            start, *parts = names.split(sentence)
            if _votes_come_first([start, *parts[1::2]], [people[name] for name in parts[::2]]):
                continue
            for name, after in zip(parts[::2], parts[1::2], strict=True):
                false |= after in votes and after not in {str(one.get("approve")) for one in people[name]}
                false |= _other_votes(after, people[name], [one for one in ours if name in one])
        for clause in re.split("[。;,]", _bare(line)):
            false |= _other_outcome(
                clause, [people[name] for name in names.findall(clause)] or _by_place(clause, record)
            )
        if false:
            yield line


def picked_out(lines: Sequence[str], built_in: Collection[str], record: Mapping[str, Any]) -> Iterator[str]:
    """Yield the elected whom a paper leaves out where it names their like, and who lost and is named more often than
    they, without a word there or in the line above of having lost."""
    stood = Counter(
        _bare(one["name"]) for part in record["contests"] for one in (*part["candidates"], *part["write_ins"])
    )
    # Of a name in two contests, or within a longer one, nobody can tell whose it is.
    clear = {name for name in stood if sum(times for one, times in stood.items() if name in one) == 1}
    ours, bare = _bare("".join(built_in)), ["", *map(_bare, lines)]
    unexplained = "".join(line for above, line in pairwise(bare) if not _OF_THE_OTHERS.search(above + line))
    for contest in (one for one in record["contests"] if one.get("figure_code")):
        own = "".join(line for line in bare if f"{contest['figure_code']}):" not in line)  # but the program's last word
        elected = set(map(_bare, contest["outcome"]["elected"]))
        named = {name: own.count(name) for name in sorted(elected & clear) if name in ours}
        yield from (name for name, times in named.items() if not times and any(named.values()))
        lost = sorted(clear.intersection(_bare(one["name"]) for one in contest["candidates"]) - elected)
        yield from (name for name in lost if named and unexplained.count(name) > max(named.values()))


def left_out(lines: Collection[str], built_in: Collection[str], record: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the candidates whom the program's own paper names and this one does not, although it names others who
    were not elected.

    >>> people = [{"name": name} for name in ("甲一", "乙二", "丙三")]
    >>> contest = {"candidates": people, "outcome": {"elected": ["甲一"]}}
    >>> [left_out([own], ["甲一 乙二 丙三"], {"contests": [contest]}) for own in ("甲一 丙三", "甲一", "丙三乙二甲一")]
    [('乙二',), (), ()]
    """
    ours, own = _bare("".join(built_in)), _bare("".join(lines))
    absent: list[str] = []
    for contest in record["contests"]:
        names = (one["name"] for one in contest["candidates"] if _bare(one["name"]) in ours)
        lost = {name: _bare(name) in own for name in names if name not in contest["outcome"]["elected"]}
        absent += (name for name, named in lost.items() if not named and any(lost.values()))
    return tuple(absent)


def _false_of_nobody(sentence: str, record: Mapping[str, Any], ours: Sequence[str]) -> bool:
    """Whether a sentence has other numbers of people or ballots, or undoes an election that stands.

    One that states a rule says nothing of this election.
    """
    if _A_RULE.search(sentence) or any(sentence in line for line in ours):
        return False
    contests = record["contests"]
    parts = [record["attendance"], *contests, *(one.get("ballots", {}) for one in contests)]
    for word, number in _NUMBER.findall(sentence):
        true = [part[_NUMBERS[word]] for part in parts if isinstance(part.get(_NUMBERS[word]), int)]
        if true and int(number) not in (*true, sum(true)) and (word, number) not in _NUMBER.findall("|".join(ours)):
            return True
    return bool(_UNDONE.search(sentence)) and all(one["outcome"].get("status") == "complete" for one in contests)


def _by_place(clause: str, record: Mapping[str, Any]) -> list[list[Person]]:
    """Return whom each place that a clause names (第4名, 序号4) may mean: on any ballot, or in any order of votes."""
    orders: list[list[Person]] = [
        [{"elected": one["name"] in contest["outcome"]["elected"]} for one in order]
        for contest in record["contests"]
        for order in (contest["candidates"], sorted(contest["candidates"], key=lambda one: -(one["approve"] or 0)))
    ]
    places = (_FIGURES.find(word) + 1 or int(word) for word in _BY_PLACE.findall(clause))
    return [meant for at in places if (meant := [one for order in orders for one in order[at - 1 : at]])]


def _votes_come_first(between: Sequence[str], named: Sequence[Sequence[Person]]) -> bool:
    """Whether each name has its own approvals before it (140票 孙惊蛰), and no other figure stands `between` them."""
    said = zip(map(_BEFORE.fullmatch, between[:-1]), named, strict=True)
    own = (one and int(one[1]) in {who.get("approve") for who in people} for one, people in said)
    return all(own) and not re.search(r"\d", between[-1])


def _other_votes(after: str, standing: Sequence[Person], ours: Sequence[str]) -> bool:
    """Whether the votes that follow a name are not its approvals."""
    said = set(_CELL.findall(after))
    rows = {figure for line in ours for figure in _CELL.findall(line)}
    approvals = {str(one.get("approve")) for one in standing}
    if "|" in after:  # a table may have ranks and ages too
        return bool(said and approvals & rows and not approvals & said)
    first = _RECEIVED.match(after)
    return first is not None and first[1] not in approvals and not any(f"{first[1]}票" in line for line in ours)


def _other_outcome(sentence: str, named: Sequence[Sequence[Person]]) -> bool:
    """Whether a sentence says only that people are elected, or only that they are not, and names one of the others."""
    denied, rest = bool(_DENIED.search(sentence)), _DENIED.sub("", sentence)
    if "当选" in rest if denied else not _AFFIRMED.search(rest):
        return False
    return any(all(one["elected"] == denied for one in standing) for standing in named)
