"""Words beside a list or beside ballots that change what is proved or counted are shown, wherever they were put."""

from __future__ import annotations

from collections.abc import Sequence
from io import BytesIO
from pathlib import Path

import openpyxl
import pytest
from docx import Document
from openpyxl.drawing.image import Image
from PIL.Image import new

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

SIX = (*NAMES, "戊五", "己六")


def of_the_last(folder: Path, heading: str, usual: Sequence[object], last: object) -> str:
    """Return what proving the margin says of a list with one more column."""
    rows = [("姓名", heading), *zip(SIX, (*usual, last), strict=True)]
    a_workbook(a_folder(folder, seats=5) / "candidates.xlsx", {"党委委员": rows})
    return tally("verify-margin", cwd=folder).err


@pytest.mark.parametrize("remark", ["本人不愿当候选人", "请辞候选人", "仅作为纪委委员候选人", "候补候选人", "备选人选"])
def test_a_remark_that_only_ends_like_a_description(remark: str, tmp_path: Path) -> None:
    assert "T279" in of_the_last(tmp_path, "备注", [""] * 5, remark)


@pytest.mark.parametrize(("remark", "shown"), [("初步人选", True), ("副书记候选人", False), ("差额人选", False)])
def test_another_kind_of_candidate_is_quoted(remark: str, shown: bool, tmp_path: Path) -> None:
    assert (remark in of_the_last(tmp_path, "备注", [""] * 5, remark)) is shown


@pytest.mark.parametrize(
    ("fifth", "last", "asked"),
    [
        ("党委委员、副镇长", "副镇长", True),
        ("党委委员、副镇长", "人大副主席", True),
        ("党委委员", "二级主任科员", True),
        ("党委委员", "武装部长", False),  # the list does not say a seat beside any office
        ("党委委员、副镇长", "", False),
    ],
)
def test_an_office_without_a_seat(fifth: str, last: str, asked: bool, tmp_path: Path) -> None:
    posts = ("党委书记", "党委副书记", "党委委员", "党委委员", fifth)
    assert ("T279" in of_the_last(tmp_path, "拟任职务", posts, last)) is asked


@pytest.mark.parametrize(
    ("heading", "usual", "last", "code"),
    [
        ("现实表现", ["良好"] * 5, "考察不合格，不作为人选", "T279"),
        ("选票序号", range(1, 6), "", "T279"),
        ("出生年月", ["1980.01", "1975.03", "2001.12", "1990.06", "1988.08"], "2027.1.3", "T278"),
    ],
)
def test_one_cell_that_no_candidate_has(
    heading: str, usual: list[object], last: str, code: str, tmp_path: Path
) -> None:
    assert of_the_last(tmp_path, heading, usual, last).count(code) == 1


@pytest.mark.parametrize(("marks", "ballots"), [((1, 1, 1, 0), 11), ((9, 10, 7, 3), 10), (("",) * 4, 10)])
def test_a_word_of_totals_behind_a_row_of_figures(marks: tuple[object, ...], ballots: int, tmp_path: Path) -> None:
    rows = [(*NAMES, "备注"), *([int(sign == "○") for sign in ballot] for ballot in TEN), (*marks, "一组合计")]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    assert f"选票{ballots}张" in tally("count", "b.xlsx", "--seats=3", "--typed=1=○,0=×", cwd=tmp_path).out


@pytest.mark.parametrize(
    ("note", "warned"),
    [("注：二组的还没加", True), ("得票应为60", True), ("注：3、5号票有记号", True), ("注：以上为手工统计", False)],
)
def test_a_note_in_a_table_to_the_right(note: str, warned: bool, tmp_path: Path) -> None:
    table = [("姓名", "得票"), *zip(NAMES, (9, 10, 7, 3), strict=True), (note,), *[()] * 5]
    rows = [(*row, "", *beside) for row, beside in zip(ballot_rows(TEN), table, strict=True)]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, f"K6“{note}”" in run.err) == (0, warned)


