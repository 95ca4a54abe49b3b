"""Whoever stands last, and proves the margin, is asked about where he may be no candidate."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春", "钱夏至")


def ballots(last: int, no: str) -> list[tuple[object, ...]]:
    rows = ["○○○×" if at % 3 else "○○××" for at in range(100 - last)] + ["○×○○"] * last
    random.Random(1).shuffle(rows)
    signs = ([no if sign == "×" else sign for sign in row] for row in rows)
    return [("票号", *PEOPLE), *((number, *row) for number, row in enumerate(signs, 1))]


@pytest.mark.parametrize(
    ("last", "no", "seats", "trial", "asked"),
    [
        (4, "", 3, True, True),
        (4, "×", 3, True, True),
        (4, "", 3, False, True),
        (4, "×", 3, False, False),  # crossed out on the ballot, and on the secretariat's list
        (5, "", 3, True, False),
        (0, "×", 3, True, False),  # nobody wrote him in
    ],
)
def test_a_last_column(last: int, no: str, seats: int, trial: bool, asked: bool, tmp_path: Path) -> None:
    folder = tmp_path if trial else a_folder(tmp_path, names=PEOPLE, seats=seats, present=100)
    a_workbook(folder / "票.xlsx", {"党委委员": ballots(last, no)})
    run = tally("count", "票.xlsx", *(("--seats", seats) if trial else ()), cwd=folder)
    assert (run.status, "钱夏至排在最后" in run.err) == (0, asked)


def test_a_last_column_that_the_margin_does_not_need(tmp_path: Path) -> None:
    marks = [*random.Random(1).choices(("○○××", "○×○×", "×○○×"), k=97), *["○××○"] * 3]
    rows = [(number, *row) for number, row in enumerate(marks, 1)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *PEOPLE), *rows]})
    run = tally("count", "票.xlsx", "--seats", 2, cwd=tmp_path)
    assert ("候选人4名" in run.out, "排在最后" in run.err) == (True, False)


def test_a_last_column_and_an_empty_one_elsewhere(tmp_path: Path) -> None:
    marks = [*random.Random(1).choices(("○○××", "○×○×", "×○○×"), k=97), *["○××○"] * 3]
    rows = [(number, *row) for number, row in enumerate(marks, 1)]
    sheets = {"党委委员": [("票号", *PEOPLE), *rows], "纪委委员": [("票号", "赵芒种", "吴处暑", "冯寒露", "韩冬至")]}
    others = [*random.Random(2).choices(("○○×", "○×○"), k=99), "○××○"]
    sheets["纪委委员"] += [(number, *row) for number, row in enumerate(others, 1)]
    a_workbook(tmp_path / "票.xlsx", sheets)
    said = tally("count", "票.xlsx", "--seats", "3,2", cwd=tmp_path).err
    assert ("钱夏至排在最后" in said, "“韩冬至”" in said) == (True, True)


@pytest.mark.parametrize(("row", "code"), [((4, "钱夏至"), ""), ((4, "任期五年"), "T281"), ((4, "经审核"), "T281")])
def test_a_last_row(row: tuple[object, str], code: str, tmp_path: Path) -> None:
    rows = [("序号", "姓名"), *enumerate(PEOPLE[:3], 1), row]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert tally("verify-margin", cwd=tmp_path).err[3:7] == code
