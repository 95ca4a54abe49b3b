"""What one way of counting shows, the others show too; and whoever lacks what all other candidates have is named."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_titles_abreast import block
from running import Run, tally

pytestmark = pytest.mark.long

SIX = ("王小满", "周谷雨", "马立春", "孙惊蛰", "何秋分", "陈大雪")


def margin(folder: Path, heading: str, *cells: str) -> Run:
    a_workbook(
        a_folder(folder, seats=5) / "candidates.xlsx", {"党委委员": [("姓名", heading), *zip(SIX, cells, strict=True)]}
    )
    return tally("verify-margin", cwd=folder)


@pytest.mark.parametrize("heading", ["是否列为正式候选人", "主席团是否通过", "预选是否通过", "是否入围", "组织审定"])
@pytest.mark.parametrize(("yes", "no"), [("是", "否"), ("√", "")])
def test_the_one_who_did_not_pass(heading: str, yes: str, no: str, tmp_path: Path) -> None:
    said = margin(tmp_path, heading, *[yes] * 4, no, yes).err
    assert (said.count("T279"), "何秋分" in said, f"改正“{heading}”一列" in said) == (1, True, True), said
    assert "T279" not in margin(tmp_path, heading, *[yes] * 6).err


@pytest.mark.parametrize(("usual", "odd", "shown"), [("是", "否", True), ("否", "是", False)])
def test_a_heading_in_words_of_its_own(usual: str, odd: str, shown: bool, tmp_path: Path) -> None:
    assert ("县里点头" in margin(tmp_path, "县里点头", *[usual] * 5, odd).err) == shown


@pytest.mark.parametrize(
    ("heading", "usual", "odd", "shown"),
    [
        ("单位及职务", "镇干部", "党政办主任，已退出", "党政办主任，已退出"),
        ("单位及职务", "镇干部", "党政办主任（因病去世）", "去世"),
        ("政治面貌", "中共党员", "中共党员（预备）", "预备"),
        ("政治面貌", "中共党员", "入党积极分子", "入党积极分子"),
        ("处分情况", "无", "留党察看一年", "留党察看"),
        ("单位及职务", "镇干部", "民兵连长（预备役）", ""),
        ("单位及职务", "镇干部", "镇干部，退出现役", ""),
        ("入党时间", "2001.07（预备）", "2003.07（预备）", ""),
        ("上届身份", "代表", "特邀代表", ""),
    ],
)
def test_a_bar_in_any_cell_of_a_candidate_s_row(heading: str, usual: str, odd: str, shown: str, tmp_path: Path) -> None:
    said = margin(tmp_path, heading, *[usual] * 5, odd).err
    assert (said.count("T279"), f"陈大雪的“{heading}”写着“{shown}”" in said) == (bool(shown), bool(shown)), said


@pytest.mark.parametrize(
    ("heading", "cells", "asked"),
    [
        ("委员会", ["党委委员"] * 4 + ["纪委委员"] * 2, True),
        ("拟任职务", ["党委委员", "", "", "", "纪委委员", ""], True),
        ("现任职务", ["党委委员"] * 4 + ["纪委委员"] * 2, False),
        ("身份", ["党委委员", "村支书", "", "", "纪委委员", ""], False),
        ("职务", ["", "党委委员", "", "", "纪委委员", ""], False),
    ],
)
def test_a_column_of_nothing_but_both_committees(heading: str, cells: list[str], asked: bool, tmp_path: Path) -> None:
    assert ("都算作同一种选票的候选人" in margin(tmp_path, heading, *cells).err) == asked


def test_a_shorter_list_beside_the_first(tmp_path: Path) -> None:
    said = margin(tmp_path, "正式候选人", *SIX[:2], *SIX[3:], "").err
    assert (said.count("T279"), "马立春" in said) == (1, True), said
    assert "T279" not in margin(tmp_path, "正式候选人", *reversed(SIX)).err


def test_a_withdrawal_in_a_life(tmp_path: Path) -> None:
    assert "陈大雪" in margin(tmp_path, "简历", *["退出现役后任镇干部"] * 5, "镇干部，已退出选举").err


@pytest.mark.parametrize("kind", ["jpg", "wps", "pdf"])
def test_a_slip_of_corrections_at_a_place_and_in_a_trial(kind: str, tmp_path: Path) -> None:
    place, alone = a_whole_folder(tmp_path / "place"), tmp_path / "alone"
    alone.mkdir()
    a_workbook(alone / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    for path in (place / f"录入更正单.{kind}", alone / f"录入更正单.{kind}", alone / f"全家福.{kind}"):
        path.write_bytes(b"\0")
    assert "录入更正单" in tally("count", "ballots.xlsx", "--partial", "--place", "一", cwd=place).account
    said = tally("count", "ballots.xlsx", "--seats", "3", cwd=alone).err
    assert ("录入更正单" in said, "全家福" in said) == (True, False)


def test_a_hidden_sheet_is_named_and_not_quoted(tmp_path: Path) -> None:
    book = load_workbook(path := a_whole_folder(tmp_path) / "ballots.xlsx")
    book.create_sheet("Sheet2").append([3, "丙", "×"])
    book["Sheet2"].sheet_state = "hidden"
    book.save(path)
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert ("隐藏的工作表 “Sheet2”" in run.err, "3 丙" in run.err + run.account) == (True, False)


@pytest.mark.parametrize(("second", "asked"), [("两组", True), ("含一组", True), ("二组", False)])
def test_a_running_total_called_after_its_teams(second: str, asked: bool, tmp_path: Path) -> None:
    sheets = {"一组": block("一组", (), (19, 17, 15, 9), 20), second: block(second, (), (37, 30, 24, 29), 40)}
    a_workbook(tmp_path / "b.xlsx", sheets)
    shown = tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).out
    assert ("加在了一起" in shown, "计的只是" in shown) == (asked, False), shown


@pytest.mark.parametrize(("last", "asked"), [(TEN[-1], True), (TEN[0], False)])
def test_two_towns_with_the_same_figures(last: str, asked: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path / "样板")
    edit_settings(a_whole_folder(tmp_path / "柳溪", [*TEN[:-1], last]), ("样板镇", "柳溪镇"))
    assert ("T322" in tally("count", "--all", tmp_path).err) == asked


def test_the_line_for_a_typist_who_marks_whom_a_ballot_crosses_out(tmp_path: Path) -> None:
    rows = ballot_rows(["___1"] * 7 + ["__1_"] * 3, ("票号", *SIX[:4]))
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    said = tally("count", "b.xlsx", "--seats", "3", "--typed", "1=○,0=×", cwd=tmp_path).err
    line = next(line for line in said.splitlines() if "--legend L3" in line)
    run = tally(*shlex.split(line.partition("：tally ")[2]), "--json", cwd=tmp_path)
    assert [who["approve"] for who in run.json["contests"][0]["candidates"]] == [10, 10, 7, 3]


def test_one_town_in_two_folders_is_said_once(tmp_path: Path) -> None:
    for name in ("样板", "样板更正"):
        a_whole_folder(tmp_path / name)
    said = tally("count", "--all", tmp_path).err
    assert ("同一次选举有2个目录" in said, "T322" in said) == (True, False)


@pytest.mark.parametrize(("note", "asked"), [("已退出", True), ("退出现役", False), ("已退出村两委", False)])
def test_a_candidate_who_has_left_by_the_roster(note: str, asked: bool, tmp_path: Path) -> None:
    others = ((f"{first}{last}山", "") for first in "赵钱" for last in "春夏")
    a_workbook(
        tmp_path / "roster.xlsx", {"名册": [("姓名", "备注"), *zip(SIX, [""] * 5 + [note], strict=True), *others]}
    )
    assert ("说的是陈大雪" in margin(tmp_path, "性别", *"男" * 6).err) == asked


def test_a_form_s_question_for_the_opposed_goes_on_from_the_one_before(tmp_path: Path) -> None:
    rows: list[tuple[object, ...]] = [("序号", "提交答卷时间", "1、您赞成的党委委员候选人", "2、您反对的")]
    for at, ballot in enumerate(TEN, start=1):
        chosen = ("┋".join(who for who, mark in zip(SIX, ballot, strict=False) if mark == sign) for sign in "○×")
        rows.append((at, f"2026-12-19 09:{at:02}:00", *chosen))
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", "3", "--json")
    (contest,) = run.json["contests"]
    assert {who["name"]: who["approve"] for who in contest["candidates"]} == dict(zip(SIX, (9, 10, 7, 3), strict=False))
