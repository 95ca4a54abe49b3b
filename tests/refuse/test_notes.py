"""Notes below the ballots, beside them and in the page's margins are shown where they point at something."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import PatternFill

from building import TEN, a_folder, a_workbook, ballot_rows
from office import needs_office, saved_as
from refuse.layouts import matrix
from refuse.test_beside_the_marks import read, told
from running import tally

pytestmark = pytest.mark.long

POINTING = "2号票不要 第3张是样票 第二号票作废 1、2作废 第3行有误 乙二已调离 本表尚未录完 流动票箱的票未录入 旧版，勿用"
ORDINARY = (
    "1-4号由罗白云录入 11月20号上午录入 2号票箱的选票 3号票已更正 当选：甲一、乙二 涂改的选票无效 第1张，共2张 "
    "县委〔2026〕12号批复 有效4无效0 从1号开始编号 一号计票组"
)


@pytest.mark.parametrize("note", f"{POINTING} {ORDINARY}".split())
def test_a_note_below_the_ballots_or_in_the_footer(note: str, tmp_path: Path) -> None:
    codes = ["T885"] if note in POINTING else []
    assert told(read(tmp_path, [*matrix(), [], [f"注：{note}"]])) == codes
    assert told(read(tmp_path, matrix(), lambda sheet: setattr(sheet.oddFooter.left, "text", note))) == codes


@pytest.mark.parametrize(("note", "code"), [("演练　选票录入表", "T877"), ("空白表示赞成", "T878")])
def test_a_header_against_the_count(note: str, code: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, matrix(), lambda sheet: setattr(sheet.oddHeader.center, "text", note))) == [code]


@pytest.mark.parametrize(
    ("remark", "codes"), [("丁四应为×", ["T885"]), ("认定有效", ["T885"]), ("其中1张", ["T885"]), ("画了四个圈", [])]
)
def test_a_remark_that_a_void_ballot_does_not_explain(remark: str, codes: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, ballot_rows([*TEN, [*"○○○○___", remark]]))) == codes


@needs_office
@pytest.mark.parametrize("kind", ["xls", "ods"])
def test_footers_and_picked_rows_as_an_office_program_saves_them(kind: str, tmp_path: Path) -> None:
    path = a_workbook(a_folder(tmp_path) / "a.xlsx", {"党委委员": ballot_rows(TEN)})
    workbook = load_workbook(path)
    sheet = workbook.worksheets[0]
    assert sheet.oddFooter is not None
    sheet.oddFooter.center.text = "5号票作废"
    for area, formula in (("A2:I11", "OR($A2=2,ROW()=99)"), ("A9:I9", "TRUE"), ("A2:I10", '$B2="○"')):
        sheet.conditional_formatting.add(area, FormulaRule(formula=[formula], fill=PatternFill(bgColor="FF0000")))
    workbook.save(path)
    saved_as(kind, tmp_path, path)
    said = tally("count", next(tmp_path.rglob(f"a.{kind}"))).err
    assert "页眉页脚“5号票作废”" in said
    assert "有2处的颜色" in said


@pytest.mark.parametrize("note", ["last two columns swapped", "最后两位弄拧了"])
def test_a_note_in_any_words(note: str, tmp_path: Path) -> None:
    head, first, *rest = matrix()
    for rows in (
        [[f"党委委员选票（{note}）"], *matrix()],
        [*matrix(), [f"计票人：罗白云 {note}"]],
        [[*head, "录入人"], [*first, note], *rest],
    ):
        assert "T885" in told(read(tmp_path, rows))
    assert told(read(tmp_path, matrix(), lambda sheet: sheet.parent.create_sheet("附").append([note]))) == ["T885"]


@pytest.mark.parametrize(
    "text",
    [
        "中国共产党柳溪镇第十五次代表大会党委委员选举计票统计表（第一组）",
        "总监票人（签字）：罗白云  计 票 人：江月明、石林泉　二〇二六年十一月二十日",
        "填报单位：柳溪镇党建办（公章）",
        "说明：赞成的画○，不赞成的画×，弃权的不画任何符号。",
        "每张选票所选人数等于或少于应选名额的为有效票，多于应选名额的为无效票",
        "赞成的在其姓名上方的空格内画○",
        "（按姓氏笔画为序排列）",
        "本表一式两份，存档备查",
        "Page 1 of 2",
    ],
)
def test_what_every_sheet_says(text: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [[text], *matrix()])) == []


def test_a_form_that_asks_who_should_not_be_elected(tmp_path: Path) -> None:
    rows = [["序号", "提交答卷时间", "您认为不宜当选的"], [1, "2026/11/20", "甲一"], [2, "2026/11/20", "乙二"]]
    assert not read(tmp_path, rows).piles


def test_the_headings_of_a_narrow_form_are_no_notes(tmp_path: Path) -> None:
    rows = [["时间戳记", "请选出党委委员（最多3名）"], ["2026/11/20", "甲一"], ["2026/11/20", "乙二"]]
    assert told(read(tmp_path, rows)) == []


def test_a_note_in_any_place(tmp_path: Path) -> None:
    note, (head, *rest), many = "最后两位弄拧了", matrix(), ballot_rows(TEN * 10)
    for rows in (
        [["第一组", "计票人：罗白云", note], head, *rest],
        [[*many[0][:-1], f"备注（{note}）"], *many[1:11]],
        [*many[:50], [f"注：{note}"], *many[50:]],
        ballot_rows([*TEN, [*"○○○○___", note]]),
        ballot_rows([*TEN, [*"○○○○___", "下一张也撕了"]]),
    ):
        assert "T885" in told(read(tmp_path, rows))


@pytest.mark.parametrize("text", ["经核对无误", "录入完毕", "大会秘书处制", "联系人：小王", "注：实到4人，因病请假1人"])
def test_what_people_write_below(text: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [*matrix(), [], [text]])) == []


def test_an_agenda_beside_the_ballots(tmp_path: Path) -> None:
    assert told(read(tmp_path, matrix(), lambda sheet: sheet.parent.create_sheet("议程").append(["奏唱国歌"]))) == []


@pytest.mark.parametrize(("cell", "code"), [("B2", '@"(废)"'), ("A2", '0"作废";;;@"作废"'), ("A2", '0"号";;;@"号"')])
def test_a_note_in_a_number_format(cell: str, code: str, tmp_path: Path) -> None:
    said = told(read(tmp_path, matrix(), lambda sheet: setattr(sheet[cell], "number_format", code)))
    assert bool(said) == ("废" in code)


def test_remarks_on_candidates_in_any_words(tmp_path: Path) -> None:
    remarks = ["连任", "新提名，妇女干部", "差额人选", "另有安排", "不参加委员选举", ""]
    names = ["王小满", "周谷雨", "马立春", "孙惊蛰", "李清明", "何秋分"]
    rows = [("姓名", "备注"), *zip(names, remarks, strict=True), ("注：何秋分这回算了",)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    said = tally("candidates", cwd=tmp_path).err
    assert [name for name in names if name in said] == names[3:]
