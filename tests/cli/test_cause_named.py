"""A slip in a list, a heading or a setting is named where it is, and following the advice loses nothing."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_every_way_in import EAST, WEST
from cli.test_one_way_on import codes
from cli.test_round_the_totals import HEAD, PEOPLE
from cli.test_teams_advised import teams
from running import Run, tally
from tally.settings.mistyped import mended
from trust.same_traces import Rows

pytestmark = pytest.mark.long

SECOND = (
    '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nkind = "JW"\nseats = 2\ncandidates = "candidates.xlsx#{}"\n'
)
TEN = ["○○○×"] * 10


def counted(folder: Path, rows: Rows, *options: str) -> Run:
    a_workbook(a_folder(folder) / "b.xlsx", {"党委委员": rows})
    return tally("count", "b.xlsx", *options, cwd=folder)


@pytest.mark.parametrize(("file", "cells"), [("candidates.xlsx", "A5:A5"), ("ballots.xlsx", "E1:E11")])
def test_who_is_struck_out_is_not_to_be_deleted(file: str, cells: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path, TEN) / "candidates.xlsx", {"党委委员": [["姓名"], *zip(NAMES)]})
    book = load_workbook(tmp_path / file)
    for [cell] in book["党委委员"][cells]:
        cell.font = Font(strike=True)
    book.save(tmp_path / file)
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (codes(run), "withdrawn" in run.err, "清空" in run.err) == (["T801"], True, False)


def test_a_column_of_marks_is_not_to_be_deleted(tmp_path: Path) -> None:
    rows: Rows = [["票号", *NAMES, "高小寒"], *([at, *"○○○××"] for at in range(1, 11))]
    assert "不要删去这一列" in counted(tmp_path, rows).err


def test_no_ballot_is_printed_from_a_list_of_both_committees(tmp_path: Path) -> None:
    rows = [["姓名"], *zip(PEOPLE[:4]), ["纪委委员候选人"], *zip(PEOPLE[4:])]
    a_workbook(a_folder(tmp_path, extra=SECOND.format("党委委员")) / "candidates.xlsx", {"党委委员": rows})
    run = tally("report", "--only=D6", "--format=txt", cwd=tmp_path)
    assert (run.status, "T113" in codes(run)) == (1, True), run


@pytest.mark.parametrize("command", ["count ballots.xlsx", "report --only=D6 --format=txt"])
def test_a_doubt_about_the_list_is_said_where_it_matters(command: str, tmp_path: Path) -> None:
    rows: Rows = [["序号", "姓名", "性别"], *([at, who, "男"] for at, who in enumerate(NAMES, 1))]
    rows = [*rows, [], ["监票人", "张三"], ["", "李四"]]
    a_workbook(a_whole_folder(tmp_path, TEN) / "candidates.xlsx", {"党委委员": rows})
    assert "T278" in codes(tally(*command.split(), cwd=tmp_path))


def test_one_name_mistyped_in_a_row_of_both_committees(tmp_path: Path) -> None:
    lists = {"党委委员": [["姓名"], *zip(NAMES)], "纪委委员": [["姓名"], *zip(PEOPLE[:3])]}
    a_workbook(a_folder(tmp_path, extra=SECOND.format("纪委委员")) / "candidates.xlsx", lists)
    rows: Rows = [["票号", *NAMES, "王小曼", *PEOPLE[1:3]], *([at, *"○○○×○○×"] for at in range(1, 11))]
    said = tally("count", a_workbook(tmp_path / "b.xlsx", {"S": rows})).err
    assert ("F1" in said, "少了王小满，多了“王小曼”" in said) == (True, True)


@pytest.mark.parametrize(
    ("last", "advice"),
    [
        ([2, 4, *"○○××", "其中1张另选钱夏至"], "另起一行"),
        ([2, 4, *"○○××", "有4张另选钱夏至"], "T885"),
        ([2, 4, *"○○××", "不含1张另选票"], "T885"),
        ([2, 4, *"○○××", "其中1张另选钱夏至，已另起一行"], "T885"),
        ([2, 0, *"○○××"], "删去那一行"),
        (["", 6], "写“合计”"),
        (["废票", 4], "先照 T857 核对 b.xlsx › 党委委员 › B3"),
    ],
)
def test_the_last_of_the_heaps(last: list[object], advice: str, tmp_path: Path) -> None:
    run = counted(tmp_path, [["票号", "张数", *NAMES, "备注"], [1, 6, *"○○○×"], last])
    assert (advice in run.err, run.status == 1) == (True, advice != "T885"), run


def test_a_void_ballot_among_names_written_out(tmp_path: Path) -> None:
    assert "“整票无效”一列" in counted(tmp_path, [["票号", "赞成的候选人"], [1, "甲一、乙二"], [2, "废票"]]).err


def test_who_was_written_in_in_vain_is_no_stranger(tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN[1:])
    counted(tmp_path, [[*head[:5], "另选他人1", "另选他人1符号"], *rows, [10, "○", "", "", "", "钱夏至", "○"]])
    assert "没有一票计入" in tally("explain", "钱夏至", cwd=tmp_path).err


def test_a_bare_number_for_the_term(tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path, TEN) / "election.toml"
    lines = [line for line in settings.read_text("utf-8").splitlines() if not line.startswith("term")]
    settings.write_text("\n".join(["term = 15", *lines]), "utf-8")
    assert json.loads(tally("count", "ballots.xlsx", "--json", cwd=tmp_path).out)["election"]["term"] == "第十五届"


@pytest.mark.parametrize(
    ("value", "meant"), [('""张三 # 谁', '"张三"'), ("[]张三", '["张三"]'), ('"甲" 改：全称', '"甲"  # 改：全称')]
)
def test_words_outside_the_quotation_marks(value: str, meant: str) -> None:
    [slip] = mended(f"key = {value}")[1]
    assert (slip.meant, "成对" in str(slip.fault)) == (f"key = {meant}", False)


def test_a_county_counts_the_files_that_a_township_counted(tmp_path: Path) -> None:
    teams(tmp_path / "甲镇")
    before = (tmp_path / "甲镇/out/result.json").read_bytes()
    a_whole_folder(tmp_path / "乙镇", ["√√√×"] * 10)
    table = tally("count", "--all", tmp_path).out
    assert (json.loads(before)["check_code"] in table, "待裁定：另行选举" in table) == (True, True)


def test_a_county_makes_no_single_entry_of_a_double_one(tmp_path: Path) -> None:
    second = a_workbook(tmp_path / "乙.xlsx", {"党委委员": [HEAD, *EAST, *WEST]})
    teams(tmp_path / "县/甲镇", EAST, WEST, "--second", str(second))
    assert "T356" in tally("count", "--all", tmp_path / "县").err
    assert json.loads((tmp_path / "县/甲镇/out/result.json").read_bytes())["entry"] == "double"


def test_a_second_name_is_not_made_a_remark() -> None:
    assert mended('withdrawn = "甲一" 乙二')[1][0].meant == ""
