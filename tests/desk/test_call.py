"""唱票: what the caller did not read is asked about, and never taken for an abstention."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from at_the_desk import Started, press, type_ballot
from tally.desk.desk import Desk


def test_a_cell_that_nobody_read_is_no_abstention(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).addresses["call"]["committee"])
    for key in ("1", "2", "8", "8", "Enter", "Enter", "Enter"):  # × is the same name twice
        press(page, key)
    page.get_by_text("其余6名是").wait_for()
    assert page.evaluate("document.body.dataset.saved") == "0"
    type_ballot(page, 1, ["2", "Enter"])  # the caller says: the others against
    for name in ("陈大雪", "陈大雪", "郑小暑", "郑小暑"):  # tapped
        page.get_by_text(name).click()
    type_ballot(page, 2, ["Enter", "1", "Enter"])  # two against, the others for
    type_ballot(page, 3, ["1", ".", "2", "3", "4", "5", "6", "7", "8", "9", "Enter"])  # read one by one
    desk = Desk(congress)
    ballots = desk.typed(desk.election().contests[0], "甲").ballots
    signs = ["".join(sign or "_" for sign in ballot.signs) for ballot in ballots.values()]
    assert signs == ["○○×××××××", "○○○○○○○××", "○________"]


def test_an_enter_too_many_answers_nothing(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).addresses["call"]["committee"])
    type_ballot(page, 1, ["Enter", "Enter", *"1234567", "Enter", "2", "Enter"])
    type_ballot(page, 2, ["Enter", "*", "2", "Enter"])  # all nine are against
    for key in ("1", "Enter", "5"):  # no answer to the question, and not to be lost either
        press(page, key)
    page.get_by_text("“Enter 5”按得不对").wait_for()
    desk = Desk(congress)
    ballots = desk.typed(desk.election().contests[0], "甲").ballots
    assert ["".join(ballot.signs) for ballot in ballots.values()] == ["○○○○○○○××", "×××××××××"]
