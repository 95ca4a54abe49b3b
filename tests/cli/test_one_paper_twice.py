"""A column that tells one paper from another, however it is spelt, shows rows that were given twice."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

COLUMNS: dict[str, Callable[[int], str]] = {
    "文件名": lambda at: f"IMG_{at:04}.jpg",
    "扫描文件": lambda at: f"D:/扫描/20261120_10{at * 37:04}.TIF",
    "批号": lambda at: f"SCAN-20261120-{at:03}",
}


@pytest.mark.parametrize("twice", [False, True])
@pytest.mark.parametrize("heading", COLUMNS)
def test_rows_given_again_under_new_numbers(heading: str, twice: bool, tmp_path: Path) -> None:
    papers = [*range(18), *((5, 6) if twice else (18, 19))]
    rows = [(at, *TEN[paper * 7 % 9], COLUMNS[heading](paper)) for at, paper in enumerate(papers, 1)]
    a_workbook(a_folder(tmp_path, present=20) / "b.xlsx", {"党委委员": [("票号", *NAMES, heading), *rows]})
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert said.count("有2行的符号和这一列的编号都与前面的一行相同") == twice, said


def test_two_ballots_on_each_picture(tmp_path: Path) -> None:
    rows = [(at + 1, *TEN[at * 7 % 9], f"IMG_{at // 2}.jpg") for at in range(20)]
    a_workbook(a_folder(tmp_path, present=20) / "b.xlsx", {"党委委员": [("票号", *NAMES, "文件名"), *rows]})
    assert "T886" not in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("heading", "usual", "odd", "warned"),
    [
        ("录入时间", "15:{:02}", "8:{:02}", True),
        ("扫描时间", "15:{:02}:07", "08:{:02}:30", True),
        ("录入时间", "12:4{}", "1:{:02}", False),
        ("文件名", "正式_{:03}.jpg", "演练_{:03}.jpg", True),
    ],
)
def test_rows_left_from_the_rehearsal(heading: str, usual: str, odd: str, warned: bool, tmp_path: Path) -> None:
    rows = [(at + 1, *TEN[at * 7 % 9], (usual if at < 17 else odd).format(at // 2)) for at in range(20)]
    a_workbook(a_folder(tmp_path, present=20) / "b.xlsx", {"党委委员": [("票号", *NAMES, heading), *rows]})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "试录时留下的" in run.err or "T877" in run.err) == (0, warned), run.err


@pytest.mark.parametrize(
    ("heading", "usual", "odd"),
    [
        ("人工更正", "", "丙三0 丁四1"),
        ("识别结果", "正常", "待人工复核"),
        ("Status", "ok", "spoiled"),
        ("Valid", 1, 0),
        ("重张", 0, 1),
    ],
)
def test_a_column_that_sets_some_of_a_scanner_s_rows_apart(
    heading: str, usual: object, odd: object, tmp_path: Path
) -> None:
    a_folder(tmp_path, present=20, extra='[input]\nprofile = "zero-one"')
    for some in (3, 0):
        marks = ([int(sign == "○") for sign in TEN[at * 7 % 9]] for at in range(20))
        rows = [(at + 1, *own, odd if at < some else usual) for at, own in enumerate(marks)]
        a_workbook(tmp_path / "b.xlsx", {"Sheet1": [("票号", *NAMES, heading), *rows]})
        run = tally("count", "b.xlsx", cwd=tmp_path)
        assert (run.status, "T885" in run.err) == (0, bool(some)), run.err
