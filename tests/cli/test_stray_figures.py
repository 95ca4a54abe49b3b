"""Figures and notes beside the ballots are said unless they agree with the count: 丙 has 20 votes of 30, 丁 has 16."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook
from cli.test_figures_of_teams import EXCHANGED, TEAMS, added, listed, marked, said, typed_whole
from running import tally

pytestmark = pytest.mark.long

Rows = Sequence[Sequence[object]]
A, B, C, D = NAMES
PLACES = [("姓名", "名次"), *zip(NAMES, (2, 1, 4, 3), strict=True)]


def codes(folder: Path, *files: str) -> list[str]:
    return re.findall(r"注意 (T[58]\d\d)", said(folder, *files))


def teams(folder: Path, title: str = "", name: str = "", **sheets: Rows) -> list[str]:
    """Write three teams' files; the first has a title, more of a name, or further sheets."""
    files = [f"{team}{'' if at else name}.xlsx" for at, team in enumerate(TEAMS)]
    for at, votes in enumerate(TEAMS.values()):
        above = [title.split("|")] if title and not at else []
        a_workbook(folder / files[at], {"党委委员": [*above, *marked(votes, 10 * at + 1)], **({} if at else sheets)})
    return files


@pytest.mark.parametrize("apart", [False, True])
@pytest.mark.parametrize(
    ("title", "honest", "other"),
    [
        ("复核", [("姓名", "复核得票"), (D, 16)], [("姓名", "复核得票"), (D, 21)]),
        ("复核", [("姓名", "年龄"), (D, 21)], [("姓名", "原计", "再点"), (D, 16, 21)]),
        ("复核", [(D,), (16,)], [(D,), (21,)]),
        ("复核", [(C, "正正正正"), (D, "正正正一")], [(C, "正正正一"), (D, "正正正正")]),
        ("唱票", [(A, 27), (B, 27), ("", "", C, 20)], [(A, 27), (B, 27), ("", "", C, 15)]),
        ("唱票", [("得票", 27, 27, 20, 16)], [("得票", 27, 27, 20, 21)]),
        ("唱票", [(f"{C}得赞成票20票，{D}得赞成票16票",)], [(f"{C}得赞成票16票，{D}得赞成票20票",)]),
        ("结果", [("名次", "姓名"), *enumerate(NAMES, 1)], [("名次", "姓名"), *enumerate((A, B, D, C), 1)]),
        ("结果", [(f"未当选：{D}",)], [(f"未当选：{C}",)]),
        ("落选人员", [(D,)], [(C,)]),
        ("新一届党委委员", [(A,), (B,), (C,)], [(A,), (B,), (D,)]),
        ("补计", [(C, 5)], [(D, 5)]),
        ("调整", [("姓名", "次数"), (D, 5)], [(C, -5)]),
        ("流动", [(31, 32, 33, 34, 35)], [(31, 1, 1, 0, 1)]),
        ("抽查", [("票号", "是否相符"), (3, "是")], [("票号", "是否相符"), (2, "是"), (3, "否")]),
        ("抽查", [("票号", "结果"), (3, "一致")], [("票号", "结果"), (3, "不一致")]),
        ("抽查", [("票号", "复核人"), (3, "罗白云")], [("票号", "原票", "录入"), (3, C, D)]),
        ("情况", [(3, "无误")], [(3, "录反")]),
        ("说明", [("3号票已更正",)], [("发现3号票录反",)]),
        ("核对记录", listed(added(TEAMS)), listed(added(EXCHANGED))),
    ],
)
def test_a_small_table(tmp_path: Path, title: str, honest: Rows, other: Rows, apart: bool) -> None:
    for rows in (honest, other):
        (folder := tmp_path / str(rows is other)).mkdir()
        a_workbook(folder / "ballots.xlsx", {"党委委员": typed_whole(TEAMS), **({} if apart else {title: rows})})
        if apart:
            a_workbook(folder / f"{title}.xlsx", {"Sheet1": rows})
        told = codes(folder, "ballots.xlsx")
        assert len(told) == (rows is other), told


