"""What careful people add to a workbook, hide in it or keep beside it draws no warning."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook, edit_settings
from running import tally

pytestmark = pytest.mark.long

BALLOTS = ["○○○×", "○○×○", "○○○_", "○×○○", "○○○×", "×○○○", "○○_○", "○○○×", "○○○×", "○○×○"]
ROWS = [(at, *(mark.strip("_") for mark in marks)) for at, marks in enumerate(BALLOTS, start=1)]


def said(folder: Path) -> str:
    run = tally("count", "ballots.xlsx", cwd=a_folder(folder))
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize(("total", "warned"), [(4, False), (2, True)])
def test_a_sum_of_all_three_figures(tmp_path: Path, total: int, warned: bool) -> None:
    rows = [(*row, *map(row.count, ("○", "×", "")), total if row[0] == 5 else 4) for row in ROWS]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES, "赞成数", "反对数", "弃权数", "合计"), *rows]})
    assert ("T857" in said(tmp_path)) == warned


@pytest.mark.parametrize(("hidden", "name", "warned"), [("HI", "", False), ("HI", "钱夏至", True), ("FG", "", True)])
def test_spare_columns_for_names_are_hidden(tmp_path: Path, hidden: str, name: str, warned: bool) -> None:
    boxes = ("另选他人1", "另选他人1符号", "另选他人2", "另选他人2符号")
    rows = [("票号", *NAMES, *boxes), *ROWS[:-1], (10, *"○○××", "", "", name, name and "○")]
    book = load_workbook(path := a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows}))
    book.worksheets[0].column_dimensions.group(*hidden, hidden=True)
    book.save(path)
    edit_settings(a_folder(tmp_path), ("writein_boxes = 1", "writein_boxes = 2"))
    assert ("T348" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == warned


def test_a_long_name_on_a_tally_sheet(tmp_path: Path) -> None:
    people = [(name, votes, 10 - votes) for name, votes in zip(NAMES, (9, 9, 3, 2), strict=True)]
    head = [("领回", 10), ("有效", 10), ("无效", 0), ("候选人姓名", "赞成", "不赞成")]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [*head, *people, ("另选他人",), ("乌云其其格", 7)]})
    assert "T885" not in said(tmp_path)


def test_everybodys_allowance_lies_beside(tmp_path: Path) -> None:
    hall = [
        *NAMES,
        *(surname + given for surname in "罗高林曹彭曾肖董" for given in ("志强", "建华", "国平", "文海", "立冬")),
    ]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES), *ROWS]})
    rows = [(at, name, 2, 100 + 50 * (at % 3)) for at, name in enumerate(hall, start=1)]
    a_workbook(tmp_path / "误工补贴.xlsx", {"补贴": [("序号", "姓名", "天数", "金额"), *rows]})
    assert "T887" not in said(tmp_path)
