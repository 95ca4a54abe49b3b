"""What clerks put beside and between single ballots: read where it is certain, asked about where it would count."""

from __future__ import annotations

import random
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春", "孙惊蛰", "钱夏至")
MARKS = random.Random(3).choices(("○○○××", "○○×○×", "○×○○×", "×○○×○", "○○××○"), (9, 4, 3, 2, 2), k=30)
APPROVALS = [sum(one[at] == "○" for one in MARKS) for at in range(len(PEOPLE))]
Rows = list[list[Any]]


def rows_with(*headings: str) -> Rows:
    return [["票号", *PEOPLE, *headings], *([number, *one] for number, one in enumerate(MARKS, 1))]


def tried(folder: Path, rows: Rows, *options: str, file: str = "票.xlsx", **more: Rows) -> Run:
    a_workbook(folder / file, {"一组" if more else "党委委员": rows, **more})
    return tally("count", file, "--seats", 3, *options, cwd=folder)


def read(run: Run) -> tuple[list[int], list[tuple[str, int]]]:
    [contest] = run.json["contests"]
    votes = {who["name"]: who["approve"] for who in contest["candidates"]}
    return [votes[name] for name in PEOPLE], [(who["name"], who["approve"]) for who in contest["write_ins"]]


@pytest.mark.parametrize("box", [("/", "/"), ("/", ""), ("无", ""), ("—", "—")])
def test_boxes_for_names_that_are_all_ruled_off(box: tuple[str, str], tmp_path: Path) -> None:
    head, *rows = rows_with("另选他人1", "另选他人1符号")
    rows = [head, *([*row, *box] for row in rows), [31, *"×××××", "赵芒种", "○"]]
    run = tried(tmp_path, rows, "--json")
    assert read(run) == (APPROVALS, [("赵芒种", 1)])
    # The stand-alone recount goes by this remark to the list of ballots as they were read.
    assert [f"“{box[0]}”" in one["found"] for one in run.json["problems"] if one["code"] == "T320"] == [True]


@pytest.mark.parametrize(("ruled", "last"), [(15, ("", "")), (29, ("/", "○"))], ids=["half", "one approved"])
def test_strokes_that_are_no_habit_are_refused(ruled: int, last: tuple[str, str], tmp_path: Path) -> None:
    head, *rows = rows_with("另选他人1", "另选他人1符号")
    rows = [head, *([*row, "/", "/"] for row in rows[:ruled]), *rows[ruled:-1], [*rows[-1], *last]]
    run = tried(tmp_path, rows)
    assert (run.status, "T342" in run.err) == (1, True)


def test_pages_that_each_have_their_number_in_the_title(tmp_path: Path) -> None:
    head, *rows = rows_with("记票人")
    pages = (
        [[f"选票录入表 第{at + 1}页 共3页"], head, *([*row, "高山"] for row in rows[at * 10 :][:10])] for at in range(3)
    )
    assert read(tried(tmp_path, [row for page in pages for row in page], "--json")) == (APPROVALS, [])


@pytest.mark.parametrize(
    ("figures", "said"),
    [
        ({30: 30}, "到这一行为止"),
        ({12: 12, 30: 18}, "到这一行为止"),
        ({12: 12, 30: 30}, "到这一行为止"),
        ({at: Counter(MARKS)[one] for at, one in enumerate(MARKS, 1)}, "查重"),
        ({12: 11, 30: 18}, ""),
    ],
)
def test_figures_under_the_number_of_ballots_that_count_rows(
    figures: dict[int, int], said: str, tmp_path: Path
) -> None:
    head, *rows = rows_with("张数")
    told = tried(tmp_path, [head, *([*row, figures.get(row[0], "")] for row in rows)]).err
    assert [words for words in ("到这一行为止", "查重") if words in told] == [said] * bool(said)


