"""A district's programme for a change of term, its “opinion” (换届工作意见, s1–s33): its numbers; no regulation."""

import tomllib
from collections.abc import Iterable, Mapping
from functools import cache
from typing import Annotated, Any, Literal

from tally.domain.frozen import frozen
from tally.domain.installed import PACKAGE
from tally.domain.message import say
from tally.domain.problem import Problem, error, place
from tally.domain.setting import Setting
from tally.rules.share import Range, Share
from tally.rules.stricter import merge
from tally.settings.keys import build
from tally.settings.reader import Reader

CODES = dict.fromkeys(("T103", "T104", "T105", "T106", "T107"), "T432")
Head = Literal["secretary", "office", "congress"]
Held = Literal["deputy_secretary", "discipline", "organisation", "discipline_deputy"]


@frozen
class Post:
    """A post by its wording: it ends in one of the words and in none of the exceptions.

    >>> Post(("书记",), ("副书记", "纪委书记")).is_held_by(["党工委书记", "人大工委主任"])
    True
    >>> Post(("书记",), ("副书记", "纪委书记")).is_held_by(["党工委副书记"])
    False
    """

    ends: Annotated[tuple[str, ...], Setting("职务以哪些字结尾")]
    but: Annotated[tuple[str, ...], Setting("以这些字结尾的除外")]

    def is_held_by(self, posts: Iterable[str]) -> bool:
        """Whether one of a person's posts is this one."""
        return any(post.endswith(self.ends) and not post.endswith(self.but) for post in posts)


@frozen
class Opinion:
    """The programme's numbers; ages and years in whole years; `wanted` is how many of each post."""

    title: Annotated[str, Setting("名称")]
    team_size: Annotated[Range, Setting("班子职数（s1）", "team.size")]
    team_cap: Annotated[int, Setting("正副职合计最多几名（s3）", "team.cap")]
    committee_seats: Annotated[Range, Setting("党委委员名额（s4）", "team.seats")]
    heads: Annotated[Mapping[str, Post], Setting("正职怎么认（s2）", written=Mapping[Head, Post])]
    posts: Annotated[Mapping[str, Post], Setting("其他职务怎么认（s5–s7）", written=Mapping[Held, Post])]
    wanted: Annotated[
        Mapping[str, int],
        Setting("每个职务几名：正职正好，其他至少", written=Mapping[Literal["head", Held], int]),
    ]
    young_age: Annotated[int, Setting("多少岁以下算年轻干部（s10）", "young.age")]
    young: Annotated[Share, Setting("年轻干部不少于几分之几（s10）", "young.at_least")]
    experienced_years: Annotated[int, Setting("乡镇工作几年以上（s12）", "experienced.years")]
    experienced: Annotated[Share, Setting("有乡镇工作经历的不少于几分之几（s12）", "experienced.at_least")]
    district_young: Annotated[Share, Setting("全区正职里年轻干部不少于几分之几（s9）", "heads_of_district.young")]
    district_women: Annotated[Share, Setting("全区正职里女干部不少于几分之几（s9）", "heads_of_district.women")]
    team_years: Annotated[int, Setting("在一个班子里满几年，原则上交流（s16）", "tenure.team")]
    post_years: Annotated[int, Setting("在一个职务上满几年，必须交流（s16）", "tenure.post")]
    secretary_years: Annotated[int, Setting("书记在一地满几年，有计划地交流（s16）", "tenure.secretary")]
    pledge: Annotated[tuple[int, ...], Setting("签订纪律承诺的截止日：月、日（s32）", "dates.pledge", least=2)]
    term_years: Annotated[int, Setting("一届几年（s33）", "dates.term")]


@cache
def shipped_opinion() -> Mapping[str, Any]:
    """Return the programme shipped, as its file has it."""
    return tomllib.loads((PACKAGE / "rules" / "opinion.toml").read_text(encoding="utf-8"))


def opinion(own: Mapping[str, Any] | None = None) -> Opinion:
    """Return the programme, with the numbers of a local rule book's [opinion] in place of those shipped.

    >>> opinion().team_size, opinion({"team": {"size": [5, 9]}}).team_size
    (Range(least=7, most=9), Range(least=5, most=9))
    """
    return build(Opinion, Reader("").read(Opinion, merge(shipped_opinion(), own))) if own else _as_shipped()


@cache
def _as_shipped() -> Opinion:
    return build(Opinion, Reader("").read(Opinion, shipped_opinion()))


def opinion_problems(own: object, file: str) -> list[Problem]:
    """Return what is wrong with the numbers of a local [opinion] (T432)."""
    if not isinstance(own, dict):
        found = say("这里写的是 {value}", value=str(own)[:40])
        return [error("T432", place(file, "opinion"), found, say("应为{expected}", expected=say("一节（[名称]）")))]
    reader = Reader(file, CODES)
    reader.read(Opinion, merge(shipped_opinion(), own), "opinion")
    return reader.problems