@pytest.mark.parametrize(
    ("title", "rows"),
    [
        ("代表名单", [("姓名", "团"), (D, 6)]),
        ("名单", [("姓名", "姓氏笔画", "党龄", "联系电话"), (D, 2, 20, 65432)]),
        ("民主推荐", [("姓名", "票"), (C, 16), (D, 20)]),
        ("一组唱票", [("姓名", "得票"), (C, 1), (D, 7)]),
        ("会议议程", [("宣布2号选票为纪委委员选票",)]),
        ("用餐", [("桌号", "人数"), (1, 10), (2, 10)]),
    ],
)
def test_ordinary_lists(tmp_path: Path, title: str, rows: Rows) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": typed_whole(TEAMS)})
    a_workbook(tmp_path / f"{title}.xlsx", {"Sheet1": rows})
    assert codes(tmp_path, "ballots.xlsx") == []


@pytest.mark.parametrize(
    ("title", "rows", "told"),
    [
        ("总表", listed(added(TEAMS)), []),
        ("总表", listed(added(EXCHANGED)), ["T857"]),
        ("唱票", listed(TEAMS["一组"]), []),
        ("唱票", PLACES, []),
        ("当选名单", [(A,), (B,), (C,)], []),
        ("当选名单", [(A,), (B,), (D,)], ["T857"]),
    ],
)
def test_the_whole_hall_in_the_file_of_one_team(tmp_path: Path, title: str, rows: Rows, told: list[str]) -> None:
    assert codes(tmp_path, *teams(tmp_path, "", "", **{title: rows})) == told


def test_merged_places_are_held_against_the_whole_hall_when_verified(tmp_path: Path) -> None:
    for file in teams(a_folder(tmp_path, present=30), "", "", 总表=listed(added(EXCHANGED))):
        assert tally("count", file, "--partial", "--place", file[:2], cwd=tmp_path).status == 0
    assert tally("merge", *tmp_path.glob("out/*.json"), cwd=tmp_path).status == 0
    run = tally("verify", cwd=tmp_path)
    assert (run.status, "T857" in run.err) == (0, True)


def test_a_later_result_of_a_place_under_any_name_stops_the_merge(tmp_path: Path) -> None:
    files = teams(a_folder(tmp_path, present=30))
    for file in files:
        tally("count", file, "--partial", "--place", file[:2], cwd=tmp_path)
    given = sorted(tmp_path.glob("out/*.json"))
    tally("count", files[1], "--partial", "--place", files[0][:2], "--out", "new", cwd=tmp_path)
    next(tmp_path.glob("new/*.json")).rename(tmp_path / "out/更正.json")
    assert "T626" in tally("merge", *given, "--json", cwd=tmp_path).codes


@pytest.mark.parametrize("column", [False, True])
@pytest.mark.parametrize(("votes", "told"), [(TEAMS["一组"], []), ((10, 10, 7, 3), ["T857"])])
def test_the_figures_of_one_team(tmp_path: Path, votes: Sequence[int], told: list[str], column: bool) -> None:
    whole = zip(typed_whole(TEAMS), ["组别", *(team for team in TEAMS for _ in range(10))], strict=True)
    rows = [(team, *row) for row, team in whole]
    files = [a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows}).name] if column else teams(tmp_path)
    a_workbook(tmp_path / "第一组唱票.xlsx", {"Sheet1": listed(votes)})
    assert codes(tmp_path, *files) == told


@pytest.mark.parametrize(
    ("title", "name", "told"),
    [
        ("领回选票10张", "", False),
        ("领回选票11张", "", True),
        ("第一组（9张）", "", True),
        ("第一组 第1—11号", "", True),
        ("发出选票11张", "", False),
        ("领回11张，实收10张", "", False),
        ("", "10张", False),
        ("", "11张", True),
        ("", "1-11", True),
        ("", "12-20", False),
    ],
)
def test_how_many_ballots_a_team_says_it_has(tmp_path: Path, title: str, name: str, told: bool) -> None:
    assert ("T857" in codes(tmp_path, *teams(tmp_path, title, name))) == told


