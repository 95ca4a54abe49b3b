"""What people put over, under and before their ballots: the figures stay those of the bare sheet, trial or not."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally

pytestmark = pytest.mark.long

HEAD, *ROWS = (row[:5] for row in ballot_rows(TEN))
POSTS = ("镇长", "党委副书记", "财政所所长", "某村党支部书记")
VOTES = [9, 10, 7, 3]
Sheet = Sequence[Sequence[object]]


def counted(sheet: Sheet, folder: Path, *, trial: bool) -> Run:
    a_workbook((folder if trial else a_folder(folder)) / "ballots.xlsx", {"党委委员": sheet})
    return tally("count", "ballots.xlsx", *(("--seats", 3) if trial else ()), cwd=folder)


def recounted(folder: Path) -> bool:
    return subprocess.run([sys.executable, folder / "out/recount.py"], capture_output=True, check=False).returncode == 0


def codes(run: Run) -> list[str]:
    return re.findall(r"T\d{3}", run.err)


def in_three_columns(row: Sequence[object]) -> list[object]:
    return [row[0], *("√" * (mark == sign) for mark in row[1:] for sign in ("○", "×", ""))]


HONEST: dict[str, Sheet] = {
    "posts below": [HEAD, ("职务", *POSTS), *ROWS],
    "posts below, no label": [HEAD, ("", *POSTS), *ROWS],
    "posts above": [("职务", *POSTS), HEAD, *ROWS],
    "sex and age": [HEAD, ("性别", *"男女男男"), ("年龄", 41, 38, 52, 44), *ROWS],
    "votes right below": [HEAD, *ROWS, ("姓名", "得票数"), *zip(NAMES, VOTES, strict=True)],
    "选票 for 票号": [("选票", *NAMES), *((f"第{row[0]}张", *row[1:]) for row in ROWS)],
    "a form's question": [("票号", f"1、党委委员—{NAMES[0]}", *NAMES[1:]), *ROWS],
    "letters before the names": [("票号", *map("{}.{}".format, "ABCD", NAMES)), *ROWS],
    "who is elected, below": [HEAD, *ROWS, (), ("是否当选", *"是是是否")],
    "figures that agree": [("实到：10　收回：10　有效：10　无效：0　过半数为6票　差额1名　甲一当选",), HEAD, *ROWS],
    "their numbers above": [("", 1, 2, 3, 4), HEAD, *ROWS],
    "signatures in cells": [HEAD, *ROWS, (), ("监票人（签字）：", "江月明", "石林泉", "计票人：", "柳青青")],
    "signatures below their label": [HEAD, *ROWS, (), ("计票人签字",), ("江月明",), ("石林泉",)],
    "signatures below two labels": [HEAD, *ROWS, ("监票人：", "", "计票人："), ("江月明", "", "石林泉")],
    "closing lines": [HEAD, *ROWS, (), ("废票：无",), ("以上计票结果经核对无误。",), ("大会选举工作组",)],
    "votes with their word": [HEAD, *ROWS, ("得票", *(f"{votes}票" for votes in VOTES))],
    "other wordings that agree": [("参加会议的代表10名，得票超过5票当选，差额比例33.3%，10张有效",), HEAD, *ROWS],
    "no void ones": [HEAD, *ROWS, ("无废票",)],
    "names over the middle": [
        ("票号", *(cell for name in NAMES for cell in ("", name, ""))),
        ("", *("赞成", "不赞成", "弃权") * 4),
        *map(in_three_columns, ROWS),
    ],
}


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize("name", HONEST)
def test_the_figures_are_those_of_the_ballots(name: str, trial: bool, tmp_path: Path) -> None:
    run = counted(HONEST[name], tmp_path, trial=trial)
    assert (run.status, codes(run)) == (0, [])
    assert [int(re.findall(rf"{name[0]}\s*{name[1]}\s+(\d+)", run.out)[0]) for name in NAMES] == VOTES
    assert trial or recounted(tmp_path)


@pytest.mark.parametrize(
    ("sheet", "code"),
    [
        ([HEAD, ("职务", *POSTS[:3], "已退出"), *ROWS], "T885"),
        ([("职务", "已退出", *POSTS[:3]), HEAD, *ROWS], "T885"),
        ([HEAD, *ROWS, *zip(NAMES, [9, 10, 3, 7], strict=True)], "T857"),
        ([("选票（共3组）",), ("组别", *NAMES), *((f"{1 + row[0] % 2}组", *row[1:]) for row in ROWS)], "T878"),
        ([("名次", 2, 1, 4, 3), HEAD, *ROWS], "T857"),
        ([HEAD, *ROWS, (), ("是否当选", *"是是否是")], "T857"),
        ([("票号", "1号甲一", "2号乙二", "4号丙三", "3号丁四"), *ROWS], "T219"),
        ([("实到代表", "", 12), HEAD, *ROWS], "T857"),
        ([HEAD, *ROWS, ("结果", "", "", "落选", "")], "T857"),
        ([HEAD, *ROWS, ("名次", "", "", 4, 3)], "T857"),
        *(
            ([(line,), HEAD, *ROWS], "T857")
            for line in (
                "实到正式代表12名",
                "12名代表出席会议",
                "开箱清点11张",
                "得票超过6票当选",
                "8张有效",
                "多选票2张",
            )
        ),
        ([("应选人数", 2), HEAD, *ROWS], "T878"),
        *(
            ([(line,), HEAD, *ROWS], code)
            for code, lines in {
                "T878": "实到：14|应到/实到：15/14|收回选票（张）：12|实到（14）人|实到十四人|"
                "应到15人，请假1人|收回：12|过半数为8票|差额2名|候选人5名",
                "T857": "有效票：8　无效票：2|无效票__2__张|注：2张无效|第二组　张数：9|丙三：3　丁四：7|丁四当选",
                "T885": "注：丙三得票无效",
            }.items()
            for line in lines.split("|")
        ),
    ],
)
def test_what_else_they_say_is_told(sheet: Sheet, code: str, tmp_path: Path) -> None:
    assert codes(counted(sheet, tmp_path, trial=True)) == [code]


@pytest.mark.parametrize("row", [("江月明", *"○○○×"), ("", *"○○○×")])
def test_marks_below_those_who_sign_are_no_signature(row: Sequence[str], tmp_path: Path) -> None:
    assert counted([HEAD, *ROWS, ("计票人签字",), row], tmp_path, trial=False).status == 1


def test_a_reason_as_the_papers_put_it(tmp_path: Path) -> None:
    sheet = [(*HEAD, "整票无效"), *ROWS[:9], (10, *"○○○○", "所选人数多于应选名额")]
    assert "无效票1张（所选人数多于应选名额1张）" in counted(sheet, tmp_path, trial=False).out
    assert recounted(tmp_path)


def test_a_file_that_is_not_there_is_answered_with_those_that_are(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [HEAD, *ROWS]})
    assert "那里有：ballots.xlsx" in tally("count", "ballot.xlsx", cwd=tmp_path).err


def test_the_announcement_says_what_the_script_cannot_count(tmp_path: Path) -> None:
    rows = [(name, got, 10 - got, 0) for name, got in zip(NAMES, VOTES, strict=True)]
    sheet = [("领回选票", 10), ("有效票", 10), ("无效票", 0), ("候选人姓名", "得赞成票数", "不赞成", "弃权"), *rows]
    said = []
    for name, typed in (("tally", sheet), ("listed", HONEST["names over the middle"]), ("plain", [HEAD, *ROWS])):
        counted(typed, tmp_path / name, trial=False)
        tally("report", "--only", "D22", "--format", "txt", cwd=tmp_path / name)
        paper = next((tmp_path / name / "out").glob("D22*.txt")).read_text("utf-8")
        said.append([words in paper for words in ("计票单", "ballots.csv", "自己数一遍", "没有存疑的选票")])
    assert said == [[True, False, False, False], [False, True, True, True], [False, False, True, True]]


def test_nobody_is_announced_as_elected_to_sheet1(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": [HEAD, *ROWS]})
    tally("init", "柳溪镇", "--from", "ballots.xlsx", "--seats", 3, "--present", 10, cwd=tmp_path)
    folder, printing = tmp_path / "柳溪镇", ("report", "--only", "D22", "--format", "txt")
    tally("count", "ballots.xlsx", cwd=folder)
    refused = tally(*printing, cwd=folder)
    assert (refused.status, "“Sheet1”还没有填好" in refused.err) == (1, True)
    edit_settings(folder, ('= "Sheet1"', '= "党委委员"'))
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    tally(*printing, cwd=folder)
    assert "当选党委委员" in next((folder / "out").glob("D22*.txt")).read_text("utf-8")
