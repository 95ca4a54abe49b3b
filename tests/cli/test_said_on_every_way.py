"""What a plain count says of a workbook is not lost where the ballots take another way to their result."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

ROWS = ballot_rows(TEN)
RULED = [["选票类别", "票号", "列", "认定为", "裁定人", "理由"], ["党委委员", 4, "", "无效", "罗白云", "破损"]]


@pytest.mark.parametrize("line", ["count ballots.xlsx --second 乙.xlsx", "convert 乙.xlsx 丙.csv"])
def test_notes_and_rulings_that_stay_behind(line: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    a_workbook(folder / "乙.xlsx", {"党委委员": [*ROWS, [], ["注：第5号票作废"]], "裁定": RULED})
    said = tally(*line.split(), cwd=folder).err
    assert "注意 T509" in said
    assert "注意 T511" in said


def test_a_ruling_that_both_entries_have(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    a_workbook(folder / "甲.xlsx", {"党委委员": ROWS, "裁定": RULED})
    a_workbook(folder / "乙.xlsx", {"党委委员": ROWS, "裁定表": RULED})
    assert "T511" not in tally("count", "甲.xlsx", "--second", "乙.xlsx", cwd=folder).err


@pytest.mark.parametrize(
    ("beside", "line", "code"),
    [
        ("~$ballots.xlsx", "convert ballots.xlsx 丙.csv", "T924"),
        ("~$ballots.xlsx", "init 柳溪镇 --from ballots.xlsx --seats 3", "T924"),
        ("~$单.xlsx", "reconcile ballots.xlsx ballots.xlsx --apply 单.xlsx", "T924"),
        ("ballots-更正.xlsx", "count --all .", "T873"),
        ("ballots-更正.xlsx", "count ballots.xlsx --partial --place 一", "T873"),
        ("ballots-更正.xlsx", "convert ballots.xlsx 丙.csv", "T873"),
        ("ballots-张三改.xlsx", "count ballots.xlsx", "T873"),
        ("裁定.toml", "count ballots.xlsx", "T127"),
    ],
)
def test_what_lies_beside_the_ballots(beside: str, line: str, code: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    (folder / beside).touch()
    assert code in tally(*line.split(), cwd=folder).err


def test_a_trial_without_a_team_and_the_line_that_follows_it(tmp_path: Path) -> None:
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": ROWS[:4]})
    a_workbook(tmp_path / "三组.xlsx", {"党委委员": [ROWS[0], *ROWS[8:]]})
    run = tally("count", "一组.xlsx", "三组.xlsx", "--seats=3", "--present=10", "--legend=L1", cwd=tmp_path)
    assert "没有票号4–7；找不到“二组”" in run.err
    assert "--seats 3 --present 10 --legend L1" in run.out


def test_a_trial_of_teams_that_number_and_save_each_in_its_way(tmp_path: Path) -> None:
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": ROWS[:8]})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": [*ROWS[:2], *ROWS[6:]]})
    (tmp_path / "三组.csv").touch()
    assert "没有票号2–5；没有给出 三组.csv" in tally("count", "一组.xlsx", "二组.xlsx", "--seats=3", cwd=tmp_path).err


@pytest.mark.parametrize(("names", "start"), [("1-3团 4-6团", 6), ("三里村代表团 五里村代表团", 6), ("一组 二组", 11)])
def test_teams_of_which_none_is_missing(names: str, start: int, tmp_path: Path) -> None:
    first, second = (tmp_path / f"{name}.xlsx" for name in names.split())
    a_workbook(first, {"党委委员": ROWS[:6]})
    a_workbook(second, {"党委委员": [ROWS[0], *((at, *row[1:]) for at, row in enumerate(ROWS[6:], start))]})
    assert "T872" not in tally("count", first, second, "--seats=3", cwd=tmp_path).err


def test_a_trial_of_files_that_overlap(tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {"党委委员": ROWS[:6]})
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [ROWS[0], *ROWS[5:]]})
    assert "票号5在两个文件里" in tally("count", "a.xlsx", "b.xlsx", "--seats=3", cwd=tmp_path).err


def test_slips_in_settling_two_entries(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    other = [RULED[0], ["党委委员", 5, "", "无效", "罗白云", "破损"]]
    a_workbook(folder / "a.xlsx", {"党委委员": ROWS, "裁定表": RULED})
    a_workbook(folder / "b.xlsx", {"党委委员": [ROWS[0], (1, "×", *ROWS[1][2:]), *ROWS[2:]], "裁定": other})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out=k.xlsx", cwd=folder)
    workbook = load_workbook(folder / "k.xlsx")
    next(cell for row in workbook["核对"] for cell in row if cell.value == "核定").offset(1).value = "乙"
    workbook.save(folder / "k.xlsx")
    assert "T610" in tally("reconcile", "b.xlsx", "a.xlsx", "--apply=k.xlsx", cwd=folder).err
    assert "T511  b.xlsx" in tally("reconcile", "a.xlsx", "b.xlsx", "--apply=k.xlsx", cwd=folder).err
    assert "裁定" in load_workbook(folder / "out" / "agreed.xlsx").sheetnames
    assert "T873" in tally("count", "a.xlsx", cwd=folder).err


def test_the_agreed_entry_has_the_numbers_of_the_typist_who_was_right(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    a_workbook(
        folder / "a.xlsx", {"党委委员": ballot_rows([TEN[0], *TEN]), "裁定": [RULED[0], ["党委委员", 9, *RULED[1][2:]]]}
    )
    tally("reconcile", "a.xlsx", "ballots.xlsx", "--out=k.xlsx", cwd=folder)
    workbook = load_workbook(folder / "k.xlsx")
    next(cell for row in workbook["核对"] for cell in row if cell.value == "核定").offset(1).value = "乙"
    workbook.save(folder / "k.xlsx")
    said = tally("reconcile", "a.xlsx", "ballots.xlsx", "--apply=k.xlsx", "--out=g.xlsx", cwd=folder).err
    assert "票号9，核定后是票号8" in said
    assert [str(cell.value) for cell in load_workbook(folder / "g.xlsx")["党委委员"]["A"]] == [
        str(row[0]) for row in ROWS
    ]


def test_what_comes_after_the_count(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    tally("count", "ballots.xlsx", cwd=folder)
    tally("count", "ballots.xlsx", "--partial", "--place=一", "--out=../stick", cwd=folder)
    partial = tmp_path / "stick" / "一.partial.json"
    (folder / "裁定.xlsx").touch()
    (partial.parent / "election.toml.txt").touch()
    said = tally("count", "--all", tmp_path, "--resume").err
    assert "T511" in said
    assert "T127" in said
    (partial.parent / "election.toml.txt").unlink()
    assert "T511" in tally("merge", partial, cwd=folder).err
    (folder / "rulings.toml").touch()
    assert "T698" in tally("next", cwd=folder).err
    a_workbook(folder / "ballots.xlsx", {"党委委员": ROWS[:-1]})
    os.utime(partial, (0, 0))
    assert "T513" in tally("merge", partial, cwd=folder).err


def test_other_rulings_in_the_folder(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    (folder / "rulings.toml").touch()
    (folder / "rulings(1).toml").touch()
    assert "T873" in tally("count", "ballots.xlsx", cwd=folder).err
    (folder / "票").mkdir()
    (folder / "票" / "裁定.xlsx").touch()
    assert "T511" in tally("count", a_workbook(folder / "票" / "a.xlsx", {"党委委员": ROWS}), cwd=folder).err


def test_a_trial_whose_first_file_names_no_office(tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {"Sheet1": ROWS[:6]})
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [ROWS[0], *ROWS[6:]]})
    assert "选票10张" in tally("count", "a.xlsx", "b.xlsx", "--seats=3", cwd=tmp_path).out


def test_remarks_in_a_second_entry_and_in_columns(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, [[*TEN[0], *"___", "铅笔"], *TEN[1:]])
    a_workbook(folder / "b.xlsx", {"党委委员": ballot_rows([[*TEN[0], *"___", "撕成两半"], *TEN[1:]])})
    assert "撕成两半" in tally("count", "ballots.xlsx", "--second=b.xlsx", cwd=folder).err
    tally("convert", "b.xlsx", "c.parquet", cwd=folder)
    assert "撕成两半" in tally("count", "c.parquet", cwd=folder).err


def test_converting_a_column_that_was_not_typed_to_its_end(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, ["○○×○", "○×○○", "×○○○"] * 10 + ["○○×_", "○×○_", "×○○_"] * 10)
    assert "T876" in tally("convert", "ballots.xlsx", "c.parquet", cwd=folder).err


def test_ballots_too_many_that_go_on_without_headings(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "a.xlsx", {"党委委员": ROWS, "Sheet2": [(11, *TEN[0])]})
    assert "T879" in tally("count", "a.xlsx", cwd=tmp_path).err


def test_a_folder_from_two_teams_files_of_one_name(tmp_path: Path) -> None:
    for team, rows in (("a", ROWS[1:6]), ("b", ROWS[6:])):
        (tmp_path / team).mkdir()
        a_workbook(tmp_path / team / "票.xlsx", {"党委委员": [ROWS[0], *rows]})
    assert "T327" in tally("init", "柳溪镇", "--from=a", "--from=b", "--seats=3", cwd=tmp_path).err


def test_an_entry_reconciled_with_its_copy_stays_a_single_one(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "b.xlsx", {"党委委员": ROWS})
    for option in ("--out", "--apply"):
        assert "T359" in tally("reconcile", "ballots.xlsx", "b.xlsx", option, "k.xlsx", cwd=tmp_path).err
    assert tally("count", "out/agreed.xlsx", "--json", cwd=tmp_path).json["entry"] == "single"


def test_ballots_that_no_range_holds(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "a.xlsx", {"党委委员": [*ROWS[:6], ROWS[0], *ROWS[6:]]})
    upper, lower = "a.xlsx#党委委员!A1:I6", "a.xlsx#党委委员!A7:I12"
    assert "T879" not in tally("count", upper, lower, cwd=tmp_path).err
    for half in (upper, lower):
        assert "T879" in tally("count", half, "--collected=5", cwd=tmp_path).err


def test_resuming_says_what_the_count_would(tmp_path: Path) -> None:
    a_whole_folder(tmp_path / "a", [[*"○○××", name, "○"] for name in ("钱夏至", "钱夏致")] + [*TEN[2:]])
    a_whole_folder(tmp_path / "b")
    assert "T269" in tally("count", "--all", tmp_path).err
    (tmp_path / "b" / "~$ballots.xlsx").touch()
    said = tally("count", "--all", tmp_path, "--resume").err
    assert "T269" in said
    assert "T924" in said


@pytest.mark.parametrize("later", ["一组改.xlsx", "票/改后/一组.xlsx", "election-新.toml", "election.toml.txt"])
def test_a_later_version_that_was_saved_elsewhere(later: str, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "票" / "改后").mkdir(parents=True)
    os.utime(a_workbook(tmp_path / "票" / "一组.xlsx", {"党委委员": ROWS}), (0, 0))
    (tmp_path / later).touch()
    assert "T873" in tally("count", "票", cwd=tmp_path).err


def test_a_candidate_who_is_only_called_ineligible(tmp_path: Path) -> None:
    with (a_whole_folder(tmp_path) / "election.toml").open("a", encoding="utf-8") as file:
        file.write(f'\nineligible = ["{ROWS[0][1]}"]\n')
    assert "T122" in tally("count", "ballots.xlsx", cwd=tmp_path).err