@pytest.mark.parametrize(("given", "told"), [(10, []), (11, ["T857"])])
def test_a_list_of_the_ballots_handed_out(tmp_path: Path, given: int, told: list[str]) -> None:
    a_workbook(tmp_path / "分票登记.xlsx", {"Sheet1": [("组别", "领票张数"), ("一组", 10), ("二组", given)]})
    assert codes(tmp_path, *teams(tmp_path)) == told


@pytest.mark.parametrize(("name", "told"), [("3号票照片.jpg", []), (f"3号票录反了 {C}应为×.jpg", ["T885"])])
def test_a_note_for_a_name(tmp_path: Path, name: str, told: list[str]) -> None:
    (tmp_path / name).write_bytes(b"")
    assert codes(tmp_path, *teams(tmp_path)) == told


@pytest.mark.parametrize(("note", "told"), [("十二点开饭", False), (f"3号票{C}应为×", True)])
def test_a_note_that_stays_outside_the_new_folder(tmp_path: Path, note: str, told: bool) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": typed_whole(TEAMS)})
    (tmp_path / "记下.txt").write_text(note, "utf-8")
    assert ("T885" in tally("init", "样板镇", "--from=ballots.xlsx", "--seats=3", cwd=tmp_path).err) == told


@pytest.mark.parametrize("by_hand", [TEAMS, EXCHANGED])
def test_one_sheet_converted(tmp_path: Path, by_hand: dict[str, Sequence[int]]) -> None:
    a_workbook(tmp_path / "录入.xlsx", {"党委委员": typed_whole(TEAMS), "唱票": listed(added(by_hand))})
    folder = a_folder(tmp_path / "镇", present=30)
    assert ("T857" in tally("convert", "../录入.xlsx#党委委员", "a.csv", cwd=folder).err) == (by_hand is EXCHANGED)
    assert codes(folder, "a.csv") == (["T857"] if by_hand is EXCHANGED else [])


def settled(folder: Path, right: str) -> str:
    """Settle two entries for one of them; the second has its own hand count. Return what is said."""
    a_workbook(a_folder(folder, present=30) / "a.xlsx", {"党委委员": typed_whole(TEAMS)})
    a_workbook(folder / "b.xlsx", {"党委委员": typed_whole(EXCHANGED), "唱票": listed(added(EXCHANGED))})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out=核对单.xlsx", cwd=folder)
    sheet = (book := load_workbook(folder / "核对单.xlsx")).worksheets[0]
    head = next(row for row in sheet.iter_rows() if any(cell.value == "核定" for cell in row))
    for row in sheet.iter_rows(min_row=head[0].row + 1):
        for cell, heading in zip(row, head, strict=True):
            if any(one.value in NAMES for one in row):
                cell.value = {"核定": right, "核定人": "罗白云"}.get(str(heading.value), cell.value)
    book.save(folder / "核对单.xlsx")
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply=核对单.xlsx", "--out=ballots.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return run.err


def test_settled_against_the_hand_count_of_the_second_entry(tmp_path: Path) -> None:
    assert "T857  b.xlsx › 唱票" in settled(tmp_path, "甲")
    assert "T857" in said(tmp_path, "ballots.xlsx")


def test_a_line_added_to_the_record_of_the_settlement(tmp_path: Path) -> None:
    assert "T857" not in settled(tmp_path, "乙")
    assert codes(tmp_path, "ballots.xlsx") == []
    (book := load_workbook(tmp_path / "ballots.xlsx"))["核对记录"].append([f"3号票{C}应为○"])
    book.save(tmp_path / "ballots.xlsx")
    assert "T509" in tally("count", "ballots.xlsx", cwd=tmp_path).err
