"""A folder that was counted from teams' tally sheets defends itself as one of single ballots does."""

from __future__ import annotations

import shutil
from pathlib import Path

import openpyxl
import pytest

from building import NAMES, a_folder, a_workbook
from cli.test_figures_of_teams import TEAMS, figures, marked
from office import needs_office
from running import tally
from tally.sheets.stored_results import false_results
from trust.test_proof import recalculated, summary

pytestmark = pytest.mark.long


def sealed(town: Path, typed: int = 0) -> Path:
    """Seal the count of three teams, the first `typed` of which typed their ballots; one has a void ballot."""
    teams = [*TEAMS.items()]
    rows = [row for team, votes in teams[typed:] for row in (*figures(votes, team=f"{team}计票单"), ())]
    rows[1] = ("领回11张，有效10张，无效1张",)
    a_workbook(a_folder(town, present=31) / "ballots.xlsx", {"党委委员": rows})
    files = [a_workbook(town / f"{team}.xlsx", {"党委委员": marked(votes)}) for team, votes in teams[:typed]]
    for words in (("count", "ballots.xlsx", *files), ("seal",)):
        assert (run := tally(*words, cwd=town)).status == 0, run.err
    return town


@needs_office
@pytest.mark.parametrize("typed", [0, 1])
def test_the_proof_workbook_adds_up_tally_sheets(tmp_path: Path, typed: int) -> None:
    town = sealed(tmp_path / "town", typed)
    book = openpyxl.load_workbook(shutil.copy(town / "out/proof.xlsx", tmp_path))
    book["1 党委委员 计票单"]["C6"] = 1
    book.save(tmp_path / "changed.xlsx")
    shown = recalculated(tmp_path)
    assert [summary(shown / name)[0][1] for name in ("proof.xlsx", "changed.xlsx")] == ["全部一致", "有不一致"]
    assert {row[0]: row[1] for row in summary(shown / "proof.xlsx")}[NAMES[2]] == 20
    assert false_results((shown / "proof.xlsx").read_bytes()) == {}
    shutil.copy(shown / "proof.xlsx", town / "out")
    assert tally("verify", cwd=town).status == 0


@pytest.mark.parametrize(
    ("rows", "status"), [((6, 7), 0), ((1, 9), 1), ((6, 14), 1)], ids=["sorted", "titles", "one person's"]
)
def test_rows_of_tally_sheets_that_change_places(tmp_path: Path, rows: tuple[int, int], status: int) -> None:
    book = openpyxl.load_workbook(sealed(tmp_path) / "ballots.xlsx")
    for one, other in zip(*(book["党委委员"][row] for row in rows), strict=True):
        one.value, other.value = other.value, one.value
    book.save(tmp_path / "ballots.xlsx")
    assert tally("verify", cwd=tmp_path).status == status
