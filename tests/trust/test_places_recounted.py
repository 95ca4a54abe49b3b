"""A counting place that counted again before the merge: whoever noted its earlier code is answered."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import TEN, a_folder, a_workbook, ballot_rows
from cli.test_places import partial
from running import tally
from trust.frauds import in_cell

pytestmark = pytest.mark.long


def counted(town: Path, ballots: str = "a.xlsx", place: str = "一号") -> str:
    """Count a place as on a computer of its own: nothing of it lies in the election's out folder."""
    return str(json.loads(partial(town, ballots, place, town.parent / "stick").read_bytes())["check_code"])


def test_every_code_of_a_place_is_answered(tmp_path: Path) -> None:
    town, (header, *rows) = a_folder(tmp_path / "town"), ballot_rows(TEN)
    a_workbook(town / "a.xlsx", {"党委委员": [header, *rows[:5]]})
    a_workbook(town / "b.xlsx", {"党委委员": [header, *rows[5:]]})
    first = counted(town)
    in_cell("a.xlsx", 0, "B2", "×")(town)
    corrected = counted(town)
    in_cell("a.xlsx", 0, "I2", "看过")(town)
    last, other = counted(town), counted(town, "b.xlsx", "二号")
    assert counted(town) == last
    assert tally("merge", *(tmp_path / "stick").glob("*.json"), cwd=town).status == 0
    assert tally("seal", cwd=town).status == 0

    assert tally("verify", last, other, cwd=town).out.count("计票点“") == 2
    for typed, status, said in ((corrected, 0, "得票相同"), (first, 1, "得票不同")):
        run = tally("verify", typed, cwd=town)
        assert (run.status, [words in run.err for words in ("计票点“一号”", last, said)]) == (status, [True] * 3)


@pytest.mark.parametrize(("cell", "status", "said"), [("B2", 1, "得票不同"), ("I2", 0, "得票相同")])
def test_a_place_whose_file_was_changed_and_counted_without_it(
    cell: str, status: int, said: str, tmp_path: Path
) -> None:
    town, (header, *rows) = a_folder(tmp_path / "town"), ballot_rows(TEN)
    a_workbook(town / "a.xlsx", {"党委委员": [header, *rows[:5]]})
    a_workbook(town / "b.xlsx", {"党委委员": [header, *rows[5:]]})
    code = json.loads(partial(town, "a.xlsx", "一号", town / "out").read_bytes())["check_code"]
    in_cell("a.xlsx", 0, cell, "×" if status else "看过")(town)
    assert tally("count", "a.xlsx", "b.xlsx", cwd=town).status == 0
    run = tally("verify", code, cwd=town)
    assert (run.status, f"不是它当时的文件，{said}" in run.err) == (status, True)
