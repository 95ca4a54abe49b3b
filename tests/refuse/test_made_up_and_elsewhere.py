"""Rows that are no ballots, and ballots of which a trial count sees only a trace."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from xml.sax.saxutils import escape
from zipfile import ZipFile

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

ROWS = ballot_rows(TEN, ("票号", *NAMES))


def warned(folder: Path, *arguments: str) -> set[str]:
    run = tally("count", *arguments, "--json", cwd=folder)
    assert run.json.get("contests"), run.out
    return {one["code"] for one in run.json["problems"] if one["severity"] == "warning"}


def on_trial(folder: Path, *arguments: str, **sheets: Sequence[Sequence[object]]) -> set[str]:
    a_workbook(folder / "ballots.xlsx", {"党委委员": ROWS, **sheets})
    return warned(folder, "ballots.xlsx", "--seats", "3", *arguments)


@pytest.mark.parametrize(("number", "said"), [("示例1", True), ("例1", True), ("Test1", True), ("流动1", False)])
def test_a_row_numbered_as_an_example(number: str, said: bool, tmp_path: Path) -> None:
    assert ("T891" in on_trial(tmp_path, 党委委员=[ROWS[0], (number, *"○×○○"), *ROWS[1:]])) is said


@pytest.mark.parametrize(
    ("column", "formula", "result", "said"),
    [
        (1, '=IF(RAND()<0.9,"○","×")', "○", True),
        (1, '=CHOOSE(RANDBETWEEN(1,2),"○","×")', "○", True),
        (1, "=C2", "○", False),
        (6, "=RAND()", 0.37, False),
    ],
)
def test_marks_drawn_by_lot(column: int, formula: str, result: object, said: bool, tmp_path: Path) -> None:
    rows = [[*ROWS[0], "备注", "序号"], [*ROWS[1], "", ""], *map(list, ROWS[2:])]
    rows[1][column] = "=1"
    with ZipFile(a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})) as book:
        parts = {name: book.read(name).decode() for name in book.namelist()}
    stored = f' t="{"str" if isinstance(result, str) else "n"}"><f>{escape(formula[1:])}</f><v>{result}</v></c>'
    with ZipFile(tmp_path / "ballots.xlsx", "w") as book:  # with its result, as a spreadsheet program saves it
        for name, text in parts.items():
            book.writestr(name, re.sub("><f>1</f>.*?</c>", stored, text))
    assert ("T891" in warned(tmp_path, "ballots.xlsx")) is said


@pytest.mark.parametrize(
    ("title", "more", "said"),
    [("第1页 共3页", (), True), ("第1页 共1页", (), False), ("第1页 共3页", ("--present", "10"), False)],
)
def test_one_page_of_several(title: str, more: Sequence[str], said: bool, tmp_path: Path) -> None:
    assert ("T878" in on_trial(tmp_path, *more, 党委委员=[(f"计票表 {title}",), *ROWS])) is said


def test_all_pages_one_below_the_other(tmp_path: Path) -> None:
    assert "T878" not in on_trial(tmp_path, 党委委员=[("第1页 共2页",), *ROWS[:6], ("第2页 共2页",), *ROWS[6:]])


@pytest.mark.parametrize(("votes", "said"), [((3, 3, 1, 2), True), ((9, 10, 7, 3), False)])
def test_the_votes_of_another_box(votes: Sequence[int], said: bool, tmp_path: Path) -> None:
    assert ("T879" in on_trial(tmp_path, 流动票箱=[("姓名", "得票"), *zip(NAMES, votes, strict=True)])) is said


@pytest.mark.parametrize("trial", [True, False])
@pytest.mark.parametrize("typed", [True, False])
def test_ballots_saved_as_a_template(trial: bool, typed: bool, tmp_path: Path) -> None:
    (tmp_path / "ballots").mkdir()
    if not trial:
        a_folder(tmp_path)
    a_workbook(tmp_path / "ballots" / "张三.xlsx", {"党委委员": ROWS})
    a_workbook(tmp_path / "ballots" / "李四.xltx", {"党委委员": ROWS[: 4 if typed else 1]})
    run = tally("count", "ballots", *(("--seats", "3") if trial else ()), cwd=tmp_path)
    assert ("存成了模板" in run.err) is typed
