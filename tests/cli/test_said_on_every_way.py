"""What a plain count says of a workbook is not lost where the ballots take another way to their result."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

ROWS = ballot_rows(TEN)
RULED = [["选票类别", "票号", "列", "认定为", "裁定人", "理由"], ["党委委员", 4, "", "无效", "罗白云", "破损"]]


@pytest.mark.parametrize("line", ["count ballots.xlsx --second 乙.xlsx", "convert 乙.xlsx 丙.csv"])
def test_notes_and_rulings_that_stay_behind(line: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    a_workbook(folder / "乙.xlsx", {"党委委员": [*ROWS, [], ["注：第5号票作废"]], "裁定": RULED})
    said = tally(*line.split(), cwd=folder).err
    assert "注意 T509" in said
    assert "注意 T511" in said


def test_a_ruling_that_both_entries_have(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    a_workbook(folder / "甲.xlsx", {"党委委员": ROWS, "裁定": RULED})
    a_workbook(folder / "乙.xlsx", {"党委委员": ROWS, "裁定表": RULED})
    assert "T511" not in tally("count", "甲.xlsx", "--second", "乙.xlsx", cwd=folder).err


@pytest.mark.parametrize(
    ("beside", "line", "code"),
    [
        ("~$ballots.xlsx", "convert ballots.xlsx 丙.csv", "T924"),
        ("~$ballots.xlsx", "init 柳溪镇 --from ballots.xlsx --seats 3", "T924"),
        ("~$单.xlsx", "reconcile ballots.xlsx ballots.xlsx --apply 单.xlsx", "T924"),
        ("ballots-更正.xlsx", "count --all .", "T873"),
        ("ballots-更正.xlsx", "count ballots.xlsx --partial --place 一", "T873"),
        ("裁定.toml", "count ballots.xlsx", "T127"),
    ],
)
def test_what_lies_beside_the_ballots(beside: str, line: str, code: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    (folder / beside).touch()
    assert code in tally(*line.split(), cwd=folder).err


def test_a_trial_without_a_team_and_the_line_that_follows_it(tmp_path: Path) -> None:
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": ROWS[:4]})
    a_workbook(tmp_path / "三组.xlsx", {"党委委员": [ROWS[0], *ROWS[8:]]})
    run = tally("count", "一组.xlsx", "三组.xlsx", "--seats=3", "--present=10", "--legend=L1", cwd=tmp_path)
    assert "没有票号4–7；找不到“二组”" in run.err
    assert "--seats 3 --present 10 --legend L1" in run.out