@pytest.mark.parametrize(("heading", "shown"), [("得票", True), ("年龄", False)])
def test_a_long_summary_is_no_roster(heading: str, shown: bool, tmp_path: Path) -> None:
    lines = [("姓名", heading), *zip(NAMES, (9, 10, 7, 3), strict=True), *((f"第{at}项", at) for at in range(22))]
    sheets = {"党委委员": ballot_rows(TEN), "另表": [*lines, ("备注", "有记号的未剔除")]}
    a_workbook(a_folder(tmp_path) / "b.xlsx", sheets)
    assert ("有记号" in tally("count", "b.xlsx", cwd=tmp_path).account) is shown


def test_a_picture_under_a_caption(tmp_path: Path) -> None:
    book = openpyxl.load_workbook(a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(TEN), "S": [("分会场",)]}))
    new("RGB", (80, 100)).save(picture := BytesIO(), "png")
    book["S"].add_image(Image(picture), "A2")
    book.save(tmp_path / "b.xlsx")
    assert "[图片或图形]" in tally("count", "b.xlsx", "--seats=3", cwd=tmp_path).account


def test_a_remark_is_not_crowded_out_by_rows_of_figures(tmp_path: Path) -> None:
    lines = [("姓名", "得票"), *zip(NAMES, (9, 10, 7, 3), strict=True), *((f"{at}组", at) for at in range(1, 12))]
    sheets = {"党委委员": ballot_rows(TEN), "另表": [*lines, ("备注", "丙三的要减5")]}
    a_workbook(a_folder(tmp_path) / "b.xlsx", sheets)
    assert "丙三的要减5" in tally("count", "b.xlsx", cwd=tmp_path).account


def test_a_wide_line_above_the_rulings(tmp_path: Path) -> None:
    rulings = [("无效票", 2, 5, 7), ("选票类别", "票号", "列", "认定为", "裁定人", "理由", "", "丙三的要减5")]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows(TEN), "裁定": rulings})
    assert "“无效票 2 5 7”、“丙三的要减5”" in tally("count", "b.xlsx", cwd=tmp_path).account


def test_who_voted_how_stays_off_the_screen(tmp_path: Path) -> None:
    voters = [(f"{surname}建{given}", "镇干部", 1) for surname in "赵钱孙李周吴郑" for given in "国华军平"]
    a_workbook(
        a_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows(TEN), "问卷": [("姓名", "单位", "赞成几人"), *voters]}
    )
    run = tally("count", "b.xlsx", "--verbose", cwd=tmp_path)
    assert (run.status, "赞成几人" in run.account, "赵建" in run.account) == (0, True, False)


def test_a_label_in_a_table_to_the_right(tmp_path: Path) -> None:
    table = [("姓名", "得票"), *zip(NAMES, (9, 10, 7, 3), strict=True), ("未录票数", 40), *[()] * 5]
    rows = [(*row, "", *beside) for row, beside in zip(ballot_rows(TEN), table, strict=True)]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    assert "“未录票数 40”" in tally("count", "b.xlsx", "--seats=3", cwd=tmp_path).account


@pytest.mark.parametrize(
    ("remark", "warned"), [("抽出交监票组", True), ("已录在二组", True), ("有记号，见第2页", True), ("交通支部", False)]
)
def test_a_remark_that_only_ends_like_a_team(remark: str, warned: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows([(*TEN[0], *"___", remark), *TEN[1:]])})
    assert ("T885" in tally("count", "b.xlsx", cwd=tmp_path).err) is warned


@pytest.mark.parametrize(("last", "shown"), [("", True), ("副镇长候选人", True), ("副书记候选人", False)])
def test_the_one_who_is_not_called_a_candidate(last: str, shown: bool, tmp_path: Path) -> None:
    assert ("“己六 " in of_the_last(tmp_path, "备注", ["正式候选人"] * 5, last)) is shown


