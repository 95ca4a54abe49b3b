"""A clerk sets the void ballots apart without a word: they only lack what the others have."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import HEADER, TEN, a_folder, a_workbook
from running import tally

BALLOTS = [marks.replace("_", "×") for marks in TEN]


def said_of(rows: list[tuple[object, ...]], folder: Path) -> str:
    a_workbook(a_folder(folder) / "票.xlsx", {"党委委员": [(*HEADER[:5], "备注"), *rows]})
    run = tally("count", "票.xlsx", cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize(("word", "bare", "asked"), [("有效", {7}, True), ("有效", set(), False), ("一组", {7}, False)])
def test_all_remarks_but_one_say_valid(word: str, bare: set[int], asked: bool, tmp_path: Path) -> None:
    rows = [(own, *marks, "" if own in bare else word) for own, marks in enumerate(BALLOTS, start=1)]
    assert ("“备注”一列别的行都填了，有1行空着：F8" in said_of(rows, tmp_path)) == asked
