"""A bracket beside a name is passed over only where it is known to describe the person."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from refuse import layouts
from refuse.test_beside_the_marks import read, told
from refuse.test_hand_results import codes
from running import tally

pytestmark = pytest.mark.long

HARMLESS = ("女", "回族", "财政所", "党委副书记", "应急办", "1975.03", "大", "新提名")
TELLING = ("划去", "误录", "未选", "打叉", "不参选", "已故", "撤", "调县农业局", "录入员误录", "女，删除")
NOTES = [*((note, False) for note in HARMLESS), *((note, True) for note in TELLING)]


def listed(last: str, usual: str = "甲一、乙二、丙三") -> dict[str, list[Sequence[object]]]:
    return {"党委委员": [("票号", "赞成的候选人"), *enumerate([*[usual] * 9, last], 1)]}


@pytest.mark.parametrize(("note", "refused"), NOTES)
def test_on_one_ballot(tmp_path: Path, note: str, refused: bool) -> None:
    assert codes(tmp_path, listed(f"甲一、丙三（{note}）")) == ["T367"] * refused
    assert codes(tmp_path, {}, [["○", "○", "×", "×", f"钱夏至（{note}）", "○"], *TEN[1:]]) == ["T342"] * refused


@pytest.mark.parametrize(
    "cell", ["甲一、（划去）丙三", "丙三【划去】 甲一", "丙 三(女)(划去)", "丙三同志（划去）", "除丁四（划去）外同意"]
)
def test_however_it_is_written(tmp_path: Path, cell: str) -> None:
    assert codes(tmp_path, listed(cell, "甲一、丙三、丁四")) == ["T367"]


def test_what_all_ballots_call_somebody_is_only_shown(tmp_path: Path) -> None:
    assert codes(tmp_path, listed("甲一、丙三（河东）", "乙二、丙三（河东）")) == ["T885"]


@pytest.mark.parametrize("layout", ["matrix", "transposed", "three_columns", "long", "tally_sheet"])
@pytest.mark.parametrize(
    ("note", "withdrawn", "said"), [("已故", (), True), ("已故", ("丙三",), False), ("女", (), False)]
)
def test_where_a_sheet_names_its_candidates(
    tmp_path: Path, layout: str, note: str, withdrawn: tuple[str, ...], said: bool
) -> None:
    rows = [[f"丙三（{note}）" if cell == "丙三" else cell for cell in row] for row in getattr(layouts, layout)()]
    assert told(read(tmp_path, rows, withdrawn=withdrawn)) == ["T885"] * said


def test_one_row_of_a_long_table(tmp_path: Path) -> None:
    rows = [[*row] for row in layouts.long()]
    row = next(row for row in rows if "丙三" in row)
    row[row.index("丙三")] = "丙三（误录）"
    assert told(read(tmp_path, rows)) == ["T367"]


@pytest.mark.parametrize(
    ("cell", "distinction", "heading", "said"),
    [
        ("丙三（撤回）", "", "丙三", ["T279"]),
        ("丙三（调离）", "", "丙三（调离）", ["T279"]),
        ("丙三（女，财政所）", "", "丙三", []),
        ("丙三", "河东", "丙三（河东）", []),
    ],
)
def test_in_the_list_of_candidates(tmp_path: Path, cell: str, distinction: str, heading: str, said: list[str]) -> None:
    people = [("姓名", "区分"), ("甲一",), ("乙二",), (cell, distinction), ("丁四",)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": people})
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN, ("票号", *NAMES[:2], heading, NAMES[3]))})
    problems = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["problems"]
    assert [one["code"] for one in problems if one["severity"] != "info"] == said