@pytest.mark.parametrize(("first", "asked"), [(21, False), (19, True), (14, True), (1, False)])
def test_two_teams_under_their_letters_that_share_numbers(first: int, asked: bool, tmp_path: Path) -> None:
    head, *rows = rows_with()
    one = [[f"A{row[0]}", *row[1:]] for row in rows[:20]]
    other = [[f"B{number}", *row[1:]] for number, row in enumerate(rows[:18:-1], first)]
    assert ("两个组却都有" in tried(tmp_path, [head, *one], 二组=[head, *other]).err) == asked


@pytest.mark.parametrize("turned", [False, True])
@pytest.mark.parametrize(("gap", "asked"), [(5, True), (1, False), (None, False)])
def test_a_last_name_behind_a_gap(gap: int | None, asked: bool, turned: bool, tmp_path: Path) -> None:
    rows = [row if gap is None else [*row[:gap], "", *row[gap:]] for row in rows_with()]
    if turned:
        rows[0][0] = "姓名"
        rows = [*map(list, zip(*rows, strict=True))]
    run = tried(tmp_path, rows)
    assert ("候选人5名" in run.out, "“钱夏至”排在最后" in run.err) == (True, asked)


@pytest.mark.parametrize(("note", "shown"), [("缺流动票箱", True), ("少三组", True), ("流动票箱", False)])
def test_a_file_called_after_what_it_lacks(note: str, shown: bool, tmp_path: Path) -> None:
    run = tried(tmp_path, rows_with(), file=f"票（{note}）.xlsx")
    assert (f"“票（{note}）”" in run.account) == shown


@pytest.mark.parametrize(("sheet", "said"), [("党委委员（部分）", True), ("第1页共2页", True), ("党委委员", False)])
def test_a_sole_sheet_called_a_part(sheet: str, said: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {sheet: rows_with()})
    assert ("计的只是" in tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).out) == said


def test_a_note_below_the_furniture_of_a_form_is_shown(tmp_path: Path) -> None:
    above = [[f"附件{at}"] for at in range(1, 13)]
    assert "注：含列席人员3人" in tried(tmp_path, [*above, *rows_with(), ["注：含列席人员3人"]]).account


@pytest.mark.parametrize(("by_hand", "asked"), [(3, True), (1, False)])
def test_a_row_of_abstentions_counted_by_hand(by_hand: int, asked: bool, tmp_path: Path) -> None:
    rows = [*rows_with(), [31, *"○○○×", ""], ["弃权", 0, 0, 0, 0, by_hand]]
    assert ("T857" in tried(tmp_path, rows).err) == asked


def test_names_under_their_numbers_are_no_notes(tmp_path: Path) -> None:
    _, *rows = rows_with()
    heads = [["票号", "候选人"], ["", *(f"{at}号\n{name}" for at, name in enumerate(PEOPLE, 1))]]
    run = tried(tmp_path, [*heads, *rows], "--json")
    assert (read(run), "T885" in run.out) == ((APPROVALS, []), False)


def test_names_other_than_the_approved_are_not_read_as_approved(tmp_path: Path) -> None:
    lists = ("、".join(name for name, sign in zip(PEOPLE, one, strict=True) if sign == "×") for one in MARKS)
    rows = [["票号", "赞成以外的候选人"], *([at, names] for at, names in enumerate(lists, 1))]
    a_workbook(a_folder(tmp_path, names=PEOPLE, present=30) / "票.xlsx", {"党委委员": rows})
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert (run.status, "T686" in run.err) == (1, True)


def test_a_lone_one_beside_cells_that_approve_may_strike_out(tmp_path: Path) -> None:
    head, *rows = rows_with()
    ones = ([row[0], *(1 if sign == "×" else "" for sign in row[1:])] for row in rows)
    assert 'typed = { "1" = "×" }' in tried(tmp_path, [head, *ones], "--legend", "L3").err


def test_headings_that_were_sorted_below_the_ballots(tmp_path: Path) -> None:
    head, *rows = rows_with()
    run = tried(tmp_path, [*rows, head])
    assert (run.status, "表头（第31行）的上面" in run.err) == (1, True)
