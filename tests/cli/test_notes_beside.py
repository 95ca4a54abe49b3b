"""Words and figures round the ballots that contradict the count are said; those that agree with it are not."""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from ruling import ruling
from running import tally

pytestmark = pytest.mark.long


def counted(folder: Path) -> str:
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return run.err


@pytest.mark.parametrize(
    ("cell", "text", "code"),
    [
        ("A1", "党委委员预选选票", "T877"),
        ("A1", "选票 2016年5月6日", "T877"),
        ("A15", "应选2名", "T878"),
        ("A15", "无效票2张", "T857"),
        ("A4", "2撕", "T885"),
        ("A4", "2x3", "T885"),
        ("A15", "无效票0张", ""),
    ],
)
def test_in_the_sheet(tmp_path: Path, cell: str, text: str, code: str) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "ballots.xlsx")
    book.worksheets[0].insert_rows(1)
    book.worksheets[0][cell] = text
    book.save(tmp_path / "ballots.xlsx")
    said = counted(tmp_path)
    assert code in said if code else "注意" not in said


@pytest.mark.parametrize(("votes", "told"), [((9, 10, 7, 3), False), ((9, 10, 3, 7), True)])
def test_votes_counted_by_hand(tmp_path: Path, votes: tuple[int, ...], told: bool) -> None:
    by_hand = [
        ("姓名", "得票", "是否当选"),
        *((name, got, "是" if got > 5 else "否") for name, got in zip(NAMES, votes, strict=True)),
    ]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), "结果": by_hand})
    assert ("T857" in counted(tmp_path)) == told


def test_outside_the_ballot_files(tmp_path: Path) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "candidates.xlsx")
    book.worksheets[0].row_dimensions[2].hidden = True
    book.worksheets[0]["F3"] = "本人不干"
    book.create_sheet("变动").append(["丙三已退出"])
    book.save(tmp_path / "candidates.xlsx")
    (tmp_path / "更正.txt").write_text("2号票作废", "gb18030")
    (tmp_path / "议程.txt").write_text("丙三讲话\n在1号票箱投票\n丁四退出", "utf-8")
    (tmp_path / "rulings.toml").write_text('# withdrawn = ["乙二"]', "utf-8")
    a_workbook(tmp_path / "代表名册.xlsx", {"名册": [["姓名", "身份"], ["丙三", "预备党员"]]})
    assert "本人不干" in counted(tmp_path)
    said = tally("report", "--only", "D11", "--format", "txt", cwd=tmp_path).err
    assert [word for word in ("隐藏", "丙三已退出", "2号票作废", "乙二", "代表名册", "议程") if word not in said] == [
        "议程"
    ]


@pytest.mark.parametrize(("beside", "told"), [("", True), ("rulings.toml", False), ("ballots/election.toml", False)])
def test_rulings_saved_one_folder_too_deep(tmp_path: Path, beside: str, told: bool) -> None:
    (a_whole_folder(tmp_path) / "ballots").mkdir()
    for name in filter(None, (beside, "ballots/rulings.toml")):
        (tmp_path / name).write_text(ruling(10, "", "void"), "utf-8")
    assert ("T511" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == told


def test_later_rulings_one_folder_down_are_added_and_replace_none(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "二组").mkdir()
    (tmp_path / "rulings.toml").write_text(ruling(10, "", "void"), "utf-8")
    os.utime(tmp_path / "rulings.toml", (0, 0))
    (tmp_path / "二组/rulings.toml").write_text(ruling(9, "", "void"), "utf-8")
    assert "已有的裁定要留着" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("title", "told"),
    [
        ("青山镇第五次党代会选票录入表", True),
        ("中共青山乡党员代表大会选票", True),
        ("柳溪镇第四次党代会选票录入表", True),
        ("示例县柳溪镇第5次党代会选票录入表", False),
        ("2026年镇党代会第一次全体会议选票", False),
        ("全镇党员代表大会选票", False),
    ],
)
def test_the_title_of_another_congress(tmp_path: Path, title: str, told: bool) -> None:
    settings = a_whole_folder(tmp_path) / "election.toml"
    ours = re.sub('title = ".*"', 'title = "中国共产党柳溪镇第五次代表大会"', settings.read_text("utf-8"))
    settings.write_text(ours, "utf-8")
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [[title], *ballot_rows(TEN)]})
    assert ("T877" in counted(tmp_path)) == told
