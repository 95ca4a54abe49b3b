"""Who came, and what became of some ballots, is noted wherever a file is open: in the roster, behind a setting."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

import pytest

from building import NAMES, a_whole_folder, a_workbook, edit_settings
from running import tally

pytestmark = pytest.mark.long

PEOPLE = (*NAMES, *(f"王{name}" for name in ("立春", "雨水", "惊蛰", "春分", "清明", "谷雨", "立夏")))
ROSTER = [("姓名",), *zip(PEOPLE)]
Rows = Sequence[Sequence[object]]


def said(folder: Path, sheets: Mapping[str, Rows]) -> str:
    a_workbook(a_whole_folder(folder, entitled=len(PEOPLE)) / "roster.xlsx", sheets)
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return run.err


@pytest.mark.parametrize(
    ("heading", "came", "absent"), [("备注", "", "请假"), ("签到", "√", ""), ("是否到会", "是", "否")]
)
@pytest.mark.parametrize("present", [9, 10])
def test_fewer_came_than_there_are_ballots(heading: str, came: str, absent: str, present: int, tmp_path: Path) -> None:
    rows = [("姓名", heading), *((name, came if at < present else absent) for at, name in enumerate(PEOPLE))]
    assert ("T857  roster.xlsx › 名册" in said(tmp_path, {"名册": rows})) == (present == 9)


def test_a_list_of_signatures_that_was_hardly_begun(tmp_path: Path) -> None:
    rows = [("姓名", "签到"), *((name, "√" * (at < 7)) for at, name in enumerate(PEOPLE))]
    assert "至多" not in said(tmp_path, {"名册": rows})


@pytest.mark.parametrize(("sheet", "people"), [("一团签到", PEOPLE[:8]), ("预备会议签到", PEOPLE)])
def test_a_list_of_one_delegation_or_another_sitting(sheet: str, people: Sequence[str], tmp_path: Path) -> None:
    rows = [("姓名", "签到"), *((name, "√" * (at < 8)) for at, name in enumerate(people))]
    assert "至多" not in said(tmp_path, {"名册": ROSTER, sheet: rows})


def test_a_further_sheet_is_named_and_its_word_on_ballots_said(tmp_path: Path) -> None:
    err = said(tmp_path, {"名册": ROSTER, "记事": [("2、8号票作废",)]})
    assert ("roster.xlsx 里另有工作表 “记事”，" in err, "“2、8号票作废”" in err) == (True, True)


@pytest.mark.parametrize(
    ("comment", "warned"), [("实到9，先照票数写", True), ("应到11", False), ("9点清点", False), ("其中男8人", False)]
)
def test_another_number_behind_a_setting(comment: str, warned: bool, tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path, entitled=11), ("present = 10", f"present = 10  # {comment}"))
    assert tally("count", "ballots.xlsx", cwd=tmp_path).err.count(comment) == warned
