"""Habits of those who type: each is read, or said once with the way out."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.ballots.heaps.heaps_in_words import several_in_remark

pytestmark = pytest.mark.long

ROWS = ballot_rows(TEN, ("票号", *NAMES))


def errors(folder: Path, *options: str) -> list[str]:
    run = tally("count", "ballots.xlsx", "--json", *options, cwd=folder)
    return [one["code"] for one in run.json["problems"] if one["severity"] == "error"]


@pytest.mark.parametrize(("height", "hidden"), [(0.75, True), (3, True), (30, False)])
def test_a_squeezed_row_is_hidden(tmp_path: Path, height: float, hidden: bool) -> None:
    file = a_whole_folder(tmp_path) / "ballots.xlsx"
    book = load_workbook(file)
    book.worksheets[0].row_dimensions[4].height = height
    book.save(file)
    assert ("T348" in tally("count", file).err) == hidden


@pytest.mark.parametrize("foot", [[("送到二楼会议室",)], [(), ("", "送到二楼会议室")], [("经办", "小刘", "电话")]])
def test_a_strange_footnote_is_one_error(tmp_path: Path, foot: list[tuple[str, ...]]) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*ROWS, *foot]})
    assert errors(tmp_path) == ["T343"]


def test_a_numeral_is_read_where_a_number_belongs(tmp_path: Path) -> None:
    run = tally("count", a_whole_folder(tmp_path, seats="三") / "ballots.xlsx")
    assert "应选3名" in run.out
    assert "T129" in run.err


def test_remarks_of_several_ballots() -> None:
    said = {"共十二张": 12, "同样的二十一张": 21, "此类票6份": 6, "下同5张": 5, "与第十二张相同": 0, "同样的一张": 0}
    assert {text: several_in_remark(text) for text in said} == said


def test_other_names_of_columns(tmp_path: Path) -> None:
    rows = [(*NAMES, "重复次数", "另选人", "另选人符号"), (*"○○××", 10, "钱夏至", "○")]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert "钱夏至 10" in " ".join(tally("count", tmp_path / "ballots.xlsx").out.split())


def test_a_trial_with_a_slip_does_not_ask_for_a_folder(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [*ROWS, ("11至15", *"○○○×")]})
    assert errors(tmp_path, "--seats", "3") == ["T385"]


@pytest.mark.parametrize("sheets", [("一组", "二组"), ("Sheet1", "Sheet2")])
def test_sheets_of_teams_are_one_contest_in_a_trial(tmp_path: Path, sheets: tuple[str, str]) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {sheets[0]: ROWS[:6], sheets[1]: [ROWS[0], *ROWS[6:]]})
    assert tally("count", "ballots.xlsx", "--seats", "3,3", cwd=tmp_path).status == 1
    assert "选票5张" not in tally("count", "ballots.xlsx", "--seats", "3", cwd=tmp_path).out
    assert "选票10张" in tally("count", *(f"ballots.xlsx#{one}" for one in sheets), "--seats", "3", cwd=tmp_path).out


@pytest.mark.parametrize(("changed", "said"), [((0,), True), ((5,), True), ((0, 2), True), ((0, 2, 4, 6), False)])
def test_a_copied_tally_sheet_with_one_figure_changed(tmp_path: Path, changed: tuple[int, ...], said: bool) -> None:
    names = [f"王{name}" for name in "甲乙丙丁戊己庚辛"]
    a_folder(tmp_path, names=names, seats=6, present=200)
    for team, less in (("一组", ()), ("二组", changed)):
        votes = [figure - (at in less) for at, figure in enumerate((95, 89, 83, 77, 70, 64, 42, 49))]
        rows = [(name, figure, 100 - figure, 0) for name, figure in zip(names, votes, strict=True)]
        head = [("领回", 100), ("有效", 100), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权")]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [*head, *rows]})
    run = tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path)
    assert (run.status, "T322" in run.err) == (3 if said else 0, said), run.err
