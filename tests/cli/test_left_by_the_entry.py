"""A withdrawal that is noted in the entry workbook only, and a margin that hangs on it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import openpyxl
import pytest
from openpyxl.comments import Comment
from openpyxl.styles import Font

from building import NAMES, a_folder, a_workbook, edit_settings
from running import tally

SEVEN = (*NAMES, "何秋分", "陈大雪", "高小寒")
SIX = SEVEN[:6]
NOTED: dict[str, Callable[[Any], object]] = {
    "党委委员 › A1": lambda sheet: sheet.cell(1, 1, f"注：{SIX[5]}已退出选举"),
    "党委委员 › A9": lambda sheet: sheet.cell(9, 1, f"{' '.join(SIX[5])} 同志放弃提名"),
    "党委委员 › G3": lambda sheet: sheet.cell(3, 7, "已退出"),
    "党委委员 › G2": lambda sheet: setattr(sheet["G2"], "comment", Comment("已退出", "计票人")),
    "党委委员 › F2": lambda sheet: setattr(sheet["F2"], "font", Font(strike=True)),
    "说明 › B1": lambda sheet: sheet.parent.create_sheet("说明").append([SIX[5], "退选"]),
}


def noted(folder: Path, note: Callable[[Any], object], names: tuple[str, ...] = SIX) -> None:
    a_folder(folder, names=names, seats=5)
    a_workbook(path := folder / "ballots.xlsx", {"党委委员": [("计票表",), ("票号", *names)]})
    book = openpyxl.load_workbook(path)
    note(book["党委委员"])
    book.save(path)


@pytest.mark.parametrize("where", NOTED)
def test_the_margin_is_not_proved_without_a_word(where: str, tmp_path: Path) -> None:
    noted(tmp_path, NOTED[where])
    said, who = tally("verify-margin", cwd=tmp_path).err, SIX[4 if "F2" in where else 5]
    assert f"T885  ballots.xlsx › {where}\n    照这里，{who}不再是党委委员候选人，差额就不够了" in said


def test_a_margin_that_holds_anyway(tmp_path: Path) -> None:
    noted(tmp_path, NOTED["党委委员 › A1"], SEVEN)
    assert "T885" not in tally("verify-margin", cwd=tmp_path).err


def test_a_withdrawal_that_is_in_the_settings(tmp_path: Path) -> None:
    noted(tmp_path, NOTED["党委委员 › A1"], SEVEN)
    edit_settings(tmp_path, ("seats = 5", f'seats = 5\nwithdrawn = ["{SIX[5]}"]'))
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "T885" in run.err) == (0, False)


def test_somebody_else_has_left(tmp_path: Path) -> None:
    noted(tmp_path, lambda sheet: sheet.cell(1, 1, "注：代表冯立秋中途退出会场"))
    assert "T885" not in tally("verify-margin", cwd=tmp_path).err
