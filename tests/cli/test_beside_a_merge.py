"""What lies in the folder where places' counts are merged, while their ballots have stayed with them."""

from __future__ import annotations

import shutil
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from cli.test_figures_of_teams import EXCHANGED, TEAMS, added, figures, marked
from running import tally

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def main_table(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("places")
    town = a_folder(root / "town", present=30)
    for at, (team, votes) in enumerate(TEAMS.items()):
        place = shutil.copytree(town, root / team, ignore=shutil.ignore_patterns("*.json"))
        a_workbook(place / f"{team}.xlsx", {"党委委员": marked(votes, 10 * at + 1)})
        run = tally("count", f"{team}.xlsx", "--partial", "--place", team, cwd=place)
        assert (run.status, "T327" in run.err) == (0, False)
        shutil.copy(place / f"out/{team}.partial.json", town)
    return town


@pytest.mark.parametrize(
    ("name", "rows", "codes"),
    [
        ("汇总", [("姓名", "得票"), *zip(NAMES, added(TEAMS), strict=True)], []),
        ("汇总", [("姓名", "得票"), *zip(NAMES, added(EXCHANGED), strict=True)], ["T857"]),
        ("复点", figures(TEAMS["一组"], team="一组"), []),
        ("复点", figures(EXCHANGED["一组"], team="一组"), ["T873"]),
        ("复录", marked(TEAMS["一组"]), []),
        ("流动票箱", ballot_rows(["○○×○"] * 3), ["T873"]),
        ("登记", [("票号", "原因"), (23, "有记号")], ["T511"]),
    ],
)
def test_a_workbook(
    main_table: Path, tmp_path: Path, name: str, rows: Sequence[Sequence[object]], codes: list[str]
) -> None:
    town = shutil.copytree(main_table, tmp_path / "town")
    a_workbook(town / f"{name}.xlsx", {"党委委员": rows})
    run = tally("merge", *sorted(town.glob("*.partial.json")), cwd=town)
    assert (run.status, [line.split()[1] for line in run.err.splitlines() if f"{name}.xlsx" in line]) == (0, codes)


def test_a_place_hears_at_once_that_every_place_has_a_file_of_that_name(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=30) / "ballots.xlsx", {"党委委员": marked(TEAMS["一组"])})
    assert "改名为 一组.xlsx" in tally("count", "ballots.xlsx", "--partial", "--place", "一组", cwd=tmp_path).err


def test_a_merged_vote_that_is_void_can_be_verified(tmp_path: Path) -> None:
    a_folder(tmp_path, present=19, contest="collected = 20")
    for team, rows in (("一组", marked(TEAMS["一组"])), ("二组", figures(TEAMS["二组"]))):
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
        assert tally("count", f"{team}.xlsx", "--partial", "--place", team, cwd=tmp_path).status == 0
    merged = tally("merge", *sorted(tmp_path.glob("out/*.partial.json")), "--json", cwd=tmp_path).json
    assert (merged["contests"][0]["outcome"]["status"], tally("verify", cwd=tmp_path).status) == ("void", 0)
