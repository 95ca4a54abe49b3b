"""A result that hangs on a few ballots and was typed once says so: no search finds a slip of that size."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from building import a_contest, a_count, an_election, collected_as
from tally.counting.canvass import Pile, canvass_counts
from tally.documents.screens.screen import result_table
from tally.messages import translator
from tally.records.record import make_record


def shown(approvals: Sequence[int], entry: str = "single") -> str:
    """Return the screen of a vote of a hundred people for two seats."""
    election = collected_as(an_election(a_contest(2, "甲乙丙"), present=100), {"committee": 100})
    canvass = canvass_counts(election, {"committee": [Pile("pile", a_count(approvals, 100))]})
    return result_table(make_record(canvass, [], entry), translator("zh"))


@pytest.mark.parametrize(
    ("approvals", "said"),
    [
        ((70, 65, 55), "乙少10张赞成票即票数相等"),
        ((90, 60, 20), "少10张赞成票即不能当选"),
        ((90, 41, 20), "到51票还差10票"),
        ((80, 60, 60), "同为60票"),
    ],
)
def test_a_tenth_of_the_ballots_is_close(approvals: Sequence[int], said: str) -> None:
    assert said in shown(approvals).partition("党委委员差得很少")[2]


@pytest.mark.parametrize("approvals", [(70, 66, 55), (90, 61, 20), (90, 40, 20)])
def test_more_is_not(approvals: Sequence[int]) -> None:
    assert "差得很少" not in shown(approvals)


def test_who_is_far_from_the_line_is_not_named() -> None:
    assert "丙" not in shown((90, 60, 20)).partition("差得很少")[2]


def test_two_entries_that_agree_need_no_such_word() -> None:
    assert "差得很少" not in shown((70, 65, 64), "double")
