"""Whatever its name and its words, a workbook, a sheet or a coloured stretch that no count follows is named."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font, PatternFill

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally
from tally.ballots.notes.unused import Unused
from tally.ballots.notes.unused_account import account

pytestmark = pytest.mark.long

LIST = [("姓名",), *zip(NAMES)]
Rows = Sequence[Sequence[object]]


def count(folder: Path) -> Run:
    return tally("count", "ballots.xlsx", cwd=folder)


@pytest.mark.parametrize("name", ["流动票箱名单.xlsx", "别的/监票人名单.xlsx", "问题名单.csv"])
def test_every_workbook_that_was_not_counted(name: str, tmp_path: Path) -> None:
    (path := a_whole_folder(tmp_path) / name).parent.mkdir(exist_ok=True)
    if path.suffix == ".csv":
        path.write_text("姓名,单位\n高山,东村\n", encoding="utf-8")
    else:
        a_workbook(path, {"表": [("姓名",), ("高山",)]})
    assert count(tmp_path).account.endswith(f"计票没有照它们：{name}\n")


def test_but_no_copy_of_the_one_that_was(tmp_path: Path) -> None:
    (tmp_path / "备份.xlsx").write_bytes((a_whole_folder(tmp_path) / "ballots.xlsx").read_bytes())
    assert count(tmp_path).account == ""


@pytest.mark.parametrize(
    ("name", "text", "named"),
    [("监票人名单.txt", "高山\n4、6作废", True), ("唱票名单.pdf", "", True), ("监票人名单.txt", "高山", False)],
)
def test_a_usual_paper_that_takes_up_the_count(name: str, text: str, named: bool, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / name).write_text(text, encoding="utf-8")
    run = count(tmp_path)
    assert (name in run.account + run.err) == named


@pytest.mark.parametrize(("comment", "said"), [("B04 有记号", True), ("4、6作废", True), ("3名应选", False)])
def test_a_ruling_in_a_comment_of_the_settings(comment: str, said: bool, tmp_path: Path) -> None:
    assert (comment in count(a_whole_folder(tmp_path, extra=f"# {comment}\n")).err) == said


@pytest.mark.parametrize("command", [("verify-margin",), ("count", "ballots.xlsx")])
def test_a_further_sheet_beside_the_list_is_named_and_not_quoted(command: tuple[str, ...], tmp_path: Path) -> None:
    sheets = {"党委委员": LIST, "联审": [(name, "男", "甲状腺结节") for name in NAMES], "空": []}
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", sheets)
    run = tally(*command, cwd=tmp_path)
    assert "candidates.xlsx 里另有工作表 “联审”，" in run.err
    assert "结节" not in run.err + run.account


@pytest.mark.parametrize(
    ("file", "rows", "words"),
    [
        ("candidates.xlsx", [(name, "男", "不同意" if name == "丙三" else "同意") for name in NAMES], "不同意"),
        ("candidates.xlsx", [("丙三同志因病另有任用；甲一、乙二、丁四同意",)], "另有任用"),
        ("candidates.xlsx", [("丙三上届不再提名",)], ""),
        ("candidates.xlsx", [(name, "不同意") for name in NAMES], ""),
        ("roster.xlsx", [("姓名", "备注"), *((name, "不再提名" * (name == "丙三")) for name in NAMES)], "不再提名"),
    ],
)
def test_words_for_leaving_on_such_a_sheet(file: str, rows: Rows, words: str, tmp_path: Path) -> None:
    a_workbook(
        a_whole_folder(tmp_path) / file, {"班子": rows} if file == "roster.xlsx" else {"党委委员": LIST, "批复": rows}
    )
    said = tally("verify-margin", cwd=tmp_path).err
    assert (f"“{words}”，说的是丙三" in said, "T885" in said, "因病" in said) == (bool(words), bool(words), False)


@pytest.mark.parametrize(
    ("rows", "shown"),
    [
        ([("姓名", "预选得票"), *zip(NAMES, (10, 9, 8, 5), strict=True)], "预选得票：5"),
        ([("姓名", "预选得票"), *zip(NAMES, (10, 9, 8, 6), strict=True)], ""),
        ([("姓名", "选票顺序"), *zip(NAMES, (1, 2, 3, ""), strict=True)], "选票顺序：—"),
        ([("2021年党委委员候选人名单",), *LIST], "2021年"),
        ([("第四次党代会候选人名单",), *LIST], "第四次"),
        ([("2026年第五次党代会候选人名单",), *LIST], ""),
    ],
)
def test_a_list_that_is_not_the_ballots(rows: Rows, shown: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    said = tally("verify-margin", cwd=tmp_path).err
    assert shown in said if shown else not said


@pytest.mark.parametrize(("seats", "shown"), [(2, True), (3, False), (4, False)])
def test_other_seats_beside_the_list(seats: int, shown: bool, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": LIST, "职数": [("党委委员", seats)]})
    assert (f"“党委委员 {seats}”" in count(tmp_path).account) == shown


@pytest.mark.parametrize(
    ("area", "fill", "shown"), [("A8:E11", "FFFF00", True), ("A1:I11", "DDEBF7", False), ("B2:C11", "FFFF00", False)]
)
def test_rows_on_end_in_a_colour(area: str, fill: str, shown: bool, tmp_path: Path) -> None:
    book = load_workbook(path := a_whole_folder(tmp_path) / "ballots.xlsx")
    for cell in (cell for row in book["党委委员"][area] for cell in row):
        cell.fill = PatternFill("solid", fgColor=fill)
    book.save(path)
    assert (f"{area} 涂着颜色" in (said := count(tmp_path).err), "涂着颜色" in said) == (shown, shown)


def test_a_tally_sheet_that_is_greyed_out(tmp_path: Path) -> None:
    rows = [("姓名", "赞成", "不赞成", "弃权"), *zip(NAMES, (9, 10, 7, 3), (1, 0, 3, 6), (0, 0, 0, 1), strict=True)]
    book = load_workbook(
        path := a_workbook(
            a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*rows, ("领回", 10), ("有效", 10), ("无效", 0)]}
        )
    )
    for cell in (cell for row in book["党委委员"] for cell in row):
        cell.font = Font(color="BFBFBF")
    book.save(path)
    assert "A1:D5 涂着颜色" in count(tmp_path).err


@pytest.mark.parametrize(
    ("note", "quoted", "warned"), [("第一次，作废", True, True), ("11:00截止", True, False), ("多选无效", False, False)]
)
def test_the_terms_of_a_forms_question(note: str, quoted: bool, warned: bool, tmp_path: Path) -> None:
    ticked = ("┋".join(name for name, sign in zip(NAMES, signs, strict=True) if sign == "○") for signs in TEN)
    rows = [(at, f"2026/11/20 10:{at:02}:11", names) for at, names in enumerate(ticked, start=1)]
    head = ("序号", "提交答卷时间", f"1、请选择您赞成的党委委员候选人（{note}）")
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"Sheet1": [head, *rows]})
    run = count(tmp_path)
    assert (run.status, note in run.account, "T877" in run.err) == (0, quoted, warned)


@pytest.mark.parametrize(
    "row",
    [
        ("原委员高山同志另有任用，提名丙三同志为候选人",),
        ("组织委员", "高山", "不再提名", "丙三"),
        ("丙三", "高山", "不再提名"),
        ("丙三三", "另有任用"),
        ("丙三", "因" * 3000),  # read in every way that it can be cut, this would never end
        ("经办人：丙三", "退选"),
        ("丙三", "同意", 30, "不同意", 0),
        ("丙三", "不再提名为副镇长人选"),
    ],
)
def test_words_for_leaving_that_are_of_somebody_or_something_else(row: Sequence[object], tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": LIST, "批复": [row]})
    assert "T885" not in tally("verify-margin", cwd=tmp_path).err


def test_nobody_is_named_with_health_or_discipline(tmp_path: Path) -> None:
    sheets = {"党委委员": LIST, "体检结果": [(name, "不合格" if name == "丙三" else "合格") for name in NAMES]}
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", sheets | {"丙三病历": [("略",)]})
    a_workbook(tmp_path / "丙三受处分情况.xlsx", {"表": [("略",)]})
    run = count(tmp_path)
    assert ("丙三" in run.err + run.account, "…体检…" in run.err, "…处分….xlsx" in run.account) == (False, True, True)


def test_the_list_is_the_sheet_that_the_settings_name(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"初步人选": LIST, "定稿": LIST})
    edit_settings(tmp_path, ("#党委委员", "#定稿"))
    assert "另有工作表 “初步人选”，" in tally("verify-margin", cwd=tmp_path).err


def test_what_a_counted_file_was_made_of_is_not_named(tmp_path: Path) -> None:
    tally("convert", "ballots.xlsx", "b.csv", cwd=a_whole_folder(tmp_path))
    assert tally("count", "b.csv", cwd=tmp_path).account == ""


def test_a_note_is_not_lost_among_many_workbooks(tmp_path: Path) -> None:
    for village in range(13):
        a_workbook(a_whole_folder(tmp_path) / f"{village}村住宿.xlsx", {"表": [("房间", village)]})
    a_workbook(tmp_path / "留言.xlsx", {"表": [("两列录反了",)]})
    assert "照它们：留言.xlsx、" in count(tmp_path).account
    assert tally("count", "ballots.xlsx", "--verbose", cwd=tmp_path).account.count("住宿") == 13


@pytest.mark.parametrize(("remark", "quoted"), [("代投 见登记.pdf 第2页", True), ("Scan 01.pdf 第2页", False)])
def test_a_remark_is_no_page_of_a_scan(remark: str, quoted: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [[*TEN[0], "", "", "", remark], *TEN[1:]])
    assert (remark in count(tmp_path).account) == quoted


@pytest.mark.parametrize(("note", "warned"), [("本人不愿参选", True), ("取消", True), ("不再作为人武部长", False)])
def test_brackets_behind_a_post(note: str, warned: bool, tmp_path: Path) -> None:
    rows = [("姓名", "单位及职务"), *((name, f"农办主任（{note}）" if name == "丙三" else "镇干部") for name in NAMES)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert ("T279" in tally("verify-margin", cwd=tmp_path).err) == warned


def test_a_hand_count_among_the_remarks_on_candidates(tmp_path: Path) -> None:
    rows = [("姓名", "备注"), *zip(NAMES, (9, 10, "得票待核实", 7), strict=True)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    shown = count(tmp_path).account
    assert ("“丙三 得票待核实”" in shown, "“丁四 7”" in shown) == (True, True)


@pytest.mark.parametrize(("sheet", "remark"), [("签到表", "王雨水怀孕，中途离场"), ("领票登记", "中途离场")])
def test_what_a_long_list_says_of_a_few_is_shown_without_them(sheet: str, remark: str, tmp_path: Path) -> None:
    people = (*NAMES, *(first + last for first in "王李张刘陈" for last in ("立春", "雨水", "惊蛰", "春分", "清明")))
    rows = [("姓名", sheet[:2], "备注"), *((name, "√", remark * (name == "王雨水")) for name in people)]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), sheet: rows})
    run = count(tmp_path)
    assert (run.status, "“中途离场”×1" in run.account, "王雨水" in run.account + run.err) == (0, True, False)


@pytest.mark.parametrize(("title", "code"), [("选举2名党委委员选票录入表", "T878"), ("会议推荐", "T877")])
def test_a_title_of_another_vote(title: str, code: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [(title,), *ballot_rows(TEN)]})
    assert code in count(tmp_path).err


def test_the_list_in_the_ballots_workbook_is_not_quoted(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"候选人": LIST, "党委委员": ballot_rows(TEN)})
    edit_settings(tmp_path, ("candidates.xlsx#党委委员", "ballots.xlsx#候选人"))
    (tmp_path / "candidates.xlsx").unlink()
    assert count(tmp_path).account == ""


def test_a_sheet_that_is_red_all_over(tmp_path: Path) -> None:
    figures = zip(NAMES, (9, 10, 7, 3), (1, 0, 3, 7), [0] * 4, strict=True)
    rows = [("领回", 10, "有效", 10, "无效", 0), ("姓名", "赞成", "不赞成", "弃权"), *figures]
    book = load_workbook(path := a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows}))
    for cell in (cell for row in book["党委委员"] for cell in row):
        cell.fill = PatternFill("solid", fgColor="FF0000")
    book.save(path)
    assert "涂着颜色" in count(tmp_path).err


def test_remarks_on_candidates_are_not_crowded_out() -> None:
    teams = [Unused(f"{team}组", (f"“第{team}句”×1",), 1, "备注") for team in range(20)]
    listed = Unused("党委委员候选人", ("“甲一 选调生”", "“丙三 改任纪委候选人”"), 2, "备注", first=True)
    assert "改任纪委候选人" in "".join(map(str, account([*teams, listed])))
