"""The register of delegates and the sheet of their units: what in them speaks against the report is said."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_workbook
from running import Run, tally
from voting import NAMES

pytestmark = pytest.mark.long

Rows = Sequence[Sequence[object]]
SETTINGS = """title = "示例镇党代会代表选举"
unit = "示例镇"
date = 2027-01-05
stage = "{stage}"
nomination_percent = 20
allotted = 5
units = "d.xlsx#单位"
delegates = "d.xlsx#代表"
"""
OF_UNITS, OF_PEOPLE = ("选举单位", "党员数", "应选名额", "候选人数"), ("姓名", "选举单位", "得票")
UNITS = (OF_UNITS, ("东村", 40, 3, 4), ("西村", 50, 2, 3))
PEOPLE = (OF_PEOPLE, *((name, "东村" if at < 3 else "西村", 30) for at, name in enumerate(NAMES[:5])))


def reported(folder: Path, units: Rows = UNITS, people: Rows = PEOPLE, stage: str = "formal", **more: Rows) -> Run:
    (folder / "delegates.toml").write_text(SETTINGS.format(stage=stage), encoding="utf-8")
    a_workbook(folder / "d.xlsx", {"单位": units, "代表": people, **more})
    return tally("delegates", "--format", "txt", cwd=folder)


def with_column(rows: Rows, heading: str, *cells: object) -> Rows:
    return [(*row, cell) for row, cell in zip(rows, (heading, *cells, *[""] * len(rows)), strict=False)]


def with_votes(votes: int) -> Rows:
    return (PEOPLE[0], (NAMES[0], "东村", votes), *PEOPLE[2:])


@pytest.mark.parametrize(
    ("units", "people"),
    [
        ((*UNITS, ("合计", 90, 5, 7)), with_votes(17)),
        (with_column(UNITS, "女候选人数", 1, 1), with_column(with_votes(40), "是否当选", "是", "当选")),
        (with_column(with_column(UNITS, "应到", 40), "实到", 32), with_column(PEOPLE, "是否干部", "否")),
        (with_column(UNITS, "备注", "已公示"), with_column(PEOPLE, "备注", "上届落选", "村党支部书记")),
    ],
)
def test_sound_sheets_get_no_word(units: Rows, people: Rows, tmp_path: Path) -> None:
    run = reported(tmp_path, units, people)
    assert (run.status, [code for code in ("T776", "T782", "T885", "T873") if code in run.err]) == (0, [])


@pytest.mark.parametrize(
    ("units", "said"),
    [
        (with_column(UNITS, "备注", "1名候选人选前退出"), "E2“1名候选人选前退出”"),
        (with_column(UNITS, "说明", "", "实为2名"), "E3“实为2名”"),
        ((*UNITS, (), ("注：东村1名候选人退出",)), "A5“注：东村1名候选人退出”"),
        (with_column(UNITS, "备注", "等额"), "E2“等额”"),
        (with_column(UNITS, "退出", 0, 1), "有1处文字，没有照它改：E3“退出：1”"),
        (with_column(UNITS, "正式候选人数", 4, 2), "“正式候选人数”一列与读入的“候选人数”不同"),
        ((*UNITS, ("合计", 90, 5, 6)), "“候选人数”的合计写的是6，各行加起来是7"),
        ((OF_UNITS, ("东村", 40, 3, 41), UNITS[2]), "候选人41名，多于党员40名"),
        (with_column(with_column(UNITS, "应到", 40), "实到", 31), "实到31名，未达到法定人数32名"),
    ],
)
def test_what_speaks_against_a_unit(units: Rows, said: str, tmp_path: Path) -> None:
    assert said in reported(tmp_path, units).err


@pytest.mark.parametrize(
    ("people", "said"),
    [
        (with_column(PEOPLE, "备注", "", "落选"), "D3“落选”"),
        (with_column(PEOPLE, "是否当选", "是", "否"), "D3“是否当选：否”"),
        ((*PEOPLE[:-1], (f"{NAMES[4]}（已故）", "西村", 30)), "A6“已故”"),
        (PEOPLE[:-1], "选出1名，少于名额2名"),
        (with_votes(16), "甲立春的得票不超过32人的半数"),
        (with_votes(41), "甲立春的得票多于40人"),
    ],
)
def test_what_speaks_against_a_delegate(people: Rows, said: str, tmp_path: Path) -> None:
    assert said in reported(tmp_path, people=people).err


@pytest.mark.parametrize(("stage", "status"), [("formal", 1), ("nomination", 0)])
def test_a_unit_with_more_people_than_seats(stage: str, status: int, tmp_path: Path) -> None:
    run = reported(tmp_path, people=(*PEOPLE[:4], (NAMES[3], "东村", 30), PEOPLE[5]), stage=stage)
    assert (run.status, "选出4名，多于名额3名" in run.err) == (status, bool(status))
    assert (tmp_path / "out").exists() is not bool(status)


def test_who_left_and_was_replaced_takes_no_seat(tmp_path: Path) -> None:
    people = with_column(with_column((*PEOPLE, (NAMES[5], "东村", 30)), "终止原因", "调离"), "备注", "已调离")
    run = reported(tmp_path, people=people)
    assert (run.status, "T885" in run.err) == (0, False)


def test_a_corrected_sheet_beside_the_one_read(tmp_path: Path) -> None:
    said = reported(tmp_path, UNITS, PEOPLE, "formal", **{"单位（更正）": UNITS, "代表团": UNITS}).err
    assert ("T873  d.xlsx › 单位（更正）" in said, "代表团" in said) == (True, False)


def test_no_reason_for_an_end_is_none(tmp_path: Path) -> None:
    people = with_column((*PEOPLE, (NAMES[5], "东村", 30)), "终止原因", "无")
    assert "选出4名，多于名额3名" in reported(tmp_path, people=people).err
