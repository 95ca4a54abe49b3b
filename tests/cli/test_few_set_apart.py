"""A tick in a column of the list, or a sheet of its workbook, that takes one candidate out is never passed over."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, a_whole_folder, a_workbook, edit_settings
from running import Run, tally

pytestmark = pytest.mark.long

Sheets = Mapping[str, Sequence[Sequence[object]]]
COMMANDS = (("verify-margin",), ("check", "--before"), ("count", "ballots.xlsx"))
LIST = [("姓名",), *zip(NAMES)]


def with_a_column(heading: str, one: str, others: str) -> Sheets:
    return {"党委委员": [("姓名", heading), *((name, one if name == NAMES[2] else others) for name in NAMES)]}


def runs(folder: Path, sheets: Sheets) -> list[Run]:
    a_workbook(a_whole_folder(folder) / "candidates.xlsx", sheets)
    return [tally(*command, cwd=folder) for command in COMMANDS]


GONE = {
    "yes among noes": with_a_column("不参选", "是", "否"),
    "a tick among empty cells": with_a_column("预选淘汰", "√", ""),
    "one among noughts": with_a_column("是否撤回", "1", "0"),
    "a day": with_a_column("调离时间", "2026.11.3", ""),
    "a sign with its colour": with_a_column("上届委员不再提名", "✔\ufe0f", "正常"),
    "a comrade": {"党委委员": LIST, "落选人员": [(f"{NAMES[2]}同志",)]},
    "a heading that the list knows": with_a_column("是否退出", "是", "否"),
    "a sheet": {"党委委员": LIST, "不再提名": [("姓名",), (NAMES[2],)]},
    "a title": {"党委委员": LIST, "Sheet2": [("调出人员名单",), ("序号", "姓名"), (1, NAMES[2])]},
}


@pytest.mark.parametrize("way", GONE)
def test_words_of_leaving_are_warned_of_once(way: str, tmp_path: Path) -> None:
    for run in runs(tmp_path, GONE[way]):
        assert sum(NAMES[2] in line and "withdrawn" not in line for line in run.err.splitlines()) == 1, run.err


@pytest.mark.parametrize("way", GONE)
def test_nothing_is_asked_once_he_is_withdrawn(way: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", GONE[way])
    edit_settings(tmp_path, ("seats = 3", f'seats = 2\nwithdrawn = ["{NAMES[2]}"]'))
    assert "T885" not in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("words", "sheets"),
    [
        ("是否作罢", with_a_column("是否作罢", "是", "否")),
        ("留下", with_a_column("留下", "", "√")),
        ("调整人选", {"党委委员": LIST, "调整人选": [(NAMES[2],)]}),
        ("不同意票", with_a_column("不同意票", "1", "0")),
    ],
)
def test_other_words_are_quoted_without_the_name(words: str, sheets: Sheets, tmp_path: Path) -> None:
    for run in runs(tmp_path, sheets):
        assert (f"“{words}”" in run.account + run.err, NAMES[2] in run.account + run.err) == (True, False)
        assert "B4" not in run.account + run.err  # nor by the row


@pytest.mark.parametrize("heading", ["少数民族", "是否新提名", "35岁以下", "上届是否落选"])
def test_what_describes_a_person_is_left_alone(heading: str, tmp_path: Path) -> None:
    for run in runs(tmp_path, with_a_column(heading, "是", "否")):
        assert heading not in run.account + run.err


def test_sheets_of_leaders_and_hidden_ones_are_left_alone(tmp_path: Path) -> None:
    sheets = {"党委委员": LIST, "书记": [("书记候选人（等额，不作差额）",), (NAMES[0],)], "信访核查": [(NAMES[2],)]}
    book = load_workbook(path := a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", sheets))
    book["信访核查"].sheet_state = "hidden"
    book.save(path)
    run = tally("verify-margin", cwd=tmp_path)
    assert run.account + run.err == ""
