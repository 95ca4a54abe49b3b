"""Where every team numbers from 1, a ruling reaches the ballot that it means, and no other."""

from __future__ import annotations

from pathlib import Path

import openpyxl
import pytest
from openpyxl.styles import Font

from building import a_folder, a_workbook
from cli.test_beside_a_place import OTHERS, OWN, typed
from cli.test_named_twice import PER_FILE
from office import needs_office, saved_as
from running import Run, tally
from trust.test_recount import recount

pytestmark = pytest.mark.long
HEAD = ("选票类别", "票号", "列", "认定为", "裁定人", "理由")
THIRD, FOURTH = (("党委委员", number, "", "无效", "戊五", "有记号") for number in (3, 4))
IN_TOML = (
    '[[ruling]]\ncontest = "committee"\nballot = 3\ncolumn = ""\nread_as = "void"\nby = "戊五"\nreason = "有记号"\n'
)


@pytest.fixture
def town(tmp_path: Path) -> Path:
    for name, ballots in (("一组", OWN), ("二组", OTHERS)):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": typed(ballots)})
    return a_folder(tmp_path, present=60, extra=PER_FILE)


def counted(town: Path) -> Run:
    return tally("count", "一组.xlsx", "二组.xlsx", "--json", cwd=town)


def void(run: Run) -> list[int]:
    return [pile["invalid"] for pile in run.json["contests"][0]["piles"]]


def test_a_sheet_for_each_team(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=60, extra=PER_FILE) / "b.xlsx", {"组1": typed(OWN), "组10": typed(OTHERS)})
    (tmp_path / "rulings.toml").write_text(IN_TOML, "utf-8")
    assert "b.xlsx#组1、b.xlsx#组10" in tally("count", "b.xlsx", cwd=tmp_path).err
    (tmp_path / "rulings.toml").write_text(IN_TOML + 'file = "b.xlsx#组1"', "utf-8")
    assert void(tally("count", "b.xlsx", "--json", cwd=tmp_path)) == [1, 0]
    assert "戊五" in tally("explain", "--ballot", "b.xlsx#组1:3", cwd=tmp_path).out
    assert (tally("seal", cwd=tmp_path).status, recount(tmp_path)[0], tally("verify", cwd=tmp_path).status) == (0, 0, 0)


@pytest.mark.parametrize("team", ["一组", "二组"])
@pytest.mark.parametrize("way", ["column", "sheet", "title", "once"])
def test_rulings_that_are_called_another_teams(way: str, team: str, town: Path) -> None:
    sheets = {
        "column": {"裁定": [(*HEAD, "组别"), (*THIRD, team)]},
        "sheet": {f"{team}裁定": [HEAD, THIRD]},
        "title": {"裁定": [(f"{team}存疑票",), HEAD, THIRD]},
        "once": {"裁定": [(*HEAD, "文件"), (*THIRD, f"{team}.xlsx"), FOURTH]},
    }
    a_workbook(town / "一组.xlsx", {"党委委员": typed(OWN), **sheets[way]})
    assert ("T393" in counted(town).codes) == (team == "二组")


def test_a_file_merged_over_its_rulings(town: Path) -> None:
    rulings = [(*HEAD, "文件"), (*THIRD, "二组.xlsx"), FOURTH]
    book = openpyxl.load_workbook(a_workbook(town / "一组.xlsx", {"党委委员": typed(OWN), "裁定": rulings}))
    book["裁定"].merge_cells("G2:G3")
    book.save(town / "一组.xlsx")
    assert void(counted(town)) == [0, 2]


@pytest.mark.parametrize("second", [THIRD, FOURTH])
def test_one_ruling_that_was_saved_along(second: tuple[object, ...], town: Path) -> None:
    a_workbook(town / "一组.xlsx", {"党委委员": typed(OWN), "裁定": [HEAD, THIRD]})
    a_workbook(town / "二组.xlsx", {"党委委员": typed(OTHERS), "裁定": [HEAD, second]})
    assert ("T885" in counted(town).codes) == (second == THIRD)


@pytest.mark.parametrize("tick", ["", "√"])
def test_a_ruling_ticked_as_taken_back(tick: str, town: Path) -> None:
    a_workbook(town / "一组.xlsx", {"党委委员": typed(OWN), "裁定": [(*HEAD, "撤销"), (*THIRD, tick)]})
    assert ("T885" in counted(town).codes) == bool(tick)


def test_a_ruling_made_between_the_counts_of_two_places(town: Path) -> None:
    for team in ("一组", "二组"):
        assert tally("count", f"{team}.xlsx", "--partial", "--place", team, cwd=town).status == 0
        (town / "rulings.toml").write_text(IN_TOML, "utf-8")
    run = tally("merge", *town.glob("out/*.partial.json"), "--json", cwd=town)
    assert (run.status, "T393" in run.codes) == (1, True)


@pytest.mark.parametrize(("struck", "status", "code"), [(True, 1, "T801"), (False, 0, "T348")])
def test_settling_two_entries_revives_no_ruling(struck: bool, status: int, code: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=30) / "乙.xlsx", {"党委委员": typed(OWN)})
    book = openpyxl.load_workbook(a_workbook(tmp_path / "甲.xlsx", {"党委委员": typed(OWN), "裁定": [HEAD, THIRD]}))
    book["裁定"]["D2"].font, book["裁定"].row_dimensions[2].hidden = Font(strike=struck), not struck
    book.save(tmp_path / "甲.xlsx")
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "k.xlsx", cwd=tmp_path)
    run = tally("reconcile", "甲.xlsx", "乙.xlsx", "--apply", "k.xlsx", cwd=tmp_path)
    assert (run.status, code in run.err) == (status, True)


@needs_office
@pytest.mark.parametrize(
    ("number", "kind"), [("=ROW()-1", "xlsx"), ("=A{}+1", "xls"), ("=ROW()-1", "ods"), ("{}", "xlsx")]
)
def test_a_ruling_on_a_number_that_stays_behind_when_rows_move(number: str, kind: str, tmp_path: Path) -> None:
    head, first, *rest = typed(OWN)
    rows = [
        head,
        first,
        *((number.format(at), *row[1:]) for at, row in enumerate(rest, start=2)),
        ("合计", '=COUNTIF(B2:B31,"○")'),
    ]
    town = a_folder(tmp_path / "town", present=len(OWN))
    saved_as(kind, town, a_workbook(tmp_path / "b.xlsx", {"党委委员": rows, "裁定": [HEAD, THIRD]}))
    run = tally("count", f"b.{kind}", cwd=town)
    assert ("已照1条裁定计" in run.out, "票号是公式" in run.err) == (True, number[0] == "="), run.err
