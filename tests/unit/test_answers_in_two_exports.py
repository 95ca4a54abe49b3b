"""Two exports of one form that overlap, where nobody's account is given."""

from __future__ import annotations

import pytest

from tally.ballots.answers.senders import senders_of, sent_twice
from tally.sheets.grid import grid_of_rows


@pytest.mark.parametrize(("heading", "first", "times"), [("所用时间", 14, [1]), ("所用时间", 15, []), ("来源", 14, [])])
def test_an_answer_is_known_by_its_second_and_its_duration(heading: str, first: int, times: list[int]) -> None:
    columns = []
    for start in (10, first):
        rows = [(at + 1, f"2026-11-20 10:00:{start + at}", "20秒", "甲一") for at in range(5)]
        columns += senders_of(grid_of_rows(f"{start}.xlsx", "表", [("序号", "提交时间", heading, "选"), *rows]), ["a"])
    assert [one.found.values["count"] for one in sent_twice(columns)] == times
