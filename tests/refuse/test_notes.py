"""Notes below the ballots, beside them and in the page's margins are shown where they point at something."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import PatternFill

from building import TEN, a_folder, a_workbook, ballot_rows
from office import saved_as
from refuse.layouts import matrix
from refuse.test_beside_the_marks import read, told
from running import tally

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


@pytest.mark.long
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
    assert "有2处涂了" in said
