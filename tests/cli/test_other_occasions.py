"""Ballots whose folder, name, title or time is of another occasion than the vote of 20 November 2026."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


def counted(folder: Path, *arguments: str) -> str:
    run = tally("count", *arguments or ["ballots.xlsx"], cwd=folder)
    assert run.status == 0, run.err
    return run.err


@pytest.mark.parametrize(
    ("path", "said"),
    [
        *((f"{name}/一组", 1) for name in ("演练", "ballots/旧", "彩排/上午", "11月19日", "演练/模拟")),
        *((name, 1) for name in ("摸底", "民主推荐", "2021年选票", "东河镇", "test", "ballots_old", "演练/演练")),
        *((name, 0) for name in ("正式/一组", "11月20日/一组", "样板镇", "latest", "录入表20261119", "旧县村")),
    ],
)
def test_the_way_to_a_file(tmp_path: Path, path: str, said: int) -> None:
    (file := tmp_path / f"{path}.xlsx").parent.mkdir(parents=True, exist_ok=True)
    (a_whole_folder(tmp_path) / "ballots.xlsx").rename(file)
    assert counted(tmp_path, f"{path}.xlsx").count("T877") == said


def test_the_elections_own_folder_is_said_and_not_recorded(tmp_path: Path) -> None:
    folders = [a_whole_folder(tmp_path / name) for name in ("演练", "测试")]
    assert ["T877" in counted(folder) for folder in folders] == [True, False]
    assert len({(folder / "out/result.json").read_bytes() for folder in folders}) == 1


@pytest.mark.parametrize(
    ("title", "said"),
    [
        *((f"选票录入表（{note}）", 1) for note in ("旧", "第二轮", "另行选举", "11月19日", "2025年11月20日")),
        *((f"选票录入表（{note}）", 0) for note in ("第二组", "第二轮录入", "11月20日", "11月19日至21日")),
        ("选票录入表 11月18日印制", 0),
        ("票数相等的再次投票", 0),
    ],
)
def test_a_title(tmp_path: Path, title: str, said: int) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [[title], *ballot_rows(TEN)]})
    assert counted(tmp_path).count("T877") == said


@pytest.mark.parametrize(
    ("heading", "time", "rows", "said"),
    [
        ("录入时间", "2026-11-19 15:00", 4, True),
        ("录入时间", "2026/11/9 15:00", 10, True),
        ("日期", "11月19日", 1, True),
        ("提交时间", "2026-11-19 15:00", 5, True),
        ("录入时间", "2026-11-21 00:10", 4, False),
        ("时间", "9:15", 4, False),
    ],
)
def test_a_column_of_times(tmp_path: Path, heading: str, time: str, rows: int, said: bool) -> None:
    cells = [heading, *[time] * rows, *["2026-11-20 15:00"] * (10 - rows)]
    table = [(*row, cell) for row, cell in zip(ballot_rows(TEN), cells, strict=True)]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [["选票录入表"], *table]})
    assert (f"有{rows}行的时间在 2026-11-20 以前" in (err := counted(tmp_path)), "T886" in err) == (said, said)
