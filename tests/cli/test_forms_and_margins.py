"""The program's own forms typed into, what stands in their margins, and papers about that are no part of the count."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long
Rows = Sequence[Sequence[object]]
VOTES = (17, 16, 12, 11)
SHEET: Rows = [
    ("领回20张，有效18张，无效2张",),
    ("姓名", "赞成", "不赞成"),
    *((name, votes - 1, 19 - votes) for name, votes in zip(NAMES, VOTES, strict=True)),
]
RULINGS = ("选票类别", "票号", "列", "认定为", "裁定人", "理由")


def said(town: Path, *files: str) -> str:
    run = tally("count", *(files or ["ballots.xlsx"]), cwd=town)
    assert run.status != 1, run.err
    return run.err


def counted(town: Path) -> tuple[list[int], dict[str, int]]:
    contest = json.loads((town / "out/result.json").read_bytes())["contests"][0]
    votes = {who["name"]: who["approve"] for who in contest["candidates"]}
    return [votes[name] for name in NAMES], {who["name"]: who["approve"] for who in contest["write_ins"]}


def a_filled_form(town: Path, strokes: str = "正正正丅", written: str = "下") -> None:
    """Print the form for counting by hand, and type into it as its headings ask."""
    assert tally("report", "--only", "KIT", "--format", "xlsx", "--out", "../forms", cwd=town).status == 0
    book = load_workbook(next((town.parent / "forms").glob("KIT*.xlsx")))
    sheet = next(one for one in book if str(one["A3"].value).startswith("组名"))
    book.move_sheet(sheet, -book.index(sheet))
    sheet["A3"] = "组名__一组__　组长__柳青__　领回选票__20__张　有效__20__张　无效__0__张"
    rows = {str(row[1].value).replace("　", ""): row for row in sheet.iter_rows()}
    for name, votes, against in zip(NAMES, VOTES, ("下", "止", "正下", "正止"), strict=True):
        rows[name][4].value, rows[name][5].value = votes, against
    rows[NAMES[0]][2].value = strokes
    below = rows["另选他人"][0].row + 1
    sheet.cell(below, 2, "钱夏至")
    sheet.cell(below, 4, written)
    sheet.cell(below, 8, 3)
    book.save(town / "ballots.xlsx")


def test_the_form_for_counting_by_hand_is_read(tmp_path: Path) -> None:
    a_filled_form(town := a_folder(tmp_path / "town", present=20))
    assert re.findall(r"T\d+", said(town)) == ["T378"]
    assert counted(town) == ([*VOTES], {"钱夏至": 3})


@pytest.mark.parametrize(("strokes", "written"), [("正正丅", "下"), ("正×2+2", "下"), ("正正正丅", "正下")])
def test_strokes_that_are_not_the_figure_beside_them(tmp_path: Path, strokes: str, written: str) -> None:
    a_filled_form(town := a_folder(tmp_path / "town", present=20), strokes, written)
    assert re.search("甲一是12票，录入的是17票|钱夏至是8票，录入的是3票", said(town))


def test_a_correction_beside_the_form(tmp_path: Path) -> None:
    a_filled_form(town := a_folder(tmp_path / "town", present=20))
    book = load_workbook(town / "ballots.xlsx")
    book.worksheets[0]["I5"], book.worksheets[0]["I9"] = "补计", 5
    book.save(town / "ballots.xlsx")
    assert "I9“补计 5”" in said(town)


def test_strokes_that_do_not_add_up_are_refused(tmp_path: Path) -> None:
    a_filled_form(town := a_folder(tmp_path / "town", present=20))
    book = load_workbook(town / "ballots.xlsx")
    book.worksheets[0]["F6"] = None
    book.save(town / "ballots.xlsx")
    assert "错误 T374" in tally("count", "ballots.xlsx", cwd=town).err


def test_a_printed_tally_sheet_counts_as_the_ballots_did(tmp_path: Path) -> None:
    said(town := a_whole_folder(tmp_path))
    before = counted(town)
    tally("report", "--only", "D10", "--format", "xlsx", "--out", "printed", cwd=town)
    said(town, str(next(town.glob("printed/D10*.xlsx"))))
    assert counted(town) == before


def test_a_figure_merged_over_two_answers_is_refused(tmp_path: Path) -> None:
    book = load_workbook(a_workbook(a_folder(tmp_path, present=20) / "ballots.xlsx", {"党委委员": SHEET}))
    book.worksheets[0].merge_cells("B3:C3")
    book.save(tmp_path / "ballots.xlsx")
    assert "错误 T347" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("note", "told"),
    [
        ("注：无效票2张，经总监票人裁定均为有效", True),
        ("注：丁四赞成票应为12票，已更正", True),
        ("注：丁四赞成票应为10票，已更正", False),
        ("丁四 2票", True),
        ("注：另选他人钱夏至12票，均有效", True),
        ("注：已核对", False),
    ],
)
def test_a_note_under_a_tally_sheet(tmp_path: Path, note: str, told: bool) -> None:
    a_workbook(a_folder(tmp_path, present=20) / "ballots.xlsx", {"党委委员": [*SHEET, (), (note,)]})
    assert (note in said(tmp_path)) == told


@pytest.mark.parametrize(("void", "ruled", "told"), [(1, False, True), (1, True, False), (0, False, False)])
def test_a_doubtful_ballot_called_void_on_the_cover(tmp_path: Path, void: int, ruled: bool, told: bool) -> None:
    tally("template", cwd=a_folder(tmp_path))
    book = load_workbook(tmp_path / "ballots.xlsx")
    head = [cell.value for cell in book["党委委员"][1]]
    for row, signs in enumerate([("○×", "○", "×", "×"), *["○○○×"] * 9], start=2):
        for heading, value in zip(("票号", *NAMES), (row - 1, *signs), strict=True):
            book["党委委员"].cell(row, head.index(heading) + 1, value)
    label = next(cell for row in book["封面"].iter_rows() for cell in row if cell.value == "无效")
    book["封面"].cell(label.row + 1, label.column, void)
    book.save(tmp_path / "ballots.xlsx")
    if ruled:
        ruling = 'contest = "committee"\nballot = "1"\ncolumn = ""\nread_as = "void"\nby = "柳青"\nreason = "无法辨认"'
        (tmp_path / "rulings.toml").write_text(f"[[ruling]]\n{ruling}\n", encoding="utf-8")
    assert ("照有效票计了" in said(tmp_path)) == told


def beside_the_ballots(town: Path, name: str, rows: Rows) -> str:
    said(a_whole_folder(town))
    a_workbook(town / name, {"Sheet1": rows})
    return said(town)


def test_a_write_in_who_stands_in_the_hand_count_alone(tmp_path: Path) -> None:
    said(a_whole_folder(tmp_path / "a"))
    rows = [("姓名", "得票"), *zip(NAMES, counted(tmp_path / "a")[0], strict=True)]
    assert "T887" not in beside_the_ballots(tmp_path / "b", "唱票.xlsx", rows)
    assert "“钱夏至”像是另选的人" in beside_the_ballots(tmp_path / "c", "唱票.xlsx", [*rows, ("钱夏至", 7)])


def test_a_column_of_corrections_for_some(tmp_path: Path) -> None:
    said(a_whole_folder(tmp_path / "a"))
    votes = counted(tmp_path / "a")[0]
    last, out = sorted(range(4), key=votes.__getitem__)[1::-1]
    mended = {last: votes[out], out: votes[last] + 1}
    rows = [("姓名", "得票", "更正"), *((NAMES[at], votes[at], mended.get(at, "")) for at in range(4))]
    assert "T857" in beside_the_ballots(tmp_path / "b", "核对.xlsx", rows)


@pytest.mark.parametrize(("collected", "told"), [(10, False), (15, True), (20, False), (5, False)])
def test_far_more_collected_by_the_report(tmp_path: Path, collected: int, told: bool) -> None:
    assert ("T857" in beside_the_ballots(tmp_path, "清点.xlsx", [("收回", collected)])) == told


@pytest.mark.parametrize(
    ("name", "rows"),
    [
        ("无效票登记表.xlsx", [("票号", "原因"), ("无",)]),
        ("存疑票裁定登记表.xlsx", [RULINGS, (), ("总监票人签字：",)]),
        ("存疑票裁定登记表.xlsx", [RULINGS, ("本次没有存疑票",)]),
        ("各代表团酝酿情况.xlsx", [("姓名", "同意"), *zip(NAMES, (8, 9, 10, 11), strict=True)]),
        ("第九十次党代会报告单.xlsx", [("收回", 9), ("无效", 4)]),
    ],
)
def test_papers_that_say_nothing_of_this_count(tmp_path: Path, name: str, rows: Rows) -> None:
    assert name not in beside_the_ballots(tmp_path, name, rows)


def test_a_form_of_rulings_with_one_line_is_not_blank(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "裁定.xlsx", {"Sheet1": [RULINGS, ("", 3, "", "无效")]})
    assert "错误 T511" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("printed", "told"), [(9, True), (10, False)])
def test_more_ballots_than_were_printed(tmp_path: Path, printed: int, told: bool) -> None:
    assert ("印制的却只有" in said(a_whole_folder(tmp_path, contest=f"printed = {printed}"))) == told


def two_teams(town: Path, gap: int = 0) -> None:
    head, *rows = ballot_rows(TEN)
    a_workbook(a_folder(town) / "一组.xlsx", {"党委委员": [head, *rows[:5]]})
    a_workbook(town / "二组.xlsx", {"党委委员": [head, *[()] * gap, *rows[5:]]})


@pytest.mark.parametrize(("gap", "refused"), [(5, False), (4, True)])
def test_a_team_that_begins_in_the_row_of_its_first_number(tmp_path: Path, gap: int, refused: bool) -> None:
    two_teams(tmp_path, gap)
    assert ("T336" in tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err) == refused


@pytest.mark.parametrize(("day", "told"), [("2026-12-10", True), ("2026-12-18", False), ("2001-01-01", False)])
def test_a_teams_file_that_was_saved_before_the_vote(tmp_path: Path, day: str, told: bool) -> None:
    two_teams(tmp_path)
    settings = (tmp_path / "election.toml").read_text(encoding="utf-8")
    edit_settings(tmp_path, (re.findall("date = .*", settings)[0], "date = 2026-12-19"))
    for name, saved in (("一组.xlsx", "2026-12-19"), ("二组.xlsx", day)):
        with ZipFile(tmp_path / name) as book:
            parts = {one: book.read(one) for one in book.namelist()}
        parts["docProps/core.xml"] = re.sub(rb"\d{4}-\d\d-\d\d", saved.encode(), parts["docProps/core.xml"])
        with ZipFile(tmp_path / name, "w") as book:
            for one, content in parts.items():
                book.writestr(one, content)
    assert ("T877  二组.xlsx" in said(tmp_path, "一组.xlsx", "二组.xlsx")) == told


@pytest.mark.parametrize(("order", "told"), [((0, 1, 2, 3), False), ((0, 1, 3, 2), True)])
def test_names_that_left_their_rows(tmp_path: Path, order: Sequence[int], told: bool) -> None:
    posts = ("东村支书", "西村支书", "南村支书", "北村支书")
    listed = [("姓名", "单位及职务"), *zip(NAMES, posts, strict=True)]
    a_workbook(a_folder(tmp_path, present=20) / "candidates.xlsx", {"党委委员": listed})
    rows = [(NAMES[at], post, *row[1:]) for at, post, row in zip(order, posts, SHEET[2:], strict=True)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [SHEET[0], ("姓名", "职务", "赞成", "不赞成"), *rows]})
    assert ("名单里这是丙三的职务" in said(tmp_path)) == told


def test_a_hand_count_kept_with_the_candidates(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=20) / "ballots.xlsx", {"党委委员": SHEET})
    by_hand = [("姓名", "赞成票"), *zip(NAMES, (16, 15, 10, 11), strict=True)]
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名",), *zip(NAMES, strict=True)], "唱票": by_hand})
    assert "T857  candidates.xlsx › 唱票" in said(tmp_path)


def test_a_list_outside_the_folder_is_kept_with_the_originals(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    (town / "candidates.xlsx").rename(tmp_path / "candidates.xlsx")
    edit_settings(town, ('"candidates.xlsx', '"../candidates.xlsx'))
    said(town)
    assert tally("verify", cwd=town).status == 0
    (tmp_path / "candidates.xlsx").unlink()
    assert "（../candidates.xlsx），没有一起拷来。用留存的原件重数，与记录没有出入" in tally("verify", cwd=town).err


def test_a_merged_vote_that_is_void_on_a_sheet_shared_with_another(tmp_path: Path) -> None:
    others = ("戊五", "己六", "庚七")
    second = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "others.xlsx"\n'
    town = a_folder(tmp_path, extra=second)
    a_workbook(town / "others.xlsx", {"纪委委员": [("姓名",), *zip(others, strict=True)]})
    rows = [(at + 1, *"○○○×", *("○○×", "○×○", "O○x")[at % 3]) for at in range(10)]
    for place, some in (("东", rows[:4]), ("西", rows[4:])):
        a_workbook(town / f"{place}.xlsx", {"Sheet1": [("票号", *NAMES, *others), *some]})
        assert tally("count", f"{place}.xlsx", "--partial", "--place", place, cwd=town).status == 0
    edit_settings(town, ("seats = 2", "seats = 2\ncollected = 11"))
    merged = tally("merge", *map(str, town.glob("out/**/*.partial.json")), cwd=town)
    assert merged.status != 1, merged.err
    assert tally("verify", cwd=town).status == 0


def test_those_written_in_below_an_empty_row(tmp_path: Path) -> None:
    rows = [*SHEET, (), ("另选人得票：",), ("钱夏至", 2)]
    a_workbook(a_folder(tmp_path, present=20) / "ballots.xlsx", {"党委委员": rows})
    said(tmp_path)
    assert counted(tmp_path)[1] == {"钱夏至": 2}


@pytest.mark.parametrize(("last", "told"), [("丙三", False), ("丁四", True)])
def test_who_is_elected_by_a_line_under_ballots_that_were_ruled_on(tmp_path: Path, last: str, told: bool) -> None:
    signs = [*["○○○×"] * 4, *["○○×○"] * 3, *[("○", "×", "○", "○×")] * 2, "×○×○"]
    rows = [*ballot_rows(signs), (), (f"当选人：甲一、乙二、{last}",)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows, "裁定": [RULINGS, *(
        ("党委委员", number, "丁四", "不赞成", "柳青", "涂改后是×") for number in (8, 9))]})  # fmt: skip
    assert ("T857" in said(tmp_path)) == told
    tally("seal", cwd=tmp_path)
    assert f"不能当作结果：“当选人：甲一、乙二、{last}”" in tally("verify", cwd=tmp_path).err


@pytest.mark.parametrize(("note", "told"), [("丁四以9票当选", True), ("甲一当选", False), ("丁四未当选", False)])
def test_one_person_called_elected(tmp_path: Path, note: str, told: bool) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [(note,), *ballot_rows(["○○○×"] * 10)]})
    assert ("按录入的0票没有当选" in said(tmp_path)) == told


def test_a_result_in_the_name_of_the_ballots(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "ballots.xlsx").rename(tmp_path / "经复核丁四当选.xlsx")
    said(tmp_path, "经复核丁四当选.xlsx")
    tally("seal", cwd=tmp_path)
    assert "不能当作结果：“经复核丁四当选”" in tally("verify", cwd=tmp_path).err


@pytest.mark.parametrize("heading", ["4.丙三（候选人）—丁四", "丁四（丙三同志）"])
def test_a_heading_that_names_two(tmp_path: Path, heading: str) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN, ("票号", *NAMES[:3], heading))})
    assert "这一格写着两名候选人" in said(tmp_path)


def test_a_shortcut_in_a_sealed_folder(tmp_path: Path) -> None:
    said(town := a_whole_folder(tmp_path / "town"))
    (tmp_path / "议程.txt").write_text("议程", encoding="utf-8")
    (town / "议程.txt").symlink_to(tmp_path / "议程.txt")
    assert tally("seal", cwd=town).status == 0
    run = tally("verify", cwd=town)
    assert (run.status, "T636  议程.txt\n    这是指向别处的链接" in run.err) == (0, True)


def test_the_code_from_before_a_name_was_respelt(tmp_path: Path) -> None:
    said(a_whole_folder(tmp_path))
    code = json.loads((tmp_path / "out/result.json").read_bytes())["check_code"]
    names = ("甲依", *NAMES[1:])
    a_workbook(a_folder(tmp_path, names=names) / "ballots.xlsx", {"党委委员": ballot_rows(TEN, ("票号", *names))})
    said(tmp_path)
    assert "姓名改了（甲一→甲依），本人的得票没有变" in tally("verify", code, cwd=tmp_path).err


def test_strokes_for_the_approvals_alone(tmp_path: Path) -> None:
    rows = [("姓名", "赞成（正）"), *zip(NAMES, ("正正正丅", "正正正一", "正正丅", "正正"), strict=True)]
    a_workbook(a_folder(tmp_path, present=20) / "ballots.xlsx", {"党委委员": rows})
    assert re.findall(r"T\d+", tally("count", "ballots.xlsx", cwd=tmp_path).err) == ["T319"]


@pytest.mark.parametrize(("heading", "told"), [("其中无效票", True), ("其中流动票箱", False)])
def test_a_share_of_the_approvals_that_is_called_void(tmp_path: Path, heading: str, told: bool) -> None:
    rows = [SHEET[0], (*SHEET[1], heading), *((*row, 1) for row in SHEET[2:])]
    a_workbook(a_folder(tmp_path, present=20) / "ballots.xlsx", {"党委委员": rows})
    assert ("T885" in said(tmp_path)) == told


@pytest.mark.parametrize(
    ("rows", "told"),
    [
        ([("流动票箱",), ("甲一、乙二、丁四",), ("甲一，丁四",)], True),
        ([(11, "甲一 丁四"), (12, "乙二 丁四"), (13, "甲一 丁四")], True),
        ([("分组",), ("第一排", "甲一、乙二"), ("第二排", "丙三、丁四")], False),
    ],
)
def test_late_ballots_as_the_names_chosen(tmp_path: Path, rows: Rows, told: bool) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN), "Sheet2": rows})
    assert ("像是选票，却没有表头" in said(tmp_path)) == told


def test_numbers_of_void_ballots_in_an_old_word_file(tmp_path: Path) -> None:
    words = "\0" * 600 + "经复核，3号、6号选票按无效票处理。\r"
    (a_whole_folder(tmp_path) / "监票记录.doc").write_bytes(words.encode("utf-16-le"))
    assert "T889" in said(tmp_path)


@pytest.mark.parametrize(("which", "told"), [("两种选票均", True), ("党委、纪委选票都", True), ("", False)])
def test_void_on_both_papers_said_under_one(tmp_path: Path, which: str, told: bool) -> None:
    others = ("戊五", "己六", "庚七")
    second = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "others.xlsx"\n'
    a_workbook(a_folder(tmp_path, extra=second) / "others.xlsx", {"纪委委员": [("姓名",), *zip(others, strict=True)]})
    rows = [("票号", *others, "整票无效"), *((at, *"○○×", "有记号" if at == 3 else "") for at in range(1, 11))]
    rows += [(), (f"注：3号票有记号，{which}无效。",)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN), "纪委委员": rows})
    assert ("T885" in said(tmp_path)) == told
