"""What the files themselves state of the hall or of a ballot, where the count would go on otherwise without a word."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from xml.etree.ElementTree import Element

import docx
import pytest
from openpyxl import load_workbook
from openpyxl.styles import Color, Font

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.sheets.looks.styles import Colours

pytestmark = pytest.mark.long
Rows = Sequence[Sequence[object]]
FIGURES: Rows = [("姓名", "赞成", "不赞成", "弃权"), *((name, 20 - 4 * at, 4 * at, 0) for at, name in enumerate(NAMES))]


def said(folder: Path, sheets: dict[str, Rows] | None = None, file: str = "ballots.xlsx") -> str:
    if sheets:
        a_workbook(folder / file, sheets)
    return tally("count", file, cwd=folder).err


@pytest.mark.parametrize(
    ("head", "words"),
    [
        (("应到", 20, "实到", 20, "发出选票", 20), ""),
        (("应到", 20, "实到", 20, "发出选票", 19), "发出19”，要计的是20张"),
        (("应到", 20, "实到", 19), "实到19”，要计的是20张"),
        (("应到", 26, "实到", 20), "应到26”，计票没有按这个数"),
    ],
)
def test_figures_by_which_the_vote_is_void(tmp_path: Path, head: Sequence[object], words: str) -> None:
    told = said(a_folder(tmp_path, present=20), {"党委委员": [(*head, "领回", 20, "有效", 20, "无效", 0), *FIGURES]})
    assert ("T857" in told, words in told) == (bool(words), True)


@pytest.mark.parametrize(("issued", "told"), [(9, True), (10, False)])
def test_fewer_issued_by_the_title(tmp_path: Path, issued: int, told: bool) -> None:
    rows = [(f"党委委员（发出选票{issued}张）",), *ballot_rows(TEN)]
    assert ("选举无效" in said(a_folder(tmp_path), {"党委委员": rows})) == told


@pytest.mark.parametrize(("collected", "told"), [(9, True), (10, False)])
@pytest.mark.parametrize("name", ["清点选票报告单.docx", "D9-清点选票报告单.docx"])
def test_a_slip_in_word_with_a_table(tmp_path: Path, name: str, collected: int, told: bool) -> None:
    slip = docx.Document()
    for row, texts in zip(slip.add_table(2, 2).rows, (("选票类别", "收回"), ("党委委员", str(collected))), strict=True):
        row.cells[0].text, row.cells[1].text = texts
    slip.save(str(a_whole_folder(tmp_path) / name))
    assert (f"T857  {name}" in said(tmp_path)) == told


@pytest.mark.parametrize(
    ("note", "told"),
    [
        (f"注：3号票{NAMES[2]}应为×，已更正", True),
        (f"注：3号票{NAMES[2]}应为○，已更正", False),
        ("注：3号、6号票为无效票，已更正", True),
        ("注：3号票误录为无效票，已更正", False),
        (f"注：3号票已核对原票，{NAMES[2]}为×", True),
        ("注：除3号、6号票外均有效", True),
        ("注：3号票经监票人裁定有效", False),
    ],
)
@pytest.mark.parametrize("below", [True, False])
def test_a_correction_that_is_said_to_be_made(tmp_path: Path, note: str, told: bool, below: bool) -> None:
    sheets: dict[str, Rows] = {"党委委员": [*ballot_rows(TEN), *[(note,)] * below], "说明": [(note,)] * (not below)}
    assert ("那张票录的却不是这样" in said(a_folder(tmp_path), sheets)) == told


@pytest.mark.parametrize(("state", "refused"), [("已更正", False), ("", True)])
def test_a_list_of_corrections(tmp_path: Path, state: str, refused: bool) -> None:
    log = [("票号", "候选人", "原录入", "更正为", "状态"), *((3, name, "×", "○", state) for name in NAMES[:2])]
    assert ("错误" in said(a_folder(tmp_path), {"党委委员": ballot_rows(TEN), "更正记录": log})) == refused


def test_a_late_box_under_surnames(tmp_path: Path) -> None:
    box = [("票号", *(name[0] for name in NAMES)), (11, 1, 1, 0, 1), (12, 1, 1, 0, 1)]
    assert "T879  ballots.xlsx › 流动票箱" in said(a_folder(tmp_path), {"党委委员": ballot_rows(TEN), "流动票箱": box})


def test_rulings_beside_a_workbook_on_a_stick(tmp_path: Path) -> None:
    (tmp_path / "stick").mkdir()
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 1, "", "无效", "甲", "有记号")]
    a_workbook(tmp_path / "stick/监票.xlsx", {"裁定": rulings})
    assert "../stick/监票.xlsx" in said(a_folder(tmp_path / "town"), {"党委委员": ballot_rows(TEN)}, "../stick/a.xlsx")


@pytest.mark.parametrize(("first", "told"), [("日期", False), ("票号", True)])
def test_a_duty_roster_holds_no_ballots(tmp_path: Path, first: str, told: bool) -> None:
    rows = [(first, *NAMES), *((f"12月{day}日" if not told else day, "", "○", "", "○") for day in (20, 21))]
    a_workbook(a_whole_folder(tmp_path) / "值班表.xlsx", {"Sheet1": rows})
    assert ("值班表.xlsx" in said(tmp_path)) == told


@pytest.mark.parametrize(("words", "told"), [("同意取消{}同志候选人资格。", True), ("同意{}同志为候选人。", False)])
def test_a_reply_that_takes_a_candidate_off_the_list(tmp_path: Path, words: str, told: bool) -> None:
    (a_whole_folder(tmp_path) / "批复.txt").write_text(words.format(NAMES[0]), "utf-8")
    assert ("批复.txt" in said(tmp_path)) == told


@pytest.mark.parametrize(
    ("colour", "refused"),
    [
        (Color(rgb="FF000000", tint=1), True),
        (Color(indexed=8, tint=1), True),
        (Color(indexed=80), True),
        (Color(indexed=81), False),
        (Color(rgb="FF000000", tint=0.25), False),
    ],
)
def test_white_by_another_name(tmp_path: Path, colour: Color, refused: bool) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "ballots.xlsx")
    book.worksheets[0]["B2"].font = Font(color=colour)
    book.save(tmp_path / "ballots.xlsx")
    assert ("T802" in said(tmp_path)) == refused


def test_one_team_whose_heading_is_not_the_others(tmp_path: Path) -> None:
    names = NAMES[::-1]  # as the office printed them, which is not the program's order
    a_folder(tmp_path, present=9)
    piles = (["○○○×", "○×○○", "○○×○"], ["○○×○", "×○○○", "○○○×"], ["○○×○", "○○×○", "○○○×"])
    for team, ballots in enumerate(piles):
        rows = ballot_rows(ballots, ("票号", *((*names[:2], names[3], names[2]) if team == 2 else names)))
        numbered = [rows[0], *((3 * team + at, *row[1:]) for at, row in enumerate(rows[1:], 1))]
        a_workbook(tmp_path / f"{team + 1}组.xlsx", {"党委委员": numbered})
    assert "T219  3组.xlsx" in tally("count", "1组.xlsx", "2组.xlsx", "3组.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("note", "told"),
    [("注：1号票经监票人裁定有效", True), ("注：1号票不作废", True), ("注：1号票无效，其余有效", False)],
)
def test_a_void_ballot_that_a_note_calls_valid(tmp_path: Path, note: str, told: bool) -> None:
    rows = [*ballot_rows([(*"○○○×__", "有记号"), *TEN[1:]]), (note,)]
    assert ("那张票录的却不是这样" in said(a_folder(tmp_path), {"党委委员": rows})) == told


@pytest.mark.parametrize(("remark", "told"), [("背面有签名", True), ("两个符号", False)])
def test_a_cell_in_doubt_explains_no_signature(tmp_path: Path, remark: str, told: bool) -> None:
    rows = ballot_rows([("○×", *"○○×___", remark), *TEN[1:]])
    assert ("T885" in said(a_folder(tmp_path), {"党委委员": rows})) == told


OTHERS = [("姓名", "得票"), (NAMES[0], 2), ("赵立夏", 8), ("吴霜降", 7), ("田处暑", 6), ("许冬至", 5)]


@pytest.mark.parametrize(("votes", "told"), [((9, 10, 7, 3), False), ((9, 10, 3, 7), True)])
@pytest.mark.parametrize("below", [[("当选人",), *zip(NAMES[:2])], OTHERS])
def test_a_hand_count_with_some_names_twice(tmp_path: Path, votes: Sequence[int], told: bool, below: Rows) -> None:
    by_hand = [("姓名", "得票"), *zip(NAMES, votes, strict=True), *below]
    assert ("T857" in said(a_folder(tmp_path), {"党委委员": ballot_rows(TEN), "唱票": by_hand})) == told


def test_who_stands_for_both_offices_has_other_votes_there(tmp_path: Path) -> None:
    by_hand = [OTHERS[0], (NAMES[2], 10), *OTHERS[2:]]
    assert "T857" not in said(a_folder(tmp_path), {"党委委员": ballot_rows(TEN), "唱票": by_hand})


def test_the_programs_own_form_filled_in_where_it_lies(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "out").mkdir()
    by_hand = [("姓名", "得票"), *zip(NAMES, (9, 10, 3, 7), strict=True)]
    assert tally("report", "--only", "KIT", "--format", "xlsx", cwd=tmp_path).status == 0
    assert "KIT" not in said(tmp_path)
    a_workbook(next(tmp_path.glob("out/KIT-*.xlsx")), {"计票": by_hand})
    assert "T857  out/KIT-" in said(tmp_path)


def test_a_teams_own_tally_sheet_is_told_its_name(tmp_path: Path) -> None:
    own = [
        ("领回", 10, "有效", 10, "无效", 0),
        FIGURES[0],
        *((name, votes, 10 - votes, 0) for name, votes in zip(NAMES, (9, 10, 7, 3), strict=True)),
    ]
    assert "改名为“汇总”" in said(a_folder(tmp_path), {"党委委员": ballot_rows(TEN), "计票单": own})
    assert "错误" not in said(tmp_path, {"党委委员": ballot_rows(TEN), "汇总": own})


VOID_FIRST = ballot_rows([(*"○○○×__", "有记号"), *TEN[1:]])


@pytest.mark.parametrize(
    ("ballot", "reason", "words"),
    [(2, "墨点", "本来就有效"), (1, "墨点，6号同此处理", "各写一条"), (1, "墨点", ""), (9, "墨点", "")],
)
def test_a_ballot_ruled_valid_in_anothers_place(tmp_path: Path, ballot: int, reason: str, words: str) -> None:
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", ballot, "", "有效", "甲", reason)]
    told = said(a_folder(tmp_path), {"党委委员": VOID_FIRST, "裁定": rulings})
    assert [one for one in ("本来就有效", "各写一条") if one in told] == [*filter(None, [words])]


@pytest.mark.parametrize(("verdict", "told"), [("有效", True), ("无效", False)])
def test_a_register_that_calls_a_void_ballot_valid(tmp_path: Path, verdict: str, told: bool) -> None:
    a_workbook(a_folder(tmp_path) / "处理表.xlsx", {"Sheet1": [("票号", "处理意见"), (1, verdict)]})
    assert ("处理表.xlsx" in said(tmp_path, {"党委委员": VOID_FIRST})) == told


@pytest.mark.parametrize(("team", "told"), [("二组", True), ("一组", False)])
def test_the_tally_sheet_of_a_team_that_was_not_counted(tmp_path: Path, team: str, told: bool) -> None:
    rows = [(name, votes, 5 - votes, 0) for name, votes in zip(NAMES, (5, 5, 0, 5), strict=True)]
    a_workbook(tmp_path / f"{team}计票单.xlsx", {"党委委员": [("领回", 5, "有效", 5, "无效", 0), FIGURES[0], *rows]})
    assert ("加上以后当选的人不同" in said(a_folder(tmp_path), {"党委委员": ballot_rows(TEN)}, "一组.xlsx")) == told


@pytest.mark.parametrize(("issued", "told"), [(9, True), (10, False)])
def test_fewer_issued_by_the_cover(tmp_path: Path, issued: int, told: bool) -> None:
    cover = [("选票类别", "应选", "发出", "收回"), ("党委委员", 3, issued, 10)]
    assert (
        "T857  ballots.xlsx › 封面 › C2" in said(a_folder(tmp_path), {"封面": cover, "党委委员": ballot_rows(TEN)})
    ) == told


def test_white_of_the_theme_outweighs_a_colour_beside_it() -> None:
    assert Colours().of(Element("color", rgb="FF000000", theme="0")) == 0xFFFFFF


@pytest.mark.parametrize(("read_as", "told"), [("不赞成", True), ("赞成", False)])
def test_a_cell_ruled_against_the_signs_in_its_reason(tmp_path: Path, read_as: str, told: bool) -> None:
    ruling = ("党委委员", 1, NAMES[0], read_as, "甲", "先画叉后改为圈，以圈为准")
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ruling]
    rows = ballot_rows([("○×", *"○○×"), *TEN[1:]])
    assert ("与认定的不同" in said(a_folder(tmp_path), {"党委委员": rows, "裁定": rulings})) == told
