"""Sheets as people bring them: both committees under one heading row, answers to on-line forms, ballots half typed.

Each is read rightly, or refused with the way out; no advice leads in a circle or takes votes out.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from building import a_folder, a_workbook
from running import Run, tally

NAMES = ("甲一", "乙二", "丙三", "丁四")
SECOND = ("戊五", "丁四")  # 丁四 stands for both
BOTH = ["票号", *NAMES, *SECOND]
AT = "2026/11/20 9:10:05"
Rows = Sequence[Sequence[object]]


def election(folder: Path, ballots: int, *, both: bool = False) -> Path:
    a_folder(folder, names=NAMES, present=ballots)
    if both:
        second = '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 1\nwritein_boxes = 0\n'
        with (folder / "election.toml").open("a", encoding="utf-8") as file:
            file.write(second + 'candidates = "candidates.xlsx#纪委委员"\n')
    people = {"党委委员": NAMES, "纪委委员": SECOND}
    a_workbook(
        folder / "candidates.xlsx", {sheet: [("姓名",), *((one,) for one in who)] for sheet, who in people.items()}
    )
    return folder


def counted(folder: Path, rows: Rows, sheet: str = "唱票", *, both: bool = False, ballots: int = 0) -> Run:
    election(folder, ballots or len(rows) - 1, both=both)
    return tally("count", a_workbook(folder / "唱票.xlsx", {sheet: rows}), "--json")


def exported(folder: Path, rows: Rows, *, both: bool = False) -> Run:
    election(folder, len(rows) - 1, both=both)
    text = io.StringIO(newline="")
    csv.writer(text).writerows(rows)
    (folder / "表单回复.csv").write_text(text.getvalue(), encoding="utf-8-sig")
    return tally("count", folder / "表单回复.csv", "--json")


def approvals(run: Run) -> list[dict[str, int]]:
    assert run.status in (0, 3), run.err
    return [{one["name"]: one["approve"] for one in contest["candidates"]} for contest in run.json["contests"]]


def refused(run: Run) -> dict[str, dict[str, Any]]:
    assert run.status == 1, run.out
    return {one["code"]: one for one in run.json["problems"] if one["severity"] == "error"}


TWO = [BOTH, [1, *"○○××", *"○×"], [2, *"○○×○", *"×○"], [3, *"○×○○", *"×○"]]
FOUND = [{"甲一": 3, "乙二": 2, "丙三": 1, "丁四": 2}, {"戊五": 1, "丁四": 2}]


@pytest.mark.parametrize("sheet", ["唱票", "党委委员", "纪委委员"])
def test_one_heading_row_with_both_committees_and_somebody_who_stands_for_both(sheet: str, tmp_path: Path) -> None:
    assert approvals(counted(tmp_path, TWO, sheet, both=True)) == FOUND


@pytest.mark.parametrize(("notes", "right"), [(("党委", "纪委"), True), (("纪委", "党委"), False)])
def test_the_note_behind_somebody_who_stands_for_both(notes: tuple[str, str], right: bool, tmp_path: Path) -> None:
    rows = [
        [*BOTH[:4], *(f"丁四（{note}）" for note in notes), "戊五"],
        *([*row[:5], row[6], row[5]] for row in TWO[1:]),
    ]
    run = counted(tmp_path, rows, both=True)
    assert approvals(run) == FOUND if right else "T685" in refused(run)


def test_the_other_committee_first(tmp_path: Path) -> None:
    rows = [[row[0], *row[5:], *row[1:5]] for row in TWO]
    assert approvals(counted(tmp_path, rows, both=True)) == FOUND


def test_a_blank_ballot_of_one_committee_says_so_in_the_only_remark(tmp_path: Path) -> None:
    rows = [[*BOTH, "备注"], [1, *"○○××", *"○×", ""], [2, *"○○×○", "", "", ""]]
    assert "空白票" in refused(counted(tmp_path / "asked", rows, both=True))["T338"]["remedy"]
    rows[2][-1] = "空白票"
    assert approvals(counted(tmp_path / "said", rows, both=True))[1] == {"戊五": 1, "丁四": 0}


@pytest.mark.parametrize("order", [(0, 1, 5, 2, 3, 4, 6), (0, 1, 2, 3, 4, 5)])
def test_candidates_of_both_among_each_other_are_refused_by_both_names(order: Sequence[int], tmp_path: Path) -> None:
    rows = [[row[at] for at in order] for row in TWO]
    problem = refused(counted(tmp_path, rows, both=True))["T685"]
    assert "党委委员、纪委委员" in problem["found"]
    assert "删" not in problem["remedy"]


def test_a_candidate_twice_with_other_marks_is_no_column_to_take_out(tmp_path: Path) -> None:
    rows = [["票号", *NAMES, "丁四"], [1, *"○○××", "○"], [2, *"○○××", "×"]]
    assert "只留一列" not in refused(counted(tmp_path, rows, "党委委员"))["T332"]["remedy"]


FORMS: dict[str, Rows] = {
    "names parted by commas": [["时间戳记", "请选出党委委员（最多3名）"], [AT, "甲一, 乙二"], [AT, "甲一"], [AT, ""]],
    "every column a survey adds": [
        ["序号", "提交答卷时间", "所用时间", "来源", "来源详情", "来自IP", "1、请选择党委委员（多选）"],
        *([at, AT, "9秒", "微信", "N/A", "::1", names] for at, names in enumerate(("甲一┋乙二", "甲一", ""), 1)),
    ],
    "who answered": [
        ["ID", "Start time", "Completion time", "Email", "Name", "党委委员候选人"],
        *([at, AT, AT, "anonymous", "丁四", names] for at, names in enumerate(("甲一;乙二;", "甲一;", ""), 1)),
    ],
    "a column a candidate": [
        ["提交时间（自动）", *(f"请选出党委委员 [{name}]" for name in NAMES)],
        [AT, "TRUE", "TRUE", "FALSE", "FALSE"],
        [AT, "TRUE", "FALSE", "FALSE", "FALSE"],
        [AT, "FALSE", "FALSE", "FALSE", "FALSE"],
    ],
    "options as ones and noughts": [
        ["序号", *(f"1、党委委员:{name}" for name in NAMES)],
        *([at, *marks] for at, marks in enumerate(((1, 1, 0, 0), (1, 0, 0, 0), (0, 0, 0, 0)), 1)),
    ],
}


@pytest.mark.parametrize("kind", FORMS)
def test_answers_to_an_on_line_form(kind: str, tmp_path: Path) -> None:
    run = exported(tmp_path, FORMS[kind])
    assert approvals(run) == [{"甲一": 2, "乙二": 1, "丙三": 0, "丁四": 0}]
    assert run.json["contests"][0]["ballots"]["collected"] == 3
    from tally.records.published import recount

    assert recount.main([str(tmp_path / "out" / "result.json"), str(tmp_path)]) == 0


def test_answers_that_all_name_several_people_are_no_sentences_below_the_ballots(tmp_path: Path) -> None:
    rows = [["时间戳记", "请选出党委委员（最多3名）"], *([AT, "甲一, 乙二，丙三"] for _ in range(3))]
    assert approvals(exported(tmp_path, rows)) == [{"甲一": 3, "乙二": 3, "丙三": 3, "丁四": 0}]


def test_a_form_with_a_question_for_each_committee(tmp_path: Path) -> None:
    rows = [["时间", "请选出党委委员", "请选出纪委委员"], [AT, "甲一;丁四", "丁四"], [AT, "甲一", "戊五"]]
    assert approvals(exported(tmp_path, rows, both=True)) == [
        {"甲一": 2, "乙二": 0, "丙三": 0, "丁四": 1},
        {"戊五": 1, "丁四": 1},
    ]


def test_boxes_ticked_under_the_names_alone_are_read_once_it_is_said_what_they_mean(tmp_path: Path) -> None:
    rows = [
        ["提交者", "提交时间", *NAMES],
        ["子一", AT, True, True, False, False],
        ["丑二", AT, True, False, False, True],
    ]
    remedy = refused(counted(tmp_path, rows))["T339"]["remedy"]
    line = remedy[remedy.index("typed = ") : remedy.index("}") + 1]
    with (tmp_path / "election.toml").open("a", encoding="utf-8") as file:
        file.write(f"\n[input]\n{line}\n")
    assert approvals(tally("count", tmp_path / "唱票.xlsx", "--json")) == [{"甲一": 2, "乙二": 1, "丙三": 0, "丁四": 1}]


def test_names_under_an_office_are_asked_about_and_the_answer_is_enough(tmp_path: Path) -> None:
    rows = [["票号", "党委委员", "纪委委员"], [1, "甲一 乙二", "戊五"], [2, "甲一", "丁四"], [3, "丙三", "戊五"]]
    remedy = refused(counted(tmp_path / "asked", rows, both=True))["T686"]["remedy"]
    assert "纪委委员赞成的候选人" in remedy
    rows[0] = ["票号", "党委委员赞成的候选人", "纪委委员赞成的候选人"]
    assert approvals(counted(tmp_path / "said", rows, both=True))[1] == {"戊五": 2, "丁四": 1}


def test_names_written_in_without_a_column_for_the_sign_are_never_dropped(tmp_path: Path) -> None:
    rows = [["票号", *NAMES, "另选他人"], *([at, *"○○××", "钱夏至"] for at in range(1, 7)), [7, *"○○××", ""]]
    assert "“另选他人符号”" in refused(counted(tmp_path / "asked", rows, "党委委员"))["T682"]["remedy"]
    signed = [[*rows[0], "另选他人符号"], *([*row, "○" if row[-1] else ""] for row in rows[1:])]
    run = counted(tmp_path / "signed", signed, "党委委员")
    assert [(one["name"], one["approve"]) for one in run.json["contests"][0]["write_ins"]] == [("钱夏至", 6)]
    empty = [[*row, ""] for row in rows[1:]]
    assert "钱夏至" in counted(tmp_path / "bare", [signed[0], *empty], "党委委员").err


@pytest.mark.parametrize("remark", ["空白票", "备注：空白票", "白票", "此票为空白票。"])
def test_the_last_ballot_is_blank_and_no_note(remark: str, tmp_path: Path) -> None:
    rows = [[*NAMES, "备注"], *([*"○○××", ""] for _ in range(3)), ["", "", "", "", remark]]
    run = counted(tmp_path, rows, "党委委员")
    assert run.json["contests"][0]["ballots"]["collected"] == 4


def test_numbered_rows_that_nobody_typed_are_named(tmp_path: Path) -> None:
    rows = [["票号", *NAMES], *([at, *("○○××" if at not in (3, 4, 5, 8) else [""] * 4)] for at in range(1, 10))]
    run = counted(tmp_path / "between", rows, "党委委员")
    assert "票号3—5、8" in run.err
    assert run.json["contests"][0]["ballots"]["collected"] == 9
    assert refused(counted(tmp_path / "end", rows[:-1], "党委委员"))["T338"]["place"].endswith("A9")


def test_ditto_is_no_blank_ballot(tmp_path: Path) -> None:
    rows = [["票号", *NAMES, "备注"], [1, *"○○××", ""], [2, "", "", "", "", "同上"], [3, *"○○××", ""]]
    assert "张数" in refused(counted(tmp_path, rows, "党委委员"))["T338"]["remedy"]


def test_a_file_in_which_nobody_is_named_is_told_of_both_layouts_that_fit(tmp_path: Path) -> None:
    problem = refused(exported(tmp_path, [["时间", "意见"], [AT, "好"], [AT, "行"]]))
    assert set(problem) == {"T353"}
    assert "赞成的候选人" in problem["T353"]["remedy"]
    assert "工作表改名" not in problem["T353"]["remedy"]
