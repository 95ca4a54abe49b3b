"""The offices (职务) that a person holds or is proposed for, as one cell names them: 副书记、镇长 are two."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any

from tally.domain.election import Contest
from tally.domain.kinds import Kind
from tally.domain.people import Candidate
from tally.domain.regex import regex

_BETWEEN = regex(r"[、，,；;/\s（）()]+|(?<=.)兼任?(?!职)")
# A line may break anywhere, and a bracket stand within a title: 纪委⏎书记 and 纪委（监察办）书记 are no 书记.
_WITHIN_A_TITLE = regex(
    r"(?<![记长员任席选人事、，,；;/\s）)])(?<!常委)(?:\s|[（(][^（）()]{1,20}[）)])+(?=副?书\s*记|记|委员)"
)
_GLUED = regex(r"(?<=书记)(?=[副常]?务?[镇乡]长|政法|[组宣]|纪委|人大)")
_OF_A_DEPUTY = regex("(专职|常务)(?=.{0,3}副书记)")
_PROPOSED = regex(r"^(拟任|拟提名|提名|拟)|(提名)?(人选|候选人)$")
_CALLED = {
    Kind.DW: regex("党工?委(?!.*代表$)"),
    Kind.JW: regex("纪(工?委|检|律检查)(?!.*代表$)"),
    Kind.DB: regex("(党|党代会|党员?代表大会|次代表大会)的?代表(候选人|选票)?$"),
}
_COMMITTEE = regex(
    r"(中共|中国共产党)?(.{0,20}(乡|镇|街道|办事处|苏木|区|县|市|旗))?"
    r"(党委|党工委|(工作)?委员会|纪委|纪工委|纪律检查(工作)?委员会)(?=.)"
)


def offices(text: str) -> tuple[str, ...]:
    """Return the offices that a cell names, without the words that say they are only proposed.

    >>> offices("副书记、镇长候选人"), offices("党委书记（兼）"), offices("副书记兼镇长")
    (('副书记', '镇长'), ('党委书记',), ('副书记', '镇长'))
    >>> offices("委员 纪委 书记"), offices("党委专职副书记镇长")
    (('委员', '纪委书记'), ('党委副书记', '镇长'))
    """
    plain = _GLUED.sub("、", _OF_A_DEPUTY.sub("", _WITHIN_A_TITLE.sub("", text)))
    return tuple(office for part in _BETWEEN.split(plain) if (office := _PROPOSED.sub("", part)))


@lru_cache(maxsize=4096)
def holds_office(text: str, office: str, kind: Kind) -> bool:
    """Whether a cell names an office of the committee that an election of this kind fills.

    On the ballot for a 党委, 党委书记 is its 书记 and 纪委书记 is not; on the one for a 纪委 it is the other way round.

    >>> holds_office("镇党委副书记、镇长", "副书记", Kind.DW), holds_office("党委委员、纪委书记", "书记", Kind.DW)
    (True, False)
    >>> holds_office("纪委书记", "书记", Kind.JW)
    True
    """
    wanted = _within(office, kind)
    return any(_within(held, kind) == wanted for held in offices(text))


def leading_office(text: str, leaders: Iterable[str], kind: Kind) -> str | None:
    """Return the first of the leading offices that a cell names, None where it names none of them."""
    return next((office for office in leaders if holds_office(text, office, kind)), None)


def leads_as(contest: Contest, candidate: Candidate) -> str | None:
    """Return the leading office that puts a candidate ahead of the others on the ballot (B3); None for the others."""
    return leading_office(candidate.post, contest.leaders, contest.kind)


def deputy_secretaries(contest: Mapping[str, Any]) -> int:
    """Return how many 副书记 the first plenary after a contest of a record elects: its other posts have one holder."""
    following = contest["outcome"].get("next") or {}
    seats: int = following["seats"] if following.get("kind") == "plenary" else 0
    others = sum(not post.endswith("副书记") for post in contest.get("leaders", ()))
    return max(seats - max(others, 1), 1)


def _within(office: str, kind: Kind) -> str:
    """Return an office without the name of the committee, where that is the one elected."""
    committee = _COMMITTEE.match(office)
    if committee is None or ("纪" in committee[4]) != (kind is Kind.JW):
        return office
    return office[committee.end() :]


def kind_named(office: str) -> Kind | None:
    """Return what the congress elects to an office so called, where its name leaves no doubt.

    >>> [str(kind_named(one)) for one in ("镇党委委员", "纪检委员", "出席县党代会代表", "党委、纪委委员", "第一代表团")]
    ['DW', 'JW', 'DB', 'None', 'None']
    """
    kinds = [kind for kind, called in _CALLED.items() if called.search(office)]
    return kinds[0] if len(kinds) == 1 else None


def other_kind_named(office: str, kind: Kind) -> Kind | None:
    """Return the kind that an office's name tells, where that can hardly be elected as the `kind` given."""
    named = kind_named(office)
    plain = office.endswith(("党委委员", "纪委委员"))  # no plenary elects these, as it may 常务委员
    return named if named and named is not kind and (plain or named.electorate == kind.electorate) else None


def body_of(office: str, body: str | None) -> Kind | None:
    """Return the committee whose plenary fills a post, as far as the post or else the body's name tells.

    >>> [body_of(*called) for called in (("党委副书记", None), ("书记", "某镇纪律检查委员会"), ("书记", None))]
    [<Kind.DW: 'DW'>, <Kind.JW: 'JW'>, None]
    """
    for text in (office, body or ""):
        if "纪委" in text or "纪律检查" in text:
            return Kind.JW
        if "党委" in text or "委员会" in text:
            return Kind.DW
    return None