@pytest.mark.parametrize(("title", "shown"), [("党委委员候选人及候补人选名单", True), ("党委委员候选人名单", False)])
def test_a_title_that_takes_in_others(title: str, shown: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [(title,), ("姓名",), *zip(NAMES)]})
    assert (title in tally("verify-margin", cwd=tmp_path).err) is shown


@pytest.mark.parametrize(("sheet", "status"), [("党委委员", 1), ("草稿", 0)])
def test_a_stray_cell_a_million_rows_down(sheet: str, status: int, tmp_path: Path) -> None:
    sheets = {"党委委员": [("姓名",), *zip(NAMES)], "草稿": [("备忘",)], "不再提名": [(NAMES[3],)]}
    book = openpyxl.load_workbook(a_workbook(a_folder(tmp_path) / "candidates.xlsx", sheets))
    book[sheet]["A1000000"] = "x"
    book.save(tmp_path / "candidates.xlsx")
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "T310" if status else "T885") == (status, run.err.split()[1])


@pytest.mark.parametrize(
    ("heading", "usual", "last", "shown"),
    [
        ("乡镇", ["样板镇"] * 5, "高庄镇", "“乡镇：高庄镇”"),
        ("届次", ["五届"] * 5, "四届", "“届次：四届”"),
        ("乡镇", [*"甲甲乙乙丙"], "丁", ""),
        ("学历", ["本科"] * 5, "大专", ""),
        ("调整意见", ["留任", "留任", "提拔", "留任", "新提名"], "改任非领导职务", "T279"),
        ("备注", [""] * 5, "县党代表候选人", "“己六 县党代表候选人”"),
        ("备注", [""] * 5, "拟任党委副书记", ""),
    ],
)
def test_a_row_too_many_from_another_table(
    heading: str, usual: list[str], last: str, shown: str, tmp_path: Path
) -> None:
    said = of_the_last(tmp_path, heading, usual, last)
    assert shown in said if shown else not said


@pytest.mark.parametrize(
    ("heading", "usual", "last", "code"),
    [
        ("应选名额", [4] * 5, 4, "T878"),
        ("选举方式", ["6选4", *[""] * 4], "", "T878"),
        ("应选名额", [5] * 5, 5, ""),
        ("类别", ["书记", "副书记", "委员", "委员", "委员"], "列席", "T279"),
        ("单位及职务", ["副镇长"] * 5, "党政办主任（候补）", "T279"),
        ("考察结果", ["优秀", "优秀", "优秀", "称职", "称职"], "称职", ""),
        ("考察结果", ["称职"] * 5, "不称职", "T279"),
        ("党派", ["中共"] * 5, "民盟", "T279"),
        ("单位及职务", ["副镇长"] * 5, "副镇长（党外干部）", "T279"),
        ("单位及职务", ["副镇长"] * 5, "统战干事（党外干部工作）", ""),
    ],
)
def test_a_column_that_speaks_against_the_margin(
    heading: str, usual: list[object], last: object, code: str, tmp_path: Path
) -> None:
    assert of_the_last(tmp_path, heading, usual, last).split()[1:2] == [code] * bool(code)


@pytest.mark.parametrize(
    ("name", "text", "warned"),
    [
        ("候选人名单（定稿）", "、".join((*SIX[:5], "庚七", "辛八")), True),
        ("候选人名单（定稿）", "、".join(" ".join(who) for who in (*SIX, "庚七", "辛八")), False),
        ("初步候选人名单（定稿）", "、".join((*SIX[:5], "庚七", "辛八")), False),
        ("主持词", "己六同志已书面提出不作为候选人，主席团同意。", True),
        ("主持词", f"候选人是{'、'.join(SIX)}。请列席人员退出会场。", False),
    ],
)
def test_a_word_file_beside_the_list(name: str, text: str, warned: bool, tmp_path: Path) -> None:
    (document := Document()).add_paragraph(text)
    document.save(str(a_folder(tmp_path, names=(*SIX, "庚七", "辛八"), seats=6) / f"{name}.docx"))
    run = tally("verify-margin", cwd=tmp_path)
    assert ("己六不再是党委委员候选人" in run.err) is warned


