"""Ballots are counted, and not the sums that a typist has put beside them."""

from __future__ import annotations

from pathlib import Path

import pytest

from cli.test_both_on_one_sheet import votes
from trust.same_traces import PEOPLE, VOTES, an_election
from trust.test_same_traces import tried
from trust.two_tables import LAYOUTS, SUMS, ballots, together, verdict, verdicts

pytestmark = pytest.mark.long


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_table_is_passed_over(layout: str, tmp_path: Path) -> None:
    assert [found for found in verdicts(an_election(tmp_path), layout) if "WRONG" in found] == []


@pytest.mark.parametrize("side", ["below", "right"])
@pytest.mark.parametrize("layout", ["序号", "no numbers", "names", "form, ticks", "long"])
def test_a_trial_counts_the_ballots_and_doubts_their_sums(layout: str, side: str, tmp_path: Path) -> None:
    run = tried(tmp_path, together(ballots(layout), SUMS["stale"], side, 1))
    assert votes(run) == [dict(zip(PEOPLE, VOTES, strict=True))]
    assert "T857" in [one["code"] for one in run.json["problems"]]


def test_the_usual_pairs(tmp_path: Path) -> None:
    election = an_election(tmp_path)
    sums_first = [[*one, *row[1:]] for one, row in zip(SUMS["stale"], ballots("turned"), strict=False)]
    sheets = [
        (together(ballots("序号"), SUMS["right"], "below", 1), "read"),
        (together(ballots("turned"), SUMS["stale"], "below", 1), "warned"),
        (together(ballots("names", 1, 38), ballots("turned", 39), "above", 1), "refused"),
        (together(ballots("answers", 1, 38), ballots("signs", 39), "above", 0), "refused"),
    ]
    assert [verdict(election, rows, honest=True) for rows, _ in sheets] == [said for _, said in sheets]
    assert verdict(election, [*sums_first, *SUMS["stale"][-3:]], honest=False) in ("warned", "refused")


@pytest.mark.parametrize("side", ["above", "below", "right"])
@pytest.mark.parametrize("own", [{"○": "v", "×": ""}, {"○": 1, "×": 2}, {name: name[0] for name in PEOPLE}])
def test_ballots_that_nothing_reads_do_not_yield_to_their_sums(
    own: dict[str, object], side: str, tmp_path: Path
) -> None:
    rows = [[own.get(cell, cell) for cell in row] for row in ballots("序号")]
    run = tried(tmp_path, together(rows, SUMS["right"], side, 1))
    assert [one["code"] for one in run.json["problems"]] == ["T515"]
