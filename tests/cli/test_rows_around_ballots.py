"""What people put over, under and before their ballots: the figures stay those of the bare sheet, trial or not."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import Run, tally

HEAD, *ROWS = (row[:5] for row in ballot_rows(TEN))
POSTS = ("镇长", "党委副书记", "财政所所长", "某村党支部书记")
VOTES = [9, 10, 7, 3]
Sheet = Sequence[Sequence[object]]


def counted(sheet: Sheet, folder: Path, *, trial: bool) -> Run:
    a_workbook((folder if trial else a_folder(folder)) / "ballots.xlsx", {"党委委员": sheet})
    return tally("count", "ballots.xlsx", *(("--seats", 3) if trial else ()), cwd=folder)


def codes(run: Run) -> list[str]:
    return re.findall(r"T\d{3}", run.err)


def in_three_columns(row: Sequence[object]) -> list[object]:
    return [row[0], *("√" * (mark == sign) for mark in row[1:] for sign in ("○", "×", ""))]


HONEST: dict[str, Sheet] = {
    "posts below": [HEAD, ("职务", *POSTS), *ROWS],
    "posts below, no label": [HEAD, ("", *POSTS), *ROWS],
    "posts above": [("职务", *POSTS), HEAD, *ROWS],
    "sex and age": [HEAD, ("性别", *"男女男男"), ("年龄", 41, 38, 52, 44), *ROWS],
    "votes right below": [HEAD, *ROWS, ("姓名", "得票数"), *zip(NAMES, VOTES, strict=True)],
    "选票 for 票号": [("选票", *NAMES), *((f"第{row[0]}张", *row[1:]) for row in ROWS)],
    "no void ones": [HEAD, *ROWS, ("无废票",)],
    "names over the middle": [
        ("票号", *(cell for name in NAMES for cell in ("", name, ""))),
        ("", *("赞成", "不赞成", "弃权") * 4),
        *map(in_three_columns, ROWS),
    ],
}


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize("name", HONEST)
def test_the_figures_are_those_of_the_ballots(name: str, trial: bool, tmp_path: Path) -> None:
    run = counted(HONEST[name], tmp_path, trial=trial)
    assert (run.status, codes(run)) == (0, [])
    assert [int(re.findall(rf"{name[0]}\s*{name[1]}\s+(\d+)", run.out)[0]) for name in NAMES] == VOTES


@pytest.mark.parametrize(
    ("sheet", "code"),
    [
        ([HEAD, ("职务", *POSTS[:3], "已退出"), *ROWS], "T885"),
        ([("职务", "已退出", *POSTS[:3]), HEAD, *ROWS], "T885"),
        ([HEAD, *ROWS, *zip(NAMES, [9, 10, 3, 7], strict=True)], "T857"),
        ([("选票（共3组）",), ("组别", *NAMES), *((f"{1 + row[0] % 2}组", *row[1:]) for row in ROWS)], "T878"),
    ],
)
def test_what_else_they_say_is_told(sheet: Sheet, code: str, tmp_path: Path) -> None:
    assert codes(counted(sheet, tmp_path, trial=True)) == [code]


def test_a_reason_as_the_papers_put_it(tmp_path: Path) -> None:
    sheet = [(*HEAD, "整票无效"), *ROWS[:9], (10, *"○○○○", "所选人数多于应选名额")]
    assert "无效票1张（所选人数多于应选名额1张）" in counted(sheet, tmp_path, trial=False).out


def test_a_file_that_is_not_there_is_answered_with_those_that_are(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [HEAD, *ROWS]})
    assert "那里有：ballots.xlsx" in tally("count", "ballot.xlsx", cwd=tmp_path).err
