"""A form numbers its answers, and asks for the number on the paper: rulings, gaps and doubles go by the second."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook
from cli.test_remedies_followed import count, figures
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

BACKWARDS = range(10, 0, -1)
RULING = 'contest = "committee"\nballot = "1"\ncolumn = ""\nread_as = "void"\nby = "江月明"\nreason = "有记号"'


def exported(folder: Path, heading: str, answers: Sequence[object], first: str = "序号", present: int = 10) -> None:
    lists = ("、".join(name for name, mark in zip(NAMES, marks, strict=True) if mark == "○") for marks in TEN)
    rows = [[at + 1, f"2026-11-20 10:0{at}:07", answers[at], names] for at, names in enumerate(lists)]
    sheet = [[first, "提交时间", heading, "2.党委委员（多选）"], *rows]
    a_workbook(a_folder(folder, present=present) / "ballots.xlsx", {"答卷": sheet})


def approvals(folder: Path) -> list[int]:
    return [votes for votes, *_ in figures(folder)]


@pytest.mark.parametrize("first", ["序号", "编号"])
@pytest.mark.parametrize("heading", ["票号", "1.票号", "Q1_选票编号", "*1. 请输入票号：", "1．票号（必填）", "1、编号"])
def test_a_ruling_meets_the_ballot_with_that_number(first: str, heading: str, tmp_path: Path) -> None:
    exported(tmp_path, heading, BACKWARDS, first)
    (tmp_path / "rulings.toml").write_text(f"[[ruling]]\n{RULING}", "utf-8")
    assert approvals(tmp_path) == [9, 9, 6, 3]


@pytest.mark.parametrize(
    ("heading", "answers", "codes"),
    [
        ("1.票号", [*range(1, 10), 4], ["T344"]),
        ("点票号", BACKWARDS, ["T331"]),
        ("1、这是第几张选票", BACKWARDS, ["T331"]),
        ("号码", BACKWARDS, ["T886"]),
        ("号码", range(1, 11), []),
        ("1、是否清楚选票上的画票符号", "是" * 10, []),
        ("1、整票无效", "否" * 10, []),
        ("座位号", BACKWARDS, []),
        ("年龄", range(41, 51), []),
    ],
)
def test_other_numbers_beside_those_of_the_form(
    heading: str, answers: Sequence[object], codes: list[str], tmp_path: Path
) -> None:
    exported(tmp_path, heading, answers)
    assert warned(count(tmp_path)) == codes


def test_numbered_questions_for_equal_and_for_void_ballots(tmp_path: Path) -> None:
    exported(tmp_path / "a", "1.张数", [*[1] * 9, 3], present=12)
    exported(tmp_path / "b", "1.整票无效", [*["(空)"] * 9, "破损"])
    assert (approvals(tmp_path / "a"), approvals(tmp_path / "b")) == ([9, 12, 9, 3], [9, 9, 6, 3])
