"""Offices as one cell names them, and who stands ahead on the ballot for them."""

from __future__ import annotations

import pytest

from tally.domain.kinds import Kind
from tally.domain.offices import leading_office, offices

LEADERS = ("书记", "副书记")


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("副书记、镇长", ("副书记", "镇长")),
        ("党委书记 人大主席", ("党委书记", "人大主席")),
        ("副书记兼镇长人选", ("副书记", "镇长")),
        ("副书记（镇长候选人）", ("副书记", "镇长")),
        ("拟任副书记；镇长", ("副书记", "镇长")),
        ("兼职副主席", ("兼职副主席",)),
        ("", ()),
    ],
)
def test_each_office_of_a_cell_is_one(text: str, named: tuple[str, ...]) -> None:
    assert offices(text) == named


@pytest.mark.parametrize(
    ("text", "kind", "leads"),
    [
        ("书记", Kind.DW, "书记"),
        ("党委书记", Kind.DW, "书记"),
        ("柳溪镇党委书记、人大主席", Kind.DW, "书记"),
        ("党工委副书记、办事处主任", Kind.DW, "副书记"),
        ("镇长、副书记", Kind.DW, "副书记"),
        ("纪委书记", Kind.DW, None),
        ("党委委员、纪委书记", Kind.DW, None),
        ("党委委员、纪委书记", Kind.JW, "书记"),
        ("纪委副书记", Kind.JW, "副书记"),
        ("党委副书记", Kind.JW, None),
        ("政法委员会书记", Kind.DW, None),
        ("团委书记", Kind.DW, None),
        ("机关党委书记", Kind.DW, None),
        ("委员", Kind.DW, None),
        ("", Kind.DW, None),
    ],
)
def test_who_leads_the_ballot(text: str, kind: Kind, leads: str | None) -> None:
    assert leading_office(text, LEADERS, kind) == leads
