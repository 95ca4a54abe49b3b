"""A later word on the ballots that lies where no count looks: in a copy, beside the desk, above a season's folders."""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long
COUNTED, OTHER = ["○○×○", "○○○×", "○○○×"], ["○○×○", "○○○×", "○○×○"]


def typed(path: Path, signs: list[str] = COUNTED, remark: str = "") -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    a_workbook(path, {"党委委员": ballot_rows([(*signs[0], remark), *signs[1:]], ("票号", *NAMES, "备注"))})


@pytest.fixture
def town(tmp_path: Path) -> Path:
    (tmp_path / "柳溪镇").mkdir()
    typed(a_folder(tmp_path / "柳溪镇", present=3) / "ballots.xlsx")
    return tmp_path / "柳溪镇"


def said(town: Path, *words: str) -> str:
    run = tally("count", "ballots.xlsx", *words, cwd=town)
    assert run.status != 1, run.err
    return run.err


@pytest.mark.parametrize(("remark", "told"), [("作废", True), ("第一组", False)])
def test_a_copy_with_the_same_marks_and_other_words(town: Path, remark: str, told: bool) -> None:
    typed(town / "监票人看过.xlsx", remark=remark)
    assert ("T873  监票人看过.xlsx" in said(town)) == told


@pytest.mark.parametrize("the_same", [True, False])
def test_a_copy_of_the_folder_inside_it(town: Path, the_same: bool) -> None:
    typed(town / "发回来的" / "录入.xlsx", OTHER)
    settings = (town / "election.toml").read_text("utf-8")
    (town / "发回来的/election.toml").write_text(settings if the_same else settings.replace("示例", "别的"), "utf-8")
    assert ("T873  发回来的/录入.xlsx" in said(town)) == the_same


def as_if_by_the_desk(town: Path) -> None:
    (town / "entry").mkdir(exist_ok=True)
    (town / "entry/written.json").write_text(json.dumps({"sha256": "", "sources": {"甲.xlsx": ""}}), "utf-8")


def test_a_second_entry_beside_the_desks_own(town: Path) -> None:
    typed(town / "entry/乙.xlsx", OTHER)
    as_if_by_the_desk(town)
    assert "T873  entry/乙.xlsx" in said(town)


@pytest.mark.parametrize("room", ["", "entry/entry/", "二号机/entry/"])
def test_a_typists_log_in_the_wrong_place(town: Path, room: str) -> None:
    as_if_by_the_desk(town)
    (town / room).mkdir(parents=True, exist_ok=True)
    (town / f"{room}committee-乙.jsonl").write_text("{}\n", "utf-8")
    if room.startswith("二号机"):
        shutil.copy(town / "election.toml", town / "二号机")
    assert f"T873  {room}committee-乙.jsonl" in said(town)


@pytest.mark.parametrize(
    ("name", "told"), [("柳溪镇更正说明.docx", True), ("rulings.toml", True), ("通知.docx", False)]
)
def test_words_above_the_folders_of_a_season(town: Path, name: str, told: bool) -> None:
    (town.parent / name).write_bytes(b"")
    assert ("不在任何选举目录里" in tally("count", "--all", ".", cwd=town.parent).err) == told


def test_a_vote_that_was_void_by_a_number_on_the_command_line(town: Path) -> None:
    with (town / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write("collected = 3\n")
    said(town, "--collected", "4")
    assert "那一次给出的是：ballots.xlsx、收回4张" in said(town)


@pytest.mark.parametrize(("figures", "told"), [((2, 4), True), ((4, 2), False)])
@pytest.mark.parametrize("label", ["唱票", "手工点票"])
def test_the_called_count_of_two_rivals(tmp_path: Path, label: str, figures: tuple[int, int], told: bool) -> None:
    a_folder(tmp_path, present=6, names=NAMES[:2], seats=1)
    rows = [(label, *figures), *ballot_rows(["○×", "○×", "×○"] * 2, ("票号", *NAMES[:2]))]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    assert ("T857" in said(tmp_path)) == told


@pytest.mark.parametrize(("others", "told"), [(20, "T873  改好的.xlsx"), (70, "个没有看里面有没有选票")])
def test_a_correction_among_a_secretariats_other_workbooks(town: Path, others: int, told: str) -> None:
    typed(town / "改好的.xlsx", OTHER)
    os.utime(town / "改好的.xlsx", (0, 0))
    for number in range(others):
        a_workbook(town / f"座位{number}.xlsx", {"座位": [("排", "座"), (number, 1)]})
    assert told in said(town)


RULINGS = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 1, "", "无效", "甲", "有记号")]


def test_rulings_in_the_list_of_candidates(town: Path) -> None:
    a_workbook(town / "candidates.xlsx", {"党委委员": [("姓名",), *zip(NAMES)], "裁定": RULINGS})
    assert "T511  candidates.xlsx › 裁定" in said(town)


def test_rulings_beside_that_decide_nothing_alone(tmp_path: Path) -> None:
    typed(a_folder(tmp_path, present=6) / "ballots.xlsx", ["○○○×"] * 5 + ["○○×○"])
    a_workbook(tmp_path / "监票甲.xlsx", {"裁定": RULINGS})
    assert "T511  监票甲.xlsx" in said(tmp_path)


def test_a_correction_that_is_lost_in_an_older_copy(town: Path) -> None:
    for signs, remark in ((COUNTED, ""), (OTHER, ""), (COUNTED, "第一组")):
        typed(town / "ballots.xlsx", signs, remark)
        assert ("现在的得票又与更正以前的相同" in said(town)) == bool(remark)


def test_a_list_that_several_towns_share(town: Path) -> None:
    (town / "candidates.xlsx").rename(town.parent / "名单.xlsx")
    edit_settings(town, ("candidates.xlsx", "../名单.xlsx"))
    assert "election.toml 里只写文件名" in said(town)