@pytest.mark.parametrize(
    ("prefix", "warned"), [("撕毁", True), ("抽查", True), ("试", True), ("流动", False), ("二组", False)]
)
def test_a_few_numbers_that_begin_with_a_word(prefix: str, warned: bool, tmp_path: Path) -> None:
    *rows, eighth, ninth = ballot_rows(TEN)
    a_workbook(
        a_folder(tmp_path) / "b.xlsx", {"党委委员": [*rows, (f"{prefix}1", *eighth[1:]), (f"{prefix}2", *ninth[1:])]}
    )
    assert (f"A10“{prefix}1”" in tally("count", "b.xlsx", cwd=tmp_path).err) is warned


@pytest.mark.parametrize(("people", "shown"), [(1, True), (26, False)])
def test_the_same_name_beside_many_numbers_is_no_roster(people: int, shown: bool, tmp_path: Path) -> None:
    names = [f"{surname}建{given}" for surname in "赵钱孙李周吴郑" for given in "国华军平"]
    lines = [("票号", "姓名"), *((at + 1, names[at % people]) for at in range(26))]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows(TEN), "Sheet2": lines})
    assert ("赵建国" in tally("count", "b.xlsx", cwd=tmp_path).account) is shown


@pytest.mark.parametrize(
    ("form", "last", "warned"),
    [
        *(("A{}", last, True) for last in ("A10有记号", "A5改", "A10（无章）", "A10?", "破损1")),
        ("{}号", "10号有记号", True),
        ("高庄{}", "列席1", True),
        *(("A{}", last, False) for last in ("A10", "A9甲", "B1（二组）", "流动1")),
        ("第{}张", "第10张", False),
    ],
)
def test_words_in_one_of_many_numbers_with_a_team(form: str, last: str, warned: bool, tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN)
    numbered = [(last if row[0] == 10 else form.format(row[0]), *row[1:]) for row in rows]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [head, *numbered]})
    assert (f"A11“{last}”" in tally("count", "b.xlsx", cwd=tmp_path).err) is warned


def test_a_name_under_a_merged_cell(tmp_path: Path) -> None:
    path = a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("姓名",), *zip(SIX)]})
    book = openpyxl.load_workbook(path)
    book["党委委员"].merged_cells.add("A6:A7")  # as a format painter does: what is covered stays
    book.save(path)
    assert tally("verify-margin", "--json", cwd=tmp_path).json[0]["candidates"] == 5


@pytest.mark.parametrize(("covered", "status"), [("有效", 1), ("无效", 0)])
def test_a_ruling_under_a_merged_cell(covered: str, status: int, tmp_path: Path) -> None:
    lines = [("党委委员", at, "", ruled, "罗白云", "有记号") for at, ruled in ((7, "无效"), (8, covered))]
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), *lines]
    path = a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows(TEN), "裁定": rulings})
    book = openpyxl.load_workbook(path)
    book["裁定"].merged_cells.add("D2:D3")
    book.save(path)
    assert tally("count", "b.xlsx", cwd=tmp_path).status == status


def test_a_guest_who_signs_as_one(tmp_path: Path) -> None:
    rows = [
        (f"2026/11/20 10:0{at}", f"{'列席' * (at == 3)}{who}建国", "甲一、乙二") for at, who in enumerate("赵钱孙李周")
    ]
    a_workbook(a_folder(tmp_path, present=5) / "b.xlsx", {"S": [("提交时间", "提交者", "党委委员（多选）"), *rows]})
    assert "T877" in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("seated", "asked"), [(4, True), (3, False)])
def test_two_thirds_make_a_list_one_of_seats(seated: int, asked: bool, tmp_path: Path) -> None:
    posts = ["党委委员"] * seated + [""] * (5 - seated)
    assert ("T279" in of_the_last(tmp_path, "拟任职务", posts, "另有任用")) is asked
