"""Slips that leave a trace in the files are said; honest files that resemble them are left in peace."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

NAMES = ("甲一", "乙二", "丙三", "丁四", "戊五", "己六", "庚七")
HEADER = ("票号", *NAMES, "整票无效")


def drawn(seed: int = 1) -> list[str]:
    """Return sixty ballots that oppose two or three, the last candidates more often."""
    chance = Random(seed)
    opposed = [
        sorted(range(7), key=lambda at: chance.random() / (at + 1))[: chance.choice((2, 2, 3))] for _ in range(60)
    ]
    return ["".join("○×"[at in some] for at in range(7)) for some in opposed]


def told(folder: Path, rows: Sequence[Sequence[object]], *given: str, sheet: str = "党委委员") -> set[str]:
    """Return the codes of all that a count of these rows shows people; each file `given` has sixty ballots."""
    files = given or ("ballots.xlsx",)
    a_folder(folder, names=NAMES, seats=5, present=60 * len(files))
    a_workbook(folder / "ballots.xlsx", {sheet: rows})
    run = tally("count", *files, "--json", cwd=folder)
    return {problem["code"] for problem in run.json["problems"] if problem["severity"] != "info"}


def approvals(ballots: Sequence[str]) -> list[int]:
    return [column.count("○") for column in zip(*ballots, strict=True)]


ROWS = ballot_rows(drawn(), HEADER)


@pytest.mark.parametrize("typed", [0, 45])
def test_a_column_that_was_not_typed_to_its_end(typed: int, tmp_path: Path) -> None:
    ballots = [*drawn()[:typed], *(f"_{ballot[1:]}" for ballot in drawn()[typed:])]
    assert told(tmp_path, ballot_rows(ballots, HEADER)) == {"T876"}


@pytest.mark.parametrize(
    "ballots", [["○○○○××_"] * 60, [f"{'○' * at}×{'○' * (5 - at)}_" for at in range(6) for _ in range(10)]]
)
def test_people_may_agree_to_leave_somebody_out(ballots: list[str], tmp_path: Path) -> None:
    assert told(tmp_path, ballot_rows(ballots, HEADER)) == set()


def test_sums_that_stand_under_other_people(tmp_path: Path) -> None:
    assert told(tmp_path, [*ROWS, ("合计", *approvals(drawn())[::-1])]) == {"T857"}
