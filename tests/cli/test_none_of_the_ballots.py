"""What lies beside the ballots and is none of them: an example, a note, the votes of another pile or of this one."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分")
BALLOTS = ["○○○×", "○○×○", "○×○○", "○○○×", "○○○×"] * 2


@pytest.mark.parametrize("first", [0, 1])
def test_an_example_numbered_nought(first: int, tmp_path: Path) -> None:
    rows = [("票号", *NAMES), *((at, *marks) for at, marks in enumerate(BALLOTS, start=first))]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    assert ("票号0的一行" in tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).out) == (first == 0)


def test_a_note_beside_ballots_on_a_memory_stick(tmp_path: Path) -> None:
    folder, stick = a_folder(tmp_path / "镇", names=NAMES), tmp_path / "盘" / "计票"
    stick.mkdir(parents=True)
    a_workbook(stick / "票.xlsx", {"党委委员": ballot_rows(BALLOTS, ("票号", *NAMES))})
    (stick / "更正.txt").write_text("1、4号票马立春应为不赞成", encoding="utf-8")
    assert tally("count", stick / "票.xlsx", "--election", folder).err.count("1、4号票马立春应为不赞成") == 1
    assert "应为不赞成" not in tally("report", cwd=folder).err  # a record may lead anywhere


def test_another_pile_s_votes_below_the_ballots(tmp_path: Path) -> None:
    rows = [*ballot_rows(BALLOTS * 4, ("票号", *NAMES)), (), ("第三组小计", 12, 12, 2, 10)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    assert "这些数没有加进得票" in tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize(
    ("name", "third", "asked"), [("计票单", 5, True), ("计票单", 8, False), ("西片计票单", 5, False)]
)
def test_a_place_s_own_count_by_hand(name: str, third: int, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, present=30)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(BALLOTS, ("票号", *NAMES))})
    lines = [(who, got, 10 - got, 0) for who, got in zip(NAMES, (10, 8, third, 12 - third), strict=True)]
    sheet = [("领回", 10), ("有效", 10), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines]
    a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": sheet})
    run = tally("count", "票.xlsx", "--partial", "--place", "东片", cwd=tmp_path)
    assert (run.status, f"注意 T873  {name}.xlsx" in run.err) == (0, asked), run.err
