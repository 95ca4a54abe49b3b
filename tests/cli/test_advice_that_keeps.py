"""Advice that is followed to the letter loses no decision and no vote."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ('withdrawn = ["甲一"]', "挪到 [[contest]] 下面"),
        ('majority_base = "entitled"', "挪到 [method]"),
        ('typed = { "1" = "○" }', "挪到 [input] 下面"),
        ('stage = "formal"', "挪到文件开头"),
        ("[[ruling]]\nballot = 3", "挪到旁边的 rulings.toml"),
        ("weather = 1", "删去这一行"),
    ],
)
def test_a_line_added_at_the_end_is_shown_its_place(tmp_path: Path, line: str, advice: str) -> None:
    folder = a_whole_folder(tmp_path, extra=f"\n[officers]\n{line}\n")
    assert advice in tally("count", "ballots.xlsx", cwd=folder).err


def test_two_typed_signs_are_not_both_taken_for_approval(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    edit_settings(folder, ('"L1"', '"L3"'))
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(["1110"] * len(TEN))})
    said = tally("count", "ballots.xlsx", cwd=folder).err
    assert ('"0" = "×"' in said, '"0" = ""' in said) == (True, False)
