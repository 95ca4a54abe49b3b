"""Ballots that stand in columns, as people head them."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long


def approvals(folder: Path) -> list[int]:
    run = tally("count", "ballots.xlsx", "--json", cwd=folder)
    assert (run.status, {"T857", "T885"} & {*run.codes}) == (0, set())
    return [who["approve"] for who in run.json["contests"][0]["candidates"]]


@pytest.mark.parametrize("above", [[], [("党委委员选票",)]])
@pytest.mark.parametrize("word", ["张数", "份数", "同样的张数"])
def test_heaps_under_nothing_but_their_sizes(above: list[tuple[str]], word: str, tmp_path: Path) -> None:
    heaps = {"○○○×": 6, "○○×○": 3, "×○○×": 1}
    rows = [*above, (word, *heaps.values()), *zip(NAMES, *heaps, strict=True)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert approvals(tmp_path) == [9, 10, 7, 3]


@pytest.mark.parametrize("heading", ["第{}张", "票{}", "{}号票"])
def test_figures_under_numbers_in_words(heading: str, tmp_path: Path) -> None:
    ballots = ([int(sign == "○") for sign in ballot] for ballot in TEN)
    rows = [("候选人", *map(heading.format, range(1, 11))), *zip(NAMES, *ballots, strict=True)]
    a_workbook(
        a_folder(tmp_path, extra='[input]\ntyped = { "1" = "○", "0" = "×" }') / "ballots.xlsx", {"党委委员": rows}
    )
    assert approvals(tmp_path) == [9, 10, 7, 3]
