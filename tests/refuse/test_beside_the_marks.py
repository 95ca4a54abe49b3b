"""What stands in a sheet beside the marks, in colours or in words, is read or said: in every layout."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font, PatternFill

from building import a_contest, a_workbook, an_election
from refuse.layouts import BALLOTS, LAYOUTS, NAMES, matrix, names
from tally.ballots.ballot_file import BallotFile, read_ballot_file
from tally.ballots.rulings.rulings_file import read_rulings
from tally.domain.legend import Mark
from tally.domain.problem import Severity
from tally.sheets.paths import SheetPath
from tally.sheets.workbook import open_workbook

pytestmark = pytest.mark.long

Rows = Sequence[Sequence[object]]


def read(folder: Path, rows: Rows, change: Callable[[Any], object] | None = None, **fields: Any) -> BallotFile:
    path = a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    if change is not None:
        workbook = load_workbook(path)
        change(workbook.worksheets[0])
        workbook.save(path)
    return read_ballot_file(an_election(a_contest(3, NAMES, **fields), folder=folder), SheetPath.parse(str(path)))


def told(file: BallotFile) -> list[str]:
    return [one.code for one in file.problems if one.severity is not Severity.INFO and one.code != "T378"]


@pytest.mark.parametrize(
    ("area", "formula", "codes"),
    [
        ("A2:E5", "$A2=2", ["T882"]),
        ("A2:E5", "OR(ROW()=3, ROW()=9)", ["T882"]),
        ("A3:E3", "TRUE", ["T882"]),
        ("A2:E5", "TRUE", ["T882"]),  # a whole pile in red
        ("A2:E5", "MOD(ROW(),2)=0", []),
        ("A2:E5", '$B2="×"', []),
    ],
)
def test_a_row_picked_by_a_conditional_colour(area: str, formula: str, codes: list[str], tmp_path: Path) -> None:
    rule = FormulaRule(formula=[formula], fill=PatternFill(bgColor="FF0000"))
    assert told(read(tmp_path, matrix(), lambda sheet: sheet.conditional_formatting.add(area, rule))) == codes


def test_a_hatched_cell(tmp_path: Path) -> None:
    hatched = PatternFill("darkTrellis")
    assert told(read(tmp_path, matrix(), lambda sheet: setattr(sheet["B3"], "fill", hatched))) == ["T882"]


def test_a_conditional_line_through_a_cell_with_a_look_of_its_own(tmp_path: Path) -> None:
    def change(sheet: Any) -> None:
        sheet["B3"].font = Font(name="Wingdings 2")
        sheet.conditional_formatting.add("B3", FormulaRule(formula=["$A3=2"], font=Font(strike=True)))

    assert told(read(tmp_path, matrix(), change)) == ["T801"]


def form() -> Rows:
    return [["序号", "提交时间", "请选出党委委员"], *([row[0], f"9:0{row[0]}", row[1]] for row in names()[1:])]


def ticks() -> Rows:
    answers = ([at, f"9:0{at}", *(int(sign == "○") for sign in ballot)] for at, ballot in enumerate(BALLOTS, 1))
    return [["序号", "提交时间", *(f"请选出党委委员[{name}]" for name in NAMES)], *answers]


EVERY = {**LAYOUTS, "form": form, "ticks": ticks}


@pytest.mark.parametrize("layout", EVERY)
def test_notes_below_empty_rows(layout: str, tmp_path: Path) -> None:
    file = read(
        tmp_path, [*EVERY[layout](), [], ["", "说明：2026年11月20日录入"], [], ["计票人：张三", "监票人：李四"]]
    )
    assert (told(file), [pile.ballots for pile in file.piles]) == ([], [4])


@pytest.mark.parametrize("layout", ["matrix", "three-columns", "long", "names", "form", "ticks"])
def test_words_with_a_figure_are_no_untyped_ballot(layout: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [*EVERY[layout](), [], ["1. 本表一式2份"]])) == ["T343"]


def beside(rows: Rows, *column: object) -> Rows:
    return [[*row, *column[at : at + 1]] for at, row in enumerate(rows)]


@pytest.mark.parametrize("layout", [form, ticks])
def test_a_form_has_all_the_columns_of_a_ballot(layout: Callable[[], Rows], tmp_path: Path) -> None:
    rows = beside(beside(layout(), "张数", 1, 1, 1, 6), "整票无效", "有记号", "")
    (pile,) = read(tmp_path, beside(beside(rows, "另选他人", "", "钱夏至"), "另选他人符号", "", "○")).piles
    assert (pile.ballots, bool(pile.void[0]), [name.name for name in pile.write_ins]) == (9, True, ["钱夏至"])


def test_a_form_that_asks_who_is_opposed_first(tmp_path: Path) -> None:
    heading = ["提交时间", *(f"{answer}的人[{name}]" for answer in ("不赞成", "赞成") for name in NAMES)]
    rows = [heading, ["9:00", 1, 0, 1, 0, 0, 1, 1, 0]]
    assert read(tmp_path, rows).piles[0].marks[:, 0].tolist() == [
        Mark.OPPOSE,
        Mark.APPROVE,
        Mark.ILLEGIBLE,
        Mark.ABSTAIN,
    ]
    assert told(read(tmp_path, [row[:5] for row in rows])) == ["T330"]


@pytest.mark.parametrize(
    ("column", "codes"),
    [
        (("其他（请填写）", "", "钱夏至"), ["T885"]),
        (("是否有效", "是", "否"), ["T885"]),
        (("是否有效", *"是是是是"), []),
        (("其他意见", "很好"), []),
        (("提交者", *"abcb"), ["T886"]),
        (("提交者", *"aabb"), []),
    ],
)
def test_columns_of_a_form_that_are_not_read(column: Sequence[str], codes: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, beside(form(), *column))) == codes


@pytest.mark.parametrize(
    ("layout", "remark"),
    [("matrix", "撕毁"), ("long", "未盖章"), ("names", "改投丁四"), ("form", "测试"), ("ticks", "此行不要")],
)
def test_a_remark_that_nobody_understands_is_shown(layout: str, remark: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, beside(EVERY[layout](), "备注", remark))) == ["T885"]


def test_remarks_that_are_harmless_or_were_followed(tmp_path: Path) -> None:
    rows = beside(matrix(), "备注", "撕毁", "第一组", "涂改，认定有效", "扫描.pdf 第3页")
    assert told(read(tmp_path, beside(rows, "整票无效", "有记号"))) == []


@pytest.mark.parametrize("layout", ["transposed", "names", "tally-sheet"])
@pytest.mark.parametrize("note", ["注：甲一另加3票", "注：最后两张作废", "注：甲一、乙二录反了", "注：丁四已退出"])
def test_a_note_that_speaks_of_votes(layout: str, note: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [*EVERY[layout](), [], [note]])) == ["T885"]


def test_a_withdrawal_that_the_election_knows_of(tmp_path: Path) -> None:
    assert told(read(tmp_path, [["丁四已退出"], *matrix()], withdrawn=("丁四",))) == []


def test_names_written_in_on_a_sheet_of_their_own(tmp_path: Path) -> None:
    file = read(tmp_path, matrix(), lambda sheet: sheet.parent.create_sheet("另选他人").append(["钱夏至", 3]))
    assert told(file) == ["T887"]


@pytest.mark.parametrize(("figures", "refused"), [((6, 1, 1, 1), True), ((1, 4, 3, 2), True), ((2, 1, 1, 2), False)])
def test_subtotals_that_may_be_numbers_of_ballots(figures: Sequence[int], refused: bool, tmp_path: Path) -> None:
    problems = read(tmp_path, beside(matrix(), "小计", *figures)).problems
    assert [one.severity is Severity.ERROR for one in problems if one.code == "T857"] == [refused]


@pytest.mark.parametrize(
    ("below", "codes"),
    [
        ([[], [], ["另选他人"], ["钱夏至", 1]], ["T887"]),
        ([[], ["另选他人", "钱夏至", "1票"]], ["T887"]),
        ([["另选他人"], ["钱夏至", 1]], []),
        ([["另选他人"], [], ["张三", "李四"]], []),
    ],
)
def test_names_below_a_tally_sheet(below: Rows, codes: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, [*EVERY["tally-sheet"](), *below])) == codes


def test_corrections_in_columns_that_are_not_read(tmp_path: Path) -> None:
    assert told(read(tmp_path, beside(EVERY["tally-sheet"](), "", "", "", "备注", "应为2"))) == ["T885"]
    assert told(read(tmp_path, beside(matrix(), "状态", "正常", "已删除"))) == ["T885"]


@pytest.mark.parametrize(
    ("read_as", "reason", "note", "said"),
    [
        ("无效", "有记号", "此条撤销", True),
        ("无效", "有记号（已撤回）", "", True),
        ("有效", "可以辨认", "作废", True),
        ("无效", "有记号，裁定作废", "此票作废", False),
        ("有效", "选举人取消了一个圈", "已复核", False),
    ],
)
def test_a_ruling_that_is_taken_back(read_as: str, reason: str, note: str, said: bool, tmp_path: Path) -> None:
    rows = [["选票类别", "票号", "认定为", "裁定人", "理由"], ["党委委员", "1", read_as, "总监票人", reason, note]]
    sheet = open_workbook(a_workbook(tmp_path / "裁定.xlsx", {"裁定": rows}), "裁定.xlsx").table("裁定")
    found = read_rulings(an_election(a_contest(3, NAMES), folder=tmp_path), [sheet])
    assert [one.code for one in found.problems] == ["T885"] * said


@pytest.mark.parametrize(
    ("note", "codes"), [("共 120 张", ["T878"]), ("注：收回选票5张", ["T878"]), ("共4张", []), ("注：印制共9张", [])]
)
def test_a_foot_that_speaks_of_more_ballots(note: str, codes: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, [*matrix(), [note]], collected=4)) == codes


@pytest.mark.parametrize("layout", ["matrix", "transposed", "names", "tally-sheet"])
def test_a_foot_that_says_nobody_was_written_in(layout: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [*EVERY[layout](), ["另选他人：无"]])) == []
    assert told(read(tmp_path, [*EVERY[layout](), ["另选他人：钱夏至"]])) != []


@pytest.mark.parametrize(("remark", "codes"), [("字迹较淡", []), ("有折痕", []), ("字迹较淡，看不清", ["T885"])])
def test_remarks_on_how_a_ballot_looks(remark: str, codes: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, beside(matrix(), "备注", remark))) == codes


@pytest.mark.parametrize("layout", ["names", "form"])
@pytest.mark.parametrize(("colour", "codes"), [("FF0000", ["T882"]), ("BFBFBF", ["T882"]), ("1F1F1F", [])])
def test_one_name_coloured_inside_a_cell(layout: str, colour: str, codes: list[str], tmp_path: Path) -> None:
    def coloured(sheet: Any) -> None:
        cell = next(cell for cell in sheet[2] if NAMES[0] in str(cell.value))
        cell.value = CellRichText(cell.value[:-2], TextBlock(InlineFont(color=colour), cell.value[-2:]))

    assert told(read(tmp_path, EVERY[layout](), coloured)) == codes
