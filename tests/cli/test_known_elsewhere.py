"""What one computer or an earlier command was told is not lost when places are merged, or all folders are counted."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from building import TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally
from tally.domain.check_code import canonical, check_code
from tally.records.places.partial import Stated, read_partial
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

HEAD, *ROWS = map(list, ballot_rows(TEN))


def counted_at(folder: Path, rows: Rows) -> Run:
    a_workbook(folder / f"{folder.name}.xlsx", {"党委委员": [HEAD, *rows]})
    return tally("count", f"{folder.name}.xlsx", "--partial", "--place", folder.name, cwd=folder)


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("= 10", "= 14", True),
        ("= 10", "= 13", False),
        ("= 10", "= 6", False),
        ("seats", "collected = 7\nseats", True),
        ("seats", "collected = 6\nseats", False),
        ("seats", "collected = 10\nseats", False),
        ("rules =", 'places = ["东片", "西片", "南片"]\nrules =', True),
        ("rules =", 'places = ["东片", "西片"]\nrules =', False),
    ],
)
def test_the_settings_of_one_place(old: str, new: str, said: bool, tmp_path: Path) -> None:
    east, west, main = (a_folder(tmp_path / name) for name in ("东片", "西片", "总"))
    edit_settings(west, (old, new))
    assert (counted_at(east, ROWS[:4]).status, counted_at(west, ROWS[4:]).status) == (0, 0)
    run = tally("merge", *(shutil.copy(one, main) for one in sorted(tmp_path.glob("*/out/*.json"))), cwd=main)
    assert (run.status, "T857" in warned(run)) == (0, said), run.err


def test_a_partial_count_without_its_settings_is_still_read(tmp_path: Path) -> None:
    counted_at(a_folder(tmp_path / "东片"), ROWS)
    values = json.loads((path := tmp_path / "东片/out/东片.partial.json").read_bytes())
    del values["stated"]
    path.write_bytes(canonical(values | {"check_code": check_code(values)}))
    assert read_partial(path).stated == Stated(places=[])


@pytest.mark.parametrize(
    ("rows", "codes", "named"),
    [
        ([HEAD, *([number, *"○×○○"] for number in range(1, 5))], ["T873"], True),
        ([["票号", "候选人", "应为"], [2, "甲一", "×"], [3, "甲一", "×"]], ["T511"], True),
        ([HEAD, *ROWS[6:]], [], True),
        ([HEAD, *ROWS[:2]], [], False),
    ],
    ids=["its own numbers", "corrections", "further ballots", "some of those counted"],
)
def test_a_file_beside_those_of_a_place(rows: Rows, codes: list[str], named: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path / "东片") / "更正.xlsx", {"Sheet1": rows})
    run = counted_at(tmp_path / "东片", ROWS[:4])
    assert (warned(run), "更正.xlsx" in run.err) == (codes, named)


@pytest.mark.parametrize("option", ["--collected=11", "--collected=10", "--second=乙.xlsx"])
def test_a_season_counts_a_folder_as_its_own_people_did(option: str, tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "样板镇")
    a_workbook(town / "乙.xlsx", {"党委委员": [["样板镇"], HEAD, *ROWS]})
    record = tally("count", "ballots.xlsx", option, "--json", cwd=town).json
    tally("count", "--all", tmp_path)
    assert json.loads((town / "out/result.json").read_bytes()) == record


def test_a_number_in_the_settings_is_the_later_word(tmp_path: Path) -> None:
    assert tally("count", "ballots.xlsx", "--collected=11", cwd=a_whole_folder(tmp_path / "样板镇")).status == 3
    edit_settings(tmp_path / "样板镇", ("seats", "collected = 10\nseats"))
    assert tally("count", "--all", tmp_path).status == 0


def test_a_list_that_is_handed_on_says_who_has_withdrawn(tmp_path: Path) -> None:
    a_folder(tmp_path, seats=2, contest='withdrawn = ["乙二"]')
    assert tally("candidates", "--out=名单.csv", "--json", cwd=tmp_path).json[0]["withdrawn"] == ["乙二"]
    lines = (tmp_path / "名单.csv").read_text("utf-8-sig").splitlines()
    assert ["乙二" in line for line in lines if "已退出" in line] == [True]


def test_a_number_is_said_to_be_taken_over_and_holds_for_no_other_ballots(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "样板镇", TEN[:9], present=10)
    tally("count", "ballots.xlsx", "--collected=9", cwd=town)
    assert "committee=9" in tally("count", "--all", tmp_path).err
    a_whole_folder(town, TEN[1:], present=10)
    assert "T507" in warned(tally("count", "--all", tmp_path))
    a_whole_folder(town)
    assert "没有沿用" in tally("count", "--all", tmp_path).err


@pytest.mark.parametrize(
    ("file", "rows", "said"),
    [
        ("更正.xlsx", [HEAD, *([number, *"○×○○"] for number in range(1, 5))], True),
        ("处分名单.xlsx", [["姓名", "情况"], ["甲一", "留党察看"]], True),
        ("处分名单.xlsx", [["姓名", "情况"], ["钱夏至", "留党察看"]], False),
    ],
)
def test_the_merge_hears_of_what_a_place_was_warned(file: str, rows: Rows, said: bool, tmp_path: Path) -> None:
    east, west, main = (a_folder(tmp_path / name) for name in ("东片", "西片", "总"))
    a_workbook(east / file, {"Sheet1": rows})
    assert (file in counted_at(east, ROWS[:4]).err, warned(counted_at(west, ROWS[4:]))) == (said, [])
    sent = [shutil.copy(one, main) for one in sorted(tmp_path.glob("*/out/*.json"))]
    run = tally("merge", *sent, cwd=main)
    assert (run.status, file in run.err) == (0, said), run.err
    assert not any("留党察看" in Path(one).read_text("utf-8") for one in sent)


def test_a_stray_file_leaves_the_code_of_a_place_as_it_is(tmp_path: Path) -> None:
    counted_at(east := a_folder(tmp_path / "东片"), ROWS)
    alone = (path := east / "out/东片.partial.json").read_bytes()
    a_workbook(stray := east / "处分名单.xlsx", {"Sheet1": [["姓名", "情况"], ["甲一", "留党察看"]]})
    again = ("count", "东片.xlsx", "--partial", "--place", "东片")
    assert warned(tally(*again, cwd=east)) == ["T885"]
    assert json.loads(path.read_bytes()) == json.loads(alone) | {"warned": {stray.name: "T885"}}
    stray.unlink()
    assert (warned(tally(*again, cwd=east)), path.read_bytes()) == ([], alone)
