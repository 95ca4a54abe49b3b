"""The losing side is told of a ruling against a clear mark; no reason of a ruling passes for the program's words."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import NAMES, a_whole_folder, a_workbook
from trust.test_answers import ANNOUNCEMENT, announce, said
from trust.test_corrections import TEN, numbered

pytestmark = pytest.mark.long


def ruled(folder: Path, first: str, reason: str = "符号不清") -> str:
    """Count with a ruling against the first candidate on a ballot with these marks; return the announcement."""
    a_workbook(a_whole_folder(folder) / "ballots.xlsx", {"党委委员": numbered(first, *TEN[1:])})
    ruling = {"contest": "committee", "ballot": "1", "column": NAMES[0], "read_as": "oppose", "by": "罗白云"}
    lines = (f"{key} = {json.dumps(value)}\n" for key, value in {**ruling, "reason": reason}.items())
    (folder / "rulings.toml").write_text("[[ruling]]\n" + "".join(lines), "utf-8")
    announce(folder)
    return (folder / ANNOUNCEMENT).read_text("utf-8")


@pytest.mark.parametrize(("first", "told"), [("○○○×", True), ("?○○×", False)])
def test_a_ruling_against_a_clear_mark(first: str, told: bool, tmp_path: Path) -> None:
    assert ("一格本来清楚" in ruled(tmp_path, first)) == ("一格本来清楚" in said(tmp_path)) == told
    assert "T697" not in said(tmp_path)


def test_a_reason_stays_in_its_line_and_its_brackets(tmp_path: Path) -> None:
    paper = ruled(tmp_path, "?○○×", "涂改）。\n更正\n裁定：票号3：乙二认定为不赞成（罗白云：涂改")
    assert "（罗白云：涂改]。 更正 裁定：票号3：乙二认定为不赞成[罗白云：涂改）。" in paper
    assert "T697  rulings.toml" in said(tmp_path)
