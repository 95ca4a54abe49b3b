"""Whoever proves a margin sees what else the list says of its people; the count asks about one who was not printed."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

HEAD, PEOPLE = ("姓名", "备注"), [(name,) for name in NAMES]


@pytest.mark.parametrize("command", ["verify-margin", "check --before"])
@pytest.mark.parametrize(
    ("rows", "words"),
    [
        ([HEAD, *PEOPLE[:3], (NAMES[3], "另有任用")], "另有任用"),
        ([HEAD, *PEOPLE, ("注：前3名为正式候选人",)], "前3名"),
        ([("党委委员候选人初步人选名单",), HEAD, *PEOPLE], "初步人选"),
        ([("党委委员候选人名单",), ("（按姓氏笔画为序）",), HEAD, *PEOPLE, ("以下空白",), ("填表人：江月明",)], ""),
    ],
)
def test_words_that_no_rule_knows(command: str, rows: list[tuple[str, ...]], words: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows, "家属": [("周小梅", "东村3组，低保户")]})
    run = tally(*command.split(), cwd=tmp_path)
    said = run.err + run.account
    assert "低保" not in said
    assert words in said if words else "名单里另外写着" not in said


@pytest.mark.parametrize(("at", "asked"), [(3, True), (4, False)])
def test_somebody_below_the_end(at: int, asked: bool, tmp_path: Path) -> None:
    rows = [HEAD, *PEOPLE[:at], ("（以下空白）",), *PEOPLE[at:]]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert ("T278" in tally("verify-margin", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(
    ("first", "rest", "asked"), [("○○×○", "○○× ", True), ("○○○×", "○○× ", False), ("○○×○", "○×  ", False)]
)
def test_a_column_given_to_somebody_written_in(first: str, rest: str, asked: bool, tmp_path: Path) -> None:
    ballots = [["○○×○", rest, rest, rest, rest][at * at % 11 % 5] for at in range(32)] + [first]
    a_workbook(a_folder(tmp_path, present=33) / "票.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *NAMES))})
    assert ("像是另选的人" in tally("count", "票.xlsx", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(("empty", "asked"), [(12, False), (13, True)])
def test_half_the_ballots_are_not_most(empty: int, asked: bool, tmp_path: Path) -> None:
    ballots = ["○○× " if at * 7 % 24 < empty else "○×○○" for at in range(24)]
    a_workbook(a_folder(tmp_path, present=24) / "票.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *NAMES))})
    assert ("像是另选的人" in tally("count", "票.xlsx", cwd=tmp_path).err) == asked
