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
_BALLOTS = regex(r"(?<![\d.差多少])\d{2,}(?=[票张])")
_DENIED = regex("(未|未能|没有|不能|不)当选|落选|(当选|选举|结果)(无效|作废)")
_AFFIRMED = regex(r"(?<!否)当选(为|人(?!数)|名单|[:|]|$)")
_OF_THE_OTHERS = regex("[未不没落]|相等|相同|同为|再次|重新|另行|候选|not|tie|vote")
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
    names = re.compile(f"({'|'.join(map(re.escape, sorted(people, key=len, reverse=True))) or '(?!)'})")
    for line in lines:
        false = not known.issuperset(_BALLOTS.findall(_bare(line)))
        for sentence in re.split("[。;]", _bare(line)):
            _, *parts = names.split(sentence)
            for name, after in zip(parts[::2], parts[1::2], strict=True):
                false |= _other_votes(after, people[name], [one for one in ours if name in one])
        for clause in re.split("[。;,]", _bare(line)):
            false |= _other_outcome(clause, [people[name] for name in names.findall(clause)])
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
