"""The whole sample congress typed by keys alone comes to the result of its workbook."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from at_the_desk import Started, ballots_of, type_ballot
from calling import a_desk, type_in
from running import tally

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"


def test_the_congress_typed_by_keys(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(congress)
    for contest, office in (("committee", "党委委员"), ("discipline", "纪委委员")):
        page.goto(desk.entry(contest))
        for number, keys in enumerate(ballots_of(SAMPLE / "ballots.xlsx", office), start=1):
            type_ballot(page, number, keys)
    page.goto(desk.addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("核验码").wait_for()
    typed = json.loads((congress / "out" / "result.json").read_bytes())
    counted = tally("count", SAMPLE / "ballots.xlsx", "--election", congress, "--out", congress / "other", "--json")
    assert _without_names_of_piles(typed) == _without_names_of_piles(counted.json)


def _without_names_of_piles(record: Any) -> Any:
    for contest in record["contests"]:
        for pile in contest["piles"]:
            del pile["name"]
        del contest["ballots"]["signs_folded"]
    return record["contests"]


@pytest.mark.parametrize("twice", [False, True])
def test_a_close_result_typed_once_says_which_papers_to_look_at(
    page: Any, start: Callable[..., Started], tmp_path: Path, twice: bool
) -> None:
    pile = ("○○○○○○○××",) * 5 + ("○○○○○○×××",) + ("○○○○○○×○×",) * 4
    desk = a_desk(tmp_path, *pile)
    type_in(desk, *pile * twice, typist="乙")
    page.goto(start(desk.folder).addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("核验码").wait_for()
    shown = page.inner_text("main")
    assert ("差得很少" in shown, "票号6，没有一格弃权" in shown) == (not twice, not twice)
