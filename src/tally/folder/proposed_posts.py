"""Candidates whose proposed post (拟任职务) goes with no seat: the list may be the plan for all who change office."""

from __future__ import annotations

from collections.abc import Sequence

from tally.domain.people import Candidate
from tally.domain.regex import regex

_OF_A_MEMBER = regex(  # 拟任职务 that goes with a seat, or leaves it open
    r"(?!.*(不进|不任|不再|退|免)).*(委员|常委|书记|[长席]|主任(?!科员)|差额|候选|人选|待定|[留连新]任|同上).*"
    r"|[\W无同]*|[ -~]*"
)
_A_SEAT, _WITH_AN_OFFICE = regex("委员|书记|常委"), regex(r"委员\W+\w+[长席]")


def without_a_seat(candidates: Sequence[Candidate]) -> list[Candidate]:
    """Return who is proposed for something else (另有任用), where most are proposed for the committee; and the one or
    two with an office alone (副镇长), where the list names the seat also beside an office (党委委员、副镇长)."""
    others = [who for who in candidates if not _A_SEAT.search(who.post)]
    if 3 * len(others) > len(candidates):
        return []
    spelt_out = len(others) <= 2 and any(_WITH_AN_OFFICE.search(who.post) for who in candidates)
    alone = [who for who in others if spelt_out and who.post.endswith(("长", "主席", "主任"))]
    return [who for who in candidates if who in alone or not _OF_A_MEMBER.fullmatch(who.post)]
