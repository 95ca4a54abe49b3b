"""Traces in a form's answers and in lists of names; and files made from others, corrected on the wrong side."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import HEADER, NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_one_way_on import codes
from running import Run, tally
from trust.same_traces import Rows
from typists import VARIED, settled

pytestmark = pytest.mark.long

CHOSEN = [[who for who, mark in zip(NAMES, marks, strict=True) if mark == "○"] for marks in TEN]


def counted(folder: Path, rows: Rows, legend: str = "L1") -> Run:
    a_workbook(a_folder(folder) / "ballots.xlsx", {"党委委员": rows})
    edit_settings(folder, ("L1", legend))
    return tally("count", "ballots.xlsx", cwd=folder)


def answers(heading: str, cells: list[str]) -> Rows:
    return [
        ["序号", heading, "1、请选择您赞成的党委委员"],
        *([at + 1, cells[at], "┋".join(one)] for at, one in enumerate(CHOSEN)),
    ]


@pytest.mark.parametrize("heading", ["提交人姓名", "用户昵称", "投票人", "微信名", "手机号"])
@pytest.mark.parametrize("last", [0, 9])
def test_a_sender_twice(heading: str, last: int, tmp_path: Path) -> None:
    run = counted(tmp_path, answers(heading, [f"138****000{at}" for at in (*range(9), last)]))
    assert (run.status, "提交者与别的行相同" in run.err) == (0, last == 0)


@pytest.mark.parametrize(
    ("first", "others", "said"),
    [
        ("2026/11/20 上午8:00:00", "2026/11/20 上午10:0{}:00", True),
        ("2026/11/20 下午12:59:00", "2026/11/20 下午1:0{}:00", False),
        ("11/19/26 10:00:00", "11/20/26 10:0{}:00", True),
        ("11-20 9:59", "11-20 10:0{}", False),
    ],
)
@pytest.mark.parametrize("heading", ["提交时间", "投票时间"])
def test_an_answer_long_before_the_others(heading: str, first: str, others: str, said: bool, tmp_path: Path) -> None:
    run = counted(tmp_path, answers(heading, ["纸质", first, *map(others.format, range(8))]))
    assert (run.status, "T886" in codes(run)) == (0, said)


def test_one_name_in_two_cells_of_a_row(tmp_path: Path) -> None:
    lists = [*CHOSEN[:9], [NAMES[0], NAMES[1], NAMES[1]]]
    rows: Rows = [["票号", "赞成1", "赞成2", "赞成3"], *([at, *one] for at, one in enumerate(lists, 1))]
    assert "写了两遍，只算一次：D11 乙二" in counted(tmp_path, rows).err


def test_blank_in_words_where_blank_approves(tmp_path: Path) -> None:
    rows: Rows = [["票号", "不赞成的候选人"], *([at, NAMES[3]] for at in range(1, 10)), [10, "空白"]]
    assert "有1张票写着空白" in counted(tmp_path, rows, "L3").err


@pytest.mark.parametrize("number", [3, 8])
def test_a_cross_under_the_number_of_another_ballot(number: int, tmp_path: Path) -> None:
    rows: list[list[object]] = [[at, who, "×"] for at in range(1, 11) for who in NAMES[2 + at % 2 :]]
    rows.insert(4, [number, NAMES[0], "×"])
    assert ("票号8的各行不在一处" in counted(tmp_path, [["票号", "候选人", "符号"], *rows], "L3").err) is (number == 8)


def saved(path: Path, sign: str = "") -> None:
    book = load_workbook(path)
    book["党委委员"].column_dimensions["A"].width = 30
    if sign:
        book["党委委员"]["B2"] = sign
    book.save(path)


@pytest.mark.parametrize("sign", ["", "×"])
def test_the_copy_is_corrected_and_its_source_counted(sign: str, tmp_path: Path) -> None:
    tally("convert", "ballots.xlsx", "党委委员.xlsx", cwd=a_whole_folder(tmp_path))
    saved(tmp_path / "党委委员.xlsx", sign)
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path)) == ["T873"] * len(sign)


def test_saving_corrects_nothing(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=12) / "甲.xlsx", {"党委委员": ballot_rows(VARIED)})
    a_workbook(tmp_path / "乙.xlsx", {"党委委员": ballot_rows([*VARIED[:11], "×○○×"])})
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=tmp_path)
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--apply", settled(tmp_path / "核对单.xlsx", ["乙"]), cwd=tmp_path)
    saved(tmp_path / "甲.xlsx")
    assert "此后没有改过" in tally("count", "甲.xlsx", cwd=tmp_path).err
    saved(tmp_path / "甲.xlsx", "×")
    saved(tmp_path / "out/agreed.xlsx")
    assert "这一份是照 甲.xlsx 做的" in tally("count", "out/agreed.xlsx", cwd=tmp_path).err


def test_the_second_entry_calls_a_marked_ballot_blank(tmp_path: Path) -> None:
    rows = ballot_rows([(*TEN[0], *"___", "空白票"), *TEN[1:]])
    a_workbook(a_whole_folder(tmp_path) / "乙.xlsx", {"党委委员": rows})
    assert "T338" in codes(tally("count", "ballots.xlsx", "--second", "乙.xlsx", cwd=tmp_path))


def test_converting_keeps_the_teams_and_names_a_rival_sheet(tmp_path: Path) -> None:
    rows = ballot_rows([(*marks, *"____", f"{1 + at // 5}组") for at, marks in enumerate(TEN)], [*HEADER, "组别"])
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows, "党委委员（更正）": rows})
    assert codes(tally("convert", "ballots.xlsx#党委委员", "党委委员.csv", cwd=tmp_path)) == ["T879"]
    assert (tmp_path / "党委委员.csv").read_text("utf-8").count("2组") == 5
    assert "T890" in codes(tally("count", "党委委员.csv", cwd=tmp_path))


def test_a_box_that_came_as_a_picture(tmp_path: Path) -> None:
    (tmp_path / "票").mkdir()
    a_workbook(tmp_path / "票/会场.xlsx", {"党委委员": ballot_rows(TEN)})
    (tmp_path / "票/流动票箱.pdf").write_bytes(b"%PDF")
    assert "T873" in codes(tally("count", "票", "--seats", "3", cwd=tmp_path))


@pytest.mark.parametrize("last", [0, 9])
def test_a_sender_in_two_files_that_were_converted(last: int, tmp_path: Path) -> None:
    head, *rows = answers("提交人", [f"代表{at}" for at in (*range(9), last)])
    for team, own in (("一组", rows[:5]), ("二组", rows[5:])):
        a_workbook(a_folder(tmp_path) / f"{team}.xlsx", {"党委委员": [head, *own]})
        tally("convert", f"{team}.xlsx", f"票/{team}.parquet", cwd=tmp_path)
    run = tally("count", "票", cwd=tmp_path)
    assert (run.status, "里也交过" in run.err) == (0, last == 0)


@pytest.mark.parametrize("below", [1, 4])
def test_one_row_of_marks_below_the_totals(below: int, tmp_path: Path) -> None:
    rows: Rows = [NAMES, *map(list, TEN[:-below]), ["合计"], *[[*"○○○×"]] * below]
    assert ("合计下面还有一行" in counted(tmp_path, rows).err) is (below == 1)


@pytest.mark.parametrize(("above", "heading"), [("不赞成", "另选他人1"), ("钱夏至", "票数")])
def test_a_word_above_a_heading_changes_its_meaning(above: str, heading: str, tmp_path: Path) -> None:
    rows: Rows = [[*[""] * 5, above], *ballot_rows(TEN, ["票号", *NAMES, heading])]
    assert f"这里写着“{above}”，计票时没有照它改" in counted(tmp_path, rows).err


def test_a_heading_written_twice_is_nobody(tmp_path: Path) -> None:
    rows: Rows = [["张数", "候选人"], ["张数", *NAMES], [6, *"○○○×"], [3, *"○○×○"], [1, *"×○○○"]]
    run = counted(tmp_path, rows)
    assert (run.status, codes(run)) == (0, [])
